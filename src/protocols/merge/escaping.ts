import type { Atom } from './engine.ts';
import { editIdOf, type BoardAction, type Edit, type EditId } from './edit.ts';

/**
 * People can write any string, but UTF-8 and the CRDT libraries (Yjs, Automerge, Loro) can't carry every one. So
 * strings are escaped on their way in, and unescaped on their way out. Ordinary words stay as they are.
 */

/** Unicode keeps this noncharacter for a program's own use, so ordinary text doesn't have it. */
const ESCAPE = '\uffff';

/** Matches `ESCAPE`, a lone surrogate (UTF-8 has no bytes for it) and a leading byte order mark (decoders drop it). */
const UNFIT_FOR_UTF8 = /\uffff|\p{Surrogate}|^\ufeff/u;

/** Returns a function that escapes what UTF-8 can't carry, and whatever a library has `reserved`. */
export function escaperOf(...reserved: readonly RegExp[]): (text: string) => string {
  const pattern = new RegExp([UNFIT_FOR_UTF8, ...reserved].map(({ source }) => source).join('|'), 'gu');
  const escapeUnit = (unit: string) => ESCAPE + unit.charCodeAt(0).toString(16).padStart(4, '0');
  return (text) => text.replace(pattern, (match) => match.split('').map(escapeUnit).join(''));
}

export const escaped = escaperOf();

/** Undoes every escaper. */
export function unescaped(text: string): string {
  return text.replace(/\uffff([0-9a-f]{4})/g, (_, unit: string) => String.fromCharCode(parseInt(unit, 16)));
}

export function unescapedValue(value: unknown): unknown {
  return typeof value === 'string' ? unescaped(value) : value;
}

/** Applies `change` to every string among the fields of an edit's action. */
export function mapStrings<Action extends object>(action: Action, change: (text: string) => string): Action {
  const entries = Object.entries(action).map(([name, value]: [string, unknown]) => [
    name,
    typeof value === 'string' ? change(value) : value,
  ]);
  return Object.fromEntries(entries) as Action;
}

/** Unicode's replacement character. In a library's text, it takes the place of each surrogate. */
const PLACEHOLDER = '\ufffd';

/** Without the flag `u`, this matches both halves of a surrogate pair, as well as lone surrogates. */
const SURROGATES = /[\ud800-\udfff]/g;

/**
 * An action with its strings escaped for a library. The key, which names the edited field, stays as it is: callers
 * escape it later, as part of the field's id. An escape in a shared text would shift its positions, so typed text gets
 * placeholders instead.
 */
export function escapeForLibrary(action: BoardAction, escape = escaped): BoardAction {
  if (action.do === 'type') return { ...action, text: action.text.replace(SURROGATES, PLACEHOLDER) };
  return { ...mapStrings(action, escape), key: action.key };
}

/**
 * An edit can land between the two UTF-16 units of an emoji. Yjs would destroy both, Automerge would edit the next
 * character, and Loro would throw. So a library's text has a placeholder for each surrogate, and this class puts the
 * surrogates back.
 */
export class SurrogatePlaceholders {
  /** The original text of each edit that has typed a surrogate. */
  readonly #textsByEdit = new Map<EditId, string>();

  remember(edit: Edit): void {
    const { action } = edit;
    if (action.do === 'type' && action.text.search(SURROGATES) >= 0) this.#textsByEdit.set(editIdOf(edit), action.text);
  }

  /**
   * @param atomsOf says for each UTF-16 unit of the text which edit typed it, and at which index. It's only called if
   * the text has a placeholder
   */
  restored(text: string, atomsOf: () => readonly Atom[]): string {
    if (!text.includes(PLACEHOLDER)) return text;
    const atoms = atomsOf();
    return text.replaceAll(PLACEHOLDER, (_, position: number) => {
      const atom = atoms[position];
      return (atom && this.#textsByEdit.get(atom.edit)?.[atom.index]) ?? PLACEHOLDER;
    });
  }
}
