import { CLASS_SIZES, MAX_SIMULATED_ON_WEBRTC } from '#client/session/simulated/settings.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { percentile } from '../support/percentile.ts';
import { Classroom } from '../support/tabs/classroom.ts';
import { openLiveText } from '../support/tabs/press.ts';
import { allHaveWritten, isLinked } from '../support/tabs/simulated-class.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { until } from '../support/until.ts';
import { timeClicks } from './clicks.ts';
import { compare, type Row } from './section.ts';
import { TEACHER } from '../support/tabs/controls.ts';

/** What simulated students cost, with one real tab among them. The baseline is twelve that link by WebRTC. */

const RUNS = 3;

/** They type one after the other, so this many take about a minute. */
const SENTENCE_COUNT = 8;

const PROJECTOR = { width: 1280, height: 720 };

const CLASSES = {
  baseline: { count: MAX_SIMULATED_ON_WEBRTC, webrtc: true, writes: true },
  class: { count: CLASS_SIZES.class, webrtc: false, writes: true },
  lecture: { count: CLASS_SIZES.lecture, webrtc: false, writes: false },
};
type Kind = keyof typeof CLASSES;

interface Run {
  readonly linkedMs: Milliseconds;
  readonly clicksMs: readonly Milliseconds[];
}

export async function run(tell: (line: string) => void): Promise<Row[]> {
  prepareTabs();
  const runs: { [K in Kind]: Run[] } = { baseline: [], class: [], lecture: [] };
  for (let i = 0; i < RUNS; i++)
    for (const kind of Object.keys(CLASSES) as Kind[]) {
      const { linkedMs, clicksMs } = await measure(CLASSES[kind]);
      tell(`${kind}: linked after ${Math.round(linkedMs)} ms; clicks: ${clicksMs.map(Math.round).join(' ')}`);
      runs[kind].push({ linkedMs, clicksMs });
    }
  const beside = (kind: Kind, figureOf: (run: Run) => number) => ({
    ours: runs[kind].map(figureOf),
    baseline: runs.baseline.map(figureOf),
  });
  const linked = (kind: Kind, under: Milliseconds) => {
    const figures = beside(kind, ({ linkedMs }) => linkedMs);
    return compare(`${CLASSES[kind].count} and a real tab: until all are linked`, 'ms', figures, { under });
  };
  const clicked = (name: string, share: number) => {
    const figures = beside('class', ({ clicksMs }) => percentile(clicksMs, share));
    return compare(`while a class of ${CLASS_SIZES.class} writes: ${name}, until it is drawn`, 'ms', figures, {
      under: 200,
    });
  };
  return [
    linked('class', 15_000),
    linked('lecture', 60_000),
    clicked('the median click', 0.5),
    clicked('the slowest click', 1),
  ];
}

async function measure({ count, webrtc, writes }: (typeof CLASSES)[Kind]): Promise<Run> {
  const classroom = await Classroom.open();
  try {
    const teacher = await Teacher.in(classroom.browser, classroom.teachUrl, { viewport: PROJECTOR });
    const { page } = teacher;
    await classroom.join(1);
    const since = performance.now();
    const simulatedStudents = await teacher.classmates(count, { webrtc, alive: true });
    await until(async () => isLinked(await teacher.observe(), count + 1), { what: 'a linked class', everyMs: 250 });
    const linkedMs = performance.now() - since;
    if (!writes) return { linkedMs, clicksMs: [] };

    await openLiveText(page);
    const reader = simulatedStudents[0]!;
    await allHaveWritten(reader, 1);
    // It stays in its place, and leaves the texts in sight.
    const control = page.getByRole('switch', { name: TEACHER.mayUnplug });
    return { linkedMs, clicksMs: await timeClicks(page, [control], allHaveWritten(reader, SENTENCE_COUNT)) };
  } finally {
    await classroom.close();
  }
}
