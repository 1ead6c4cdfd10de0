import {
  meanOf,
  pickRandom,
  linkRulesBetween,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
  type PlayerView,
} from '../../../lesson/lab-kit/lab.ts';
import { reportedCountText } from '../../../lesson/lab-kit/live.ts';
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
 * Player 0 sends heartbeats, and the rest are watchers. The first watchers learn their timeouts, and students choose
 * those of the others. A watcher's `detectorName` is undefined until it has a timeout.
 */

/** How long the sender is down: longer than any timeout. */
const DOWN_MS = 8_000;

/** A heartbeat's mean latency over a congested link. Its jitter is just as large. */
const CONGESTED_LATENCY_MS = 300;

const watchers = ([, ...others]: PlayerGroup<LabTypes>) => others;
/** The watchers whose timeout was chosen, not learnt. */
const fixedTimeoutWatchers = (players: PlayerGroup<LabTypes>) =>
  watchers(players).filter(
    ({ indexInGroup, reported }) => indexInGroup > LEARNING_WATCHER_COUNT && reported.detectorName !== undefined,
  );

/** How many seconds each watcher in `subset` took to detect the crash. Those that haven't yet are left out. */
const detectionTimes = (players: PlayerGroup<LabTypes>, subset: readonly PlayerView<LabTypes>[] = watchers(players)) =>
  subset.flatMap((self) => detectionSeconds(players[0], self) ?? []);

const falseAlarmsOf = ({ reported: { falseAlarmCount = 0 } }: PlayerView<LabTypes>) => falseAlarmCount;
const falseAlarmsText = (count: number) => `${count} false ${count === 1 ? 'alarm' : 'alarms'}`;

const NONE_ANSWER = 'None of them';

/** A watcher whose chosen timeout detected the crash quickly, without a false alarm. */
const quickAndRightWatcher = (players: PlayerGroup<LabTypes>) =>
  fixedTimeoutWatchers(players).find(
    (self) => falseAlarmsOf(self) === 0 && (detectionSeconds(players[0], self) ?? Infinity) <= QUICK_SECONDS,
  );

export default {
  name: 'how-long',
  title: 'How long do you wait?',
  protocol: heartbeats,
  settings: { link: settingWithDefault('Link', ['calm', 'congested'], 'calm') },
  variants: { 'Over a congested link': { link: 'congested' } },
  question: ({ link }) => ({
    setup: `A node sends ${1_000 / HEARTBEAT_MS} heartbeats (‘I’m alive’) a second. ${link === 'calm' ? '' : `Each takes up to ${(2 * CONGESTED_LATENCY_MS) / 1_000} seconds to arrive. `}Sometimes the node stalls for up to ${Math.max(...PAUSES_MS) / 1_000} seconds. Finally, it crashes. After a silence as long as your timeout, you declare it dead.`,
    question: 'Which timeout detects the crash within a second, without false alarms?',
    answers: [...TIMEOUTS_MS.map((ms) => `${ms / 1_000} s`), markedRight(NONE_ANSWER)],
  }),
  links: ([sender, ...others], { link }) =>
    link === 'calm'
      ? []
      : others.flatMap(({ id }) =>
          linkRulesBetween(sender.id, id, { latencyMs: CONGESTED_LATENCY_MS, jitterMs: CONGESTED_LATENCY_MS }),
        ),
  choices: {
    timeout: {
      label: (ms) => `Wait ${ms / 1_000} s`,
      simulatedChoice: (options, random) => pickRandom(options, random),
    },
  },
  script: () => [
    {
      label: 'The node sends heartbeats, and sometimes stalls',
      until: ([sender]) => sender.reported.hasFinishedPauses === true,
    },
    {
      label: 'The node crashes',
      onStart: (orders, [sender]) => orders.crash(sender.id, DOWN_MS, { keepDisk: true }),
      // A reload of the sender's page also sets `downAt`, so only a time after the pauses counts.
      until: ([sender]) => sender.downAt !== null && sender.downAt >= (sender.reportedAt.hasFinishedPauses ?? 0),
    },
    {
      label: 'Everyone notices, sooner or later',
      until: (players) => players[0].isUp || detectionTimes(players).length === watchers(players).length,
    },
  ],
  // The number that the projector shows during the round, and its label.
  live: (players) => [reportedCountText(players.slice(1), 'suspects'), 'suspect a crash'],
  role: (self) => {
    if (self.indexInGroup === 0)
      return { title: 'The heartbeat sender', text: 'The others watch whether you are alive.' };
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
  hasEarlyResult: (players) => detectionTimes(players).length > 0,
  result: ([players]) => {
    if (detectionTimes(players).length === 0) return 'Nobody detected the crash.';
    const best = quickAndRightWatcher(players);
    return best ? `This time, ${timeoutTextOf(best)} was quick and right.` : 'No timeout was both quick and right.';
  },
  // Which of the question's answers came true.
  outcome: ([players]) => {
    const best = quickAndRightWatcher(players);
    return best ? timeoutTextOf(best) : NONE_ANSWER;
  },
  story,
  pictureFootnote: ([players]) => {
    const unused = TIMEOUTS_MS.filter((ms) => watchersWith(players, ms).length === 0).map((ms) => `${ms / 1_000} s`);
    return unused.length > 0
      ? `Nobody chose ${unused.join(' or ')}, so the table shows what would have happened.`
      : 'The table shows the timeouts that you could choose.';
  },
  labels,
  concept,
  personalResult: (self, players) => {
    if (self.indexInGroup === 0) return 'You stalled a few times, and then you crashed.';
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
    xLabel: 'false alarms',
    yLabel: 'seconds until the crash was detected',
    dotOf: (self, players) => {
      const y = self.indexInGroup === 0 ? null : detectionSeconds(players[0], self);
      return y === null ? null : { x: falseAlarmsOf(self), y, category: timeoutTextOf(self) };
    },
  },
  explanation:
    'Until it ends, a pause looks like a crash. Shorter timeouts detect crashes sooner, but raise more false alarms.',
} satisfies Lab<LabTypes>;
