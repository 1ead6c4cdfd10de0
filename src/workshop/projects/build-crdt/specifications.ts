import type {
  CounterAction,
  CrdtAction,
  CrdtValue,
  RegisterAction,
  SetAction,
  TextAction,
} from '../../student-code/crdt/contract.ts';

/**
 * The specifications that students' CRDTs are checked against: which value a node may show, given the edits that have
 * reached it. They speak only of edits and of what their authors had seen, so any design of a state can pass.
 */

/** A run, which is one tested sequence of edits and merges, has these three nodes. */
export const NODE_NAMES = ['Dove', 'Swift', 'Vole'] as const;

export interface RunEdit<Action = CrdtAction, Value = CrdtValue> {
  /** An index of `NODE_NAMES`. */
  readonly author: number;
  /** A vector clock: how many edits of each node its author had, this one included. */
  readonly vectorClock: readonly number[];
  readonly action: Action;
  /** The value that its author showed just before the edit. */
  readonly valueBefore: Value;
}

export interface Specification<Action = CrdtAction, Value = CrdtValue> {
  /** The actions that the checker tries on a node that shows this value, and has made `editCount` edits so far. */
  possibleActions(shownValue: Value, node: number, editCount: number): readonly Action[];
  /** Describes an action, as the rest of a sentence that starts with the node's name: ‘adds milk’. */
  describe(action: Action, shownValue: Value): string;
  /** Null if a node with these edits may show this value. Otherwise the reason, to complete ‘Dove shows …, but …’. */
  findMismatch(shownValue: Value, edits: readonly RunEdit<Action, Value>[]): string | null;
}

type VectorStamped = Pick<RunEdit, 'author' | 'vectorClock'>;

/** The happened-before relation: whether the author of `later` had received `earlier`. */
const hadSeen = (later: VectorStamped, earlier: VectorStamped) =>
  later !== earlier && later.vectorClock[earlier.author]! >= earlier.vectorClock[earlier.author]!;

/**
 * The letters that each node writes, so that no two edits use the same one. With twelve each, a node's counts pass 9,
 * which finds code that sorts ‘10’ before ‘9’.
 */
const LETTERS = ['abcdefghijkl', 'xyzwvutsrqpo', 'ABCDEFGHIJKL'];

export const counter: Specification<CounterAction, number> = {
  // Dove and Swift use equal amounts, which finds code that mistakes two edits for one. Vole's amounts differ, which
  // finds code that ignores `by`.
  possibleActions: (_shownValue, node) =>
    NODE_NAMES[node] === 'Vole' ? [{ by: 2 }, { by: -3 }] : [{ by: 1 }, { by: -1 }],
  describe: ({ by }) => (by > 0 ? `adds ${by}` : `subtracts ${-by}`),
  findMismatch(shownValue, edits) {
    const sum = edits.reduce((sum, { action }) => sum + action.by, 0);
    return shownValue === sum ? null : `the edits that have reached it add up to ${sum}`;
  },
};

/** An add-wins (observed-remove) set: a removal only affects the additions that its author had seen. */
export const set: Specification<SetAction, readonly string[]> = {
  possibleActions: (shownValue, node) => [
    ...(node === 0 ? ['milk', 'eggs'] : ['milk']).map((item) => ({ do: 'add', item }) as const),
    ...shownValue.map((item) => ({ do: 'remove', item }) as const),
  ],
  describe: (action) => `${action.do}s ${action.item}`,
  findMismatch(shownValue, edits) {
    const additions = edits.filter(({ action }) => action.do === 'add');
    const isRemoved = (addition: (typeof edits)[number]) =>
      edits.some(
        (edit) => edit.action.do === 'remove' && edit.action.item === addition.action.item && hadSeen(edit, addition),
      );
    const liveAdditions = additions.filter((addition) => !isRemoved(addition));
    const lostAddition = liveAdditions.find(({ action }) => !shownValue.includes(action.item));
    if (lostAddition)
      return `${NODE_NAMES[lostAddition.author]} added ${lostAddition.action.item}, and nobody who had seen that addition removed it`;
    for (const [index, item] of shownValue.entries()) {
      const isOfItem = ({ action }: (typeof edits)[number]) => action.item === item;
      if (!additions.some(isOfItem)) return `nobody added ‘${item}’`;
      if (!liveAdditions.some(isOfItem)) return `every addition of ${item} was removed by a node that had seen it`;
      if (shownValue.indexOf(item) !== index) return 'a set shows each item only once';
    }
    return null;
  },
};

/** Any write may win, except one that a later write's author had seen. */
export const register: Specification<RegisterAction, string> = {
  // A node writes its next letter, or nothing once it has used them all.
  possibleActions: (_shownValue, node, editCount) => [...LETTERS[node]!.charAt(editCount)].map((value) => ({ value })),
  describe: ({ value }) => `writes ‘${value}’`,
  findMismatch(shownValue, edits) {
    const newestValues = edits
      .filter((edit) => !edits.some((other) => hadSeen(other, edit)))
      .map(({ action }) => action.value);
    if (edits.length === 0 || newestValues.includes(shownValue)) return null;
    const isReplaced = edits.some(({ action }) => action.value === shownValue);
    const reason = isReplaced ? `‘${shownValue}’ was overwritten by a node that had seen it, so ` : '';
    return `${reason}it should show ‘${newestValues.join('’ or ‘')}’`;
  },
};

type TextEdit = RunEdit<TextAction, string>;

const typingAnywhere = (shownValue: string, letter: string): TextAction[] =>
  letter === ''
    ? []
    : Array.from({ length: shownValue.length + 1 }, (_, nth) => ({ do: 'type', at: shownValue.length - nth, letter }));

const erasingAnywhere = (shownValue: string): TextAction[] => Array.from(shownValue, (_, at) => ({ do: 'erase', at }));

/** The text that an edit's author must show right after the edit. */
function textAfter({ action, valueBefore }: TextEdit): string {
  const rest = action.do === 'type' ? action.letter + valueBefore.slice(action.at) : valueBefore.slice(action.at + 1);
  return valueBefore.slice(0, action.at) + rest;
}

/**
 * Letters stay until they're erased, and keep every order in which an author has seen them (the strong list
 * specification of Attiya and others, 2016).
 */
export const text: Specification<TextAction, string> = {
  possibleActions: (shownValue, node, editCount) => [
    ...typingAnywhere(shownValue, LETTERS[node]!.charAt(editCount)),
    ...erasingAnywhere(shownValue),
  ],
  describe(action, shownValue) {
    if (action.do === 'erase') return `erases ‘${shownValue[action.at]}’`;
    if (shownValue === '') return `types ‘${action.letter}’`;
    return `types ‘${action.letter}’ ${action.at === 0 ? `before ‘${shownValue[0]}’` : `after ‘${shownValue[action.at - 1]}’`}`;
  },
  findMismatch(shownValue, edits) {
    const typedLetters = edits.map(({ action }) => (action.do === 'type' ? action.letter : '')).join('');
    const erasedLetters = edits
      .map(({ action, valueBefore }) => (action.do === 'erase' ? valueBefore[action.at] : ''))
      .join('');
    for (const letter of shownValue) {
      if (!typedLetters.includes(letter)) return `nobody typed ‘${letter}’`;
      if (erasedLetters.includes(letter)) return `‘${letter}’ was erased`;
      if (shownValue.indexOf(letter) !== shownValue.lastIndexOf(letter)) return `‘${letter}’ was only typed once`;
    }
    for (const letter of typedLetters)
      if (!shownValue.includes(letter) && !erasedLetters.includes(letter)) return `nobody erased ‘${letter}’`;
    for (const edit of edits) {
      let previous = '';
      for (const letter of textAfter(edit)) {
        if (!shownValue.includes(letter)) continue;
        if (shownValue.indexOf(letter) < shownValue.indexOf(previous))
          return `${NODE_NAMES[edit.author]}’s edit had ‘${previous}’ before ‘${letter}’`;
        previous = letter;
      }
    }
    return null;
  },
};

/**
 * A text in which every letter is ‘o’. It finds code that mistakes two equal letters for one, as in ‘Hello’. Only Dove
 * (node 0) erases, so no letter is erased twice, and the length of the text is known.
 */
export const equalLetters: Specification<TextAction, string> = {
  possibleActions: (shownValue, node) => [
    { do: 'type', at: shownValue.length, letter: 'o' },
    ...(node === 0 ? erasingAnywhere(shownValue).slice(0, 1) : []),
  ],
  describe: (action) => (action.do === 'type' ? 'types ‘o’ at the end' : 'erases the first ‘o’'),
  findMismatch(shownValue, edits) {
    const length = edits.reduce((sum, { action }) => sum + (action.do === 'type' ? 1 : -1), 0);
    return shownValue === 'o'.repeat(length) ? null : `it should show ‘${'o'.repeat(length)}’`;
  },
};

/**
 * No interleaving: if a node types two letters in a row, side by side and in either direction, then no letter of a node
 * that hadn't seen them may come between (Weidner and Kleppmann, ‘The Art of the Fugue’, 2023).
 */
export const wholeWords: Specification<TextAction, string> = {
  possibleActions: (shownValue, node, editCount) => typingAnywhere(shownValue, LETTERS[node]!.charAt(editCount)),
  describe: text.describe,
  findMismatch(shownValue, edits) {
    const mismatch = text.findMismatch(shownValue, edits);
    if (mismatch !== null) return mismatch;
    const letterOf = ({ action }: TextEdit) => (action.do === 'type' ? action.letter : '');
    const positionOf = (edit: TextEdit) => shownValue.indexOf(letterOf(edit));
    for (const second of edits) {
      const clockBefore = second.vectorClock.map((count, node) => count - Number(node === second.author));
      // The same author's previous edit, if it received nothing between the two.
      const first = edits.find(
        ({ author, vectorClock }) =>
          author === second.author && vectorClock.every((count, node) => count === clockBefore[node]),
      );
      if (!first) continue;
      const [left, right] = positionOf(first) < positionOf(second) ? [first, second] : [second, first];
      const word = letterOf(left) + letterOf(right);
      if (!textAfter(second).includes(word)) continue;
      const intruder = edits.find(
        (edit) => positionOf(left) < positionOf(edit) && positionOf(edit) < positionOf(right) && !hadSeen(edit, first),
      );
      if (intruder)
        return `${NODE_NAMES[first.author]} typed ‘${word}’ in one go, and ‘${letterOf(intruder)}’ doesn’t belong inside it`;
    }
    return null;
  },
};
