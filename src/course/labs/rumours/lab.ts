import {
  isComplete,
  anyOf,
  between,
  oneOf,
  right,
  textOf,
  type Group,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import { haveReported } from '../../../lesson/lab-kit/live.ts';
import { eventually } from '../../../lesson/lab-kit/property.ts';
import { CALLS, gossip, type LabTypes } from './gossip.ts';
import { callsOf, concept, hasDiedOut, heardIn, knownBy, lastHeard, story, labels } from './story.ts';

type Settings = LabTypes['settings'];

const unaware = (all: Group<LabTypes>) => all.length - knownBy(all, lastHeard(all));

/** If somebody has left or crashed, some calls reached nobody, so theory doesn't apply. */
const isUndisturbed = (all: Group<LabTypes>) => isComplete(all) && all.every(({ downAt }) => downAt === null);

/** Rounds until everyone knows it, if nobody is told twice: their number doubles each time. */
const doublings = (size: number) => (size - 1).toString(2).length;

/**
 * For each number of nodes, the probability that exactly that number knows the rumour after these calls.
 * `isNew` is the probability that a call reaches somebody new.
 */
function chancesAfter(
  calls: number,
  [known, size]: readonly [number, number],
  isNew: (know: number, call: number) => number,
): readonly number[] {
  let chances = Array.from({ length: size + 1 }, (_, know) => Number(know === known));
  for (let call = 0; call < calls; call++) {
    const grow = chances.map((chance, know) => chance * isNew(know, call));
    chances = chances.map((chance, know) => chance - grow[know]! + (grow[know - 1] ?? 0));
  }
  return chances;
}

/** The expected cost until everyone knows it, if one round costs `takes(known)`. */
function untilAllKnow({ way, loss }: Settings, size: number, takes: (known: number) => number) {
  const remainingCost = Array<number>(size + 1).fill(0);
  for (let known = size - 1; known > 0; known--) {
    const asking = way === 'compare' ? size - known : 0;
    const asked = ((1 - loss) ** 2 * known) / (size - 1);
    const told = (know: number) => ((1 - loss) * (size - know)) / (size - 1);
    const chances = chancesAfter(asking + known, [known, size], (know, call) => (call < asking ? asked : told(know)));
    const later = chances.reduce((sum, chance, know) => sum + chance * remainingCost[know]!, 0);
    remainingCost[known] = (takes(known) + later) / (1 - chances[known]!);
  }
  return remainingCost[1]!;
}

/** For each number of nodes, the probability that exactly that number knows it in the end, if calls go to anybody. */
const finalChances = ({ way, loss }: Settings, size: number) =>
  chancesAfter(CALLS[way] * size, [1, size], (know, call) =>
    call < CALLS[way] * know ? ((1 - loss) * (size - know)) / (size - 1) : 0,
  );

/** Whether the rumour reaches everyone in more than half of all classes. */
function reachesAll(settings: Settings, size: number): boolean {
  const { way, loss } = settings;
  if (way === 'tree') return (1 - loss) ** (size - 1) > 0.5;
  return way === 'compare' || finalChances(settings, size)[size]! > 0.5;
}

/** How many nodes never hear the rumour, on average. */
function leftOut(settings: Settings, size: number): number {
  const { way, loss } = settings;
  if (way === 'compare') return 0;
  const chances = finalChances(settings, size);
  if (way !== 'tree') return chances.reduce((sum, chance, know) => sum + chance * (size - know), 0);
  // In binary, a node's place in the group has as many ones as there are calls between it and the first node.
  const ways = Array.from({ length: size }, (_, place) => place.toString(2).split('1').length - 1);
  return ways.reduce((sum, calls) => sum + 1 - (1 - loss) ** calls, 0);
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
  const mark = (texts: readonly string[], correct: number) =>
    texts.map((text, i) => (i === correct ? right(text) : text));
  if (loss > 0 || way === 'tell twice') {
    const answers = mark(['Yes', 'No'], reachesAll(settings, size) ? 0 : 1);
    return { setup, question: `Will all ${size} of you hear the rumour?`, answers };
  }
  const { quick, slow } = boundsOf(settings, size);
  const most = slow < size - 2 ? [`${slow}–${size - 2}`, `${size - 1} or more`] : [`${slow} or more`];
  const answers = mark([`At most ${quick}`, `${quick + 1}–${slow - 1}`, ...most], way === 'tell' ? 1 : 0);
  return { setup, question: `How many rounds until all ${size} of you know the rumour?`, answers };
}

/**
 * The limits between the question's answers, in rounds. `quick` is what doubling takes, and one more with 'compare'.
 * `slow` is three more than the average with 'tell', so it rarely takes that long.
 */
const boundsOf = ({ way, loss }: Settings, size: number) => ({
  quick: doublings(size) + (way === 'compare' ? 1 : 0),
  slow: Math.floor(untilAllKnow({ way: 'tell', loss }, size, () => 1)) + 3,
});

export default {
  name: 'rumours',
  title: 'Rumours',
  protocol: gossip,
  settings: {
    loss: oneOf('Messages lost', [0, 0.5], 0),
    way: oneOf('How the rumour spreads', ['tell', 'tell twice', 'compare', 'tree'], 'tell'),
  },
  variants: {
    'Half of the messages get lost': { loss: 0.5 },
    'Everyone tells it twice, then stops': { way: 'tell twice' },
    'Everyone calls, and asks or tells': { way: 'compare' },
    'A plan says who tells the others': { way: 'tree' },
    'A plan, but half of the messages get lost': { way: 'tree', loss: 0.5 },
  },
  question,
  links: (all, { loss }) =>
    loss === 0 || all[0].reported.rumour === undefined
      ? []
      : all.flatMap((a, i) => all.slice(i + 1).flatMap((b) => between(a.id, b.id, { loss }))),
  choices: { rumour: { label: (rumour) => rumour, classmate: anyOf } },
  script: ({ way }) => [
    { label: 'One of you knows a rumour', until: ([first]) => first.reported.rumour !== undefined },
    {
      label: 'The rumour spreads',
      until: (all) => unaware(all) === 0 || hasDiedOut(all, way),
      howFar: (all) => 1 - unaware(all) / all.length,
    },
  ],
  live: (all) => [haveReported(all, 'heardIn'), 'know the rumour'],
  role: ({ place, reported: { rumour, heardIn, from } }, _settings, nameOf) => {
    const title = place === 0 ? 'The first to know' : rumour ? 'In the know' : 'Not in the know';
    if (rumour === undefined)
      return { title, text: place === 0 ? 'Which rumour do you spread?' : 'Nobody has told you the rumour yet.' };
    const how = from ? `${nameOf(from)} told you in round ${heardIn}` : 'You tell the others';
    return { title, text: `${how}: ‘${rumour}’.` };
  },
  badge: ({ heardIn }) => (typeof heardIn === 'number' ? `${heardIn}` : null),
  hasResult: (all) => knownBy(all, lastHeard(all)) > 1,
  result: ([all], { way }) => {
    if (unaware(all) === 0)
      return `All ${all.length} of you knew the rumour after ${lastHeard(all)} rounds and ${callsOf(all)} calls.`;
    return hasDiedOut(all, way)
      ? `${unaware(all)} of you never heard the rumour.`
      : `${all.length - unaware(all)} of you knew the rumour, and ${unaware(all)} hadn’t heard it yet.`;
  },
  outcome: ([all], settings) => {
    const size = all[0].group.length;
    const [low, middle, high, most] = question(settings, size).answers.map(textOf);
    if (high === undefined) return unaware(all) === 0 ? low! : middle!;
    const { quick, slow } = boundsOf(settings, size);
    const last = unaware(all) === 0 ? lastHeard(all) : Infinity;
    return last <= quick ? low! : last < slow ? middle! : most === undefined || last <= size - 2 ? high : most;
  },
  story,
  leavesOut: ([all], shown, { way }) => {
    if (way === 'tell' && unaware(all) === 0)
      return shown.length < all.length ? `The numbers count all ${all.length} of you.` : null;
    return `The picture shows ${shown.length} of the ${all.length} of you, and those of the ${callsOf(all)} calls that went between them.`;
  },
  labels,
  concept,
  personalResult: (self, all) => {
    if (self.place === 0) return 'You started the rumour.';
    if (heardIn(self) === Infinity) return 'The rumour didn’t reach you.';
    return `You heard the rumour in round ${heardIn(self)}. ${knownBy(all, heardIn(self) - 1)} of you knew it before you.`;
  },
  properties: ({ way, loss }) => [
    eventually('Everybody hears the rumour', (all) => !isUndisturbed(all) || unaware(all) === 0, {
      isRequired: loss === 0 && way !== 'tell twice',
    }),
  ],
  measures: {
    rounds: {
      label: 'Rounds until everyone knew',
      theory: (settings, size) => {
        if (settings.way === 'tell twice') return null;
        if (settings.way !== 'tree') return untilAllKnow(settings, size, () => 1);
        return settings.loss > 0 ? null : doublings(size);
      },
      covers: isUndisturbed,
      mean: (all) => (unaware(all) === 0 ? lastHeard(all) : undefined),
    },
    leftOut: {
      label: 'Students who never heard it',
      theory: leftOut,
      limits: () => ({}),
      covers: isUndisturbed,
      mean: unaware,
    },
    calls: {
      label: 'Calls per person who was told',
      theory: (settings, size) => {
        const { way, loss } = settings;
        if (way === 'tree' && loss === 0) return 1;
        if (way === 'tree' || way === 'tell twice') return null;
        const takes = (known: number) => (way === 'compare' ? size : known);
        return untilAllKnow(settings, size, takes) / (size - 1);
      },
      covers: isUndisturbed,
      mean: (all) => (unaware(all) === 0 ? callsOf(all) / (all.length - 1) : undefined),
    },
  },
  chart: {
    kind: 'dots',
    x: 'the round in which a node heard it',
    y: 'nodes that didn’t know yet',
    of: (self, all) =>
      heardIn(self) === Infinity
        ? null
        : { x: heardIn(self), y: all.length - knownBy(all, heardIn(self)), says: 'a node' },
  },
  explanation:
    'At first, the number who know doubles each round. Later, most calls reach people who already know. These spare calls make up for lost ones; a fixed plan has none.',
} satisfies Lab<LabTypes>;
