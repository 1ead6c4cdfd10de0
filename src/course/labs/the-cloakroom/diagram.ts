import { type Diagram, MAX_RING_POINTS } from '../../../room/activity/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  wrongEntry,
  shownFromMoment,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { PlayerGroup, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { type LabTypes, RING_SIZE } from './hashing.ts';

/**
 * The pictures of the lab ‘The cloakroom’, in which coats are keys and tickets are their hashes: a table for hashing
 * modulo the number of nodes, and a ring for consistent hashing. The leaver is the node that went home. The projector
 * explains a result in three steps, and `shownFromMoment` says at which one a cell appears.
 */

type NodeView = PlayerView<LabTypes>;

const SAMPLE_COATS = 4;

const ticketsOf = (players: PlayerGroup<LabTypes>) =>
  players
    .flatMap(({ reported }) => reported.tickets ?? [])
    .filter((ticket) => Number.isInteger(ticket) && isOnRing(ticket));

const isOnRing = (position: number) => position >= 0 && position <= RING_SIZE;

/**
 * A table of coats and their keepers before and after the leaver went. Its tickets are made up to be easy to divide by
 * hand, because most real ones have four digits.
 */
export function remaindersDiagram(leaver: NodeView, nameOf: (id: NodeId) => string): Diagram | undefined {
  const before = leaver.group;
  const after = before.filter((id) => id !== leaver.id);
  if (after.length === 0) return undefined;
  // The first example is one of the leaver's coats. The others move needlessly, and no two of them have the same old
  // or new keeper.
  const tickets = [before.length + before.indexOf(leaver.id)];
  for (let ticket = before.length; ticket < before.length ** 2 && tickets.length < SAMPLE_COATS; ticket++) {
    const [oldIndex, newIndex] = [ticket % before.length, ticket % after.length];
    const isNewExample = tickets.every(
      (other) => other % before.length !== oldIndex && other % after.length !== newIndex,
    );
    if (isNewExample && oldIndex !== newIndex && before[oldIndex] !== after[newIndex]) tickets.push(ticket);
  }
  const rows = tickets.map((ticket) => {
    const [oldKeeper, newKeeper] = [before[ticket % before.length]!, after[ticket % after.length]!];
    const verdictCell = oldKeeper === leaver.id ? highlightedEntry('had to move') : wrongEntry('moved needlessly');
    return tableRow(
      `Coat ${ticket}`,
      shownFromMoment(0, plainEntry(`${ticket % before.length}: ${nameOf(oldKeeper)}`)),
      shownFromMoment(1, plainEntry(`${ticket % after.length}: ${nameOf(newKeeper)}`)),
      shownFromMoment(2, verdictCell),
    );
  });
  return tableDiagram({
    title: 'Who keeps a coat: some examples',
    columns: [`Remainder of ÷ ${before.length}`, `Remainder of ÷ ${after.length}`, ''],
    rows,
    verdict: 'The remainder says who keeps a coat. Divide by another number, and nearly every remainder changes.',
  });
}

/** The hash ring, with every node's positions and every coat. Undefined if there are none, or too many to draw. */
export function ringDiagram(
  players: PlayerGroup<LabTypes>,
  leaver: NodeView,
  nameOf: (id: NodeId) => string,
): Diagram | undefined {
  const positions = players
    .flatMap(({ reported }, owner) =>
      (reported.positions ?? []).filter(isOnRing).map((position): [number, number] => [position / RING_SIZE, owner]),
    )
    .sort(([a], [b]) => a - b);
  const keys = ticketsOf(players).map((ticket) => ticket / RING_SIZE);
  if (positions.length === 0 || keys.length === 0 || Math.max(positions.length, keys.length) > MAX_RING_POINTS)
    return undefined;
  const name = nameOf(leaver.id);
  return {
    kind: 'ring',
    captionBefore: `Before: ${name}’s coats are orange`,
    captionAfter: `After ${name} went home`,
    nodeNames: players.map(({ id }) => nameOf(id)),
    leaverIndex: players.indexOf(leaver),
    nodePositions: positions.map(([position, owner]) => [rounded(position), owner]),
    keyPositions: keys.map(rounded),
    verdict: `Each coat, a small dot, belongs to the next person clockwise. So only ${name}’s coats got a new keeper.`,
  };
}

/** Keeps enough digits for coats and positions to stay in order, but no more: the diagram is sent to every page. */
const rounded = (share: number) => Number(share.toFixed(6));
