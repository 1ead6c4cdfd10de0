import type { AnyPuzzle } from '../lesson/lab-kit/puzzle.ts';

/**
 * The list of puzzles. In a puzzle, a student plays the network in a small simulated round of a lab. Each move loses,
 * delays or otherwise tampers with one message, until the puzzle’s goal is reached.
 */

/** What a list shows of a puzzle. The rest is loaded when somebody plays it, so nobody else waits for it. */
export interface ListedPuzzle {
  readonly lab: string;
  /** A few words that give nothing away. */
  readonly title: string;
  /** How many moves its shortest solution has. */
  readonly moves: number;
  readonly load: () => Promise<{ readonly default: AnyPuzzle }>;
}

/** All puzzles by name, the easiest first. A puzzle in a file `puzzle.ts` has the name of its lab. */
export const PUZZLES: ReadonlyMap<string, ListedPuzzle> = new Map(
  Object.entries<ListedPuzzle>({
    'did-it-arrive': {
      lab: 'did-it-arrive',
      title: 'One ticket too many',
      moves: 1,
      load: () => import('./labs/did-it-arrive/puzzle.ts'),
    },
    'two-generals': {
      lab: 'two-generals',
      title: 'Alone on the hill',
      moves: 1,
      load: () => import('./labs/two-generals/puzzle.ts'),
    },
    'two-kings': {
      lab: 'two-kings',
      title: 'A second crown',
      moves: 1,
      load: () => import('./labs/two-kings/puzzle.ts'),
    },
    'the-duel': { lab: 'the-duel', title: 'Pink or blue', moves: 1, load: () => import('./labs/the-duel/puzzle.ts') },
    'one-slow-in-twenty': {
      lab: 'one-slow-in-twenty',
      title: 'Asking twice',
      moves: 1,
      load: () => import('./labs/one-slow-in-twenty/puzzle.ts'),
    },
    rumours: { lab: 'rumours', title: 'The last to know', moves: 1, load: () => import('./labs/rumours/puzzle.ts') },
    'all-or-nothing': {
      lab: 'all-or-nothing',
      title: 'Everybody said yes',
      moves: 1,
      load: () => import('./labs/all-or-nothing/puzzle.ts'),
    },
    'undo-the-coffee': {
      lab: 'undo-the-coffee',
      title: 'Where is my coffee?',
      moves: 1,
      load: () => import('./labs/undo-the-coffee/puzzle.ts'),
    },
    'who-wants-cake': {
      lab: 'who-wants-cake',
      title: 'Whose cake is it?',
      moves: 1,
      load: () => import('./labs/who-wants-cake/puzzle.ts'),
    },
    'sleeping-holder': {
      lab: 'sleeping-holder',
      title: 'The sleeper writes',
      moves: 1,
      load: () => import('./labs/sleeping-holder/puzzle.ts'),
    },
    'the-cloakroom': {
      lab: 'the-cloakroom',
      title: 'Leaving without a fuss',
      moves: 1,
      load: () => import('./labs/the-cloakroom/puzzle.ts'),
    },
    'helpful-network': {
      lab: 'two-generals',
      title: 'A helpful network',
      moves: 2,
      load: () => import('./labs/two-generals/puzzle-helpful-network.ts'),
    },
    'two-cash-machines': {
      lab: 'two-cash-machines',
      title: 'Richer than we are',
      moves: 2,
      load: () => import('./labs/two-cash-machines/puzzle.ts'),
    },
    'cash-only': {
      lab: 'cash-only',
      title: 'The bank seems fine',
      moves: 2,
      load: () => import('./labs/cash-only/puzzle.ts'),
    },
    'empty-handed': {
      lab: 'did-it-arrive',
      title: 'Paid, but empty-handed',
      moves: 2,
      load: () => import('./labs/did-it-arrive/puzzle-empty-handed.ts'),
    },
    'good-statistics': {
      lab: 'one-slow-in-twenty',
      title: 'Excellent statistics',
      moves: 2,
      load: () => import('./labs/one-slow-in-twenty/puzzle-good-statistics.ts'),
    },
    'late-but-in-time': {
      lab: 'rumours',
      title: 'Late, but in time',
      moves: 2,
      load: () => import('./labs/rumours/puzzle-late-but-in-time.ts'),
    },
    'what-came-first': {
      lab: 'what-came-first',
      title: 'The fast clock',
      moves: 2,
      load: () => import('./labs/what-came-first/puzzle.ts'),
    },
    'wait-out-the-doubt': {
      lab: 'wait-out-the-doubt',
      title: 'Times in order',
      moves: 2,
      load: () => import('./labs/wait-out-the-doubt/puzzle.ts'),
    },
    'rival-first': {
      lab: 'the-duel',
      title: 'The rival knows first',
      moves: 2,
      load: () => import('./labs/the-duel/puzzle-rival-first.ts'),
    },
    'many-hands': {
      lab: 'many-hands',
      title: 'More work for the slowest',
      moves: 2,
      load: () => import('./labs/many-hands/puzzle.ts'),
    },
    'how-long': {
      lab: 'how-long',
      title: 'No false alarms',
      moves: 2,
      load: () => import('./labs/how-long/puzzle.ts'),
    },
    'the-vanished-write': {
      lab: 'the-vanished-write',
      title: 'The right clock wins',
      moves: 2,
      load: () => import('./labs/the-vanished-write/puzzle.ts'),
    },
    'who-is-there': {
      lab: 'who-is-there',
      title: 'A healthy leader resigns',
      moves: 2,
      load: () => import('./labs/who-is-there/puzzle.ts'),
    },
    'six-tickets': {
      lab: 'did-it-arrive',
      title: 'Six from five',
      moves: 3,
      load: () => import('./labs/did-it-arrive/puzzle-six-tickets.ts'),
    },
    'wrong-general': {
      lab: 'two-generals',
      title: 'The wrong general',
      moves: 3,
      load: () => import('./labs/two-generals/puzzle-wrong-general.ts'),
    },
    'second-thoughts': {
      lab: 'two-generals',
      title: 'Second thoughts',
      moves: 3,
      load: () => import('./labs/two-generals/puzzle-second-thoughts.ts'),
    },
    'back-again': {
      lab: 'sleeping-holder',
      title: 'Gone and back again',
      moves: 3,
      load: () => import('./labs/sleeping-holder/puzzle-back-again.ts'),
    },
    'fool-the-inspector': {
      lab: 'fool-the-inspector',
      title: 'Fifteen missing euros',
      moves: 3,
      load: () => import('./labs/fool-the-inspector/puzzle.ts'),
    },
  }),
);

/** The names of a lab's puzzles, the easiest first. */
export const puzzlesOf = (lab: string): readonly string[] =>
  [...PUZZLES].filter(([, puzzle]) => puzzle.lab === lab).map(([name]) => name);
