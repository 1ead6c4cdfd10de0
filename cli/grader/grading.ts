import { fileURLToPath } from 'node:url';
import { type ExerciseOrder, gradeExercise } from './exercise.ts';
import { gradeRaft, type RaftOrder } from './grade-raft.ts';
import { serveGrading } from './submission.ts';

/** The program that `netsplit grade` starts once for each submission. */
await serveGrading<RaftOrder | ExerciseOrder>(fileURLToPath(import.meta.url), (order, listener) =>
  'exercise' in order ? gradeExercise(order, listener) : gradeRaft(order, listener),
);
