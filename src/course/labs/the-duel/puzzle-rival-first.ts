import type { Puzzle } from '../../../lesson/lab-kit/puzzle.ts';
import type { LabTypes } from './paxos.ts';
import { chosenColourText } from './puzzle-texts.ts';

/**
 * A puzzle on Paxos. The student plays the network in one simulated round, and `solution` numbers that round’s messages
 * in the order in which they leave, from 0. With this seed, the first proposer is Ben, who wants pink, and the second
 * is Ada, who wants blue.
 */
export default {
  goal: 'Make pink win, and let Ada, who wants blue, be the first proposer to know.',
  setup:
    'In Paxos, a proposer first asks the acceptor to promise its ballot number (‘prepare’), and then to accept its colour. After a promise, the acceptor refuses lower ballots. Here it also crashes once, and keeps its disk.',
  hint: 'First let the acceptor accept pink. Then keep that good news from Ben, and watch what Ada proposes.',
  explanation:
    'The acceptor had accepted pink before Ben heard of it. Ada’s ‘prepare’ found pink there, so Ada had to drop blue and finish its rival’s work. In Paxos, a value can be chosen before any proposer knows it. That’s why a proposer must adopt the value that it finds.',
  settings: { asks: 'all', crashes: true, retry: 'after a while' },
  nodeCount: 3,
  seed: 65,
  allowedMoves: ['lose', 'delay'],
  isSolved: ([[pinkProposer, blueProposer]]) =>
    blueProposer.reported.chosenColour === 'pink' &&
    blueProposer.reportedAt.chosenColour! < (pinkProposer.reportedAt.chosenColour ?? Infinity),
  result: chosenColourText,
  // Ada's first ‘prepare’ is lost, and so is the acceptor's ‘accepted’ to Ben.
  solution: [
    { message: 1, do: 'lose' },
    { message: 7, do: 'lose' },
  ],
} satisfies Puzzle<LabTypes>;
