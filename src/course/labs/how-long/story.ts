import type { Concept, Group, PlayerView, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import { holdings, marked, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { Diagram } from '../../../room/lesson/diagram.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import { type LabTypes, PAUSES, TIMEOUTS } from './heartbeats.ts';

/** Detecting a crash within this time would be quick. */
export const QUICK_S = 1;

const LONGEST_PAUSE_MS = Math.max(...PAUSES);

export const watchersWith = (all: Group<LabTypes>, timeoutMs: Milliseconds) =>
  all.filter(({ reported }) => reported.rule === `${timeoutMs / 1_000} s`);

/** Seconds from the crash until this node declared the sender dead; null while it has not noticed. */
export const noticedAfter = (sender: PlayerView<LabTypes>, { reported, at }: PlayerView<LabTypes>): number | null =>
  reported.suspects && sender.downAt !== null && at.suspects! >= sender.downAt
    ? (at.suspects! - sender.downAt) / 1_000
    : null;

const LEARNT: { readonly [rule: string]: string } = { adaptive: 'adaptive', phi: 'phi accrual' };

/** '0.5 s', or the name of a rule that learns. */
export const timeoutOf = ({ reported: { rule = '' } }: PlayerView<LabTypes>) => LEARNT[rule] ?? rule;

/** The node that noticed the crash first, and its longest false alarm; and the node that noticed it last. */
export const story: StoryBuilder<LabTypes> = (all, { messages, reports, nameOf }): Story<LabTypes> | string => {
  const [sender, ...watchers] = all;
  const [hasty, ...slower] = watchers
    .filter((one) => noticedAfter(sender, one) !== null)
    .sort((a, b) => noticedAfter(sender, a)! - noticedAfter(sender, b)!);
  const patient = slower.at(-1);
  if (!hasty || !patient) return 'Too few of you noticed the crash this time. Play it again.';

  const name = nameOf(sender.id);
  const own = reports.filter(({ id, at }) => id === hasty.id && at < sender.downAt!);
  const [alarm] = own
    .flatMap(({ at, reported }, i) => (reported.suspects ? { at, lasted: (own[i + 1]?.at ?? at) - at } : []))
    .sort((a, b) => b.lasted - a.lasted);
  return {
    who: [
      [hasty.id, `timeout: ${timeoutOf(hasty)}`],
      [sender.id, 'sends heartbeats'],
      [patient.id, `timeout: ${timeoutOf(patient)}`],
    ],
    messages: messages.filter(({ type }) => type === 'beat'),
    shows: (id, { rule, suspects }) =>
      id === sender.id || rule === undefined ? null : `${name} is ${suspects ? 'dead' : 'alive'}`,
    diagram: timeoutsDiagram(all, name, alarm ? 1 : 0),
    moments: [
      ...(alarm
        ? ([[hasty.id, alarm.at, `${name} only stalled, but short timeouts declared it dead: a false alarm.`]] as const)
        : []),
      [
        patient.id,
        patient.at.suspects!,
        `${alarm ? 'Then ' : ''}${name} really crashed. Long timeouts are slow to notice that.`,
      ],
    ],
  };
};

/** What each timeout makes of the longest pause, and of the crash. */
function timeoutsDiagram(all: Group<LabTypes>, name: string, crashMoment: number): Diagram {
  const rows = TIMEOUTS.map((ms) => {
    const watchers = watchersWith(all, ms);
    const isFooled = watchers.length > 0 ? watchers.some(({ reported }) => reported.alarms) : ms < LONGEST_PAUSE_MS;
    const seconds = ms / 1_000;
    const noticed = `noticed after ${seconds} s`;
    return row(
      `Timeout: ${seconds} s`,
      shownAt(0, isFooled ? wrong('false alarm') : marked('no false alarm')),
      shownAt(crashMoment, seconds > QUICK_S ? wrong(`${noticed}: too slow`) : marked(noticed)),
    );
  });
  return holdings({
    title: '',
    columns: [`${name} stalls for ${LONGEST_PAUSE_MS / 1_000} s`, `${name} crashes`],
    rows,
    verdict: 'A stall and a crash look the same: silence. Only waiting longer tells them apart.',
  });
}

export const concept = (): Concept => ({
  name: 'a failure detector',
  more: 'it guesses from silence that a node has crashed, so it can be wrong',
  read: 'Failure detector',
  href: 'https://en.wikipedia.org/wiki/Failure_detector',
  source: ddiaChapter(8),
});

export const labels: Labels<LabTypes> = { beat: 'heartbeat' };
