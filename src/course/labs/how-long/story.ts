import type { Concept, Group, PlayerView, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import { holdings, marked, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { Diagram } from '../../../room/activity/diagram.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import { type LabTypes, PAUSES_MS, TIMEOUTS_MS } from './heartbeats.ts';

/**
 * Explains on the projector that short timeouts raise false alarms, and long ones are slow. The first player sends
 * heartbeats, and the others watch them. A player's `at` says when it reported each field, and `downAt` when it
 * crashed. A story is a timeline with up to three captioned `moments`. `holdings` makes a table, in which
 * `shownAt(n, …)` reveals a cell at moment n.
 */

/** Detecting a crash within this time would be quick. */
export const QUICK_SECONDS = 1;

const LONGEST_PAUSE_MS = Math.max(...PAUSES_MS);

export const watchersWith = (players: Group<LabTypes>, timeoutMs: Milliseconds) =>
  players.filter(({ reported }) => reported.detectorName === `${timeoutMs / 1_000} s`);

/** Seconds from the crash until this node declared the sender dead; null while it has not noticed. */
export const detectionSeconds = (
  sender: PlayerView<LabTypes>,
  { reported, at }: PlayerView<LabTypes>,
): number | null =>
  reported.suspects && sender.downAt !== null && at.suspects! >= sender.downAt
    ? (at.suspects! - sender.downAt) / 1_000
    : null;

const LEARNING_DETECTOR_LABELS: { readonly [detectorName: string]: string } = {
  adaptive: 'adaptive',
  phi: 'phi accrual',
};

/** A watcher's timeout, such as '0.5 s', or the name of its detector if that learns. */
export const timeoutTextOf = ({ reported: { detectorName = '' } }: PlayerView<LabTypes>) =>
  LEARNING_DETECTOR_LABELS[detectorName] ?? detectorName;

/** Shows the watcher that noticed the crash first, with its longest false alarm, and the one that noticed it last. */
export const story: StoryBuilder<LabTypes> = (players, { messages, reports, nameOf }): Story<LabTypes> | string => {
  const [sender, ...watchers] = players;
  const [hasty, ...slower] = watchers
    .filter((watcher) => detectionSeconds(sender, watcher) !== null)
    .sort((a, b) => detectionSeconds(sender, a)! - detectionSeconds(sender, b)!);
  const patient = slower.at(-1);
  if (!hasty || !patient) return 'Too few of you noticed the crash this time. Play it again.';

  const senderName = nameOf(sender.id);
  const hastyReports = reports.filter(({ id, at }) => id === hasty.id && at < sender.downAt!);
  const [longestAlarm] = hastyReports
    .flatMap(({ at, reported }, i) =>
      reported.suspects ? { at, durationMs: (hastyReports[i + 1]?.at ?? at) - at } : [],
    )
    .sort((a, b) => b.durationMs - a.durationMs);
  return {
    who: [
      [hasty.id, `timeout: ${timeoutTextOf(hasty)}`],
      [sender.id, 'sends heartbeats'],
      [patient.id, `timeout: ${timeoutTextOf(patient)}`],
    ],
    messages: messages.filter(({ type }) => type === 'beat'),
    shows: (id, { detectorName, suspects }) =>
      id === sender.id || detectorName === undefined ? null : `${senderName} is ${suspects ? 'dead' : 'alive'}`,
    diagram: timeoutsDiagram(players, senderName, longestAlarm ? 1 : 0),
    moments: [
      ...(longestAlarm
        ? ([
            [
              hasty.id,
              longestAlarm.at,
              `${senderName} only stalled, but short timeouts declared it dead: a false alarm.`,
            ],
          ] as const)
        : []),
      [
        patient.id,
        patient.at.suspects!,
        `${longestAlarm ? 'Then ' : ''}${senderName} really crashed. Long timeouts are slow to notice that.`,
      ],
    ],
  };
};

/** What each timeout makes of the longest pause, and of the crash. */
function timeoutsDiagram(players: Group<LabTypes>, senderName: string, crashMoment: number): Diagram {
  const rows = TIMEOUTS_MS.map((ms) => {
    const watchers = watchersWith(players, ms);
    const hasFalseAlarm =
      watchers.length > 0 ? watchers.some(({ reported }) => reported.falseAlarmCount) : ms < LONGEST_PAUSE_MS;
    const seconds = ms / 1_000;
    const noticedText = `noticed after ${seconds} s`;
    return row(
      `Timeout: ${seconds} s`,
      shownAt(0, hasFalseAlarm ? wrong('false alarm') : marked('no false alarm')),
      shownAt(crashMoment, seconds > QUICK_SECONDS ? wrong(`${noticedText}: too slow`) : marked(noticedText)),
    );
  });
  return holdings({
    title: '',
    columns: [`${senderName} stalls for ${LONGEST_PAUSE_MS / 1_000} s`, `${senderName} crashes`],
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
