import {
  hasAllMembers,
  sumOf,
  pickRandom,
  settingWithDefault,
  markedRight,
  answerTextOf,
  type PlayerGroup,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { cloakroom, COATS_EACH, PLACES_EACH, RING_SIZE, type LabTypes } from './hashing.ts';
import { coatsText, concept, story, labels } from './story.ts';

/**
 * The lab ‘The cloakroom’: how many keys move when a node leaves, with hashing modulo the number of nodes, and with
 * consistent hashing. Coats are the keys, the ‘clock’ is the hash ring, and a node's ‘places’ are its virtual
 * nodes. `hashing.ts` has the protocol.
 */

type Settings = LabTypes['settings'];

const initialCoatCounts = (players: PlayerGroup<LabTypes>) => players.map(({ reported }) => reported.initialCount ?? 0);
const totalMoved = (players: PlayerGroup<LabTypes>) => sumOf(players.map(({ reported }) => reported.movedCount ?? 0));

/** How many coats the person who went home had. Only these had to move. */
const leaverCoatCount = (players: PlayerGroup<LabTypes>) =>
  players.find(({ reported }) => reported.hasLeft)?.reported.initialCount;

/** The length of the ring that each node owns, where 1 is an equal share. */
function ringSharesOf(players: PlayerGroup<LabTypes>): readonly number[] {
  const ring = players
    .flatMap(({ id, reported }) => (reported.positions ?? []).map((position) => ({ id, position })))
    .sort((a, b) => a.position - b.position);
  const shares = new Map(players.map(({ id }) => [id, 0]));
  ring.forEach(({ id, position }, i) => {
    const previous = ring[i - 1]?.position ?? ring.at(-1)!.position - RING_SIZE;
    shares.set(id, shares.get(id)! + (players.length * (position - previous)) / RING_SIZE);
  });
  return [...shares.values()];
}

/**
 * The expected largest share of the ring, where 1 is an equal share. A node's share is a sum of `placesEach`
 * exponential gaps, like the wait for that many events of a Poisson process. So this integrates, over time, the
 * probability that at least one node is still waiting.
 */
function expectedLargestShare(size: number, placesEach: number): number {
  const step = 0.5;
  let mean = 0;
  // After this time, the chance that somebody is still waiting is negligible.
  for (let time = step / 2; time < 60; time += step) {
    // `chance` is the Poisson probability of exactly `events` − 1 events by this time.
    let [chance, waitingChance] = [Math.E ** -time, 0];
    for (let events = 1; events <= placesEach; events++) {
      waitingChance += chance;
      chance *= time / events;
    }
    mean += (step / placesEach) * (1 - (1 - waitingChance) ** size);
  }
  return mean;
}

/** With 20 places each, hardly anybody has more coats than this, even in a class of 60. */
const MAX_FAIR_COATS = 25;

const ONLY_LEAVERS_COATS = 'Only that person’s';

function question({ rule }: Settings, size: number): Question {
  const coats = COATS_EACH * size;
  const clockText = `${coats} coats hang around a large clock. The next person clockwise looks after each of them.`;
  if (rule === 'clock, 20 places each')
    return {
      setup: `${clockText} You each stand in ${PLACES_EACH} places, drawn at random.`,
      question: `If an equal share is ${COATS_EACH} coats, how many does the person with the most have?`,
      answers: [`${COATS_EACH}`, markedRight(`${COATS_EACH + 1}–${MAX_FAIR_COATS}`), `More than ${MAX_FAIR_COATS}`],
    };
  const nearlyAllText = `About ${coats - COATS_EACH}`;
  const isClock = rule === 'clock';
  return {
    setup: isClock
      ? `${clockText} Then one of you goes home.`
      : `You look after ${coats} coats with random numbers. Divide a coat’s number by ${size}: the remainder says which of you has it. Then one of you goes home, so you divide by ${size - 1}.`,
    question: `How many of the ${coats} coats change hands?`,
    answers: [
      isClock ? markedRight(ONLY_LEAVERS_COATS) : ONLY_LEAVERS_COATS,
      `About ${coats / 2}`,
      isClock ? nearlyAllText : markedRight(nearlyAllText),
    ],
  };
}

export default {
  name: 'the-cloakroom',
  title: 'The cloakroom',
  protocol: cloakroom,
  settings: {
    rule: settingWithDefault('Who keeps a coat', ['remainder', 'clock', 'clock, 20 places each'], 'remainder'),
  },
  variants: {
    'Stand around a clock': { rule: 'clock' },
    'Stand in 20 places each': { rule: 'clock, 20 places each' },
  },
  question,
  choices: {
    hour: { label: (hour) => `${hour} o’clock`, simulatedChoice: pickRandom },
    home: { label: () => 'I’m going home', simulatedChoice: pickRandom },
  },
  script: ({ rule }) => [
    {
      label: rule === 'clock' ? 'Where do you stand?' : 'You get your coats',
      until: (players) => players.every(({ reported }) => reported.initialCount !== undefined),
    },
    {
      label: 'One of you goes home',
      until: (players) => players.every(({ reported }) => reported.movedCount !== undefined),
    },
    {
      label: 'Coats change hands',
      until: (players) => players.every(({ reported }) => reported.inFlightCount === 0),
    },
  ],
  // The number that the projector shows during the round, and its caption.
  live: (players) => [totalReported(players, 'movedCount'), 'coats handed on'],
  role: ({ indexInGroup, group, reported: { initialCount, coatCount = 0, movedCount, hasLeft } }, { rule }) => {
    const title = hasLeft ? 'Gone home' : 'An attendant';
    if (hasLeft) return { title, text: 'You’ve gone home. The others have your coats now.' };
    if (movedCount !== undefined)
      return { title, text: `You gave away ${coatsText(movedCount)}, and have ${coatCount || 'none'} now.` };
    if (initialCount === undefined)
      return {
        title,
        text:
          rule === 'clock'
            ? 'You take a place at the clock. You’ll have the coats just before it.'
            : 'You’re waiting for your coats.',
      };
    const reason =
      rule === 'remainder' ? `: all whose numbers leave ${indexInGroup} when divided by ${group.length}` : '';
    return { title, text: `You have ${coatsText(initialCount)}${reason}. Do you want to go home?` };
  },
  badge: ({ coatCount, hasLeft }) => (coatCount === undefined || hasLeft ? null : `${coatCount}`),
  result: ([players], { rule }) => {
    const initialCounts = initialCoatCounts(players);
    const [minCount, maxCount] = [Math.min(...initialCounts), Math.max(...initialCounts)];
    const movedText = `${totalMoved(players)} of ${sumOf(initialCounts)} coats changed hands`;
    const leaverCount = leaverCoatCount(players);
    if (rule === 'remainder')
      return leaverCount === undefined || leaverCount >= totalMoved(players)
        ? `One of you went home, and ${movedText}.`
        : `The person who went home had ${leaverCount === 0 ? '' : 'only '}${coatsText(leaverCount)}, but ${movedText}.`;
    return rule === 'clock'
      ? `One of you went home, and only ${movedText}. But somebody had ${maxCount} coats, and somebody else ${minCount || 'none'}.`
      : `Nobody had more than ${maxCount} coats. One of you went home, and only ${movedText}.`;
  },
  // Which of the question's three answers came true.
  outcome: ([players], settings) => {
    const [lowAnswer, middleAnswer, highAnswer] = question(settings, players[0].group.length).answers.map(answerTextOf);
    if (settings.rule === 'clock, 20 places each') {
      const maxCount = Math.max(...initialCoatCounts(players));
      return maxCount <= COATS_EACH ? lowAnswer! : maxCount <= MAX_FAIR_COATS ? middleAnswer! : highAnswer!;
    }
    const [movedCount, coats] = [totalMoved(players), sumOf(initialCoatCounts(players))];
    if (movedCount === leaverCoatCount(players)) return lowAnswer!;
    return movedCount - coats / 2 < coats - COATS_EACH - movedCount ? middleAnswer! : highAnswer!;
  },
  story,
  pictureFootnote: ([players], _shown, { rule }) =>
    rule === 'remainder'
      ? `These are examples with small numbers. Of your ${sumOf(initialCoatCounts(players))} real coats, ${totalMoved(players)} moved.`
      : null,
  labels,
  concept,
  personalResult: ({ reported: { initialCount = 0, coatCount = 0, movedCount = 0, hasLeft } }) => {
    if (hasLeft) return `You went home, and left ${coatsText(initialCount)} to the others.`;
    const receivedCount = coatCount - initialCount + movedCount;
    if (initialCount === 0) return `You had no coats, and got ${receivedCount || 'none'}.`;
    return `You ${movedCount === 0 ? `kept your ${coatsText(initialCount)}` : `gave away ${movedCount} of your ${coatsText(initialCount)}`}, and got ${receivedCount || 'no'} other${receivedCount === 1 ? '' : 's'}.`;
  },
  properties: ({ rule }) => [
    always(
      'Only the coats of the person who leaves change hands',
      (players) => !hasAllMembers(players) || totalMoved(players) <= (leaverCoatCount(players) ?? 0),
      { isRequired: rule !== 'remainder' },
    ),
  ],
  // With empty `studentCodeLimits`, a student’s own protocol needn’t match `theory`.
  measures: {
    moved: {
      label: 'Coats that changed hands',
      // On a ring, the count depends on who goes home. Students decide that, so theory can't predict it.
      theory: ({ rule }, size) => (rule === 'remainder' ? COATS_EACH * (size - 1) : null),
      studentCodeLimits: () => ({}),
      // A student who has closed the page has taken some coats along.
      theoryApplies: hasAllMembers,
      mean: totalMoved,
    },
    needless: {
      label: 'Coats that changed hands, although their attendant stayed',
      theory: ({ rule }, size) => (rule === 'remainder' ? COATS_EACH * (size - 2) : 0),
      studentCodeLimits: () => ({}),
      theoryApplies: hasAllMembers,
      mean: (players) => totalMoved(players) - (leaverCoatCount(players) ?? 0),
    },
    found: {
      label: 'Coats that are still there',
      theory: () => 1,
      studentCodeLimits: () => ({ minMean: 1 }),
      share: (players) => {
        const remainingCount = sumOf(players.map(({ reported }) => (reported.hasLeft ? 0 : (reported.coatCount ?? 0))));
        return hasAllMembers(players)
          ? Array.from({ length: COATS_EACH * players.length }, (_, i) => i < remainingCount)
          : undefined;
      },
    },
    most: {
      label: 'Largest share, in coats',
      studentCodeLimits: ({ rule }) => (rule === 'clock' ? {} : { maxMean: MAX_FAIR_COATS }),
      theoryApplies: hasAllMembers,
      mean: (players) => Math.max(...initialCoatCounts(players)),
    },
    part: {
      label: 'Largest part of the clock, compared with an equal one',
      theory: ({ rule }, size) =>
        rule === 'remainder' ? null : expectedLargestShare(size, rule === 'clock' ? 1 : PLACES_EACH),
      studentCodeLimits: () => ({}),
      mean: (players) => {
        // With a remainder, a node's only position is its index in the group, and there is no ring.
        const isClock = players.some(({ reported, indexInGroup }) => reported.positions?.[0] !== indexInGroup);
        return hasAllMembers(players) && isClock ? Math.max(...ringSharesOf(players)) : undefined;
      },
    },
  },
  explanation:
    'If a remainder decides who keeps a coat, one person less changes nearly all of them. On a clock, only the coats of the person who leaves go to somebody else.',
} satisfies Lab<LabTypes>;
