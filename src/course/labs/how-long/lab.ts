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
import {
  HEARTBEAT_MS,
  heartbeats,
  LEARNING_WATCHER_COUNT,
  PAUSES_MS,
  TIMEOUTS_MS,
  type LabTypes,
} from './heartbeats.ts';
import { concept, detectionSeconds, QUICK_SECONDS, story, timeoutTextOf, labels, watchersWith } from './story.ts';

/**
 * Describes the lab ‘How long do you wait?’, on timeouts in failure detection (`heartbeats.ts`).
 *
 * A player's `place` is its index in the group, and `reported` has the latest values that its node has reported. `at`
 * says when it reported each. Place 0 sends heartbeats, and the rest are watchers. The first watchers learn their
 * timeouts, and students choose those of the others.
 */

/** How long the sender is down: longer than any timeout. */
const DOWN_MS = 8_000;

/** A heartbeat's mean latency over a congested link. It varies by as much. */
const CONGESTED_LATENCY_MS = 300;

const watchers = ([, ...others]: Group<LabTypes>) => others;
/** The watchers whose timeout was chosen, not learnt. */
const fixedTimeoutWatchers = (players: Group<LabTypes>) =>
  watchers(players).filter(
    ({ place, reported }) => place > LEARNING_WATCHER_COUNT && reported.detectorName !== undefined,
  );

/** For each of these watchers that has detected the crash: after how many seconds. */
const detectionTimes = (players: Group<LabTypes>, subset: readonly PlayerView<LabTypes>[] = watchers(players)) =>
  subset.flatMap((self) => detectionSeconds(players[0], self) ?? []);

const falseAlarmsOf = ({ reported: { falseAlarmCount = 0 } }: PlayerView<LabTypes>) => falseAlarmCount;
const falseAlarmsText = (count: number) => `${count} false ${count === 1 ? 'alarm' : 'alarms'}`;

const NONE_ANSWER = 'None of them';

/** A watcher whose chosen timeout detected the crash quickly, without a false alarm. */
const quickAndRightWatcher = (players: Group<LabTypes>) =>
  fixedTimeoutWatchers(players).find(
    (self) => falseAlarmsOf(self) === 0 && (detectionSeconds(players[0], self) ?? Infinity) <= QUICK_SECONDS,
  );

export default {
  name: 'how-long',
  title: 'How long do you wait?',
  protocol: heartbeats,
  settings: { link: oneOf('Link', ['calm', 'congested'], 'calm') },
  variants: { 'Over a congested link': { link: 'congested' } },
  question: ({ link }) => ({
    setup: `A node sends ${1_000 / HEARTBEAT_MS} heartbeats (‘I’m alive’) a second. ${link === 'calm' ? '' : `Each takes up to ${(2 * CONGESTED_LATENCY_MS) / 1_000} seconds to arrive. `}Sometimes the node stalls for up to ${Math.max(...PAUSES_MS) / 1_000} seconds. Finally, it crashes. After a silence as long as your timeout, you declare it dead.`,
    question: 'Which timeout detects the crash within a second, without false alarms?',
    answers: [...TIMEOUTS_MS.map((ms) => `${ms / 1_000} s`), right(NONE_ANSWER)],
  }),
  links: ([sender, ...others], { link }) =>
    link === 'calm'
      ? []
      : others.flatMap(({ id }) =>
          between(sender.id, id, { latencyMs: CONGESTED_LATENCY_MS, jitterMs: CONGESTED_LATENCY_MS }),
        ),
  choices: {
    timeout: {
      label: (ms) => `Wait ${ms / 1_000} s`,
      simulatedChoice: (from, random) => anyOf(from, random),
    },
  },
  script: () => [
    {
      label: 'The node sends heartbeats, and sometimes stalls',
      until: ([sender]) => sender.reported.hasFinishedPauses === true,
    },
    {
      label: 'The node crashes',
      does: (room, [sender]) => room.crash(sender.id, DOWN_MS, { keepDisk: true }),
      // An earlier reload of its page isn't this crash.
      until: ([sender]) => sender.downAt !== null && sender.downAt >= (sender.at.hasFinishedPauses ?? 0),
    },
    {
      label: 'Everyone notices, sooner or later',
      until: (players) => players[0].isUp || detectionTimes(players).length === watchers(players).length,
    },
  ],
  live: (players) => [haveReported(players.slice(1), 'suspects'), 'suspect a crash'],
  role: (self) => {
    if (self.place === 0) return { title: 'The heartbeat sender', text: 'The others watch whether you are alive.' };
    const belief = `You ${self.reported.suspects ? 'have declared the sender dead' : 'think that the sender is alive'}`;
    return {
      title: 'A watcher',
      text:
        self.reported.detectorName === undefined
          ? 'After how long a silence do you declare the sender dead?'
          : `Your timeout: ${timeoutTextOf(self)}. ${belief}. ${falseAlarmsText(falseAlarmsOf(self))} so far.`,
    };
  },
  badge: ({ suspects }) => (suspects ? 'red' : null),
  hasResult: (players) => detectionTimes(players).length > 0,
  result: ([players]) => {
    if (detectionTimes(players).length === 0) return 'Nobody detected the crash.';
    const best = quickAndRightWatcher(players);
    return best ? `This time, ${timeoutTextOf(best)} was quick and right.` : 'No timeout was both quick and right.';
  },
  outcome: ([players]) => {
    const best = quickAndRightWatcher(players);
    return best ? timeoutTextOf(best) : NONE_ANSWER;
  },
  story,
  leavesOut: ([players]) => {
    const unused = TIMEOUTS_MS.filter((ms) => watchersWith(players, ms).length === 0).map((ms) => `${ms / 1_000} s`);
    return unused.length > 0
      ? `Nobody chose ${unused.join(' or ')}, so the table shows what would have happened.`
      : 'The table shows the timeouts that you could choose.';
  },
  labels,
  concept,
  personalResult: (self, players) => {
    if (self.place === 0) return 'You stalled a few times, and then you crashed.';
    const seconds = detectionSeconds(players[0], self);
    return seconds === null
      ? null
      : `You raised ${falseAlarmsText(falseAlarmsOf(self))}, and detected the crash after ${seconds.toFixed(1)} seconds.`;
  },
  measures: {
    alarms: {
      label: 'False alarms per chosen timeout',
      theory: ({ link }) =>
        link === 'calm'
          ? meanOf(TIMEOUTS_MS.map((timeout) => PAUSES_MS.filter((pause) => pause > timeout).length))
          : null,
      mean: (players) => fixedTimeoutWatchers(players).map(falseAlarmsOf),
    },
    noticed: {
      label: 'Seconds until a chosen timeout detected the crash',
      /**
       * On average, the last heartbeat leaves 100 ms before the crash. But it takes a moment to arrive, and nodes only
       * check every 40 ms, so the crash is detected only about 50 ms sooner than the timeout says.
       */
      theory: ({ link }) => (link === 'calm' ? (meanOf(TIMEOUTS_MS) - 50) / 1_000 : null),
      mean: (players) => detectionTimes(players, fixedTimeoutWatchers(players)),
    },
  },
  chart: {
    kind: 'dots',
    x: 'false alarms',
    y: 'seconds until the crash was detected',
    of: (self, players) => {
      const y = self.place === 0 ? null : detectionSeconds(players[0], self);
      return y === null ? null : { x: falseAlarmsOf(self), y, says: timeoutTextOf(self) };
    },
  },
  explanation:
    'Until it ends, a pause looks like a crash. Shorter timeouts detect crashes sooner, but raise more false alarms.',
} satisfies Lab<LabTypes>;
