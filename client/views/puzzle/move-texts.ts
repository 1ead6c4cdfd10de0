import { DELAY_MS, type MessageAction, PAUSE } from '#src/lesson/lab-kit/action.ts';
import type { PuzzleMessage } from '#src/simulator/what-if/puzzle.ts';

/** A puzzle's moves in words. */

export const countOf = (moves: number): string =>
  moves === 1 ? 'one move' : `${['two', 'three'][moves - 2] ?? moves} moves`;

const ORDERS = {
  lose: 'Lose it',
  deliver: 'Deliver it',
  delay: `Delay it by ${DELAY_MS / 1_000} s`,
  repeat: 'Deliver it twice',
};

/** A move as the label of a button below its message. */
export function orderOf(move: MessageAction, { from, to }: PuzzleMessage): string {
  if (!('node' in move)) return ORDERS[move.do];
  const name = move.node === 'sender' ? from : to;
  return move.do === 'pause' ? `Pause ${name} for ${PAUSE.ms / 1_000} s` : `Restart ${name}`;
}

const FATES = { lose: 'is lost', deliver: 'arrives', delay: 'is late', repeat: 'arrives twice' };

/** A move as a sentence, for the list of moves. */
export function sentenceOf(move: MessageAction, { from, to, says }: PuzzleMessage): string {
  if (!('node' in move)) return `‘${says}’ from ${from} to ${to} ${FATES[move.do]}.`;
  const [name, did] = move.node === 'sender' ? [from, 'sending'] : [to, 'receiving'];
  return `${name} ${move.do === 'pause' ? 'is paused' : 'restarts'} after ${did} ‘${says}’.`;
}

const ABILITIES = {
  lose: 'lose messages',
  deliver: 'deliver lost messages',
  delay: 'delay messages',
  repeat: 'deliver messages twice',
  pause: 'pause nodes',
  crash: 'restart nodes',
};

/** Says which kinds of move a puzzle allows, if it doesn't allow all. */
export const limitOf = (only: readonly MessageAction['do'][]): string =>
  `This time, you can only ${new Intl.ListFormat('en-GB').format(only.map((name) => ABILITIES[name]))}.`;
