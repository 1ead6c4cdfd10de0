import type {
  Concept,
  PlayerGroup,
  PlayerView,
  Story,
  StoryBuilder,
  ArrowLabels,
} from '../../../lesson/lab-kit/lab.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import {
  tableDiagram,
  highlightedEntry,
  tableRow,
  shownFromMoment,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { Diagram } from '../../../room/activity/diagram.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import { type LabTypes, PAUSES_MS, TIMEOUTS_MS } from './heartbeats.ts';

/**
 * Explains on the projector that short timeouts raise false alarms, and long ones are slow. The first player sends
 * heartbeats, and the others watch them. A player's `reportedAt` says when it reported each field, and `downAt` when it
 * crashed. A story is a timeline with up to three `moments`, numbered from 0, each [node, time, caption].
 */

/** Detecting a crash within this time would be quick. */
export const QUICK_SECONDS = 1;

const LONGEST_PAUSE_MS = Math.max(...PAUSES_MS);

/** The watchers with this fixed timeout. They report it as their `detectorName`, such as '2 s'. */
export const watchersWith = (players: PlayerGroup<LabTypes>, timeoutMs: Milliseconds) =>
  players.filter(({ reported }) => reported.detectorName === `${timeoutMs / 1_000} s`);

/** Seconds from the crash until this node declared the sender dead; null while it has not noticed. */
export const detectionSeconds = (
  sender: PlayerView<LabTypes>,
  { reported, reportedAt }: PlayerView<LabTypes>,
): number | null =>
  reported.suspects && sender.downAt !== null && reportedAt.suspects! >= sender.downAt
    ? (reportedAt.suspects! - sender.downAt) / 1_000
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
  // A false alarm lasts until the watcher's next report.
  const [longestAlarm] = hastyReports
    .flatMap(({ at, reported }, i) =>
      reported.suspects ? { at, durationMs: (hastyReports[i + 1]?.at ?? at) - at } : [],
    )
    .sort((a, b) => b.durationMs - a.durationMs);
  return {
    shownNodes: [
      [hasty.id, `timeout: ${timeoutTextOf(hasty)}`],
      [sender.id, 'sends heartbeats'],
      [patient.id, `timeout: ${timeoutTextOf(patient)}`],
    ],
    messages: messages.filter(({ type }) => type === 'beat'),
    stateLabel: (id, { detectorName, suspects }) =>
      id === sender.id || detectorName === undefined ? null : `${senderName} is ${suspects ? 'dead' : 'alive'}`,
    // The crash is moment 1 if a false alarm comes before it, and otherwise moment 0.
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
        patient.reportedAt.suspects!,
        `${longestAlarm ? 'Then ' : ''}${senderName} really crashed. Long timeouts are slow to notice that.`,
      ],
    ],
  };
};

/** What each timeout makes of the longest pause, and of the crash. */
function timeoutsDiagram(players: PlayerGroup<LabTypes>, senderName: string, crashMoment: number): Diagram {
  const rows = TIMEOUTS_MS.map((ms) => {
    const watchers = watchersWith(players, ms);
    // If nobody had this timeout, the row shows what would have happened.
    const hasFalseAlarm =
      watchers.length > 0 ? watchers.some(({ reported }) => reported.falseAlarmCount) : ms < LONGEST_PAUSE_MS;
    const seconds = ms / 1_000;
    const noticedText = `noticed after ${seconds} s`;
    return tableRow(
      `Timeout: ${seconds} s`,
      shownFromMoment(0, hasFalseAlarm ? wrongEntry('false alarm') : highlightedEntry('no false alarm')),
      shownFromMoment(
        crashMoment,
        seconds > QUICK_SECONDS ? wrongEntry(`${noticedText}: too slow`) : highlightedEntry(noticedText),
      ),
    );
  });
  return tableDiagram({
    title: '',
    columns: [`${senderName} stalls for ${LONGEST_PAUSE_MS / 1_000} s`, `${senderName} crashes`],
    rows,
    verdict: 'A stall and a crash look the same: silence. Only waiting longer tells them apart.',
  });
}

export const concept = (): Concept => ({
  name: 'a failure detector',
  definition: 'it guesses from silence that a node has crashed, so it can be wrong',
  linkTitle: 'Failure detector',
  href: 'https://en.wikipedia.org/wiki/Failure_detector',
  citation: ddiaChapter(8),
});

export const labels: ArrowLabels<LabTypes> = { beat: 'heartbeat' };
