import { DELAY_MS, type MessageAction, PAUSE } from '#src/lesson/lab-kit/action.ts';
import type { PuzzleMessage } from '#src/simulator/what-if/puzzle.ts';

/**
 * The texts for a puzzle's moves. A move is a fault that the player aims at one message: at the message itself, or, if
 * the move has a `node`, at its sender or receiver. `deliver` rescues a message that was lost, `repeat` duplicates one,
 * and `says` is a message's label.
 */

/** 'one move', 'three moves', '4 moves'. */
export const moveCountText = (count: number): string =>
  count === 1 ? 'one move' : `${['two', 'three'][count - 2] ?? count} moves`;

const BUTTON_LABELS = {
  lose: 'Lose it',
  deliver: 'Deliver it',
  delay: `Delay it by ${DELAY_MS / 1_000} s`,
  repeat: 'Deliver it twice',
};

/** A move as the label of a button below its message. */
export function moveButtonLabel(move: MessageAction, { from, to }: PuzzleMessage): string {
  if (!('node' in move)) return BUTTON_LABELS[move.do];
  const name = move.node === 'sender' ? from : to;
  return move.do === 'pause' ? `Pause ${name} for ${PAUSE.ms / 1_000} s` : `Restart ${name}`;
}

const EFFECT_WORDS = { lose: 'is lost', deliver: 'arrives', delay: 'is late', repeat: 'arrives twice' };

/** A move as a sentence, for the list of moves. */
export function moveSentence(move: MessageAction, { from, to, says }: PuzzleMessage): string {
  if (!('node' in move)) return `‘${says}’ from ${from} to ${to} ${EFFECT_WORDS[move.do]}.`;
  const [name, verb] = move.node === 'sender' ? [from, 'sending'] : [to, 'receiving'];
  return `${name} ${move.do === 'pause' ? 'is paused' : 'restarts'} after ${verb} ‘${says}’.`;
}

const ALLOWED_MOVE_WORDS = {
  lose: 'lose messages',
  deliver: 'deliver lost messages',
  delay: 'delay messages',
  repeat: 'deliver messages twice',
  pause: 'pause nodes',
  crash: 'restart nodes',
};

/** Says which kinds of move a puzzle allows, if it doesn't allow all. */
export const allowedMovesSentence = (allowedMoves: readonly MessageAction['do'][]): string =>
  `This time, you can only ${new Intl.ListFormat('en-GB').format(allowedMoves.map((name) => ALLOWED_MOVE_WORDS[name]))}.`;
