import { fileURLToPath } from 'node:url';
import { type GradeExerciseRequest, gradeExercise } from './exercise.ts';
import { gradeRaft, type GradeRaftRequest } from './grade-raft.ts';
import { serveGrading } from './submission.ts';
import { type GradeCrdtRequest, gradeCrdt } from './grade-crdt.ts';

/**
 * The program that `netsplit grade` starts once for each student's submission. It grades a lab's exercise, a set of
 * CRDTs, or a Raft.
 */
await serveGrading<GradeRaftRequest | GradeCrdtRequest | GradeExerciseRequest>(
  fileURLToPath(import.meta.url),
  (request, listener) => {
    if ('exercise' in request) return gradeExercise(request, listener);
    return 'crdt' in request ? gradeCrdt(request, listener) : gradeRaft(request, listener);
  },
);
