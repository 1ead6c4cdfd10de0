import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, row, withBar, shownAt, plain, marked, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { LabTypes } from './commit-wait.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import { WITH_VERDICT } from '../../../room/activity/diagram.ts';

/** The story of a round: the picture, and up to three moments with a sentence each, that explain its result. */

/** Timestamps that are closer than this aren't rounded to hundredths of a second. */
const CLOSE_CALL_MS: Milliseconds = 20;

/** Shows the two successive writers whose clocks disagreed most, and whether the wait between them was enough. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { errorMs },
): Story<LabTypes> | string => {
  const writers = all.flatMap(({ id, secret, reported }) => {
    const writeReport = reports.find((report) => report.id === id && report.reported.hasChalk);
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
  const gapMs = rounded(next.at - previous.at);
  const clockText = ({ fastByMs }: typeof next) =>
    `${secondsText(rounded(fastByMs))} ${fastByMs < 0 ? 'slow' : 'fast'}`;
  const endText =
    timestampGapMs > 0
      ? `The wait was longer than the clocks were apart, so ${secondName}’s write got a later time.`
      : `The clocks were ${secondsText(apartMs)} apart, which is more than the wait. So ${secondName}’s later write got an earlier time.`;
  const safeWaitMs = 2 * errorMs;
  const durationCell = (style: typeof plain, ms: Milliseconds) =>
    withBar(style(secondsText(ms)), Math.abs(ms), safeWaitMs);
  const diagram = holdings({
    title: '',
    columns: [''],
    rows: [
      row(`${firstName}’s clock is ahead of ${secondName}’s by`, shownAt(0, durationCell(plain, apartMs))),
      row(`${firstName}’s wait, until ${secondName} writes`, shownAt(1, durationCell(plain, gapMs))),
      row(
        `${secondName}’s write looks ${timestampGapMs > 0 ? 'later' : 'earlier'} by`,
        shownAt(2, durationCell(timestampGapMs > 0 ? marked : wrong, apartMs - gapMs)),
      ),
      row('A wait that is always enough', shownAt(WITH_VERDICT, durationCell(marked, safeWaitMs))),
    ],
    verdict: `One clock may be ${secondsText(errorMs)} fast, and the next ${secondsText(errorMs)} slow. Only a wait of ${secondsText(safeWaitMs)} covers both.`,
  });
  return {
    who: [previous, next].map((writer) => [writer.id, `clock ${clockText(writer)}`] as const),
    messages: [chalk],
    diagram,
    shows: (id, { hasChalk }) => (hasChalk && id === previous.id && previous.reported.wait ? 'waiting' : null),
    moments: [
      [
        previous.id,
        previous.at,
        `${firstName} wrote first. ${firstName}’s clock was ${secondsText(apartMs)} ahead of that of ${secondName}, the next writer.`,
      ],
      [
        previous.id,
        chalk.sentAt,
        `${firstName} ${previous.reported.wait ? 'waited, and then passed the turn on' : 'passed the turn on at once'}. ${secondName} wrote ${secondsText(gapMs)} after ${firstName}.`,
      ],
      [next.id, next.at, endText],
    ],
  };
};

const secondsText = (ms: Milliseconds) => `${Number(Math.abs(ms / 1_000).toFixed(3))} s`;

export const concept = (): Concept => ({
  name: 'clock uncertainty',
  more: 'you don’t know the exact time, only how far off your clock can be',
  read: 'Corbett et al., Spanner: Google’s Globally-Distributed Database, 2012',
  href: 'https://www.usenix.org/conference/osdi12/technical-sessions/presentation/corbett',
});

export const labels: Labels<LabTypes> = { chalk: ({ timestamp }) => `I wrote at ${minutesAndSeconds(timestamp)}` };
