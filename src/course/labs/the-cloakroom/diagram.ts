import { type Diagram, MAX_RING_POINTS } from '../../../room/lesson/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { holdings, marked, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import type { Group, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { type LabTypes, TICKETS } from './hashing.ts';

type Player = PlayerView<LabTypes>;

const SAMPLE_COATS = 4;

const ticketsOf = (all: Group<LabTypes>) =>
  all
    .flatMap(({ reported }) => reported.tickets ?? [])
    .filter((ticket) => Number.isInteger(ticket) && isOnClock(ticket));

const isOnClock = (at: number) => at >= 0 && at <= TICKETS;

/** The rule, with numbers that are easy to check by hand. Most real coats have four digits. */
export function remaindersDiagram(leaver: Player, nameOf: (id: NodeId) => string): Diagram | undefined {
  const before = leaver.group;
  const after = before.filter((id) => id !== leaver.id);
  if (after.length === 0) return undefined;
  // One of the leaver's coats, and then some that move needlessly, each to another person.
  const tickets = [before.length + before.indexOf(leaver.id)];
  for (let ticket = before.length; ticket < before.length ** 2 && tickets.length < SAMPLE_COATS; ticket++) {
    const [was, is] = [ticket % before.length, ticket % after.length];
    const isNew = tickets.every((other) => other % before.length !== was && other % after.length !== is);
    if (isNew && was !== is && before[was] !== after[is]) tickets.push(ticket);
  }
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
    title: 'Who keeps a coat: some examples',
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
