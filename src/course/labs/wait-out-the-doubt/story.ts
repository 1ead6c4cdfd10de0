import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { Concept, Story, StoryBuilder, ArrowLabels } from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  tableRow,
  withBar,
  shownFromMoment,
  plainEntry,
  highlightedEntry,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { LabTypes } from './commit-wait.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import { VERDICT_MOMENT } from '../../../room/activity/diagram.ts';

/**
 * Explains a finished round of the commit-wait lab in three moments, each `[node, time, caption]`. The chalk is the
 * turn to write: a node writes when it gets the message `chalk`, and passes it on after its wait.
 */

/** If two timestamps are closer than this, times are shown in milliseconds, not in hundredths of a second. */
const CLOSE_CALL_MS: Milliseconds = 20;

/** Shows the two successive writers whose clocks disagreed most, and whether the wait between them was enough. */
export const story: StoryBuilder<LabTypes> = (
  players,
  { messages, reports, nameOf },
  { errorMs },
): Story<LabTypes> | string => {
  const writers = players.flatMap(({ id, secret, reported }) => {
    const writeReport = reports.find((report) => report.id === id && report.reported.hasChalk);
    // `offsetShare` is the clock's offset as a share of `errorMs`, the most by which a clock can be wrong.
    return writeReport ? [{ id, at: writeReport.at, fastByMs: secret.offsetShare * errorMs, reported }] : [];
  });
  const pairs = writers.flatMap((next, i) => {
    const previous = writers[i - 1];
    const chalk = messages.find(({ type, from, to }) => type === 'chalk' && from === previous?.id && to === next.id);
    if (!previous || !chalk) return [];
    // How much later the second write's timestamp is. It's negative if the timestamps are in the wrong order.
    const timestampGapMs = next.at + next.fastByMs - previous.at - previous.fastByMs;
    return [{ previous, next, chalk, timestampGapMs, apartMs: previous.fastByMs - next.fastByMs }];
  });
  const outOfOrder = pairs.filter(({ next }) => next.reported.isLater === false);
  // Without the wait, these pairs would have had their timestamps in the wrong order.
  const savedByWait = pairs.filter(({ next, chalk, apartMs }) => apartMs > next.at - chalk.sentAt);
  const [worst] = (outOfOrder.length > 0 ? outOfOrder : savedByWait).sort((a, b) => b.apartMs - a.apartMs);
  if (!worst) return 'By chance, nobody’s clock was much slower than that of the writer before. Play it again.';

  const { previous, next, chalk, timestampGapMs } = worst;
  const [firstName, secondName] = [nameOf(previous.id), nameOf(next.id)];
  // Everything is rounded first, so that the numbers in the picture add up. A close call needs another digit.
  const roundingMs = Math.abs(timestampGapMs) < CLOSE_CALL_MS ? 1 : 10;
  const rounded = (ms: Milliseconds) => roundingMs * Math.round(ms / roundingMs);
  const apartMs = rounded(previous.fastByMs) - rounded(next.fastByMs);
  const waitedMs = rounded(next.at - previous.at);
  const clockText = ({ fastByMs }: typeof next) =>
    `${secondsText(rounded(fastByMs))} ${fastByMs < 0 ? 'slow' : 'fast'}`;
  const endText =
    timestampGapMs > 0
      ? `The wait was longer than the clocks were apart, so ${secondName}’s write got a later time.`
      : `The clocks were ${secondsText(apartMs)} apart, which is more than the wait. So ${secondName}’s later write got an earlier time.`;
  const safeWaitMs = 2 * errorMs;
  // A cell with a bar, whose full length stands for the safe wait.
  const durationCell = (style: typeof plainEntry, ms: Milliseconds) =>
    withBar(style(secondsText(ms)), Math.abs(ms), safeWaitMs);
  const diagram = tableDiagram({
    title: '',
    columns: [''],
    rows: [
      tableRow(
        `${firstName}’s clock is ahead of ${secondName}’s by`,
        shownFromMoment(0, durationCell(plainEntry, apartMs)),
      ),
      tableRow(
        `${firstName}’s wait, until ${secondName} writes`,
        shownFromMoment(1, durationCell(plainEntry, waitedMs)),
      ),
      tableRow(
        `${secondName}’s write looks ${timestampGapMs > 0 ? 'later' : 'earlier'} by`,
        shownFromMoment(2, durationCell(timestampGapMs > 0 ? highlightedEntry : wrongEntry, apartMs - waitedMs)),
      ),
      tableRow(
        'A wait that is always enough',
        shownFromMoment(VERDICT_MOMENT, durationCell(highlightedEntry, safeWaitMs)),
      ),
    ],
    verdict: `One clock may be ${secondsText(errorMs)} fast, and the next ${secondsText(errorMs)} slow. Only a wait of ${secondsText(safeWaitMs)} covers both.`,
  });
  return {
    shownNodes: [previous, next].map((writer) => [writer.id, `clock ${clockText(writer)}`] as const),
    messages: [chalk],
    diagram,
    stateLabel: (id, { hasChalk }) => (hasChalk && id === previous.id && previous.reported.wait ? 'waiting' : null),
    moments: [
      [
        previous.id,
        previous.at,
        `${firstName} wrote first. ${firstName}’s clock was ${secondsText(apartMs)} ahead of that of ${secondName}, the next writer.`,
      ],
      [
        previous.id,
        chalk.sentAt,
        `${firstName} ${previous.reported.wait ? 'waited, and then passed the turn on' : 'passed the turn on at once'}. ${secondName} wrote ${secondsText(waitedMs)} after ${firstName}.`,
      ],
      [next.id, next.at, endText],
    ],
  };
};

const secondsText = (ms: Milliseconds) => `${Number(Math.abs(ms / 1_000).toFixed(3))} s`;

export const concept = (): Concept => ({
  name: 'clock uncertainty',
  definition: 'you don’t know the exact time, only how far off your clock can be',
  linkTitle: 'Corbett et al., Spanner: Google’s Globally-Distributed Database, 2012',
  href: 'https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett',
});

export const labels: ArrowLabels<LabTypes> = { chalk: ({ timestamp }) => `I wrote at ${minutesAndSeconds(timestamp)}` };
