import { MAX_POSITION, type BoardAction } from '#src/protocols/merge/edit.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { teamTextsOf } from '../student/board/board-teams.ts';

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

/** What a simulated student writes when the teacher asks for the nth time. */
export function simulatedEdits(nth: number, key: string): BoardAction[] {
  return [{ do: 'type', key, position: MAX_POSITION, text: SENTENCES[nth % SENTENCES.length]! }];
}

interface Student {
  readonly id: NodeId;
}

interface Writer {
  readonly id: NodeId;
  /** The text of their team. */
  readonly key: string;
}

/**
 * The nth simulated student, and the teammate who is as far from the team's end as they are from its start. Their teams
 * are those of a class that hasn't changed since it began to write.
 */
export function simulatedPair(classmates: readonly Student[], all: readonly Student[], nth: number): Writer[] {
  const texts = teamTextsOf(all.map(({ id }) => id));
  const writers = classmates.map(({ id }) => ({ id, key: texts.get(id)! }));
  const first = writers[nth % writers.length]!;
  const team = writers.filter(({ key }) => key === first.key);
  return [...new Set([first, team.at(-1 - team.indexOf(first))!])];
}
