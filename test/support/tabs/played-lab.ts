import { TEAM_LABS } from '#src/course/contents.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import type { Student } from './classroom.ts';
import type { Teacher } from './teacher.ts';
import { until } from '../until.ts';

/** Labs play slowly enough for a class to follow. */
const PLAYED_MS = 110_000;

/** Far longer than a tab that plays along takes for a move. */
const PATIENCE_MS = 8_000;

export interface LessonState {
  readonly phase: string;
  /** The result's step. Null before the result. */
  readonly moment: { readonly index: number; readonly count: number } | null;
  readonly answered: number;
  readonly answers: { readonly [answer: string]: number };
  readonly steps: readonly { readonly done: boolean }[];
  readonly waitingFor: readonly string[];
  readonly result: string | null;
  readonly outcome: string | null;
  readonly broken: readonly unknown[];
  readonly teams: readonly { readonly members: readonly string[]; readonly outcome: string | null }[];
  readonly authors: readonly string[];
  readonly sharedBy: string | null;
  readonly isCounted: boolean;
  readonly slides: readonly string[] | null;
  readonly measures: { readonly [name: string]: { readonly value: number } };
}

export const labTitle = (name: string): string => TEAM_LABS.find((lab) => lab.name === name)!.title;

export const lessonOf = (teacher: Teacher) => teacher.callConsole('lesson', []) as Promise<LessonState | null>;

/** The open team lab, as the room's state has it. */
export const openLabOf = async (teacher: Teacher) => teamLabOf((await teacher.observe()).lesson)!;

export const stepEnds = (teacher: Teacher, step: number) =>
  until(async () => (await lessonOf(teacher))?.steps[step]?.done, {
    what: `the end of step ${step}`,
    deadlineMs: PLAYED_MS,
  });

interface Playing {
  readonly deadlineMs?: number;
}

/** Every student takes the first choice on offer until there's a result. The teacher doesn't wait long for other tabs. */
export async function playToTheEnd(
  teacher: Teacher,
  students: readonly Student[],
  { deadlineMs = PLAYED_MS }: Playing = {},
): Promise<LessonState> {
  const playAlong = () =>
    Promise.all(
      students.map((student) =>
        student.run((net) => {
          const [first] = net.lab.state()?.choices ?? [];
          if (first) net.lab.choose(first.question, first.from[0]!.value);
        }),
      ),
    );
  const playing = setInterval(() => void playAlong().catch(() => {}), 1_000);
  let waiting = { names: '', since: 0 };
  const isOver = async () => {
    const now = await lessonOf(teacher);
    const names = now?.waitingFor.join() ?? '';
    if (names !== waiting.names) waiting = { names, since: performance.now() };
    if (names !== '' && performance.now() - waiting.since > PATIENCE_MS) await teacher.callConsole('stopWaiting', []);
    return now?.phase === 'result' && now;
  };
  const limits = { what: 'result', deadlineMs, everyMs: 500 };
  return until(isOver, limits, () => lessonOf(teacher)).finally(() => clearInterval(playing));
}

/** Opens a lab, has every student answer its question, and starts to play. */
export async function startLab(teacher: Teacher, students: readonly Student[], name: string): Promise<void> {
  await teacher.callConsole('open', [name]);
  for (const student of students)
    await student.until('the question', (net) => {
      const [first] = net.lab.state()?.answers ?? [];
      return first !== undefined && net.lab.answer(first);
    });
  await until(async () => (await lessonOf(teacher))!.answered >= students.length, {
    what: 'all answers',
    deadlineMs: PLAYED_MS,
  });
  await startRound(teacher);
}

/** Goes on from the lab's question or its votes, and through its briefing. */
export async function startRound(teacher: Teacher): Promise<void> {
  do {
    await teacher.callConsole('next', []);
  } while ((await lessonOf(teacher))!.phase === 'answers');
}

/** From the question to the result. */
export async function playLab(teacher: Teacher, students: readonly Student[], name: string): Promise<LessonState> {
  await startLab(teacher, students, name);
  return playToTheEnd(teacher, students);
}
