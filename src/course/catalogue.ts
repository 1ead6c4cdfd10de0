import type { Catalogue } from '../lesson/plan/plan.ts';
import { labNamed, LABS } from './contents.ts';
import { PUZZLES } from './puzzles.ts';

/** The course's labs and puzzles, for code that checks or shows a lesson plan. */
export const CATALOGUE: Catalogue = { labs: LABS, puzzles: PUZZLES, labNamed };
