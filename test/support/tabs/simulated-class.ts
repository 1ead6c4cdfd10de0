import { SENTENCES } from '#client/session/simulated/words.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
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

/** The live class's text, as this student's Yjs has it. */
export const textOf = (student: Student): Promise<string> =>
  student.run(async ({ board }, key) => String((await board.state('yjs'))[key] ?? ''), TEXT_KEY);

/** The simulated students' sentences in a text, known by their first two words: the rest may be interleaved. */
export function sentencesIn(text: string): string[] {
  return SENTENCES.filter((sentence) => text.includes(sentence.split(' ', 2).join(' ')));
}

/** Waits until the reader's text has this many sentences. */
export async function allHaveWritten(reader: Student, count: number): Promise<void> {
  const read = async () => sentencesIn(await textOf(reader));
  await until(
    async () => (await read()).length >= count,
    { what: `${count} sentences`, deadlineMs: 90_000, everyMs: 500 },
    read,
  );
}
