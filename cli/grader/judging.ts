import { fileURLToPath } from 'node:url';
import { type ExerciseOrder, judgeExercise } from './exercise.ts';
import { judge, type Order } from './judge.ts';
import { serveJudging } from './submission.ts';

/** The program that `netsplit grade` starts once for each submission. */
await serveJudging<Order | ExerciseOrder>(fileURLToPath(import.meta.url), (order, listener) =>
  'exercise' in order ? judgeExercise(order, listener) : judge(order, listener),
);
