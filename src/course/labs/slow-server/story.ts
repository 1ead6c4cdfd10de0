import {
  type Concept,
  type Group,
  type Past,
  type PlayerView,
  type Story,
  type StoryBuilder,
  type Labels,
  meanOf,
} from '../../../lesson/lab-kit/lab.ts';
import { RUSH, type LabTypes, WORKERS, WORK_MS } from './calls.ts';
import { holdings, plain, row, withBar, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { type Diagram, WITH_VERDICT } from '../../../room/lesson/diagram.ts';

type Settings = LabTypes['settings'];

/** How long a call took on average, in seconds, for each worker. */
export const timesOf = ({ reported }: PlayerView<LabTypes>) => reported.took ?? [];

/** More calls than this don’t come together by chance while the server has time to spare. */
const LONG_QUEUE = 50;

export const story: StoryBuilder<LabTypes> = (all, past, settings): Story<LabTypes> | string =>
  (settings.callers === 'wait' ? replyStory : spikeStory)(all, past, settings);

/** A reply that took about as long as most; with a limit, also a call that was refused. */
function replyStory([server]: Group<LabTypes>, past: Past<LabTypes>, { load, refuses }: Settings) {
  const { messages, reports, nameOf } = past;
  const times = timesOf(server);
  const meanMs = (1_000 * times.reduce((sum, one) => sum + one, 0)) / times.length;
  const distance = (ms: number | null | undefined) => (ms ? Math.abs(ms - meanMs) : Infinity);
  const [usual] = reports.toSorted((a, b) => distance(a.reported.newestMs) - distance(b.reported.newestMs));
  const reply = messages.findLast(
    ({ type, to, arrivesAt }) => type === 'answer' && to === usual?.id && arrivesAt !== null && arrivesAt <= usual.at,
  );
  if (!usual?.reported.newestMs || !reply) return 'The server answered nobody. Play it again.';

  const call = reply.cause;
  if (!call) return 'Some messages weren’t recorded, so nobody knows how long a call waited.';
  const askedAt = call.sentAt;

  const lengths = reports.flatMap(({ id, reported }) => (id === server.id ? (reported.waiting ?? []) : []));
  const queued = meanOf(lengths) / WORKERS || 0;
  const refusal = refuses
    ? messages.find(({ type, to, sentAt }) => type === 'refusal' && to !== usual.id && sentAt > askedAt)
    : undefined;
  const refused = refusal?.cause;
  const shown: Story<LabTypes> = {
    who: [usual.id, [server.id, 'the server'], ...(refusal ? [refusal.to] : [])],
    messages: [call, reply, ...(refusal && refused ? [refused, refusal] : [])],
    diagram: refuses ? undefined : queuesDiagram(load, queued, meanMs / 1_000),
    shows: (_id, reported) => (reported.waiting === undefined ? null : `${reported.waiting} calls`),
    moments: [
      [
        usual.id,
        call.sentAt,
        `The server was ${100 * load}% busy. On average, a new call found ${callsText(queued)} ahead of it in the queue.`,
      ],
      [
        usual.id,
        reply.arrivesAt!,
        `Each call is only about ${WORK_MS / 1_000} seconds of work, but it has to wait for all those ahead.`,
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
  return refusalMoment ? { ...shown, moments: [...shown.moments, refusalMoment] } : shown;
}

export const LOADS = [0.5, 0.8, 0.95] as const;

/** How long a reply takes in theory, if no call is refused: an M/M/1 queue. */
export const secondsAt = (load: number) => WORK_MS / 1_000 / (1 - load);

const callsText = (count: number) => (Math.round(count) === 1 ? '1 call' : `${Math.round(count)} calls`);

/** A worker's queue in this round, and what theory says for this load and for the lowest one. */
function queuesDiagram(load: number, queued: number, seconds: number): Diagram {
  const longest = Math.max(seconds, ...LOADS.map(secondsAt));
  const queueOf = (count: number, look: typeof plain) => look(callsText(count));
  const timeOf = (amount: number, look: typeof plain) =>
    withBar(look(`${Number(amount.toFixed(1))} s`), amount, longest);
  const inTheory = (busy: number) =>
    row(
      `${100 * busy}% busy, in theory`,
      shownAt(WITH_VERDICT, queueOf(busy / (1 - busy), plain)),
      shownAt(WITH_VERDICT, timeOf(secondsAt(busy), plain)),
    );
  return holdings({
    title: '',
    columns: ['Calls ahead in the queue', 'A reply takes'],
    rows: [
      row(`${100 * load}% busy, this round`, shownAt(0, queueOf(queued, wrong)), shownAt(1, timeOf(seconds, wrong))),
      ...[...new Set([load, LOADS[0]])].map(inTheory),
    ],
    verdict: 'Calls come in bunches, by chance. A server with little spare time hardly ever catches up.',
  });
}

/** A load spike, a caller without a reply, and what became of the queue. */
function spikeStory([server]: Group<LabTypes>, past: Past<LabTypes>, { callers, refuses }: Settings) {
  const { reports, nameOf } = past;
  const ofServer = reports.filter(({ id }) => id === server.id);
  const began = ofServer.find(({ reported }) => reported.second === RUSH.from);
  const silent = reports.find(({ at, reported }) => reported.newestMs === null && at > (began?.at ?? Infinity));
  const long = ofServer.findLastIndex(({ reported }) => (reported.waiting ?? 0) >= LONG_QUEUE);
  if (!began || !silent || long < 0) return 'The load spike did no harm this time. Play it again.';

  const end = ofServer[long + 1];
  return {
    who: [[server.id, 'the server'], silent.id],
    messages: [],
    shows: (_id, { waiting, newestMs }) => {
      if (waiting === undefined) return newestMs === null ? 'no reply in time' : newestMs ? 'gets replies' : null;
      const least = [1_000, 100, LONG_QUEUE].find((count) => waiting >= count);
      return least ? `over ${least} calls queue` : 'no long queue';
    },
    moments: [
      [server.id, began.at, `For ${RUSH.to - RUSH.from} seconds, you all called ${RUSH.times} times as often.`],
      [
        silent.id,
        silent.at,
        `${nameOf(silent.id)} got no reply in time, ${callers === 'seldom ask again' ? 'but few of you called again' : 'and called again. So did many of you'}.`,
      ],
      [
        server.id,
        (end ?? ofServer.at(-1)!).at,
        end
          ? `${refuses ? 'The server refused calls when queues were full, so it' : 'So the server'} soon caught up.`
          : 'The spike was long over, but repeated calls kept the server too busy.',
      ],
    ],
  } satisfies Story<LabTypes>;
}

export const concept = ({ callers, refuses }: Settings): Concept => {
  const read = 'Site Reliability Engineering, chapter 21, 2016';
  const href = 'https://sre.google/sre-book/handling-overload/';
  if (refuses) return { name: 'load shedding', read, href };
  if (callers === 'seldom ask again') return { name: 'a retry budget', read, href };
  return callers === 'wait'
    ? {
        name: 'queueing',
        more: 'the closer a server gets to 100% busy, the faster the wait grows',
        read: 'Queueing theory',
        href: 'https://en.wikipedia.org/wiki/Queueing_theory',
      }
    : {
        name: 'a metastable failure',
        read: 'Bronson et al., Metastable Failures in Distributed Systems, 2021',
        href: 'https://sigops.org/s/conferences/hotos/2021/papers/hotos21-s11-bronson.pdf',
      };
};

export const labels: Labels<LabTypes> = { answer: 'reply', refusal: 'refused' };
