import type {
  CounterAction,
  CrdtAction,
  CrdtValue,
  RegisterAction,
  SetAction,
  TextAction,
} from '../../student-code/crdt/contract.ts';

/**
 * What the edits of each type mean. It's said only in terms of edits and of what their authors had seen, so any design
 * of a state can pass.
 */

/** A story has these three nodes. */
export const NODE_NAMES = ['Dove', 'Swift', 'Vole'] as const;

export interface StoryEdit<Action = CrdtAction, Value = CrdtValue> {
  /** An index of `NODE_NAMES`. */
  readonly author: number;
  /** A vector clock: how many edits of each node its author had, this one included. */
  readonly vector: readonly number[];
  readonly action: Action;
  /** What its author showed just before. */
  readonly before: Value;
}

export interface Meaning<Action = CrdtAction, Value = CrdtValue> {
  /** The actions open to a node that shows this value, and has made `count` edits so far. */
  actions(shown: Value, node: number, count: number): readonly Action[];
  /** The rest of a sentence that starts with the node's name. */
  describe(action: Action, shown: Value): string;
  /** Null if a node with these edits may show this value. Otherwise the reason, to complete ‘Dove shows …, but …’. */
  objection(shown: Value, edits: readonly StoryEdit<Action, Value>[]): string | null;
}

type Stamped = Pick<StoryEdit, 'author' | 'vector'>;

const hadSeen = (later: Stamped, earlier: Stamped) =>
  later !== earlier && later.vector[earlier.author]! >= earlier.vector[earlier.author]!;

/**
 * The letters that each node writes, so that no two edits use the same one. With twelve each, a node's counts pass 9,
 * which finds code that sorts ‘10’ before ‘9’.
 */
const LETTERS = ['abcdefghijkl', 'xyzwvutsrqpo', 'ABCDEFGHIJKL'];

export const counter: Meaning<CounterAction, number> = {
  // Equal amounts find code that takes two edits for one. Vole's amounts find code that ignores `by`.
  actions: (_shown, node) => (NODE_NAMES[node] === 'Vole' ? [{ by: 2 }, { by: -3 }] : [{ by: 1 }, { by: -1 }]),
  describe: ({ by }) => (by > 0 ? `adds ${by}` : `subtracts ${-by}`),
  objection(shown, edits) {
    const sum = edits.reduce((sum, { action }) => sum + action.by, 0);
    return shown === sum ? null : `the edits that have reached it add up to ${sum}`;
  },
};

/** Adding beats removing: a removal only affects the additions that its author had seen. */
export const set: Meaning<SetAction, readonly string[]> = {
  actions: (shown, node) => [
    ...(node === 0 ? ['milk', 'eggs'] : ['milk']).map((item) => ({ do: 'add', item }) as const),
    ...shown.map((item) => ({ do: 'remove', item }) as const),
  ],
  describe: (action) => `${action.do}s ${action.item}`,
  objection(shown, edits) {
    const additions = edits.filter(({ action }) => action.do === 'add');
    const isRemoved = (addition: (typeof edits)[number]) =>
      edits.some(
        (edit) => edit.action.do === 'remove' && edit.action.item === addition.action.item && hadSeen(edit, addition),
      );
    const staying = additions.filter((addition) => !isRemoved(addition));
    const lost = staying.find(({ action }) => !shown.includes(action.item));
    if (lost)
      return `${NODE_NAMES[lost.author]} added ${lost.action.item}, and nobody who had seen that addition removed it`;
    for (const [nth, item] of shown.entries()) {
      const isOfItem = ({ action }: (typeof edits)[number]) => action.item === item;
      if (!additions.some(isOfItem)) return `nobody added ‘${item}’`;
      if (!staying.some(isOfItem)) return `every addition of ${item} was removed by a node that had seen it`;
      if (shown.indexOf(item) !== nth) return 'a set shows each item only once';
    }
    return null;
  },
};

/** Any write may win, unless another one has replaced it knowingly. */
export const register: Meaning<RegisterAction, string> = {
  actions: (_shown, node, count) => [...LETTERS[node]!.charAt(count)].map((value) => ({ value })),
  describe: ({ value }) => `writes ‘${value}’`,
  objection(shown, edits) {
    const newest = edits
      .filter((edit) => !edits.some((other) => hadSeen(other, edit)))
      .map(({ action }) => action.value);
    if (edits.length === 0 || newest.includes(shown)) return null;
    const isReplaced = edits.some(({ action }) => action.value === shown);
    const reason = isReplaced ? `‘${shown}’ was overwritten by a node that had seen it, so ` : '';
    return `${reason}it should show ‘${newest.join('’ or ‘')}’`;
  },
};

type TextEdit = StoryEdit<TextAction, string>;

const typingAnywhere = (shown: string, letter: string): TextAction[] =>
  letter === ''
    ? []
    : Array.from({ length: shown.length + 1 }, (_, nth) => ({ do: 'type', at: shown.length - nth, letter }));

const erasingAnywhere = (shown: string): TextAction[] => Array.from(shown, (_, at) => ({ do: 'erase', at }));

/** What its author must show afterwards. */
function textAfter({ action, before }: TextEdit): string {
  const rest = action.do === 'type' ? action.letter + before.slice(action.at) : before.slice(action.at + 1);
  return before.slice(0, action.at) + rest;
}

/** Letters stay until they're erased, and keep every order in which an author has seen them. */
export const text: Meaning<TextAction, string> = {
  actions: (shown, node, count) => [...typingAnywhere(shown, LETTERS[node]!.charAt(count)), ...erasingAnywhere(shown)],
  describe(action, shown) {
    if (action.do === 'erase') return `erases ‘${shown[action.at]}’`;
    if (shown === '') return `types ‘${action.letter}’`;
    return `types ‘${action.letter}’ ${action.at === 0 ? `before ‘${shown[0]}’` : `after ‘${shown[action.at - 1]}’`}`;
  },
  objection(shown, edits) {
    const typed = edits.map(({ action }) => (action.do === 'type' ? action.letter : '')).join('');
    const erased = edits.map(({ action, before }) => (action.do === 'erase' ? before[action.at] : '')).join('');
    for (const letter of shown) {
      if (!typed.includes(letter)) return `nobody typed ‘${letter}’`;
      if (erased.includes(letter)) return `‘${letter}’ was erased`;
      if (shown.indexOf(letter) !== shown.lastIndexOf(letter)) return `‘${letter}’ was only typed once`;
    }
    for (const letter of typed)
      if (!shown.includes(letter) && !erased.includes(letter)) return `nobody erased ‘${letter}’`;
    for (const edit of edits) {
      let previous = '';
      for (const letter of textAfter(edit)) {
        if (!shown.includes(letter)) continue;
        if (shown.indexOf(letter) < shown.indexOf(previous))
          return `${NODE_NAMES[edit.author]}’s edit had ‘${previous}’ before ‘${letter}’`;
        previous = letter;
      }
    }
    return null;
  },
};

/**
 * Finds code that takes two equal letters for one, as in ‘Hello’. Only Dove erases, so no letter is erased twice, and
 * the length of the text is known.
 */
export const equalLetters: Meaning<TextAction, string> = {
  actions: (shown, node) => [
    { do: 'type', at: shown.length, letter: 'o' },
    ...(node === 0 ? erasingAnywhere(shown).slice(0, 1) : []),
  ],
  describe: (action) => (action.do === 'type' ? 'types ‘o’ at the end' : 'erases the first ‘o’'),
  objection(shown, edits) {
    const length = edits.reduce((sum, { action }) => sum + (action.do === 'type' ? 1 : -1), 0);
    return shown === 'o'.repeat(length) ? null : `it should show ‘${'o'.repeat(length)}’`;
  },
};

/**
 * If a node types two letters in a row, side by side, then no letter of a node that hadn't seen them may come between.
 * That covers words typed forwards and backwards (Weidner and Kleppmann, ‘The Art of the Fugue’, 2023).
 */
export const wholeWords: Meaning<TextAction, string> = {
  actions: (shown, node, count) => typingAnywhere(shown, LETTERS[node]!.charAt(count)),
  describe: text.describe,
  objection(shown, edits) {
    const objection = text.objection(shown, edits);
    if (objection !== null) return objection;
    const letterOf = ({ action }: TextEdit) => (action.do === 'type' ? action.letter : '');
    const placeOf = (edit: TextEdit) => shown.indexOf(letterOf(edit));
    for (const second of edits) {
      const vectorBefore = second.vector.map((count, node) => count - Number(node === second.author));
      const first = edits.find(
        ({ author, vector }) => author === second.author && vector.every((count, node) => count === vectorBefore[node]),
      );
      if (!first) continue;
      const [left, right] = placeOf(first) < placeOf(second) ? [first, second] : [second, first];
      const word = letterOf(left) + letterOf(right);
      if (!textAfter(second).includes(word)) continue;
      const intruder = edits.find(
        (edit) => placeOf(left) < placeOf(edit) && placeOf(edit) < placeOf(right) && !hadSeen(edit, first),
      );
      if (intruder)
        return `${NODE_NAMES[first.author]} typed ‘${word}’ in one go, and ‘${letterOf(intruder)}’ doesn’t belong inside it`;
    }
    return null;
  },
};
