import {
  hasAllMembers,
  settingWithDefault,
  markedRight,
  type PlayerGroup,
  type Lab,
  type PlayerView,
  youOrYourNode,
} from '../../../lesson/lab-kit/lab.ts';
import { reportedCountText } from '../../../lesson/lab-kit/live.ts';
import { beliefs, type LabTypes } from './beliefs.ts';
import { concept, story, labels } from './story.ts';

/**
 * The lab ‘Who’s there?’, whose nodes run `beliefs.ts`. The first node of the group leads. Some followers are ‘deaf’:
 * they can’t hear it, so they may vote a living leader dead. A follower's `reported` values have its vote on the leader
 * (`isDead`), and whether the leader's heartbeats have really stopped arriving (`isSilent`).
 */

type Settings = LabTypes['settings'];

/** Latency of a heartbeat: slow enough for a class to follow. */
const LATENCY_MS = 200;

/** Heartbeats come every second, so a shorter silence isn't worth showing. */
const MIN_SHOWN_SILENCE_SECONDS = 2;

const followersOf = ([, ...followers]: PlayerGroup<LabTypes>) => followers;

const deafCountIn = ({ deaf }: Settings, size: number) =>
  deaf === 'half' ? Math.floor((size - 1) / 2) : Math.ceil((2 * (size - 1)) / 3);

const isDeaf = ({ indexInGroup, group }: PlayerView<LabTypes>, settings: Settings) =>
  indexInGroup >= group.length - deafCountIn(settings, group.length);

/** Whether a follower has voted, or the leader has reported how many followers it believes dead. */
const hasJudged = ({ reported }: PlayerView<LabTypes>) => (reported.isDead ?? reported.believedDeadCount) !== undefined;

const deadVoteCount = (all: PlayerGroup<LabTypes>) => followersOf(all).filter(({ reported }) => reported.isDead).length;
const isOutvoted = (all: PlayerGroup<LabTypes>) => 2 * deadVoteCount(all) > all[0].group.length - 1;

export default {
  name: 'who-is-there',
  title: 'Who’s there?',
  protocol: beliefs,
  settings: {
    deaf: settingWithDefault('Nodes that can’t hear the leader', ['half', 'two thirds'], 'two thirds'),
    cut: settingWithDefault('Messages get lost', ['one way', 'both ways'], 'one way'),
  },
  variants: {
    'Only half can’t hear the leader': { deaf: 'half' },
    'The leader can’t hear them either': { cut: 'both ways' },
  },
  question: (settings, size) => {
    const deafCount = deafCountIn(settings, size);
    const deafText = `${deafCount} of the ${size - 1} others`;
    const intro = 'Everyone says ‘I’m here’ every second.';
    if (settings.deaf === 'half')
      return {
        setup: `${intro} ${deafText} can’t hear the leader, and declare it dead.`,
        question: 'Must the leader step down?',
        answers: ['Yes', markedRight('No')],
      };
    if (settings.cut === 'one way')
      return {
        setup: `${intro} ${deafText} can’t hear the leader; all else arrives. If a majority declares it dead, it must step down.`,
        question: 'What does the leader think?',
        answers: ['I’m cut off', `Those ${deafCount} are dead`, markedRight('All is well')],
      };
    return {
      setup: `${intro} The leader and ${deafText} can’t hear each other. So the majority declares the leader dead, and it must step down.`,
      question: 'Who can tell the leader?',
      answers: [`Those ${deafCount}`, markedRight('Those who can still hear it'), 'Nobody'],
    };
  },
  // The answer to `question` that this round has shown.
  outcome: ([all], { deaf, cut }) => {
    const { leads, believedDeadCount } = all[0].reported;
    if (deaf === 'half') return leads === false ? 'Yes' : 'No';
    if (cut === 'one way') return believedDeadCount ? `Those ${believedDeadCount} are dead` : 'All is well';
    return leads === false ? 'Those who can still hear it' : 'Nobody';
  },
  story,
  // The line below the table that `story` draws of the round.
  pictureFootnote: ([all]) => `The numbers count all ${all.length - 1} of you besides the leader.`,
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
      // A simulated student votes by what its node has heard.
      simulatedChoice: (options) => options.find(({ isDead, isSilent }) => isDead === isSilent),
    },
  },
  // The round starts over if somebody leaves.
  needsEverybody: true,
  script: (settings) => [
    {
      label: 'Everyone says ‘I’m here’ every second',
      until: (all) => all.some(hasJudged),
    },
    {
      label: 'Is the leader dead?',
      until: (all) => all.every(hasJudged),
    },
    {
      label: 'The majority decides',
      // The step ends once the leader has stepped down, has no majority against it, or can't hear of the vote.
      until: (all) =>
        all[0].reported.leads === false ||
        !isOutvoted(all) ||
        (settings.cut === 'both ways' && followersOf(all).every((follower) => isDeaf(follower, settings))),
    },
  ],
  // The count that the projector shows during the round, and its caption.
  live: (all) => [reportedCountText(all.slice(1), 'isDead'), 'declare the leader dead'],
  role: (self, _settings, nameOf) => {
    const { indexInGroup, group, reported } = self;
    const { leads, believedDeadCount, silentSeconds = 0, isDead } = reported;
    if (indexInGroup === 0) {
      const hearingText = believedDeadCount
        ? `You can’t hear ${believedDeadCount} others, and believe that they’re dead.`
        : 'You hear everyone. All is well.';
      const text = leads === false ? 'The majority declared you dead, so you no longer lead.' : hearingText;
      return { title: 'The leader', text };
    }
    const leaderName = nameOf(group[0]!);
    const hearingText =
      silentSeconds < MIN_SHOWN_SILENCE_SECONDS
        ? `You hear ${leaderName} every second.`
        : `You last heard from ${leaderName} ${silentSeconds}\u00a0s ago.`;
    const voteText =
      isDead === undefined
        ? `${leaderName} leads.`
        : `${youOrYourNode(self, 'belief')} said that ${leaderName} was ${isDead ? 'dead' : 'alive'}.`;
    return { title: 'A follower', text: `${voteText} ${hearingText}` };
  },
  badge: ({ leads, silentSeconds = 0, isDead }) => {
    if (leads !== undefined) return leads ? '♛' : '✕';
    if (isDead === undefined) return silentSeconds < MIN_SHOWN_SILENCE_SECONDS ? null : `${silentSeconds} s`;
    return isDead ? 'red' : 'green';
  },
  // Whether there's a result if the teacher ends the round now.
  hasEarlyResult: (all) => deadVoteCount(all) > 0 && (all[0].reported.leads === false || !isOutvoted(all)),
  result: ([all]) => {
    const { leads, believedDeadCount } = all[0].reported;
    const beliefText = believedDeadCount ? `thought that ${believedDeadCount} of you were dead` : 'noticed nothing';
    // Votes of those who have left aren't counted here, although they counted in the round.
    const votersText =
      leads === false && !isOutvoted(all) ? 'A majority' : `${deadVoteCount(all)} of ${all.length - 1}`;
    return `${votersText} declared the leader dead. It was alive, ${beliefText}, and ${leads === false ? 'had to step down' : 'stayed the leader'}.`;
  },
  personalResult: (self) => {
    const { leads, isSilent, isDead } = self.reported;
    if (self.indexInGroup === 0)
      return `You were alive, ${leads === false ? 'but the majority declared you dead. You had to step down' : 'and stayed the leader'}.`;
    if (isDead === undefined) return null;
    return `${youOrYourNode(self, 'belief')} ${isSilent ? 'couldn’t hear the leader' : 'heard the leader'}, and said that it was ${isDead ? 'dead' : 'alive'}. It was alive.`;
  },
  measures: {
    silent: {
      label: 'Nodes that couldn’t hear the leader',
      theory: deafCountIn,
      mean: (all) =>
        hasAllMembers(all) ? followersOf(all).filter(({ reported }) => reported.isSilent).length : undefined,
    },
    believes: {
      label: 'Nodes that the leader believed dead',
      theory: (settings, size) => (settings.cut === 'one way' ? 0 : deafCountIn(settings, size)),
      // If somebody has left, it's right to declare them dead.
      theoryApplies: hasAllMembers,
      mean: ([{ reported }]) => reported.believedDeadCount,
    },
    down: {
      label: 'Living leaders that had to step down',
      theory: ({ deaf }) => (deaf === 'half' ? 0 : 1),
      theoryApplies: hasAllMembers,
      share: ([{ reported }]) => reported.leads === false,
    },
  },
  explanation:
    'Silence doesn’t show who failed, or which way messages get lost. So the majority decides, and even a healthy leader must obey.',
} satisfies Lab<LabTypes>;
