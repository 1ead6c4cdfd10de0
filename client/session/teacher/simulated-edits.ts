import { MAX_POSITION, type BoardAction } from '#src/protocols/merge/edit.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { teamTextsOf } from '../student/board/board-teams.ts';

/**
 * The teacher has a button that makes two simulated students type on the shared board at the same time. This file picks
 * them and their sentences. In a large class, each team writes in a text of its own.
 */

const SENTENCES = [
  'The exam is on Monday. ',
  'Bring a pencil. ',
  'It’s in room 10. ',
  'There will be cake. ',
  'Be there at nine. ',
  'Books are allowed. ',
  'Raft won’t come up. ',
  'We meet afterwards. ',
];

/** The edit that appends a sentence to the text with this key. The sentences are used in rotation. */
export function simulatedEdits(index: number, key: string): BoardAction[] {
  return [{ do: 'type', key, position: MAX_POSITION, text: SENTENCES[index % SENTENCES.length]! }];
}

interface Student {
  readonly id: NodeId;
}

interface TeamWriter {
  readonly id: NodeId;
  /** The key of their team's text. */
  readonly key: string;
}

/**
 * Two simulated students of one team, or one if the team has no other. `index` picks the first, in rotation, and the
 * second has the mirrored position in the team. Teams follow from `allNodes` alone, whoever has written where.
 */
export function simulatedPair(
  simulatedStudents: readonly Student[],
  allNodes: readonly Student[],
  index: number,
): TeamWriter[] {
  const textKeysByNode = teamTextsOf(allNodes.map(({ id }) => id));
  const writers = simulatedStudents.map(({ id }) => ({ id, key: textKeysByNode.get(id)! }));
  const first = writers[index % writers.length]!;
  const team = writers.filter(({ key }) => key === first.key);
  return [...new Set([first, team.at(-1 - team.indexOf(first))!])];
}
