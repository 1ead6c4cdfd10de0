import {
  answerTextOf,
  bodyIfType,
  type Facts,
  markedRight,
  type PlayerGroup,
  type PlayerView,
  type Prediction,
  type Seen,
  sumOf,
} from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { type LabTypes, SPREAD_ROUNDS } from './gossip.ts';

/** What theory predicts for a rumour, and what became of it in a round. A call is a message that tells it or asks for it. */

type Settings = LabTypes['settings'];

/** Rounds until everyone knows the rumour, if the number who know it doubles each time: log2(size), rounded up. */
export const doublingRounds = (size: number) => (size - 1).toString(2).length;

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
export function expectedCost({ way, loss }: Settings, size: number, roundCost: (informedAtStart: number) => number) {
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

/** By round, from 0 to `lastRound`: the probability that all are informed by then, if they only tell and nothing is lost. */
export function doneChancesOf(size: number, lastRound: number): number[] {
  const pushChance = (informed: number) => (size - informed) / (size - 1);
  const counts = Array.from({ length: size + 1 }, (_, informed) => informed);
  const afterOneRound = counts.map((informed) => chancesAfter(informed, [informed, size], pushChance));
  let chances = counts.map((informed) => Number(informed === 1));
  return Array.from({ length: lastRound + 1 }, () => {
    const doneChance = chances[size]!;
    chances = counts.map((after) => sumOf(chances.map((chance, before) => chance * afterOneRound[before]![after]!)));
    return doneChance;
  });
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
export function expectedLeftOut(settings: Settings, size: number): number {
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

export function question(settings: Settings, size: number): Prediction {
  const { way, loss } = settings;
  const setup = `One of you knows a rumour. ${SETUPS[way]}${loss > 0 ? ` ${100 * loss}% of messages get lost.` : ''}`;
  const withRightAnswer = (texts: readonly string[], rightIndex: number) =>
    texts.map((text, i) => (i === rightIndex ? markedRight(text) : text));
  if (loss > 0 || way === 'tell twice') {
    const answers = withRightAnswer(['Yes', 'No'], reachesAll(settings, size) ? 0 : 1);
    return { setup, question: `Are all ${size} of you almost sure to hear it?`, answers };
  }
  const { quick, slow } = answerBoundsOf(settings, size);
  const slowAnswers = slow < size - 2 ? [`${slow}–${size - 2}`, `${size - 1} or more`] : [`${slow} or more`];
  const answers = withRightAnswer(
    [`At most ${quick}`, `${quick + 1}–${slow - 1}`, ...slowAnswers],
    way === 'tell' ? 1 : 0,
  );
  return { setup, question: `How many rounds will it probably take to reach all ${size}?`, answers };
}

/**
 * The limits between the question's answers, in rounds. `quick` is what doubling takes, and one more with 'compare'.
 * `slow` is three more than the average with 'tell', so it rarely takes that long.
 */
export const answerBoundsOf = ({ way, loss }: Settings, size: number) => ({
  quick: doublingRounds(size) + (way === 'compare' ? 1 : 0),
  slow: Math.floor(expectedCost({ way: 'tell', loss }, size, () => 1)) + 3,
});

/** Infinity if the player hasn't heard the rumour. */
export const heardInRound = ({ reported }: PlayerView<LabTypes>) => reported.heardInRound ?? Infinity;
/** How many players knew the rumour at the end of this round. */
export const informedCountBy = (players: PlayerGroup<LabTypes>, round: number) =>
  players.filter((self) => heardInRound(self) <= round).length;
/** The last round in which anybody new heard the rumour. */
export const lastNewRound = (players: PlayerGroup<LabTypes>) =>
  Math.max(...players.map(({ reported }) => reported.heardInRound ?? 0));

/** Whether everyone who knows the rumour has stopped passing it on. */
export const hasDiedOut = (players: PlayerGroup<LabTypes>, way: LabTypes['settings']['way']) =>
  players.every(({ reported }) => (reported.currentRound ?? 0) > lastNewRound(players) + SPREAD_ROUNDS[way]);

/**
 * How many calls were made until the last node heard the rumour. A node calls once a round, so one call is subtracted
 * for each later round in which it still called.
 */
export const callsUntilLastHeard = (players: PlayerGroup<LabTypes>) =>
  players
    .map(
      ({ reported: { callCount = 0, lastCallRound = 0 } }) =>
        callCount - Math.max(0, lastCallRound - lastNewRound(players)),
    )
    .reduce((sum, calls) => sum + calls);

export const uninformedCount = (players: PlayerGroup<LabTypes>) =>
  players.length - informedCountBy(players, lastNewRound(players));

function outcomeOf(players: PlayerGroup<LabTypes>, settings: Settings): string {
  const size = players[0].group.length;
  const answers = question(settings, size).answers.map(answerTextOf);
  if (answers.includes('Yes')) return uninformedCount(players) === 0 ? 'Yes' : 'No';
  const { quick, slow } = answerBoundsOf(settings, size);
  const rounds = uninformedCount(players) === 0 ? lastNewRound(players) : Infinity;
  const index = [quick, slow - 1, size - 2].findIndex((most) => rounds <= most);
  return answers[index] ?? answers.at(-1)!;
}

function summaryOf(players: PlayerGroup<LabTypes>, { way }: Settings): string {
  if (uninformedCount(players) === 0)
    return `All ${players.length} of you knew the rumour after ${lastNewRound(players)} rounds and ${callsUntilLastHeard(players)} calls.`;
  return hasDiedOut(players, way)
    ? `${uninformedCount(players)} of you never heard the rumour.`
    : `${players.length - uninformedCount(players)} of you knew the rumour, and ${uninformedCount(players)} hadn’t heard it yet.`;
}

/** A message with the rumour. It's wasted if its receiver has the rumour from an earlier round, or from somebody else. */
export interface Call {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly round: number;
  readonly fate: 'news' | 'wasted' | 'lost';
  readonly wasAskedFor: boolean;
}

export interface RumourFacts extends Facts {
  readonly settings: Settings;
  readonly players: PlayerGroup<LabTypes>;
  /** Without those that were made once everybody knew. */
  readonly calls: readonly Call[];
}

export function analyse({ groups: [players], settings, historyOf }: Seen<LabTypes>): RumourFacts {
  const lastRound = uninformedCount(players) === 0 ? lastNewRound(players) : Infinity;
  const calls = historyOf(players).messages.flatMap((message): Call[] => {
    const { from, to, arrivesAt, cause } = message;
    const round = bodyIfType(message, 'tell')?.round;
    const receiver = players.find(({ id }) => id === to);
    if (round === undefined || round > lastRound || !receiver || from === to) return [];
    const call = { from, to, round, wasAskedFor: cause?.type === 'ask' };
    // A message of the last round may just not have arrived yet.
    if (arrivesAt === null) return round < lastRound ? [{ ...call, fate: 'lost' }] : [];
    const isNews = receiver.reported.heardFrom === from && heardInRound(receiver) === round;
    return [{ ...call, fate: isNews ? 'news' : 'wasted' }];
  });
  return { settings, players, calls, outcome: outcomeOf(players, settings), summary: summaryOf(players, settings) };
}
