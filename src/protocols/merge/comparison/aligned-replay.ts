import type { HybridTime } from '../../../node/clocks/hybrid.ts';
import { CrdtEngine } from '../crdt/crdt-engine.ts';
import { type Atom, atomKey, type EngineName } from '../engine.ts';
import type { EngineFactory } from '../engines.ts';
import { fieldIdOf, MAX_POSITION, type BoardAction, type Edit } from '../edit.ts';
import { Replay, type MergeResult } from './replay.ts';

type TextAction = Extract<BoardAction, { do: 'type' | 'erase' }>;

/**
 * Replays the edits of the shared board, a document that all nodes edit, through a merge engine (a way of merging) that
 * loses letters, such as last write wins. People saw and edited the text as a CRDT had merged it. So once this engine's
 * text is shorter, the same position means another place there, perhaps in another paragraph. This replay moves each
 * edit of a text to the letters that its author meant. It assumes that nobody types again what has vanished.
 */
export class AlignedReplay extends Replay {
  /** The same edits replayed through the CRDT, which gives the text that each author saw. */
  readonly #crdtReplay: Replay;

  /** @param writtenIn the CRDT whose text the authors saw. Other CRDTs may order concurrent letters differently */
  constructor(factory: EngineFactory, writtenIn: EngineFactory = () => new CrdtEngine()) {
    super(factory);
    this.#crdtReplay = new Replay(writtenIn);
  }

  override dispose(): void {
    super.dispose();
    this.#crdtReplay.dispose();
  }

  /** Returns the edit as the engine got it. */
  override add(edit: Edit, hybridTime?: HybridTime): Edit {
    const { action } = edit;
    if (action.do !== 'type' && action.do !== 'erase') {
      super.add(edit, hybridTime);
      return edit;
    }
    // An atom identifies one letter of the text that the edit's author has in a replay.
    const lettersIn = (replay: Replay) => replay.boardOf(edit).read(fieldIdOf(action), 'text').atoms;
    const alignedEdit = { ...edit, action: alignAction(action, lettersIn(this.#crdtReplay), lettersIn(this)) };
    this.#crdtReplay.add(edit);
    super.add(alignedEdit, hybridTime);
    return alignedEdit;
  }
}

/** Last write wins drops text, which shifts the positions of later edits. */
export const needsAligning = (name: EngineName): boolean => name.startsWith('lww');

/** Makes a replay for edits that people made in the CRDT's text. */
export const replayFor = (factory: EngineFactory, name: EngineName): Replay =>
  needsAligning(name) ? new AlignedReplay(factory) : new Replay(factory);

/**
 * Translates an action's position from the text that its author saw to the engine's text. Letters are matched by the
 * edit that typed them, and their index in it.
 */
function alignAction(action: TextAction, authorLetters: readonly Atom[], engineLetters: readonly Atom[]): TextAction {
  const editsInEngine = new Set<string>();
  for (const { edit } of engineLetters) editsInEngine.add(edit);
  const positionOf = (letter: Atom) =>
    editsInEngine.has(letter.edit)
      ? engineLetters.findIndex(({ edit, index }) => index === letter.index && edit === letter.edit)
      : -1;
  const isInEngine = (letter: Atom) => positionOf(letter) >= 0;

  if (action.do === 'type') {
    const letterBefore = authorLetters.slice(0, action.position).findLast(isInEngine);
    return { ...action, position: letterBefore ? positionOf(letterBefore) + 1 : 0 };
  }
  const erased = new Set(authorLetters.slice(action.position, action.position + action.count).map(atomKey));
  const isErased = (letter: Atom) => erased.has(atomKey(letter));
  const [first, last] = [engineLetters.findIndex(isErased), engineLetters.findLastIndex(isErased)];
  // The engine has none of the erased letters, so aim past the end, where erasing does nothing.
  if (first === -1) return { ...action, position: MAX_POSITION };
  return { ...action, position: first, count: last - first + 1 };
}

/** How many letters are gone although nobody erased them, on a board that only has texts. */
export function countLostLetters({ engine, ledgerKeeper }: MergeResult): number {
  // Computing the ledger, which says what became of each edit, brings `marks` up to date.
  ledgerKeeper.ledger(engine.fields());
  return ledgerKeeper.marks().lostAtoms.length;
}
