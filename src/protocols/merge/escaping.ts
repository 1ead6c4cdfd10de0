import type { Atom } from './engine.ts';
import { idOf, type BoardAction, type Edit, type EditId } from './edit.ts';

/**
 * People can write any string, but UTF-8 and the libraries can't carry every one. So strings are escaped on their way
 * in, and unescaped on their way out. Ordinary words stay as they are. README.md has MERGE-9 and MERGE-10.
 */

/** Unicode keeps this noncharacter for a program's own use, so ordinary text doesn't have it. */
const ESCAPE = '\uffff';

/** UTF-8 has no bytes for half of a character, and a decoder drops a byte order mark at the beginning. */
const UNFIT_FOR_UTF8 = /\uffff|\p{Surrogate}|^\ufeff/u;

/** Returns a function that escapes what UTF-8 can't carry, and whatever a library has `reserved`. */
export function escaperOf(...reserved: readonly RegExp[]): (text: string) => string {
  const pattern = new RegExp([UNFIT_FOR_UTF8, ...reserved].map(({ source }) => source).join('|'), 'gu');
  const escapeUnit = (unit: string) => ESCAPE + unit.charCodeAt(0).toString(16).padStart(4, '0');
  return (text) => text.replace(pattern, (found) => found.split('').map(escapeUnit).join(''));
}

export const escaped = escaperOf();

/** Undoes every escaper. */
export function unescaped(text: string): string {
  return text.replace(/\uffff([0-9a-f]{4})/g, (_, unit: string) => String.fromCharCode(parseInt(unit, 16)));
}

/** For a value that need not be a string. */
export function unescapedValue(value: unknown): unknown {
  return typeof value === 'string' ? unescaped(value) : value;
}

/** Changes every string of an action. */
export function mapStrings<Action extends object>(action: Action, change: (text: string) => string): Action {
  const entries = Object.entries(action).map(([name, value]: [string, unknown]) => [
    name,
    typeof value === 'string' ? change(value) : value,
  ]);
  return Object.fromEntries(entries) as Action;
}

const STAND_IN = '\ufffd';

/** Without the flag `u`, this also finds the halves of a whole character. */
const SURROGATES = /[\ud800-\udfff]/g;

/**
 * An action with its content as a library gets it. The key stays, because engines escape a field's whole name. An escape
 * in a shared text would shift its positions, so a text gets `StandIns` instead.
 */
export function forLibrary(action: BoardAction, escape = escaped): BoardAction {
  if (action.do === 'type') return { ...action, text: action.text.replace(SURROGATES, STAND_IN) };
  return { ...mapStrings(action, escape), key: action.key };
}

/**
 * An edit can land between the two UTF-16 units of an emoji. Yjs would destroy both, Automerge would edit the next
 * character, and Loro would throw. So a library's text has a stand-in for each such unit, and this puts the units back.
 */
export class StandIns {
  /** What the edits with stand-ins have typed. */
  private readonly typed = new Map<EditId, string>();

  remember(edit: Edit): void {
    const { action } = edit;
    if (action.do === 'type' && action.text.search(SURROGATES) >= 0) this.typed.set(idOf(edit), action.text);
  }

  /** @param atomsOf gives an atom for each unit of the text. It's only called if the text has a stand-in */
  restored(text: string, atomsOf: () => readonly Atom[]): string {
    if (!text.includes(STAND_IN)) return text;
    const atoms = atomsOf();
    return text.replaceAll(STAND_IN, (_, position: number) => {
      const atom = atoms[position];
      return (atom && this.typed.get(atom.edit)?.[atom.index]) ?? STAND_IN;
    });
  }
}
