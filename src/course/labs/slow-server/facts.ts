import { type Facts, sumOf, type Seen } from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { type LabTypes, MEAN_WORK_MS, QUEUE_CAPACITY, RETRY_POLICIES, ROUND_SECONDS, SPIKE, WORKERS } from './calls.ts';
import { FINAL_SECONDS } from './queues.ts';

type Settings = LabTypes['settings'];

export const MEAN_WORK_S = MEAN_WORK_MS / 1_000;
export const RECOVERS_SOON = 'After some seconds';

export const percent = (share: number) => `${Math.round(100 * share)}%`;
export const toTenths = (value: number) => Number(value.toFixed(1));

/** How long a reply takes in theory, if no call is refused: an M/M/1 queue. */
export const unlimitedQueueSeconds = (load: number) => MEAN_WORK_S / (1 - load);

/** How likely a call is to find 0, 1, 2 … others in its queue, compared with finding none. */
const queueLengthWeights = (load: number, maxLength: number) =>
  Array.from({ length: maxLength + 1 }, (_, callsAhead) => load ** callsAhead);

/** How long a reply takes in theory: an M/M/1 queue, or M/M/1/K if calls are refused. */
export const expectedReplySeconds = ({ load, refuses }: Settings) => {
  const weights = queueLengthWeights(load, QUEUE_CAPACITY - 1);
  const callsToWaitFor = sumOf(weights.map((weight, callsAhead) => weight * (callsAhead + 1))) / sumOf(weights);
  return refuses ? MEAN_WORK_S * callsToWaitFor : unlimitedQueueSeconds(load);
};
/** The share of calls that find their queue full, in theory. */
const expectedRefusedShare = (load: number) => load ** QUEUE_CAPACITY / sumOf(queueLengthWeights(load, QUEUE_CAPACITY));

/** The answers if there's no spike: how many calls are refused, the right one first, or how long a reply takes. */
export const numericAnswers = ({ load, refuses }: Settings) =>
  refuses ? [percent(expectedRefusedShare(load)), '25%', '50%', '75%'] : ['0.4 s', '0.5 s', '1 s', '4 s'];

/** The first question is whether waiting grows in step with the load. Each answer holds below its number of seconds. */
export const ROUGH_ANSWERS = { 'About the same': 0.6, 'About double': 1.5, 'Several seconds': Infinity };

export const roughAnswerFor = (seconds: number) =>
  Object.entries(ROUGH_ANSWERS).find(([, limit]) => seconds < limit)?.[0] ?? '';

export const asksRoughly = ({ load, refuses }: Settings) => load === 0.95 && !refuses;

/** Whether retries alone are enough to keep the server too busy, so that every reply comes too late. */
export const staysOverloaded = ({ load, callers, refuses }: Settings) =>
  !refuses && (1 + RETRY_POLICIES[callers].retriesPerCall) * load > 1;

export type ShownQueue = LabTypes['reported']['queue'];

export interface ServerFacts extends Facts {
  readonly settings: Settings;
  /** The server is the first. */
  readonly group: readonly NodeId[];
  /** Over all of the server's queues. */
  readonly meanReplyS: number;
  readonly refusedShare: number;
  /** Of the replies in the round's last seconds, those that came after their callers' timeout. */
  readonly lateShare: number;
  /**
   * The queue that is shown, at the end of each second. By chance, it may have got far fewer calls than the load says, so
   * `arrivals` are those of the worker with the median number.
   */
  readonly seconds: readonly (ShownQueue & { readonly second: number; readonly arrivals: number })[];
}

export function analyse({ groups: [players], settings, historyOf }: Seen<LabTypes>): ServerFacts {
  const [server] = players;
  const {
    replySeconds = [],
    refusedCount = 0,
    servedCount = 0,
    finalReplyCount = 0,
    lateReplyCount = 0,
  } = server.reported;
  const meanReplyS = sumOf(replySeconds) / WORKERS;
  const refusedShare = refusedCount ? refusedCount / (refusedCount + servedCount) : 0;
  const lateShare = finalReplyCount ? lateReplyCount / finalReplyCount : 0;
  const { reports } = historyOf(players);
  const reportsBySecond = Array.from(
    { length: ROUND_SECONDS },
    (_, i) => reports.find(({ id, reported }) => id === server.id && reported.elapsedS === i + 1)?.reported ?? {},
  );
  const arrivalsByWorker = Array.from({ length: WORKERS }, (_, worker) =>
    reportsBySecond.map(({ arrivals }) => arrivals?.[worker] ?? 0),
  );
  const medianArrivals = arrivalsByWorker.sort((a, b) => sumOf(a) - sumOf(b))[WORKERS / 2]!;
  const seconds = reportsBySecond.flatMap(({ queue }, i) =>
    queue ? { ...queue, second: i + 1, arrivals: medianArrivals[i]! } : [],
  );

  const summaryOf = () => {
    const since = `${ROUND_SECONDS - FINAL_SECONDS - SPIKE.endS} seconds after the load spike`;
    if (finalReplyCount)
      return lateShare > 0.5
        ? `${since}, ${percent(lateShare)} of the replies still came too late.`
        : `${since}, ${percent(1 - lateShare)} of the replies came in time again.`;
    if (replySeconds.length === 0) return 'The server was still busy.';
    const refusals = refusedShare > 0 ? ` The server refused ${percent(refusedShare)} of the calls.` : '';
    const theory = settings.refuses ? '' : ` Theory says ${toTenths(unlimitedQueueSeconds(settings.load))}.`;
    return `In this round, a reply took ${meanReplyS.toFixed(1)} seconds on average.${theory}${refusals}`;
  };
  const distance = (answer: string) =>
    Math.abs(parseFloat(answer) - (settings.refuses ? 100 * refusedShare : meanReplyS));
  const nearestAnswer = asksRoughly(settings)
    ? roughAnswerFor(meanReplyS)
    : numericAnswers(settings).sort((a, b) => distance(a) - distance(b))[0]!;
  const outcome = settings.callers === 'wait' ? nearestAnswer : lateShare > 0.5 ? 'Never' : RECOVERS_SOON;
  return { settings, group: server.group, meanReplyS, refusedShare, lateShare, seconds, outcome, summary: summaryOf() };
}
