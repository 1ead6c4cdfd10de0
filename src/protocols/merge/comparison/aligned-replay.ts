import type { HybridTime } from '../../../node/clocks/hybrid.ts';
import { CrdtEngine } from '../crdt/crdt-engine.ts';
import type { Atom, EngineName } from '../engine.ts';
import type { EngineFactory } from '../engines.ts';
import { fieldOf, MAX_POSITION, type BoardAction, type Edit } from '../edit.ts';
import { Replay, type Merged } from './replay.ts';

type TextAction = Extract<BoardAction, { do: 'type' | 'erase' }>;

/**
 * A replay for engines that lose letters. People type in the CRDT's text, so once an engine's text is shorter, the same
 * position means another place there, perhaps in another paragraph. This replay moves each edit of a text to the letters
 * that its author meant. It assumes that nobody types again what has vanished. README.md has COMPARE-7.
 */
export class AlignedReplay extends Replay {
  /** The same edits replayed through the CRDT, which gives the text that each author saw. */
  private readonly guide = new Replay(() => new CrdtEngine());

  /** Returns the edit as the engine got it. */
  override add(edit: Edit, hybrid?: HybridTime): Edit {
    const { action } = edit;
    if (action.do !== 'type' && action.do !== 'erase') {
      super.add(edit, hybrid);
      return edit;
    }
    const lettersIn = (replay: Replay) => replay.boardOf(edit).read(fieldOf(action), 'text').atoms;
    const moved = { ...edit, action: aligned(action, lettersIn(this.guide), lettersIn(this)) };
    this.guide.add(edit);
    super.add(moved, hybrid);
    return moved;
  }
}

/** Last write wins drops text, which shifts the positions of later edits. */
export const needsAligning = (name: EngineName): boolean => name.startsWith('lww');

/** The right kind of replay for edits that people made in the CRDT's text. */
export const replayFor = (make: EngineFactory, name: EngineName): Replay =>
  needsAligning(name) ? new AlignedReplay(make) : new Replay(make);

/**
 * @param seen the letters of the text that the author saw
 * @param held the letters of the engine's text
 */
function aligned(action: TextAction, seen: readonly Atom[], held: readonly Atom[]): TextAction {
  const heldEdits = new Set<string>();
  for (const { edit } of held) heldEdits.add(edit);
  const positionOf = (letter: Atom) =>
    heldEdits.has(letter.edit)
      ? held.findIndex(({ edit, index }) => index === letter.index && edit === letter.edit)
      : -1;
  const isHeld = (letter: Atom) => positionOf(letter) >= 0;

  if (action.do === 'type') {
    const before = seen.slice(0, action.position).findLast(isHeld);
    return { ...action, position: before ? positionOf(before) + 1 : 0 };
  }
  const erased = seen.slice(action.position, action.position + action.count);
  const ends = [erased.find(isHeld), erased.findLast(isHeld)].flatMap((letter) => (letter ? positionOf(letter) : []));
  // Erasing past the end does nothing.
  if (ends.length === 0) return { ...action, position: MAX_POSITION };
  return { ...action, position: Math.min(...ends), count: Math.max(...ends) - Math.min(...ends) + 1 };
}

/** How many letters are gone although nobody erased them, on a board that only has texts. */
export function lostLetters({ engine, keeper }: Merged): number {
  keeper.ledger(engine.fields());
  return keeper.marks().lostAtoms.length;
}
