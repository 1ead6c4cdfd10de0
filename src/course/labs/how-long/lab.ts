import {
  meanOf,
  anyOf,
  between,
  oneOf,
  right,
  type Group,
  type Lab,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { BEAT_MS, heartbeats, LEARNING, PAUSES, TIMEOUTS, type LabTypes } from './heartbeats.ts';
import { concept, noticedAfter, QUICK_S, story, timeoutOf, labels, watchersWith } from './story.ts';

/** How long the sender is down: longer than any timeout. */
const DEAD_MS = 8_000;

/** A heartbeat's mean latency over a congested link. It varies by as much. */
const LATE_MS = 300;

const watchers = ([, ...all]: Group<LabTypes>) => all;
/** Those whose timeout was chosen, not learnt. */
const choosers = (all: Group<LabTypes>) =>
  watchers(all).filter(({ place, reported }) => place > LEARNING && reported.rule !== undefined);

/** For each of these watchers that has detected the crash: after how many seconds. */
const noticed = (all: Group<LabTypes>, some: readonly PlayerView<LabTypes>[] = watchers(all)) =>
  some.flatMap((self) => noticedAfter(all[0], self) ?? []);

const alarmsOf = ({ reported: { alarms = 0 } }: PlayerView<LabTypes>) => alarms;
const falseAlarms = (count: number) => `${count} false ${count === 1 ? 'alarm' : 'alarms'}`;

const NONE = 'None of them';

/** Somebody whose timeout detected the crash quickly, without a false alarm. */
const bestOf = (all: Group<LabTypes>) =>
  choosers(all).find((self) => alarmsOf(self) === 0 && (noticedAfter(all[0], self) ?? Infinity) <= QUICK_S);

export default {
  name: 'how-long',
  title: 'How long do you wait?',
  protocol: heartbeats,
  settings: { link: oneOf('Link', ['calm', 'congested'], 'calm') },
  variants: { 'Over a congested link': { link: 'congested' } },
  question: ({ link }) => ({
    setup: `A node sends ${1_000 / BEAT_MS} heartbeats (‘I’m alive’) a second. ${link === 'calm' ? '' : `Each takes up to ${(2 * LATE_MS) / 1_000} seconds to arrive. `}Sometimes the node stalls for up to ${Math.max(...PAUSES) / 1_000} seconds. Finally, it crashes. After a silence as long as your timeout, you declare it dead.`,
    question: 'Which timeout detects the crash within a second, without false alarms?',
    answers: [...TIMEOUTS.map((ms) => `${ms / 1_000} s`), right(NONE)],
  }),
  links: ([sender, ...others], { link }) =>
    link === 'calm'
      ? []
      : others.flatMap(({ id }) => between(sender.id, id, { latencyMs: LATE_MS, jitterMs: LATE_MS })),
  choices: {
    timeout: {
      label: (ms) => `Wait ${ms / 1_000} s`,
      classmate: (from, random) => anyOf(from, random),
    },
  },
  script: () => [
    {
      label: 'The node sends heartbeats, and sometimes stalls',
      until: ([sender]) => sender.reported.isSteady === true,
    },
    {
      label: 'The node crashes',
      does: (room, [sender]) => room.crash(sender.id, DEAD_MS, { keepDisk: true }),
      // An earlier reload of its page isn't this crash.
      until: ([sender]) => sender.downAt !== null && sender.downAt >= (sender.at.isSteady ?? 0),
    },
    {
      label: 'Everyone notices, sooner or later',
      until: (all) => all[0].isUp || noticed(all).length === watchers(all).length,
    },
  ],
  live: (all) => [haveReported(all.slice(1), 'suspects'), 'suspect a crash'],
  role: (self) => {
    if (self.place === 0) return { title: 'The heartbeat sender', text: 'The others watch whether you are alive.' };
    const belief = `You ${self.reported.suspects ? 'have declared the sender dead' : 'think that the sender is alive'}`;
    return {
      title: 'A watcher',
      text:
        self.reported.rule === undefined
          ? 'After how long a silence do you declare the sender dead?'
          : `Your timeout: ${timeoutOf(self)}. ${belief}. ${falseAlarms(alarmsOf(self))} so far.`,
    };
  },
  badge: ({ suspects }) => (suspects ? 'red' : null),
  hasResult: (all) => noticed(all).length > 0,
  result: ([all]) => {
    if (noticed(all).length === 0) return 'Nobody detected the crash.';
    const best = bestOf(all);
    return best ? `This time, ${timeoutOf(best)} was quick and right.` : 'No timeout was both quick and right.';
  },
  outcome: ([all]) => {
    const best = bestOf(all);
    return best ? timeoutOf(best) : NONE;
  },
  story,
  leavesOut: ([all]) => {
    const unused = TIMEOUTS.filter((ms) => watchersWith(all, ms).length === 0).map((ms) => `${ms / 1_000} s`);
    return unused.length > 0
      ? `Nobody chose ${unused.join(' or ')}, so the table shows what would have happened.`
      : 'The table shows the timeouts that you could choose.';
  },
  labels,
  concept,
  personalResult: (self, all) => {
    if (self.place === 0) return 'You stalled a few times, and then you crashed.';
    const after = noticedAfter(all[0], self);
    return after === null
      ? null
      : `You raised ${falseAlarms(alarmsOf(self))}, and detected the crash after ${after.toFixed(1)} seconds.`;
  },
  measures: {
    alarms: {
      label: 'False alarms per chosen timeout',
      theory: ({ link }) =>
        link === 'calm' ? meanOf(TIMEOUTS.map((timeout) => PAUSES.filter((pause) => pause > timeout).length)) : null,
      mean: (all) => choosers(all).map(alarmsOf),
    },
    noticed: {
      label: 'Seconds until a chosen timeout detected the crash',
      /**
       * On average, the last heartbeat leaves 100 ms before the crash. But it takes a moment to arrive, and
       * nodes only check every 40 ms: that makes up for half of it.
       */
      theory: ({ link }) => (link === 'calm' ? (meanOf(TIMEOUTS) - 50) / 1_000 : null),
      mean: (all) => noticed(all, choosers(all)),
    },
  },
  chart: {
    kind: 'dots',
    x: 'false alarms',
    y: 'seconds until the crash was detected',
    of: (self, all) => {
      const y = self.place === 0 ? null : noticedAfter(all[0], self);
      return y === null ? null : { x: alarmsOf(self), y, says: timeoutOf(self) };
    },
  },
  explanation:
    'Until it ends, a pause looks like a crash. Shorter timeouts detect crashes sooner, but raise more false alarms.',
} satisfies Lab<LabTypes>;
