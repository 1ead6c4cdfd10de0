import { LABS } from '#src/course/contents.ts';
import { STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import modelRaft from '#src/protocols/raft/raft.ts?raw';
import type { ProtocolCode } from '#client/sandbox/protocol-code.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import type { GradeExerciseRequest } from './exercise.ts';
import raftStarter from '#client/pages/write/raft/download/raft.ts?raw';
import crdtStarter from '#client/pages/write/crdt/download/crdt.ts?raw';
import type { GradeCrdtRequest } from './grade-crdt.ts';
import { RAFT } from './handed-in/project-of.ts';
import { type Submission, uniqueNames } from './handed-in/handed-in.ts';
import type { GradeRaftRequest } from './grade-raft.ts';
import { CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';

export interface Task {
  /** A project, or the name of a lab. */
  readonly name: string;
  /** What a table with several tasks calls it. */
  readonly label: string;
  /** Of the task's steps. */
  readonly titles: readonly string[];
  /** What the grading process is asked to do with this code. */
  readonly orderOf: (code: ProtocolCode) => GradeRaftRequest | GradeCrdtRequest | GradeExerciseRequest;
  /** Of processor time for one submission, unless the teacher says otherwise. */
  readonly maxSeconds: number;
  /** What the table says about a student who has handed in nothing for this task. */
  readonly missingMessage: string;
  /** What everybody was given to begin with. */
  readonly starterCode: string;
  /** A solution that students could find. */
  readonly modelSolution: string | null;
}

/** Several times what a solution takes: a Raft about 20 seconds, all CRDTs about 10, and the busiest labs a few minutes. */
export const MAX_SECONDS = { project: 180, exercise: 900 };

/** As many simulated classes as the page plays. */
const EXERCISE_RUNS = 200;

export const TASK_NAMES: readonly string[] = [RAFT, CRDT_PROJECT, ...LABS.map(({ name }) => name)];

const NO_CODE = 'There is no file that ends with .ts or .js.';

/** One line of the table. */
export interface Assignment extends Pick<Submission, 'name' | 'problem'> {
  readonly task: Task;
  /** Null if the student has handed in nothing for this task. */
  readonly code: ProtocolCode | null;
}

/**
 * If most students have handed in one lab's exercise, that's everybody's task, so one stray file changes nothing for the
 * others. Otherwise each file is graded as the project that it's for, and what is unclear as the more common one.
 *
 * @param named one of `TASK_NAMES`, if the teacher has said what everybody's task is
 */
export async function assignmentsOf(
  submissions: readonly Submission[],
  runs: number,
  secret: string,
  named?: string,
): Promise<Assignment[]> {
  const countOf = (...names: (string | null)[]) =>
    submissions.filter(({ works }) => works.some(({ task }) => names.includes(task))).length;
  const isAllowed = ({ name }: { readonly name: string }) => named === undefined || name === named;
  const [lab] = LABS.filter(isAllowed).toSorted((a, b) => countOf(b.name) - countOf(a.name));
  const isExercise = lab !== undefined && (lab.name === named || countOf(lab.name) > countOf(RAFT, CRDT_PROJECT, null));
  const tasks = isExercise ? [await exerciseTask(lab)] : [raftTask(runs, secret), crdtTask(secret)].filter(isAllowed);
  const commonest = tasks.toSorted((a, b) => countOf(b.name) - countOf(a.name))[0]!;
  const taskOfUnclearFiles = isExercise ? null : commonest.name;
  const unique = uniqueNames();
  // A student's second line mustn't take a classmate's name.
  for (const { name } of submissions) unique(name);
  return submissions.flatMap(({ name, works, problem }): Assignment[] => {
    const own = tasks.flatMap((task) => {
      const work = works.find((one) => (one.task ?? taskOfUnclearFiles) === task.name);
      return work ? { task, code: work.code } : [];
    });
    const isOtherWork = named !== undefined && works.length > 0;
    const otherWork = isOtherWork
      ? { message: `The task is ${named}, but this is for another.`, isStudentsFault: true }
      : null;
    if (own.length === 0) return [{ name, problem: problem ?? otherWork, task: commonest, code: null }];
    return own.map(({ task, code }, nth) => ({
      name: nth === 0 ? name : unique(`${name} (${task.label})`),
      problem,
      task,
      code,
    }));
  });
}

const raftTask = (runs: number, secret: string): Task => ({
  name: RAFT,
  label: 'Raft',
  titles: STEPS.map(({ title }, i) => `${i + 1}: ${title}`),
  orderOf(files) {
    const [file, code] = Object.entries(files)[0]!;
    return { file, code, steps: STEPS.map((_, i) => i + 1), runs, secret, again: null, isGraded: true };
  },
  maxSeconds: MAX_SECONDS.project,
  missingMessage: NO_CODE,
  starterCode: raftStarter,
  modelSolution: modelRaft,
});

const crdtTask = (secret: string): Task => ({
  name: CRDT_PROJECT,
  label: 'CRDT',
  titles: CRDT_STEPS.map(({ title }, i) => `${i + 1}: ${title}`),
  orderOf: (files) => ({ crdt: Object.values(files)[0]!, steps: CRDT_STEPS.map((_, i) => i + 1), secret }),
  maxSeconds: MAX_SECONDS.project,
  missingMessage: NO_CODE,
  starterCode: crdtStarter,
  modelSolution: null,
});

const exerciseTask = async ({ name, title }: (typeof LABS)[number]): Promise<Task> => ({
  name,
  label: title,
  titles: [title],
  orderOf: (code) => ({ exercise: name, code, runs: EXERCISE_RUNS }),
  maxSeconds: MAX_SECONDS.exercise,
  missingMessage: `There is no file that was saved on /write/${name}, which is the task.`,
  starterCode: [...(await sourcesOf(name)).values()].join('\n'),
  modelSolution: null,
});
