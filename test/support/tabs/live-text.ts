import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import type { Student } from './classroom.ts';

/** The live class's text, as this student's Yjs has it. */
export const textOf = (student: Student): Promise<string> =>
  student.run(async ({ board }, key) => String((await board.state('yjs'))[key] ?? ''), TEXT_KEY);
