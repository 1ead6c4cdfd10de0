import { EXERCISE_LABS } from '#src/course/contents.ts';
import { RAFT_STEPS } from '#src/workshop/projects/build-raft/steps.ts';
import modelRaftSource from '#src/protocols/raft/election-and-replication.ts?raw';
import type { ProtocolCode } from '#client/sandbox/requests.ts';
import { NON_PROTOCOL_FILES, sourcesOf } from '#client/sandbox/sources.ts';
import { starterCodeOf } from '#client/pages/write/lab/starters.ts';
import type { GradeExerciseRequest } from './exercise.ts';
import raftStarter from '#client/pages/write/raft/download/raft.ts?raw';
import crdtStarter from '#client/pages/write/crdt/download/crdt.ts?raw';
import type { GradeCrdtRequest } from './grade-crdt.ts';
import { whyNoOwnWork } from './handed-in/own-work.ts';
import { RAFT_PROJECT } from './handed-in/project-of.ts';
import { type Submission, makeUniqueNamer } from './handed-in/handed-in.ts';
import type { GradeRaftRequest } from './grade-raft.ts';
import { CRDT_PROJECT } from '#src/workshop/student-code/crdt/contract.ts';
import { CRDT_STEPS } from '#src/workshop/projects/build-crdt/steps.ts';

/**
 * What students can hand in, and which task each file is graded as. A task is one of two projects (a Raft, or a set of
 * CRDTs), or an exercise, in which students rewrite the protocol of one of the course's labs.
 */

export interface GradingTask {
  /** The name of a project or of a lab. */
  readonly name: string;
  /** The task's name in the table of marks, if that table has several tasks. */
  readonly label: string;
  readonly stepTitles: readonly string[];
  /** What the grading process is asked to do with this code. */
  readonly requestFor: (code: ProtocolCode) => GradeRaftRequest | GradeCrdtRequest | GradeExerciseRequest;
  /** A sentence if this code is empty or unchanged, or else null. */
  readonly whyNoWork: (code: ProtocolCode) => string | null;
  /** The limit for one submission, unless the teacher sets another. */
  readonly maxCpuSeconds: number;
  /** What the table says about a student who has handed in nothing for this task. */
  readonly missingMessage: string;
  readonly starterCode: string;
  /**
   * Netsplit's own solution, which students could find and copy. Their files are compared with it, apart from what the
   * emptiest starter has of it.
   */
  readonly modelSolution: { readonly code: string; readonly starterCode: string } | null;
}

/** Several times what a solution takes: about 20 seconds for Raft, 10 for the CRDTs, and minutes for a busy lab. */
export const MAX_CPU_SECONDS = { project: 180, exercise: 900 };

/** As many simulated runs with random faults as the exercise's web page plays. */
const EXERCISE_RUNS = 200;

export const TASK_NAMES: readonly string[] = [RAFT_PROJECT, CRDT_PROJECT, ...EXERCISE_LABS.map(({ name }) => name)];

const NO_CODE_MESSAGE = 'There is no file that ends with .ts or .js.';

/** One student's code for one task. It becomes one line in the table of marks. */
export interface WorkToGrade extends Pick<Submission, 'name' | 'problem'> {
  readonly task: GradingTask;
  /** Null if the student has handed in nothing for this task. */
  readonly code: ProtocolCode | null;
}

/**
 * Decides which task each submission is graded as. If more students have handed in one lab's exercise than a project,
 * that's everybody's task, so one stray file changes nothing for the others. Otherwise each file is graded as the
 * project that it's for, and an unclear one as the more common project.
 *
 * @param runCount how many simulated runs check each step of a Raft
 * @param secret seeds the runs, so that students can't know them in advance
 * @param namedTask one of `TASK_NAMES`, if the teacher has said what everybody's task is
 */
export async function matchWithTasks(
  submissions: readonly Submission[],
  runCount: number,
  secret: string,
  namedTask?: string,
): Promise<WorkToGrade[]> {
  // How many students have handed in code for one of these tasks. Null stands for code whose project is unclear.
  const studentCountFor = (...names: (string | null)[]) =>
    submissions.filter(({ solutions }) => solutions.some(({ task }) => names.includes(task))).length;
  const isAllowed = ({ name }: { readonly name: string }) => namedTask === undefined || name === namedTask;
  const [commonestLab] = EXERCISE_LABS.filter(isAllowed).toSorted(
    (a, b) => studentCountFor(b.name) - studentCountFor(a.name),
  );
  const isExercise =
    commonestLab !== undefined &&
    (commonestLab.name === namedTask ||
      studentCountFor(commonestLab.name) > studentCountFor(RAFT_PROJECT, CRDT_PROJECT, null));
  const tasks = isExercise
    ? [await exerciseTask(commonestLab)]
    : [raftTask(runCount, secret), crdtTask(secret)].filter(isAllowed);
  const commonestTask = tasks.toSorted((a, b) => studentCountFor(b.name) - studentCountFor(a.name))[0]!;
  const taskOfUnclearFiles = isExercise ? null : commonestTask.name;
  const uniqueName = makeUniqueNamer();
  // Reserves all names first: a student with two tasks gets a second line, which mustn't take a classmate's name.
  for (const { name } of submissions) uniqueName(name);
  return submissions.flatMap(({ name, solutions, problem }): WorkToGrade[] => {
    const handedIn = tasks.flatMap((task) => {
      const solution = solutions.find((candidate) => (candidate.task ?? taskOfUnclearFiles) === task.name);
      return solution ? { task, code: solution.code } : [];
    });
    const isForOtherTask = namedTask !== undefined && solutions.length > 0;
    const otherTaskProblem = isForOtherTask
      ? { message: `The task is ${namedTask}, but this is for another.`, isStudentsFault: true }
      : null;
    if (handedIn.length === 0) return [{ name, problem: problem ?? otherTaskProblem, task: commonestTask, code: null }];
    return handedIn.map(({ task, code }, index) => ({
      name: index === 0 ? name : uniqueName(`${name} (${task.label})`),
      problem,
      task,
      code,
    }));
  });
}

const raftTask = (runs: number, secret: string): GradingTask => ({
  name: RAFT_PROJECT,
  label: 'Raft',
  stepTitles: RAFT_STEPS.map(({ title }, i) => `${i + 1}: ${title}`),
  requestFor(files) {
    const [file, code] = Object.entries(files)[0]!;
    return { file, code, steps: RAFT_STEPS.map((_, i) => i + 1), runs, secret, lastFailure: null, isForMarks: true };
  },
  maxCpuSeconds: MAX_CPU_SECONDS.project,
  missingMessage: NO_CODE_MESSAGE,
  whyNoWork: (files) => whyNoWorkOnProject(files, raftStarter),
  starterCode: raftStarter,
  modelSolution: { code: modelRaftSource, starterCode: raftStarter },
});

const crdtTask = (secret: string): GradingTask => ({
  name: CRDT_PROJECT,
  label: 'CRDT',
  stepTitles: CRDT_STEPS.map(({ title }, i) => `${i + 1}: ${title}`),
  requestFor: (files) => ({ crdt: Object.values(files)[0]!, steps: CRDT_STEPS.map((_, i) => i + 1), secret }),
  maxCpuSeconds: MAX_CPU_SECONDS.project,
  missingMessage: NO_CODE_MESSAGE,
  whyNoWork: (files) => whyNoWorkOnProject(files, crdtStarter),
  starterCode: crdtStarter,
  modelSolution: null,
});

/** A project is one file, of any name. */
const whyNoWorkOnProject = (files: ProtocolCode, starter: string) =>
  whyNoOwnWork({ project: Object.values(files)[0]! }, [{ project: starter }]);

async function exerciseTask({ name, title }: (typeof EXERCISE_LABS)[number]): Promise<GradingTask> {
  const builtIn = Object.fromEntries(
    [...(await sourcesOf(name))].filter(([file]) => !NON_PROTOCOL_FILES.includes(file)),
  );
  const [withBug, empty] = await Promise.all([
    starterCodeOf(name, builtIn, 'bug'),
    starterCodeOf(name, builtIn, 'empty'),
  ]);
  const builtInText = Object.values(builtIn).join('\n');
  return {
    name,
    label: title,
    stepTitles: [title],
    requestFor: (code) => ({ exercise: name, code, randomRunCount: EXERCISE_RUNS }),
    whyNoWork: (code) => whyNoOwnWork(code, [builtIn, withBug, empty]),
    maxCpuSeconds: MAX_CPU_SECONDS.exercise,
    missingMessage: `There is no file that was saved on /write/${name}, which is the task.`,
    starterCode: builtInText,
    modelSolution: { code: builtInText, starterCode: Object.values(empty).join('\n') },
  };
}
