import { fileURLToPath } from 'node:url';
import { type ExerciseOrder, gradeExercise } from './exercise.ts';
import { gradeRaft, type RaftOrder } from './grade-raft.ts';
import { serveGrading } from './submission.ts';
import { type CrdtOrder, gradeCrdt } from './grade-crdt.ts';

/** The program that `netsplit grade` starts once for each submission. */
await serveGrading<RaftOrder | CrdtOrder | ExerciseOrder>(fileURLToPath(import.meta.url), (order, listener) => {
  if ('exercise' in order) return gradeExercise(order, listener);
  return 'crdt' in order ? gradeCrdt(order, listener) : gradeRaft(order, listener);
});
