import { type Diagram, MAX_RING_POINTS } from '../../room/lesson/diagram.ts';
import type { NodeId } from '../../vocabulary.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../lab-kit/holdings.ts';
import type { Group, PlayerView } from '../../lab-kit/lab.ts';
import { type LabTypes, TICKETS } from './hashing.ts';

type Player = PlayerView<LabTypes>;

const SAMPLE_COATS = 4;

const ticketsOf = (all: Group<LabTypes>) =>
  all
    .flatMap(({ reported }) => reported.tickets ?? [])
    .filter((ticket) => Number.isInteger(ticket) && isOnClock(ticket));

const isOnClock = (at: number) => at >= 0 && at <= TICKETS;

/** Of the coats that moved, those with the lowest numbers, which are the easiest to check by hand. */
export function remaindersDiagram(
  all: Group<LabTypes>,
  leaver: Player,
  nameOf: (id: NodeId) => string,
): Diagram | undefined {
  const before = leaver.group;
  const after = before.filter((id) => id !== leaver.id);
  const inOrder = ticketsOf(all).sort((a, b) => a - b);
  const moves = (ticket: number) => before[ticket % before.length] !== after[ticket % after.length];
  // Those after the leaver get new numbers, so a coat can also move with the same remainder. That needs more words.
  const tickets = inOrder
    .filter((ticket) => moves(ticket) && ticket % before.length !== ticket % after.length)
    .slice(0, SAMPLE_COATS);
  if (tickets.length === 0) return undefined;
  const rows = tickets.map((ticket) => {
    const [was, is] = [before[ticket % before.length]!, after[ticket % after.length]!];
    const fate = was === leaver.id ? marked('had to move') : wrong('moved needlessly');
    return row(
      `Coat ${ticket}`,
      shownAt(0, plain(`${ticket % before.length}: ${nameOf(was)}`)),
      shownAt(1, plain(`${ticket % after.length}: ${nameOf(is)}`)),
      shownAt(2, fate),
    );
  });
  return holdings({
    title: 'Which of you keeps a coat',
    columns: [`Remainder of ÷ ${before.length}`, `Remainder of ÷ ${after.length}`, ''],
    rows,
    verdict: 'The remainder says who keeps a coat. Divide by another number, and nearly every remainder changes.',
  });
}

export function ringDiagram(all: Group<LabTypes>, leaver: Player, nameOf: (id: NodeId) => string): Diagram | undefined {
  const places = all
    .flatMap(({ reported }, owner) =>
      (reported.at ?? []).filter(isOnClock).map((at): [number, number] => [at / TICKETS, owner]),
    )
    .sort(([a], [b]) => a - b);
  const keys = ticketsOf(all).map((ticket) => ticket / TICKETS);
  if (places.length === 0 || keys.length === 0 || Math.max(places.length, keys.length) > MAX_RING_POINTS)
    return undefined;
  const name = nameOf(leaver.id);
  return {
    kind: 'ring',
    before: `Before: ${name}’s coats are orange`,
    after: `After ${name} went home`,
    names: all.map(({ id }) => nameOf(id)),
    leaver: all.indexOf(leaver),
    places: places.map(([at, owner]) => [rounded(at), owner]),
    keys: keys.map(rounded),
    verdict: `Each coat, a small dot, belongs to the next person clockwise. So only ${name}’s coats got a new keeper.`,
  };
}

/** Enough digits to keep coats and places in their order, and few enough for the room's state. */
const rounded = (share: number) => Number(share.toFixed(6));
