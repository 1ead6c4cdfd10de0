import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, row, withBar, shownAt, plain, marked, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { LabTypes } from './commit-wait.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import { WITH_VERDICT } from '../../../room/lesson/diagram.ts';

/** Two writers in turn whose clocks disagreed most, and whether the wait between them was enough. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { errorMs },
): Story<LabTypes> | string => {
  const writers = all.flatMap(({ id, secret, reported }) => {
    const writes = reports.find((report) => report.id === id && report.reported.holds);
    return writes ? [{ id, at: writes.at, fastBy: secret.off * errorMs, reported }] : [];
  });
  const pairs = writers.flatMap((next, i) => {
    const before = writers[i - 1];
    const chalk = messages.find(({ type, from, to }) => type === 'chalk' && from === before?.id && to === next.id);
    if (!before || !chalk) return [];
    const laterMs = next.at + next.fastBy - before.at - before.fastBy;
    return [{ before, next, chalk, laterMs, apartMs: before.fastBy - next.fastBy }];
  });
  const overtaken = pairs.filter(({ next }) => next.reported.isLater === false);
  // Without the wait, they would have been wrong.
  const saved = pairs.filter(({ next, chalk, apartMs }) => apartMs > next.at - chalk.sentAt);
  const [worst] = (overtaken.length > 0 ? overtaken : saved).sort((a, b) => b.apartMs - a.apartMs);
  if (!worst) return 'By chance, nobody’s clock was much slower than that of the writer before. Play it again.';

  const { before, next, chalk, laterMs } = worst;
  const [name, other] = [nameOf(before.id), nameOf(next.id)];
  // Everything is rounded first, so that the numbers in the picture add up. A close call needs another digit.
  const stepMs = Math.abs(laterMs) < 20 ? 1 : 10;
  const rounded = (ms: Milliseconds) => stepMs * Math.round(ms / stepMs);
  const apartMs = rounded(before.fastBy) - rounded(next.fastBy);
  const gapMs = rounded(next.at - before.at);
  const clockOf = ({ fastBy }: typeof next) => `${seconds(rounded(fastBy))} ${fastBy < 0 ? 'slow' : 'fast'}`;
  const end =
    laterMs > 0
      ? `The wait was longer than the clocks were apart, so ${other}’s write got a later time.`
      : `The clocks were ${seconds(apartMs)} apart, which is more than the wait. So ${other}’s later write got an earlier time.`;
  const enoughMs = 2 * errorMs;
  const spanOf = (look: typeof plain, ms: Milliseconds) => withBar(look(seconds(ms)), Math.abs(ms), enoughMs);
  const diagram = holdings({
    title: '',
    columns: [''],
    rows: [
      row(`${name}’s clock is ahead of ${other}’s by`, shownAt(0, spanOf(plain, apartMs))),
      row(`${name}’s wait, until ${other} writes`, shownAt(1, spanOf(plain, gapMs))),
      row(
        `${other}’s write looks ${laterMs > 0 ? 'later' : 'earlier'} by`,
        shownAt(2, spanOf(laterMs > 0 ? marked : wrong, apartMs - gapMs)),
      ),
      row('A wait that is always enough', shownAt(WITH_VERDICT, spanOf(marked, enoughMs))),
    ],
    verdict: `One clock may be ${seconds(errorMs)} fast, and the next ${seconds(errorMs)} slow. Only a wait of ${seconds(enoughMs)} covers both.`,
  });
  return {
    who: [before, next].map((one) => [one.id, `clock ${clockOf(one)}`] as const),
    messages: [chalk],
    diagram,
    shows: (id, { holds }) => (holds && id === before.id && before.reported.wait ? 'waiting' : null),
    moments: [
      [
        before.id,
        before.at,
        `${name} wrote first. ${name}’s clock was ${seconds(apartMs)} ahead of that of ${other}, the next writer.`,
      ],
      [
        before.id,
        chalk.sentAt,
        `${name} ${before.reported.wait ? 'waited, and then passed the turn on' : 'passed the turn on at once'}. ${other} wrote ${seconds(gapMs)} after ${name}.`,
      ],
      [next.id, next.at, end],
    ],
  };
};

const seconds = (ms: Milliseconds) => `${Number(Math.abs(ms / 1_000).toFixed(3))} s`;

export const concept = (): Concept => ({
  name: 'clock uncertainty',
  more: 'you don’t know the exact time, only how far off your clock can be',
  read: 'Corbett et al., Spanner: Google’s Globally-Distributed Database, 2012',
  href: 'https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett',
});

export const labels: Labels<LabTypes> = { chalk: ({ at }) => `I wrote at ${minutesAndSeconds(at)}` };
