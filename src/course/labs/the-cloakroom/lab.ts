import {
  isComplete,
  sumOf,
  anyOf,
  oneOf,
  right,
  textOf,
  type Group,
  type Lab,
  type Question,
} from '../../../lesson/lab-kit/lab.ts';
import { totalReported } from '../../../lesson/lab-kit/live.ts';
import { always } from '../../../lesson/lab-kit/property.ts';
import { cloakroom, COATS_EACH, PLACES_EACH, TICKETS, type LabTypes } from './hashing.ts';
import { coats as inWords, concept, story, labels } from './story.ts';

type Settings = LabTypes['settings'];

const hadBy = (all: Group<LabTypes>) => all.map(({ reported }) => reported.had ?? 0);
const movedBy = (all: Group<LabTypes>) => sumOf(all.map(({ reported }) => reported.moved ?? 0));

/** How many coats the person who went home had. Only these had to move. */
const hadToMove = (all: Group<LabTypes>) => all.find(({ reported }) => reported.isHome)?.reported.had;

/** Everyone's part of the clock, compared with an equal one. */
function partsOf(all: Group<LabTypes>): readonly number[] {
  const places = all
    .flatMap(({ id, reported }) => (reported.at ?? []).map((at) => ({ id, at })))
    .sort((a, b) => a.at - b.at);
  const parts = new Map(all.map(({ id }) => [id, 0]));
  places.forEach(({ id, at }, i) => {
    const before = places[i - 1]?.at ?? places.at(-1)!.at - TICKETS;
    parts.set(id, parts.get(id)! + (all.length * (at - before)) / TICKETS);
  });
  return [...parts.values()];
}

/**
 * The largest of these parts, on average. A part is like the time until a certain number of random events have
 * happened, so this adds up how likely it is, at each time, that somebody is still waiting.
 */
function largestPart(size: number, placesEach: number): number {
  const step = 0.5;
  let mean = 0;
  // After this time, the chance that somebody is still waiting is negligible.
  for (let time = step / 2; time < 60; time += step) {
    let [chance, isWaiting] = [Math.E ** -time, 0];
    for (let events = 1; events <= placesEach; events++) {
      isWaiting += chance;
      chance *= time / events;
    }
    mean += (step / placesEach) * (1 - (1 - isWaiting) ** size);
  }
  return mean;
}

/** With 20 places each, hardly anybody has more coats than this, even in a class of 60. */
const MAX_FAIR_COATS = 25;

const ONLY_THE_LEAVERS = 'Only that person’s';

function question({ rule }: Settings, size: number): Question {
  const coats = COATS_EACH * size;
  const clock = `${coats} coats hang around a large clock. The next person clockwise looks after each of them.`;
  if (rule === 'clock, 20 places each')
    return {
      setup: `${clock} You each stand in ${PLACES_EACH} places, drawn at random.`,
      question: `If an equal share is ${COATS_EACH} coats, how many does the person with the most have?`,
      answers: [`${COATS_EACH}`, right(`${COATS_EACH + 1}–${MAX_FAIR_COATS}`), `More than ${MAX_FAIR_COATS}`],
    };
  const most = `About ${coats - COATS_EACH}`;
  const isClock = rule === 'clock';
  return {
    setup: isClock
      ? `${clock} Then one of you goes home.`
      : `You look after ${coats} coats with random numbers. Divide a coat’s number by ${size}: the remainder says which of you has it. Then one of you goes home, so you divide by ${size - 1}.`,
    question: `How many of the ${coats} coats change hands?`,
    answers: [isClock ? right(ONLY_THE_LEAVERS) : ONLY_THE_LEAVERS, `About ${coats / 2}`, isClock ? most : right(most)],
  };
}

export default {
  name: 'the-cloakroom',
  title: 'The cloakroom',
  protocol: cloakroom,
  settings: {
    rule: oneOf('Who keeps a coat', ['remainder', 'clock', 'clock, 20 places each'], 'remainder'),
  },
  variants: {
    'Stand around a clock': { rule: 'clock' },
    'Stand in 20 places each': { rule: 'clock, 20 places each' },
  },
  question,
  choices: {
    hour: { label: (hour) => `${hour} o’clock`, classmate: anyOf },
    home: { label: () => 'I’m going home', classmate: anyOf },
  },
  script: ({ rule }) => [
    {
      label: rule === 'clock' ? 'Where do you stand?' : 'You get your coats',
      until: (all) => all.every(({ reported }) => reported.had !== undefined),
    },
    {
      label: 'One of you goes home',
      until: (all) => all.every(({ reported }) => reported.moved !== undefined),
    },
    {
      label: 'Coats change hands',
      until: (all) => all.every(({ reported }) => reported.onTheWay === 0),
    },
  ],
  live: (all) => [totalReported(all, 'moved'), 'coats handed on'],
  role: ({ place, group, reported: { had, coats = 0, moved, isHome } }, { rule }) => {
    const title = isHome ? 'Gone home' : 'An attendant';
    if (isHome) return { title, text: 'You’ve gone home. The others have your coats now.' };
    if (moved !== undefined)
      return { title, text: `You gave away ${inWords(moved)}, and have ${coats || 'none'} now.` };
    if (had === undefined)
      return {
        title,
        text:
          rule === 'clock'
            ? 'You take a place at the clock. You’ll have the coats just before it.'
            : 'You’re waiting for your coats.',
      };
    const why = rule === 'remainder' ? `: all whose numbers leave ${place} when divided by ${group.length}` : '';
    return { title, text: `You have ${inWords(had)}${why}. Do you want to go home?` };
  },
  badge: ({ coats, isHome }) => (coats === undefined || isHome ? null : `${coats}`),
  result: ([all], { rule }) => {
    const had = hadBy(all);
    const [least, most] = [Math.min(...had), Math.max(...had)];
    const moved = `${movedBy(all)} of ${sumOf(had)} coats changed hands`;
    const left = hadToMove(all);
    if (rule === 'remainder')
      return left === undefined || left >= movedBy(all)
        ? `One of you went home, and ${moved}.`
        : `The person who went home had ${left === 0 ? '' : 'only '}${inWords(left)}, but ${moved}.`;
    return rule === 'clock'
      ? `One of you went home, and only ${moved}. But somebody had ${most} coats, and somebody else ${least || 'none'}.`
      : `Nobody had more than ${most} coats. One of you went home, and only ${moved}.`;
  },
  outcome: ([all], settings) => {
    const [a, b, c] = question(settings, all[0].group.length).answers.map(textOf);
    if (settings.rule === 'clock, 20 places each') {
      const most = Math.max(...hadBy(all));
      return most <= COATS_EACH ? a! : most <= MAX_FAIR_COATS ? b! : c!;
    }
    const [moved, coats] = [movedBy(all), sumOf(hadBy(all))];
    if (moved === hadToMove(all)) return a!;
    return moved - coats / 2 < coats - COATS_EACH - moved ? b! : c!;
  },
  story,
  leavesOut: ([all], _shown, { rule }) =>
    rule === 'remainder'
      ? `These are examples with small numbers. Of your ${sumOf(hadBy(all))} real coats, ${movedBy(all)} moved.`
      : null,
  labels,
  concept,
  personalResult: ({ reported: { had = 0, coats = 0, moved = 0, isHome } }) => {
    if (isHome) return `You went home, and left ${inWords(had)} to the others.`;
    const got = coats - had + moved;
    if (had === 0) return `You had no coats, and got ${got || 'none'}.`;
    return `You ${moved === 0 ? `kept your ${inWords(had)}` : `gave away ${moved} of your ${inWords(had)}`}, and got ${got || 'no'} other${got === 1 ? '' : 's'}.`;
  },
  properties: ({ rule }) => [
    always(
      'Only the coats of the person who leaves change hands',
      (all) => !isComplete(all) || movedBy(all) <= (hadToMove(all) ?? 0),
      { isRequired: rule !== 'remainder' },
    ),
  ],
  measures: {
    moved: {
      label: 'Coats that changed hands',
      // On a clock, it depends on who goes home, and that isn't chance.
      theory: ({ rule }, size) => (rule === 'remainder' ? COATS_EACH * (size - 1) : null),
      limits: () => ({}),
      // If somebody has left the class, so have some coats.
      covers: isComplete,
      mean: movedBy,
    },
    needless: {
      label: 'Coats that changed hands, although their attendant stayed',
      theory: ({ rule }, size) => (rule === 'remainder' ? COATS_EACH * (size - 2) : 0),
      limits: () => ({}),
      covers: isComplete,
      mean: (all) => movedBy(all) - (hadToMove(all) ?? 0),
    },
    found: {
      label: 'Coats that are still there',
      theory: () => 1,
      limits: () => ({ minMean: 1 }),
      share: (all) => {
        const found = sumOf(all.map(({ reported }) => (reported.isHome ? 0 : (reported.coats ?? 0))));
        return isComplete(all) ? Array.from({ length: COATS_EACH * all.length }, (_, i) => i < found) : undefined;
      },
    },
    most: {
      label: 'Largest share, in coats',
      limits: ({ rule }) => (rule === 'clock' ? {} : { maxMean: MAX_FAIR_COATS }),
      covers: isComplete,
      mean: (all) => Math.max(...hadBy(all)),
    },
    part: {
      label: 'Largest part of the clock, compared with an equal one',
      theory: ({ rule }, size) => (rule === 'remainder' ? null : largestPart(size, rule === 'clock' ? 1 : PLACES_EACH)),
      limits: () => ({}),
      mean: (all) => {
        // With a remainder, 'at' is only the number of its place in the group.
        const isClock = all.some(({ reported, place }) => reported.at?.[0] !== place);
        return isComplete(all) && isClock ? Math.max(...partsOf(all)) : undefined;
      },
    },
  },
  explanation:
    'If a remainder decides who keeps a coat, one person less changes nearly all of them. On a clock, only the coats of the person who leaves go to somebody else.',
} satisfies Lab<LabTypes>;
