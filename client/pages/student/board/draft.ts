import type { SimpleDiff } from 'lib0/diff';
import type { Atom } from '#src/protocols/merge/engine.ts';
import { type BoardAction, type EditId, MAX_POSITION } from '#src/protocols/merge/edit.ts';
import { drawnText } from '../../../views/board/drawn-text.ts';
import { actionsOf } from '../../../views/board/text-edits.ts';

/** A text on the board, as it is at this moment. */
export interface BoardText {
  readonly key: string;
  read(): string;
  /** The CRDT's id for each UTF-16 unit of the text. */
  atoms(): readonly Atom[];
  /** Returns why it was refused, or null. */
  edit(action: BoardAction): string | null;
}

export interface TextSelection {
  readonly start: number;
  readonly end: number;
}

/** One UTF-16 unit. It keeps its place when it's erased, so that undo can put it back. */
interface Letter {
  unit: string;
  /** Null while the board doesn't have it. */
  atom: Atom | null;
  isErased: boolean;
  /** Set if somebody else has erased it. Then no undo brings it back, even if this student erased it, too. */
  isGone?: true;
}

/** What one undo takes back: the letters that the student typed or erased, each with its `isErased` from before. */
type Step = Map<Letter, boolean>;

/** Far more than anybody takes back. */
const MAX_UNDO_STEPS = 200;

const isOnBoard = ({ atom }: Letter) => atom !== null;
const isKept = ({ isErased }: Letter) => !isErased;
const isSame = (a: Atom, b: Atom | undefined) => a === b || (a.index === b?.index && a.edit === b.edit);
const mustBeErased = (letter: Letter) => letter.isErased && isOnBoard(letter);
const mustBeTyped = (letter: Letter) => !letter.isErased && !isOnBoard(letter);
const isUnsent = (letter: Letter) => mustBeErased(letter) || mustBeTyped(letter);
const textOf = (letters: readonly Letter[]) => letters.map(({ unit }) => unit).join('');

/**
 * A student's copy of a text, between their input and the board. Each of the two may lag behind it: the input while a
 * word is being composed, and the board until typing is sent. It follows every letter by its id, so it never has to
 * guess which of two equal letters is whose. README.md has VIEW-4 and VIEW-15.
 */
export class Draft {
  readonly #board: BoardText;
  /** Those that are on the board have the board's order. */
  #letters: Letter[] = [];
  /** The letters in the input. */
  #shown: Letter[] = [];
  /** The edits that it has letters of. All letters of an edit arrive together. */
  readonly #knownEdits = new Set<EditId>();
  readonly #undoSteps: Step[] = [];
  #redoSteps: Step[] = [];
  /** The latest change, while the next may still join its step. `behind` is the letter at which it ended. */
  #latest: { readonly behind: Letter | undefined; readonly erases: boolean } | null = null;
  /** After an undo, the caret goes behind this letter. */
  #undoneAt: Letter | undefined;

  constructor(board: BoardText) {
    this.#board = board;
  }

  get text(): string {
    let text = '';
    for (const { unit, isErased } of this.#letters) if (!isErased) text += unit;
    return text;
  }

  get canUndo(): boolean {
    return this.#undoSteps.length > 0;
  }

  /** Takes in what others have typed and erased. Their letters go behind this student's, so that no word is cut in two. */
  receive(): void {
    // A textarea would make one line break of '\r\n', and so shift all later positions.
    const text = drawnText(this.#board.read()).replaceAll('\r', '\n');
    const atoms = this.#board.atoms().slice(0, text.length);
    const merged: Letter[] = [];
    const newEdits = new Set<EditId>();
    let next = 0;
    const addNewUpTo = (end: number) => {
      for (; next < end; next++) {
        merged.push({ unit: text.charAt(next), atom: atoms[next]!, isErased: false });
        newEdits.add(atoms[next]!.edit);
      }
    };
    // Letters never change their order. So a letter is the next one on the board that isn't new, or else it has gone.
    let position = 0;
    const isAtNewLetter = () => position < atoms.length && !this.#knownEdits.has(atoms[position]!.edit);
    for (const letter of this.#letters) {
      if (letter.atom !== null) {
        while (!isSame(letter.atom, atoms[position]) && isAtNewLetter()) position++;
        if (isSame(letter.atom, atoms[position])) {
          addNewUpTo(position);
          letter.unit = text.charAt(position);
          next = ++position;
        } else {
          letter.atom = null;
          letter.isErased = letter.isGone = true;
        }
      }
      merged.push(letter);
    }
    addNewUpTo(atoms.length);
    for (const edit of newEdits) this.#knownEdits.add(edit);
    this.#letters = merged;
  }

  /** Records a change that the student has made in the input. */
  change({ index, remove, insert }: SimpleDiff<string>, isComposing: boolean): void {
    const erases = insert === '';
    const latest = this.#latest;
    const goesOn =
      latest !== null && (isComposing || latest.erases === erases) && latest.behind === this.#shown[index + remove - 1];
    const step = goesOn ? this.#undoSteps.at(-1)! : this.#newStep();

    const removed = this.#shown.slice(index, index + remove);
    for (const letter of removed.filter(isKept)) {
      if (!step.has(letter)) step.set(letter, false);
      letter.isErased = true;
    }
    const typed = insert.split('').map((unit): Letter => ({ unit, atom: null, isErased: false }));
    for (const letter of typed) step.set(letter, true);

    const at = removed[0] ? this.#letters.indexOf(removed[0]) : this.#indexBehind(this.#shown[index - 1]);
    this.#letters = this.#letters.slice(0, at).concat(typed, this.#letters.slice(at));
    this.#shown = this.#shown.slice(0, index).concat(typed, this.#shown.slice(index + remove));
    this.#latest = /\s$/.test(insert) ? null : { behind: this.#shown[index + insert.length - 1], erases };
    this.#redoSteps = [];
    this.#undoneAt = undefined;
  }

  undo(): void {
    this.#revert(this.#undoSteps, this.#redoSteps);
  }

  redo(): void {
    this.#revert(this.#redoSteps, this.#undoSteps);
  }

  /** Sends all changes that the board lacks. Returns why one was refused, or null. It's tried again next time. */
  send(): string | null {
    this.receive();
    const unsent = this.#letters.filter(isUnsent);
    // Erasing goes first, because a full board takes nothing else.
    for (const isDue of [mustBeErased, mustBeTyped])
      for (let first = unsent.find(isDue); first; first = unsent.find(isDue)) {
        const refusal = this.#sendFrom(first, isDue);
        if (refusal !== null) return refusal;
      }
    return null;
  }

  /** Call this when the input gets `text`. Returns where its selection is then: around the same letters. */
  show({ start, end }: TextSelection): TextSelection {
    const keptBefore = (index: number) => this.#countBefore(index, isKept);
    const newEnd = keptBefore(this.#indexBehind(this.#undoneAt ?? this.#shown[end - 1]));
    const first = start < end && !this.#undoneAt ? this.#shown[start] : undefined;
    const newStart = first ? keptBefore(this.#letters.indexOf(first)) : newEnd;
    this.#shown = this.#letters.filter(isKept);
    this.#undoneAt = undefined;
    return { start: newStart, end: newEnd };
  }

  #indexBehind(letter: Letter | undefined): number {
    return letter ? this.#letters.indexOf(letter) + 1 : 0;
  }

  #countBefore(index: number, counts: (letter: Letter) => boolean): number {
    let count = 0;
    for (let at = 0; at < index; at++) if (counts(this.#letters[at]!)) count++;
    return count;
  }

  #newStep(): Step {
    const step: Step = new Map();
    if (this.#undoSteps.push(step) > MAX_UNDO_STEPS) this.#undoSteps.shift();
    return step;
  }

  /** Reverts the latest step that still makes a difference: others may have erased all that it typed. */
  #revert(steps: Step[], opposites: Step[]): void {
    this.#latest = null;
    for (let step = steps.pop(); step; step = steps.pop()) {
      const opposite: Step = new Map();
      for (const [letter, wasErased] of step) {
        if (letter.isGone || letter.isErased === wasErased) continue;
        opposite.set(letter, letter.isErased);
        letter.isErased = wasErased;
      }
      if (opposite.size === 0) continue;
      opposites.push(opposite);
      this.#undoneAt = this.#letters.findLast((letter) => opposite.has(letter));
      return;
    }
  }

  /** Sends the stretch of such letters that begins with `first`, or as much of it as fits into one edit. */
  #sendFrom(first: Letter, isDue: (letter: Letter) => boolean): string | null {
    const start = this.#letters.indexOf(first);
    const rest = this.#letters.slice(start);
    const end = rest.findIndex((letter) => isOnBoard(letter) && !isDue(letter));
    const letters = rest.slice(0, end === -1 ? undefined : end).filter(isDue);
    const index = this.#countBefore(start, isOnBoard);
    const change = letters[0]!.isErased
      ? { remove: letters.length, insert: '' }
      : { remove: 0, insert: textOf(letters) };
    const action = actionsOf(this.#board.key, { index, ...change })[0]!;

    // Another engine's text may be longer or shorter, but the end is the end in all of them.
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
