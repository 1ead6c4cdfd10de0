import { isComplete, oneOf, right, type Group, type Lab, type PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { beliefs, type LabTypes } from './beliefs.ts';
import { concept, story, labels } from './story.ts';

type Settings = LabTypes['settings'];

/** Latency of a heartbeat: slow enough for a class to follow. */
const LATENCY_MS = 200;

const followersOf = ([, ...followers]: Group<LabTypes>) => followers;

/** How many followers can't hear the leader. */
const deafOf = ({ deaf }: Settings, size: number) =>
  deaf === 'half' ? Math.floor((size - 1) / 2) : Math.ceil((2 * (size - 1)) / 3);

const isDeaf = ({ place, group }: PlayerView<LabTypes>, settings: Settings) =>
  place >= group.length - deafOf(settings, group.length);

/** Followers say what they believe about the leader, and the leader says what it believes about them. */
const hasSaid = ({ reported }: PlayerView<LabTypes>) => (reported.isDead ?? reported.believesDead) !== undefined;

/** How many followers have declared the leader dead. */
const against = (all: Group<LabTypes>) => followersOf(all).filter(({ reported }) => reported.isDead).length;
const isOutvoted = (all: Group<LabTypes>) => 2 * against(all) > all[0].group.length - 1;

export default {
  name: 'who-is-there',
  title: 'Who’s there?',
  protocol: beliefs,
  settings: {
    deaf: oneOf('Nodes that can’t hear the leader', ['half', 'two thirds'], 'two thirds'),
    cut: oneOf('Messages get lost', ['one way', 'both ways'], 'one way'),
  },
  variants: {
    'Only half can’t hear the leader': { deaf: 'half' },
    'The leader can’t hear them either': { cut: 'both ways' },
  },
  question: (settings, size) => {
    const count = deafOf(settings, size);
    const some = `${count} of the ${size - 1} others`;
    const before = 'Everyone says ‘I’m here’ every second.';
    if (settings.deaf === 'half')
      return {
        setup: `${before} ${some} can’t hear the leader, and declare it dead.`,
        question: 'Must the leader step down?',
        answers: ['Yes', right('No')],
      };
    if (settings.cut === 'one way')
      return {
        setup: `${before} ${some} can’t hear the leader; all else arrives. If a majority declares it dead, it must step down.`,
        question: 'What does the leader think?',
        answers: ['I’m cut off', `Those ${count} are dead`, right('All is well')],
      };
    return {
      setup: `${before} The leader and ${some} can’t hear each other. So the majority declares the leader dead, and it must step down.`,
      question: 'Who can tell the leader?',
      answers: [`Those ${count}`, right('Those who can still hear it'), 'Nobody'],
    };
  },
  outcome: ([all], { deaf, cut }) => {
    const { leads, believesDead } = all[0].reported;
    if (deaf === 'half') return leads === false ? 'Yes' : 'No';
    if (cut === 'one way') return believesDead ? `Those ${believesDead} are dead` : 'All is well';
    return leads === false ? 'Those who can still hear it' : 'Nobody';
  },
  story,
  leavesOut: ([all]) => `The numbers count all ${all.length - 1} of you besides the leader.`,
  labels,
  concept,
  links: (all, settings) =>
    followersOf(all).flatMap((follower) => {
      const [leader, { id }] = [all[0].id, follower];
      const blackhole = isDeaf(follower, settings);
      return [
        { from: leader, to: id, latencyMs: LATENCY_MS, blackhole },
        { from: id, to: leader, latencyMs: LATENCY_MS, blackhole: blackhole && settings.cut !== 'one way' },
      ];
    }),
  choices: {
    belief: {
      label: ({ isDead }) => `The leader is ${isDead ? 'dead' : 'alive'}`,
      classmate: (from) => from.find(({ isDead, isSilent }) => isDead === isSilent),
    },
  },
  needsEverybody: true,
  script: (settings) => [
    {
      label: 'Everyone says ‘I’m here’ every second',
      until: (all) => all.some(hasSaid),
    },
    {
      label: 'Is the leader dead?',
      until: (all) => all.every(hasSaid),
    },
    {
      label: 'The majority decides',
      until: (all) =>
        all[0].reported.leads === false ||
        !isOutvoted(all) ||
        (settings.cut === 'both ways' && followersOf(all).every((each) => isDeaf(each, settings))),
    },
  ],
  live: (all) => [haveReported(all.slice(1), 'isDead'), 'declare the leader dead'],
  role: ({ place, group, reported }, _settings, nameOf) => {
    const { leads, believesDead, silentS = 0, isDead } = reported;
    if (place === 0) {
      const hears = believesDead
        ? `You can’t hear ${believesDead} others, and believe that they’re dead.`
        : 'You hear everyone. All is well.';
      const text = leads === false ? 'The majority declared you dead, so you no longer lead.' : hears;
      return { title: 'The leader', text };
    }
    const leader = nameOf(group[0]!);
    const hears =
      silentS < 2 ? `You hear ${leader} every second.` : `You last heard from ${leader} ${silentS}\u00a0s ago.`;
    const said =
      isDead === undefined ? `${leader} leads.` : `You said that ${leader} was ${isDead ? 'dead' : 'alive'}.`;
    return { title: 'A follower', text: `${said} ${hears}` };
  },
  badge: ({ leads, silentS = 0, isDead }) => {
    if (leads !== undefined) return leads ? '♛' : '✕';
    if (isDead === undefined) return silentS < 2 ? null : `${silentS} s`;
    return isDead ? 'red' : 'green';
  },
  hasResult: (all) => against(all) > 0 && (all[0].reported.leads === false || !isOutvoted(all)),
  result: ([all]) => {
    const { leads, believesDead } = all[0].reported;
    const thought = believesDead ? `thought that ${believesDead} of you were dead` : 'noticed nothing';
    // Votes of those who have left aren't counted here, although they counted in the round.
    const who = leads === false && !isOutvoted(all) ? 'A majority' : `${against(all)} of ${all.length - 1}`;
    return `${who} declared the leader dead. It was alive, ${thought}, and ${leads === false ? 'had to step down' : 'stayed the leader'}.`;
  },
  personalResult: ({ place, reported: { leads, isSilent, isDead } }) => {
    if (place === 0)
      return `You were alive, ${leads === false ? 'but the majority declared you dead. You had to step down' : 'and stayed the leader'}.`;
    if (isDead === undefined) return null;
    return `You ${isSilent ? 'couldn’t hear the leader' : 'heard the leader'}, and said that it was ${isDead ? 'dead' : 'alive'}. It was alive.`;
  },
  measures: {
    silent: {
      label: 'Nodes that couldn’t hear the leader',
      theory: deafOf,
      mean: (all) =>
        isComplete(all) ? followersOf(all).filter(({ reported }) => reported.isSilent).length : undefined,
    },
    believes: {
      label: 'Nodes that the leader believed dead',
      theory: (settings, size) => (settings.cut === 'one way' ? 0 : deafOf(settings, size)),
      // If somebody has left, it's right to declare them dead.
      covers: isComplete,
      mean: ([{ reported }]) => reported.believesDead,
    },
    down: {
      label: 'Living leaders that had to step down',
      theory: ({ deaf }) => (deaf === 'half' ? 0 : 1),
      covers: isComplete,
      share: ([{ reported }]) => reported.leads === false,
    },
  },
  explanation:
    'Silence doesn’t show who failed, or which way messages get lost. So the majority decides, and even a healthy leader must obey.',
} satisfies Lab<LabTypes>;
