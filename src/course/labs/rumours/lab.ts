import {
  hasAllMembers,
  pickRandom,
  linkRulesBetween,
  settingWithDefault,
  markedRight,
  answerTextOf,
  type PlayerGroup,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import { reportedCountText } from '../../../lesson/lab-kit/live.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { SPREAD_ROUNDS, gossip, type LabTypes } from './gossip.ts';
import {
  callsUntilLastHeard,
  concept,
  hasDiedOut,
  heardInRound,
  informedCountBy,
  lastNewRound,
  story,
  labels,
} from './story.ts';

/**
 * Describes the lab ‘Rumours’, on gossip (`gossip.ts`), and works out what theory predicts. The setting `way` says how
 * the rumour spreads: by push (‘tell’), by push that stops after two calls, by push and pull (‘compare’), or along a
 * binomial tree. Player 0 starts the rumour. A call is one message that tells the rumour or asks for it.
 */

type Settings = LabTypes['settings'];

const uninformedCount = (players: PlayerGroup<LabTypes>) =>
  players.length - informedCountBy(players, lastNewRound(players));

/** If somebody has left or crashed, some calls reached nobody, so theory doesn't apply. */
const isUndisturbed = (players: PlayerGroup<LabTypes>) =>
  hasAllMembers(players) && players.every(({ downAt }) => downAt === null);

/** Rounds until everyone knows the rumour, if the number who know it doubles each time: log2(size), rounded up. */
const doublingRounds = (size: number) => (size - 1).toString(2).length;

/**
 * For each number of nodes, the probability that exactly that number is informed (knows the rumour) after these calls.
 * `newNodeChance` is the probability that a call informs one more node.
 */
function chancesAfter(
  calls: number,
  [informedAtStart, size]: readonly [number, number],
  newNodeChance: (informed: number, call: number) => number,
): readonly number[] {
  let chances = Array.from({ length: size + 1 }, (_, informed) => Number(informed === informedAtStart));
  for (let call = 0; call < calls; call++) {
    const growthChances = chances.map((chance, informed) => chance * newNodeChance(informed, call));
    chances = chances.map((chance, informed) => chance - growthChances[informed]! + (growthChances[informed - 1] ?? 0));
  }
  return chances;
}

/**
 * The expected cost until everyone knows the rumour. It solves a Markov chain over the number of informed nodes,
 * backwards from the state in which all are informed. With a `roundCost` of 1, the result is the number of rounds.
 */
function expectedCost({ way, loss }: Settings, size: number, roundCost: (informedAtStart: number) => number) {
  const remainingCost = Array<number>(size + 1).fill(0);
  for (let informedAtStart = size - 1; informedAtStart > 0; informedAtStart--) {
    const pullCount = way === 'compare' ? size - informedAtStart : 0;
    const pullChance = ((1 - loss) ** 2 * informedAtStart) / (size - 1);
    const pushChance = (informed: number) => ((1 - loss) * (size - informed)) / (size - 1);
    const chances = chancesAfter(pullCount + informedAtStart, [informedAtStart, size], (informed, call) =>
      call < pullCount ? pullChance : pushChance(informed),
    );
    const laterCost = chances.reduce((sum, chance, informed) => sum + chance * remainingCost[informed]!, 0);
    // A round may inform nobody, and is then repeated: hence the division.
    remainingCost[informedAtStart] = (roundCost(informedAtStart) + laterCost) / (1 - chances[informedAtStart]!);
  }
  return remainingCost[1]!;
}

/** By number of nodes: the probability that exactly so many are informed in the end, if calls go to random nodes. */
const finalChances = ({ way, loss }: Settings, size: number) =>
  chancesAfter(SPREAD_ROUNDS[way] * size, [1, size], (informed, call) =>
    call < SPREAD_ROUNDS[way] * informed ? ((1 - loss) * (size - informed)) / (size - 1) : 0,
  );

/** Whether the rumour reaches everyone in more than half of all classes. */
function reachesAll(settings: Settings, size: number): boolean {
  const { way, loss } = settings;
  if (way === 'tree') return (1 - loss) ** (size - 1) > 0.5;
  return way === 'compare' || finalChances(settings, size)[size]! > 0.5;
}

/** How many nodes never hear the rumour, on average. */
function expectedLeftOut(settings: Settings, size: number): number {
  const { way, loss } = settings;
  if (way === 'compare') return 0;
  const chances = finalChances(settings, size);
  if (way !== 'tree') return chances.reduce((sum, chance, informed) => sum + chance * (size - informed), 0);
  // In binary, a node's index in the group has as many ones as there are calls between it and the first node.
  const pathLengths = Array.from({ length: size }, (_, index) => index.toString(2).split('1').length - 1);
  return pathLengths.reduce((sum, calls) => sum + 1 - (1 - loss) ** calls, 0);
}

const SETUPS: { readonly [way in Settings['way']]: string } = {
  tell: 'In each round, everyone who knows it tells one other person at random.',
  'tell twice': 'Everyone who hears it passes it on twice, each time to somebody at random, and then stops.',
  compare: 'In each round, everyone calls one other person at random. If one of the two knows it, both do.',
  tree: 'In each round, everyone who knows it tells one other person. A plan says whom, so nobody is told twice.',
};

function question(settings: Settings, size: number): Question {
  const { way, loss } = settings;
  const setup = `One of you knows a rumour. ${SETUPS[way]}${loss > 0 ? ` ${100 * loss}% of messages get lost.` : ''}`;
  const withRightAnswer = (texts: readonly string[], rightIndex: number) =>
    texts.map((text, i) => (i === rightIndex ? markedRight(text) : text));
  if (loss > 0 || way === 'tell twice') {
    const answers = withRightAnswer(['Yes', 'No'], reachesAll(settings, size) ? 0 : 1);
    return { setup, question: `Will all ${size} of you hear the rumour?`, answers };
  }
  const { quick, slow } = answerBoundsOf(settings, size);
  const slowAnswers = slow < size - 2 ? [`${slow}–${size - 2}`, `${size - 1} or more`] : [`${slow} or more`];
  const answers = withRightAnswer(
    [`At most ${quick}`, `${quick + 1}–${slow - 1}`, ...slowAnswers],
    way === 'tell' ? 1 : 0,
  );
  return { setup, question: `How many rounds until all ${size} of you know the rumour?`, answers };
}

/**
 * The limits between the question's answers, in rounds. `quick` is what doubling takes, and one more with 'compare'.
 * `slow` is three more than the average with 'tell', so it rarely takes that long.
 */
const answerBoundsOf = ({ way, loss }: Settings, size: number) => ({
  quick: doublingRounds(size) + (way === 'compare' ? 1 : 0),
  slow: Math.floor(expectedCost({ way: 'tell', loss }, size, () => 1)) + 3,
});

export default {
  name: 'rumours',
  title: 'Rumours',
  protocol: gossip,
  settings: {
    loss: settingWithDefault('Messages lost', [0, 0.5], 0),
    way: settingWithDefault('How the rumour spreads', ['tell', 'tell twice', 'compare', 'tree'], 'tell'),
  },
  variants: {
    'Half of the messages get lost': { loss: 0.5 },
    'Everyone tells it twice, then stops': { way: 'tell twice' },
    'Everyone calls, and asks or tells': { way: 'compare' },
    'A plan says who tells the others': { way: 'tree' },
    'A plan, but half of the messages get lost': { way: 'tree', loss: 0.5 },
  },
  question,
  // Loss only sets in once all nodes have begun, which is when the first one reports the rumour.
  links: (players, { loss }) =>
    loss === 0 || players[0].reported.rumour === undefined
      ? []
      : players.flatMap((a, i) => players.slice(i + 1).flatMap((b) => linkRulesBetween(a.id, b.id, { loss }))),
  choices: { rumour: { label: (rumour) => rumour, simulatedChoice: pickRandom } },
  script: ({ way }) => [
    { label: 'One of you knows a rumour', until: ([first]) => first.reported.rumour !== undefined },
    {
      label: 'The rumour spreads',
      until: (players) => uninformedCount(players) === 0 || hasDiedOut(players, way),
      progress: (players) => 1 - uninformedCount(players) / players.length,
    },
  ],
  // The number that the projector shows during the round, and its label.
  live: (players) => [reportedCountText(players, 'heardInRound'), 'know the rumour'],
  role: ({ indexInGroup, reported: { rumour, heardInRound, heardFrom } }, _settings, nameOf) => {
    const title = indexInGroup === 0 ? 'The first to know' : rumour ? 'In the know' : 'Not in the know';
    if (rumour === undefined)
      return {
        title,
        text: indexInGroup === 0 ? 'Which rumour do you spread?' : 'Nobody has told you the rumour yet.',
      };
    const sourceText = heardFrom ? `${nameOf(heardFrom)} told you in round ${heardInRound}` : 'You tell the others';
    return { title, text: `${sourceText}: ‘${rumour}’.` };
  },
  badge: ({ heardInRound }) => (typeof heardInRound === 'number' ? `${heardInRound}` : null),
  hasEarlyResult: (players) => informedCountBy(players, lastNewRound(players)) > 1,
  result: ([players], { way }) => {
    if (uninformedCount(players) === 0)
      return `All ${players.length} of you knew the rumour after ${lastNewRound(players)} rounds and ${callsUntilLastHeard(players)} calls.`;
    return hasDiedOut(players, way)
      ? `${uninformedCount(players)} of you never heard the rumour.`
      : `${players.length - uninformedCount(players)} of you knew the rumour, and ${uninformedCount(players)} hadn’t heard it yet.`;
  },
  outcome: ([players], settings) => {
    const size = players[0].group.length;
    const [firstAnswer, secondAnswer, thirdAnswer, fourthAnswer] = question(settings, size).answers.map(answerTextOf);
    // A question with only two answers is ‘Yes’ or ‘No’.
    if (thirdAnswer === undefined) return uninformedCount(players) === 0 ? firstAnswer! : secondAnswer!;
    const { quick, slow } = answerBoundsOf(settings, size);
    const roundsNeeded = uninformedCount(players) === 0 ? lastNewRound(players) : Infinity;
    return roundsNeeded <= quick
      ? firstAnswer!
      : roundsNeeded < slow
        ? secondAnswer!
        : fourthAnswer === undefined || roundsNeeded <= size - 2
          ? thirdAnswer
          : fourthAnswer;
  },
  story,
  pictureFootnote: ([players], shown, { way }) => {
    if (way === 'tell' && uninformedCount(players) === 0)
      return shown.length < players.length ? `The numbers count all ${players.length} of you.` : null;
    return `The picture shows ${shown.length} of the ${players.length} of you, and those of the ${callsUntilLastHeard(players)} calls that went between them.`;
  },
  labels,
  concept,
  personalResult: (self, players) => {
    if (self.indexInGroup === 0) return 'You started the rumour.';
    if (heardInRound(self) === Infinity) return 'The rumour didn’t reach you.';
    return `You heard the rumour in round ${heardInRound(self)}. ${informedCountBy(players, heardInRound(self) - 1)} of you knew it before you.`;
  },
  properties: ({ way, loss }) => [
    eventually('Everybody hears the rumour', (players) => !isUndisturbed(players) || uninformedCount(players) === 0, {
      isRequired: loss === 0 && way !== 'tell twice',
    }),
  ],
  measures: {
    rounds: {
      label: 'Rounds until everyone knew',
      theory: (settings, size) => {
        if (settings.way === 'tell twice') return null;
        if (settings.way !== 'tree') return expectedCost(settings, size, () => 1);
        return settings.loss > 0 ? null : doublingRounds(size);
      },
      theoryApplies: isUndisturbed,
      mean: (players) => (uninformedCount(players) === 0 ? lastNewRound(players) : undefined),
    },
    leftOut: {
      label: 'Students who never heard it',
      theory: expectedLeftOut,
      // No limits: a protocol that a student has written needn't match theory here.
      studentCodeLimits: () => ({}),
      theoryApplies: isUndisturbed,
      mean: uninformedCount,
    },
    calls: {
      label: 'Calls per person who was told',
      theory: (settings, size) => {
        const { way, loss } = settings;
        if (way === 'tree' && loss === 0) return 1;
        if (way === 'tree' || way === 'tell twice') return null;
        const roundCost = (informedAtStart: number) => (way === 'compare' ? size : informedAtStart);
        return expectedCost(settings, size, roundCost) / (size - 1);
      },
      theoryApplies: isUndisturbed,
      mean: (players) =>
        uninformedCount(players) === 0 ? callsUntilLastHeard(players) / (players.length - 1) : undefined,
    },
  },
  chart: {
    kind: 'dots',
    xLabel: 'the round in which a node heard it',
    yLabel: 'nodes that didn’t know yet',
    dotOf: (self, players) =>
      heardInRound(self) === Infinity
        ? null
        : {
            x: heardInRound(self),
            y: players.length - informedCountBy(players, heardInRound(self)),
            category: 'a node',
          },
  },
  explanation:
    'At first, the number who know doubles each round. Later, most calls reach people who already know. These spare calls make up for lost ones; a fixed plan has none.',
} satisfies Lab<LabTypes>;
