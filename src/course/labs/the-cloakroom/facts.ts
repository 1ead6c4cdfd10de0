import {
  bodyIfType,
  markedRight,
  sumOf,
  type Facts,
  type PlayerGroup,
  type PlayerView,
  type Prediction,
  type Seen,
  answerTextOf,
} from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { COATS_EACH, PLACES_EACH, RING_SIZE, type LabTypes } from './hashing.ts';

type Settings = LabTypes['settings'];

export const coatsText = (count = 0) => (count === 0 ? 'no coats' : `${count} ${count === 1 ? 'coat' : 'coats'}`);

export const initialCoatCounts = (players: PlayerGroup<LabTypes>) =>
  players.map(({ reported }) => reported.initialCount ?? 0);
export const totalMoved = (players: PlayerGroup<LabTypes>) =>
  sumOf(players.map(({ reported }) => reported.movedCount ?? 0));

/** How many coats the person who went home had. Only these had to move. */
export const leaverCoatCount = (players: PlayerGroup<LabTypes>) =>
  players.find(({ reported }) => reported.hasLeft)?.reported.initialCount;

/** With 20 places each, hardly anybody has more coats than this, even in a class of 60. */
export const MAX_FAIR_COATS = 25;

const ONLY_LEAVERS_COATS = 'Only that person’s';

export function questionFor({ rule }: Settings, size: number): Prediction {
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

function summaryOf(players: PlayerGroup<LabTypes>, { rule }: Settings): string {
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
}

function outcomeOf(players: PlayerGroup<LabTypes>, settings: Settings): string {
  const [lowAnswer, middleAnswer, highAnswer] = questionFor(settings, players[0].group.length).answers.map(
    answerTextOf,
  );
  if (settings.rule === 'clock, 20 places each') {
    const maxCount = Math.max(...initialCoatCounts(players));
    return maxCount <= COATS_EACH ? lowAnswer! : maxCount <= MAX_FAIR_COATS ? middleAnswer! : highAnswer!;
  }
  const [movedCount, coats] = [totalMoved(players), sumOf(initialCoatCounts(players))];
  if (movedCount === leaverCoatCount(players)) return lowAnswer!;
  return movedCount - coats / 2 < coats - COATS_EACH - movedCount ? middleAnswer! : highAnswer!;
}

/** Positions run from 0 to 1, and the places are in clockwise order. */
export interface Ring {
  readonly places: readonly { readonly id: NodeId; readonly at: number }[];
  readonly coats: readonly number[];
}

/** The ring before anybody left. Whatever nodes report, it has no more places and coats than the lab hands out. */
export function ringOf(players: readonly PlayerView<LabTypes>[]): Ring {
  const sharesOf = (positions: readonly number[] = []) =>
    positions.map((position) => position / RING_SIZE).filter((at) => at >= 0 && at <= 1);
  return {
    places: players
      .flatMap(({ id, reported }) =>
        sharesOf(reported.positions)
          .slice(0, PLACES_EACH)
          .map((at) => ({ id, at })),
      )
      .sort((a, b) => a.at - b.at),
    coats: players.flatMap(({ reported }) => sharesOf(reported.tickets)).slice(0, COATS_EACH * players.length),
  };
}

export const keeperOn = ({ places }: Ring, coat: number) => (places.find(({ at }) => at >= coat) ?? places[0])?.id;
export const coatsOf = (ring: Ring, id: NodeId) => ring.coats.filter((coat) => keeperOn(ring, coat) === id);

interface Handover {
  readonly from: NodeId;
  readonly to: NodeId;
  readonly ticket: number;
}

export interface CloakroomFacts extends Facts {
  readonly settings: Settings;
  readonly players: PlayerGroup<LabTypes>;
  readonly leaver: NodeId | undefined;
  /** With a remainder: the lowest coat that moved between two nodes that stayed, and kept their numbers. */
  readonly needless: Handover | undefined;
}

export function analyse({ groups: [players], settings, historyOf }: Seen<LabTypes>): CloakroomFacts {
  const { group } = players[0];
  const leaver = players.find(({ reported }) => reported.hasLeft)?.id;
  const handovers = historyOf(players).messages.flatMap((message) => {
    const body = bodyIfType(message, 'take');
    return body && message.arrivesAt !== null ? { from: message.from, to: message.to, ticket: body.ticket } : [];
  });
  const [needless] = handovers
    .filter(({ from }) => from !== leaver && from !== group.at(-1))
    .filter(
      ({ from, to, ticket }) => from === group[ticket % group.length] && to === group[ticket % (group.length - 1)],
    )
    .sort((a, b) => a.ticket - b.ticket);
  return {
    settings,
    players,
    leaver,
    needless,
    outcome: outcomeOf(players, settings),
    summary: summaryOf(players, settings),
  };
}
