import { isTeamText } from '#client/session/student/board/board-teams.ts';
import { SENTENCES } from '#client/session/simulated/words.ts';
import { until } from '../until.ts';
import type { Student } from './classroom.ts';
import type { Observed } from './teacher.ts';

/** Whether the teacher's page watches this many nodes, and open links lead from each of them to all others. */
export function isLinked({ nodes, links }: Observed, count: number): boolean {
  const open = links.filter(({ fromA, fromB }) => fromA === 'open' && fromB === 'open');
  // A Set also visits what is added to it meanwhile.
  const reached = new Set(nodes.slice(0, 1).map(({ id }) => id));
  for (const id of reached) for (const { a, b } of open) if (a === id || b === id) reached.add(a).add(b);
  return reached.size === count && nodes.every(({ watched }) => watched);
}

/** The simulated students' sentences in all teams' texts of a board, known by their first two words: the rest may be interleaved. */
export function sentencesIn(fields: { readonly [key: string]: unknown }): string[] {
  const text = Object.entries(fields)
    .flatMap(([key, content]) => (isTeamText(key) ? String(content) : []))
    .join(' ');
  return SENTENCES.filter((sentence) => text.includes(sentence.split(' ', 2).join(' ')));
}

/** Waits until the reader's CRDT has this many sentences. */
export async function allHaveWritten(reader: Student, count: number): Promise<void> {
  const read = async () => sentencesIn(await reader.run(({ board }) => board.state('crdt')));
  await until(
    async () => (await read()).length >= count,
    { what: `${count} sentences`, deadlineMs: 90_000, everyMs: 500 },
    read,
  );
}
