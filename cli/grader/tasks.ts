import { LABS } from '#src/labs/contents.ts';
import { STEPS } from '#src/projects/build-raft/steps.ts';
import model from '#src/services/raft/raft.ts?raw';
import type { ProtocolCode } from '#client/sandbox/protocol-code.ts';
import { sourcesOf } from '#client/sandbox/sources.ts';
import type { ExerciseOrder } from './exercise.ts';
import beginning from '#client/write/raft-folder/raft.ts?raw';
import { RAFT, type Submission } from './handed-in.ts';
import type { RaftOrder } from './grade-raft.ts';

export interface Task {
  /** `RAFT`, or the name of a lab. */
  readonly name: string;
  readonly titles: readonly string[];
  readonly orderOf: (code: ProtocolCode) => RaftOrder | ExerciseOrder;
  /** Of processor time for one submission, unless the teacher says otherwise. */
  readonly maxSeconds: number;
  /** What the table says about a student who has handed in nothing for this task. */
  readonly missingMessage: string;
  /** What everybody was given to begin with. */
  readonly starterCode: string;
  /** A solution that students could find. */
  readonly modelSolution: string | null;
}

/** Several times what a solution takes: a Raft about 20 seconds, and the busiest labs a few minutes. */
export const MAX_SECONDS = { raft: 180, exercise: 900 };

/** As many simulated classes as the page plays. */
const EXERCISE_RUNS = 200;

/** The task that most students have handed in work for. So one stray file changes nothing for the others. */
export async function taskOf(submissions: readonly Submission[], runs: number, secret: string): Promise<Task> {
  const countOf = (name: string) => submissions.filter(({ works }) => works.some(({ task }) => task === name)).length;
  const [lab] = LABS.toSorted((a, b) => countOf(b.name) - countOf(a.name));
  return lab && countOf(lab.name) > countOf(RAFT) ? exerciseTask(lab) : raftTask(runs, secret);
}

const raftTask = (runs: number, secret: string): Task => ({
  name: RAFT,
  titles: STEPS.map(({ title }, i) => `${i + 1}: ${title}`),
  orderOf(files) {
    const [file, code] = Object.entries(files)[0]!;
    return { file, code, steps: STEPS.map((_, i) => i + 1), runs, secret, again: null, isGraded: true };
  },
  maxSeconds: MAX_SECONDS.raft,
  missingMessage: 'There is no file that ends with .ts or .js.',
  starterCode: beginning,
  modelSolution: model,
});

const exerciseTask = async ({ name, title }: (typeof LABS)[number]): Promise<Task> => ({
  name,
  titles: [title],
  orderOf: (code) => ({ exercise: name, code, runs: EXERCISE_RUNS }),
  maxSeconds: MAX_SECONDS.exercise,
  missingMessage: `There is no file that was saved on /write/${name}, which most others have handed in.`,
  starterCode: [...(await sourcesOf(name)).values()].join('\n'),
  modelSolution: null,
});
