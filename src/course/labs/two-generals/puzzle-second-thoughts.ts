import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './generals.ts';
import { showsDecision, whoAttacked } from './puzzle-texts.ts';

/**
 * A puzzle: the student plays the network, and tampers with single messages of a simulated round to reach the goal. The
 * solution names messages by number, from 0, in the order in which they’re sent with this seed.
 */
export default {
  goal: 'Make Ben send the last message, and then leave Ada to attack alone.',
  setup:
    'Two generals count from message 1 to message 8, and each answers a number with the next one. A general only remembers the number that it handled last. If that is 8 at dawn, it attacks.',
  hint: 'A copy of an early message starts a second conversation. Let that one fall behind the first, and don’t let it finish.',
  explanation:
    'An old copy reached Ben after it had sent message 8. Ben took it for the newest message, and so forgot that it had agreed to attack. A network can duplicate and reorder, so a receiver has to ignore numbers that it has already passed. TCP’s sequence numbers do that.',
  settings: { loss: 0, messages: 8 },
  nodeCount: 2,
  seed: 1,
  allowedMoves: ['lose', 'delay', 'repeat'],
  isSolved: ([[first, second]]) => first.reported.attacks === true && second.reported.attacks === false,
  result: whoAttacked,
  shows: (id, reported, rows) =>
    showsDecision(id, reported, rows) ?? (reported.lastSent === 8 || reported.lastReceived === 8 ? 'at 8' : null),
  solution: [
    { message: 3, do: 'repeat' },
    { message: 5, do: 'delay' },
    { message: 9, do: 'lose' },
  ],
} satisfies Puzzle<LabTypes>;
