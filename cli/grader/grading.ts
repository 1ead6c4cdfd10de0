import { fileURLToPath } from 'node:url';
import { type GradeExerciseRequest, gradeExercise } from './exercise.ts';
import { gradeRaft, type GradeRaftRequest } from './grade-raft.ts';
import { serveGrading } from './submission.ts';
import { type GradeCrdtRequest, gradeCrdt } from './grade-crdt.ts';

/** The program that `netsplit grade` starts once for each submission. */
await serveGrading<GradeRaftRequest | GradeCrdtRequest | GradeExerciseRequest>(
  fileURLToPath(import.meta.url),
  (order, listener) => {
    if ('exercise' in order) return gradeExercise(order, listener);
    return 'crdt' in order ? gradeCrdt(order, listener) : gradeRaft(order, listener);
  },
);
