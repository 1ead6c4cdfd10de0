import type { SimpleDiff } from 'lib0/diff';
import type { Atom } from '#src/protocols/merge/engine.ts';
import { type BoardAction, type EditId, MAX_POSITION } from '#src/protocols/merge/edit.ts';
import { drawnText } from '../../../views/board/drawn-text.ts';
import { diffToActions } from '../../../views/board/text-edits.ts';

/** Live access to one text of the class's shared board. */
export interface BoardText {
  readonly key: string;
  read(): string;
  /** The CRDT's id (atom) for each UTF-16 code unit: the `edit` that added it, and its `index` within that edit. */
  atoms(): readonly Atom[];
  /** Returns why the edit was refused, or null. */
  edit(action: BoardAction): string | null;
}

export interface TextSelection {
  readonly start: number;
  readonly end: number;
}

/** One UTF-16 code unit. An erased letter stays as a tombstone, so that undo can put it back. */
interface Letter {
  codeUnit: string;
  /** The CRDT's id for this letter. Null while the board doesn't have the letter. */
  atom: Atom | null;
  isErased: boolean;
  /** Set if somebody else has erased the letter. Then no undo brings it back, even if this student erased it, too. */
  isErasedRemotely?: true;
}

/** What one undo takes back: the letters that the student typed or erased, each with its `isErased` from before. */
type UndoStep = Map<Letter, boolean>;

/** Far more than anybody takes back. */
const MAX_UNDO_STEPS = 200;

const isOnBoard = ({ atom }: Letter) => atom !== null;
const isVisible = ({ isErased }: Letter) => !isErased;
const isSameAtom = (a: Atom, b: Atom | undefined) => a === b || (a.index === b?.index && a.edit === b.edit);
const mustBeErased = (letter: Letter) => letter.isErased && isOnBoard(letter);
const mustBeTyped = (letter: Letter) => !letter.isErased && !isOnBoard(letter);
const isUnsent = (letter: Letter) => mustBeErased(letter) || mustBeTyped(letter);
const textOf = (letters: readonly Letter[]) => letters.map(({ codeUnit }) => codeUnit).join('');

/**
 * A student's working copy of a shared text, between their textarea (the input) and the CRDT (the board). Both may lag
 * behind it: the input while a keyboard composes a word, and the board until the typing is sent.
 *
 * It tracks every letter by its id, so it never has to guess which of two equal letters is whose. That's how others'
 * typing leaves the caret in place, and undo takes back only this student's edits.
 */
export class TextDraft {
  readonly #board: BoardText;
  /** All letters, also erased and unsent ones. Those that are on the board are in the board's order. */
  #letters: Letter[] = [];
  /** The letters that the input shows now. */
  #inputLetters: Letter[] = [];
  /** The edits whose letters this draft has seen. All letters of an edit arrive together. */
  readonly #knownEdits = new Set<EditId>();
  readonly #undoSteps: UndoStep[] = [];
  #redoSteps: UndoStep[] = [];
  /** The latest change, while the next may still join its undo step. It left the caret after `lastLetter`. */
  #openChange: { readonly lastLetter: Letter | undefined; readonly isErasure: boolean } | null = null;
  /** After an undo or a redo, the caret goes after this letter. */
  #caretAfterUndo: Letter | undefined;

  constructor(board: BoardText) {
    this.#board = board;
  }

  get text(): string {
    let text = '';
    for (const { codeUnit, isErased } of this.#letters) if (!isErased) text += codeUnit;
    return text;
  }

  get canUndo(): boolean {
    return this.#undoSteps.length > 0;
  }

  /**
   * Merges in what others have typed and erased. Their letters go after this student's unsent ones, so that no word is
   * cut in two.
   */
  receive(): void {
    // `drawnText` cuts off a very long text, but moves no letter.
    // A textarea would make one line break of '\r\n', and so shift all later positions.
    const text = drawnText(this.#board.read()).replaceAll('\r', '\n');
    const atoms = this.#board.atoms().slice(0, text.length);
    const merged: Letter[] = [];
    const newEdits = new Set<EditId>();
    let mergedCount = 0;
    const addNewUpTo = (end: number) => {
      for (; mergedCount < end; mergedCount++) {
        merged.push({ codeUnit: text.charAt(mergedCount), atom: atoms[mergedCount]!, isErased: false });
        newEdits.add(atoms[mergedCount]!.edit);
      }
    };
    // Letters never change their order. So each known letter is the next one on the board that isn't new, or else
    // somebody has erased it.
    let position = 0;
    const isAtNewLetter = () => position < atoms.length && !this.#knownEdits.has(atoms[position]!.edit);
    for (const letter of this.#letters) {
      if (letter.atom !== null) {
        while (!isSameAtom(letter.atom, atoms[position]) && isAtNewLetter()) position++;
        if (isSameAtom(letter.atom, atoms[position])) {
          addNewUpTo(position);
          letter.codeUnit = text.charAt(position);
          mergedCount = ++position;
        } else {
          letter.atom = null;
          letter.isErased = letter.isErasedRemotely = true;
        }
      }
      merged.push(letter);
    }
    addNewUpTo(atoms.length);
    for (const edit of newEdits) this.#knownEdits.add(edit);
    this.#letters = merged;
  }

  /** Records a change that the student has made in the input. */
  recordChange({ index, remove, insert }: SimpleDiff<string>, isComposing: boolean): void {
    const isErasure = insert === '';
    const openChange = this.#openChange;
    const continuesStep =
      openChange !== null &&
      (isComposing || openChange.isErasure === isErasure) &&
      openChange.lastLetter === this.#inputLetters[index + remove - 1];
    const step = continuesStep ? this.#undoSteps.at(-1)! : this.#newStep();

    const removed = this.#inputLetters.slice(index, index + remove);
    for (const letter of removed.filter(isVisible)) {
      if (!step.has(letter)) step.set(letter, /* wasErased */ false);
      letter.isErased = true;
    }
    const typed = insert.split('').map((codeUnit): Letter => ({ codeUnit, atom: null, isErased: false }));
    for (const letter of typed) step.set(letter, /* wasErased */ true);

    const insertIndex = removed[0]
      ? this.#letters.indexOf(removed[0])
      : this.#indexAfter(this.#inputLetters[index - 1]);
    this.#letters = this.#letters.slice(0, insertIndex).concat(typed, this.#letters.slice(insertIndex));
    this.#inputLetters = this.#inputLetters.slice(0, index).concat(typed, this.#inputLetters.slice(index + remove));
    // White space ends a word, and with it the undo step.
    this.#openChange = /\s$/.test(insert)
      ? null
      : { lastLetter: this.#inputLetters[index + insert.length - 1], isErasure };
    this.#redoSteps = [];
    this.#caretAfterUndo = undefined;
  }

  undo(): void {
    this.#revert(this.#undoSteps, this.#redoSteps);
  }

  redo(): void {
    this.#revert(this.#redoSteps, this.#undoSteps);
  }

  /** Sends all changes that the board lacks. Returns null, or why one was refused. The next call retries that one. */
  send(): string | null {
    this.receive();
    const unsent = this.#letters.filter(isUnsent);
    // Erasures go first, because a board at its size limit accepts nothing else.
    for (const needsSending of [mustBeErased, mustBeTyped])
      for (let first = unsent.find(needsSending); first; first = unsent.find(needsSending)) {
        const refusal = this.#sendSpan(first, needsSending);
        if (refusal !== null) return refusal;
      }
    return null;
  }

  /** Call this when writing `text` to the input. Returns the new selection, which is around the same letters. */
  syncInput({ start, end }: TextSelection): TextSelection {
    const visibleBefore = (index: number) => this.#countBefore(index, isVisible);
    const newEnd = visibleBefore(this.#indexAfter(this.#caretAfterUndo ?? this.#inputLetters[end - 1]));
    const first = start < end && !this.#caretAfterUndo ? this.#inputLetters[start] : undefined;
    const newStart = first ? visibleBefore(this.#letters.indexOf(first)) : newEnd;
    this.#inputLetters = this.#letters.filter(isVisible);
    this.#caretAfterUndo = undefined;
    return { start: newStart, end: newEnd };
  }

  #indexAfter(letter: Letter | undefined): number {
    return letter ? this.#letters.indexOf(letter) + 1 : 0;
  }

  #countBefore(index: number, matches: (letter: Letter) => boolean): number {
    let count = 0;
    for (let nth = 0; nth < index; nth++) if (matches(this.#letters[nth]!)) count++;
    return count;
  }

  #newStep(): UndoStep {
    const step: UndoStep = new Map();
    if (this.#undoSteps.push(step) > MAX_UNDO_STEPS) this.#undoSteps.shift();
    return step;
  }

  /** Reverts the latest step that still makes a difference: others may have erased all that it typed. */
  #revert(steps: UndoStep[], inverseSteps: UndoStep[]): void {
    this.#openChange = null;
    for (let step = steps.pop(); step; step = steps.pop()) {
      const inverseStep: UndoStep = new Map();
      for (const [letter, wasErased] of step) {
        if (letter.isErasedRemotely || letter.isErased === wasErased) continue;
        inverseStep.set(letter, letter.isErased);
        letter.isErased = wasErased;
      }
      if (inverseStep.size === 0) continue;
      inverseSteps.push(inverseStep);
      this.#caretAfterUndo = this.#letters.findLast((letter) => inverseStep.has(letter));
      return;
    }
  }

  /** Sends the span of letters that begins with `first` and satisfies `needsSending`, or what fits in one edit. */
  #sendSpan(first: Letter, needsSending: (letter: Letter) => boolean): string | null {
    const start = this.#letters.indexOf(first);
    const rest = this.#letters.slice(start);
    const end = rest.findIndex((letter) => isOnBoard(letter) && !needsSending(letter));
    const letters = rest.slice(0, end === -1 ? undefined : end).filter(needsSending);
    const index = this.#countBefore(start, isOnBoard);
    const change = letters[0]!.isErased
      ? { remove: letters.length, insert: '' }
      : { remove: 0, insert: textOf(letters) };
    // A long change makes several actions. The caller's loop comes back for the rest.
    const action = diffToActions(this.#board.key, { index, ...change })[0]!;

    // Every merge engine gets this edit, and their texts may differ in length. `MAX_POSITION` means the end of each.
    const appends = action.do === 'type' && index === this.#board.atoms().length;
    const refusal = this.#board.edit(appends ? { ...action, position: MAX_POSITION } : action);
    if (refusal !== null) return refusal;

    if (action.do === 'erase') for (const letter of letters.slice(0, action.count)) letter.atom = null;
    if (action.do === 'type') {
      const atoms = this.#board.atoms();
      for (const [nth, letter] of letters.slice(0, action.text.length).entries()) {
        letter.atom = atoms[index + nth] ?? null;
        // A board that has just been wiped drops the edit without refusing it.
        letter.isErased = letter.atom === null;
        if (letter.atom !== null) this.#knownEdits.add(letter.atom.edit);
      }
    }
    return null;
  }
}
