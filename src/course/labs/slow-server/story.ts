import {
  type Concept,
  type PlayerGroup,
  type GroupHistory,
  type PlayerView,
  type Story,
  type StoryBuilder,
  type ArrowLabels,
  meanOf,
} from '../../../lesson/lab-kit/lab.ts';
import { SPIKE, type LabTypes, WORKERS, MEAN_WORK_MS } from './calls.ts';
import {
  tableDiagram,
  plainEntry,
  tableRow,
  withBar,
  shownFromMoment,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { type Diagram, VERDICT_MOMENT } from '../../../room/activity/diagram.ts';

/**
 * Explains a finished round of ‘The slow server’ on the projector. The setting `callers` is a retry policy, and only
 * with 'wait' is there no load spike. `load` is the server's utilisation, and `refuses` makes it shed load.
 */

type Settings = LabTypes['settings'];

/** How long a call took on average, in seconds, for each worker. */
export const replySecondsOf = ({ reported }: PlayerView<LabTypes>) => reported.replySeconds ?? [];

/** More calls than this don’t come together by chance while the server has time to spare. */
const LONG_QUEUE = 50;

export const story: StoryBuilder<LabTypes> = (players, history, settings): Story<LabTypes> | string =>
  (settings.callers === 'wait' ? replyStory : spikeStory)(players, history, settings);

/** Shows a reply that took about the average time. If the server sheds load, it also shows a call that was refused. */
function replyStory([server]: PlayerGroup<LabTypes>, history: GroupHistory<LabTypes>, { load, refuses }: Settings) {
  const { messages, reports, nameOf } = history;
  const replySeconds = replySecondsOf(server);
  const meanMs = (1_000 * replySeconds.reduce((sum, seconds) => sum + seconds, 0)) / replySeconds.length;
  const distanceFromMean = (ms: number | null | undefined) => (ms ? Math.abs(ms - meanMs) : Infinity);
  const [typicalReport] = reports.toSorted(
    (a, b) => distanceFromMean(a.reported.lastReplyMs) - distanceFromMean(b.reported.lastReplyMs),
  );
  const reply = messages.findLast(
    ({ type, to, arrivesAt }) =>
      type === 'answer' && to === typicalReport?.id && arrivesAt !== null && arrivesAt <= typicalReport.at,
  );
  if (!typicalReport?.reported.lastReplyMs || !reply) return 'The server answered nobody. Play it again.';

  // A message's `cause` is the one that led to it.
  const call = reply.cause;
  if (!call) return 'Some messages weren’t recorded, so nobody knows how long a call waited.';
  const calledAt = call.sentAt;

  const pendingCounts = reports.flatMap(({ id, reported }) => (id === server.id ? (reported.pendingCount ?? []) : []));
  const meanQueueLength = meanOf(pendingCounts) / WORKERS || 0;
  const refusal = refuses
    ? messages.find(({ type, to, sentAt }) => type === 'refusal' && to !== typicalReport.id && sentAt > calledAt)
    : undefined;
  const refusedCall = refusal?.cause;
  const storyWithoutRefusal: Story<LabTypes> = {
    shownNodes: [typicalReport.id, [server.id, 'the server'], ...(refusal ? [refusal.to] : [])],
    messages: [call, reply, ...(refusal && refusedCall ? [refusedCall, refusal] : [])],
    diagram: refuses ? undefined : queuesDiagram(load, meanQueueLength, meanMs / 1_000),
    stateLabel: (_id, reported) => (reported.pendingCount === undefined ? null : `${reported.pendingCount} calls`),
    moments: [
      [
        typicalReport.id,
        call.sentAt,
        `The server was ${100 * load}% busy. On average, a new call found ${callsText(meanQueueLength)} ahead of it in the queue.`,
      ],
      [
        typicalReport.id,
        reply.arrivesAt!,
        `Each call is only about ${MEAN_WORK_MS / 1_000} seconds of work, but it has to wait for all those ahead.`,
      ],
    ],
  };
  const refusalMoment =
    refusal &&
    ([
      refusal.to,
      refusal.arrivesAt ?? refusal.sentAt,
      `${nameOf(refusal.to)} met a full queue, so the server refused the call.`,
    ] as const);
  return refusalMoment
    ? { ...storyWithoutRefusal, moments: [...storyWithoutRefusal.moments, refusalMoment] }
    : storyWithoutRefusal;
}

/** The utilisations that the teacher can choose from. */
export const LOADS = [0.5, 0.8, 0.95] as const;

/** How long a reply takes in theory, if no call is refused: an M/M/1 queue. */
export const unlimitedQueueSeconds = (load: number) => MEAN_WORK_MS / 1_000 / (1 - load);

const callsText = (count: number) => (Math.round(count) === 1 ? '1 call' : `${Math.round(count)} calls`);

/** A table of a worker's queue in this round, and what theory says for this load and for the lowest one. */
function queuesDiagram(load: number, meanQueueLength: number, replySeconds: number): Diagram {
  const longestSeconds = Math.max(replySeconds, ...LOADS.map(unlimitedQueueSeconds));
  const queueCell = (count: number, style: typeof plainEntry) => style(callsText(count));
  const timeCell = (seconds: number, style: typeof plainEntry) =>
    withBar(style(`${Number(seconds.toFixed(1))} s`), seconds, longestSeconds);
  // These rows appear last, together with the table's conclusion (its verdict).
  const theoryRow = (utilisation: number) =>
    tableRow(
      `${100 * utilisation}% busy, in theory`,
      shownFromMoment(VERDICT_MOMENT, queueCell(utilisation / (1 - utilisation), plainEntry)),
      shownFromMoment(VERDICT_MOMENT, timeCell(unlimitedQueueSeconds(utilisation), plainEntry)),
    );
  return tableDiagram({
    title: '',
    columns: ['Calls ahead in the queue', 'A reply takes'],
    rows: [
      tableRow(
        `${100 * load}% busy, this round`,
        shownFromMoment(0, queueCell(meanQueueLength, wrongEntry)),
        shownFromMoment(1, timeCell(replySeconds, wrongEntry)),
      ),
      ...[...new Set([load, LOADS[0]])].map(theoryRow),
    ],
    verdict: 'Calls come in bunches, by chance. A server with little spare time hardly ever catches up.',
  });
}

/** Shows a load spike, a caller without a reply, and what became of the queue. */
function spikeStory([server]: PlayerGroup<LabTypes>, history: GroupHistory<LabTypes>, { callers, refuses }: Settings) {
  const { reports, nameOf } = history;
  const serverReports = reports.filter(({ id }) => id === server.id);
  const spikeStart = serverReports.find(({ reported }) => reported.elapsedS === SPIKE.startS);
  // A caller reports null if its last call timed out or was refused.
  const firstTimeout = reports.find(
    ({ at, reported }) => reported.lastReplyMs === null && at > (spikeStart?.at ?? Infinity),
  );
  const lastLongQueueIndex = serverReports.findLastIndex(({ reported }) => (reported.pendingCount ?? 0) >= LONG_QUEUE);
  if (!spikeStart || !firstTimeout || lastLongQueueIndex < 0)
    return 'The load spike did no harm this time. Play it again.';

  const recovery = serverReports[lastLongQueueIndex + 1];
  return {
    shownNodes: [[server.id, 'the server'], firstTimeout.id],
    messages: [],
    stateLabel: (_id, { pendingCount, lastReplyMs }) => {
      if (pendingCount === undefined)
        return lastReplyMs === null ? 'no reply in time' : lastReplyMs ? 'gets replies' : null;
      const threshold = [1_000, 100, LONG_QUEUE].find((count) => pendingCount >= count);
      return threshold ? `over ${threshold} calls queue` : 'no long queue';
    },
    moments: [
      [
        server.id,
        spikeStart.at,
        `For ${SPIKE.endS - SPIKE.startS} seconds, you all called ${SPIKE.factor} times as often.`,
      ],
      [
        firstTimeout.id,
        firstTimeout.at,
        `${nameOf(firstTimeout.id)} got no reply in time, ${callers === 'seldom ask again' ? 'but few of you called again' : 'and called again. So did many of you'}.`,
      ],
      [
        server.id,
        (recovery ?? serverReports.at(-1)!).at,
        recovery
          ? `${refuses ? 'The server refused calls when queues were full, so it' : 'So the server'} soon caught up.`
          : 'The spike was long over, but repeated calls kept the server too busy.',
      ],
    ],
  } satisfies Story<LabTypes>;
}

export const concept = ({ callers, refuses }: Settings): Concept => {
  const linkTitle = 'Site Reliability Engineering, chapter 21, 2016';
  const href = 'https://sre.google/sre-book/handling-overload/';
  if (refuses) return { name: 'load shedding', linkTitle, href };
  if (callers === 'seldom ask again') return { name: 'a retry budget', linkTitle, href };
  return callers === 'wait'
    ? {
        name: 'queueing',
        definition: 'the closer a server gets to 100% busy, the faster the wait grows',
        linkTitle: 'Queueing theory',
        href: 'https://en.wikipedia.org/wiki/Queueing_theory',
      }
    : {
        name: 'a metastable failure',
        linkTitle: 'Bronson et al., Metastable Failures in Distributed Systems, 2021',
        href: 'https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf',
      };
};

export const labels: ArrowLabels<LabTypes> = { answer: 'reply', refusal: 'refused' };
