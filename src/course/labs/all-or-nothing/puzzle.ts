import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './commit.ts';

export default {
  goal: 'Make sure that nobody pays, although everybody has voted yes.',
  setup:
    'In two-phase commit, a coordinator collects a promise from everybody, saves the outcome, and tells those who ask. Nodes repeat a question until it’s answered. In this round, the coordinator also crashes for ten seconds.',
  hint: 'What does a coordinator say if it restarts and finds no outcome on its disk?',
  explanation:
    'The coordinator crashed before it had saved an outcome. Then it can’t have told anybody to pay, so ‘no’ is safe.',
  settings: {},
  nodes: 3,
  seed: 1,
  isSolved: ([[, ...others]]) => others.every(({ reported }) => reported.votes && !reported.commits),
  shows: (_id, { votes, commits }) => {
    if (commits === undefined) return votes ? 'promised' : null;
    return commits ? 'paid' : 'didn’t pay';
  },
  solution: [{ message: 6, do: 'crash', node: 'receiver' }],
} satisfies Puzzle<LabTypes>;
