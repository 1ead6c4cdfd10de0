import type { CrdtType } from '../../student-code/crdt/contract.ts';
import { counter, equalLetters, type Specification, register, set, text, wholeWords } from './specifications.ts';

/** One step of the afternoon project ‘Build a CRDT’. Pages show text between backticks as code. */
export interface CrdtStep {
  readonly title: string;
  readonly type: CrdtType;
  readonly task: string;
  /** Sentences for the student: what their `edit` gets as its action, and what their `value` returns. */
  readonly action: string;
  readonly value: string;
  /** Each hint gives away more than the one before. */
  readonly hints: readonly string[];
  /** The specifications that the student's `value` function is checked against. */
  readonly specifications: readonly Specification[];
  /**
   * The checker plays every run (sequence of edits and merges) with up to this many events. Each further event means
   * several times as many runs.
   */
  readonly depth: number;
  /** The number of a step that has to pass first, from 1. */
  readonly requiredStep?: number;
}

const TEXT_ACTION =
  "`{ do: 'type', at: 0, letter: 'a' }` or `{ do: 'erase', at: 0 }`. `at` is a position in the text that this node shows, from 0.";

export const CRDT_STEPS: readonly CrdtStep[] = [
  {
    title: 'Counter',
    type: 'counter',
    task: 'Nodes add and subtract. Each node must show the sum of all edits that have reached it, however often and by whichever way they came.',
    action: '`{ by: 1 }` or `{ by: -3 }`, with any whole number.',
    value: 'A number, at first 0.',
    hints: [
      'One number can’t be enough. If Swift has 1 and gets a 1, is that the same edit again, or a new one? The state has to remember who counted what.',
      'Keep a total for each node, such as `{ Dove: 2, Swift: 1 }`. `edit` only changes the entry of `me`, and `value` adds them all up. If two states have different totals for Dove, which one is newer?',
      'If a total only ever grows, the larger one is the newer one. So `merge` goes through the names of both states, and takes `Math.max` for each. A missing entry counts as 0.',
      'Subtracting would make a total shrink. So keep two tables that only grow, `{ added: {}, subtracted: {} }`, and merge each on its own. `value` is the sum of the first minus the sum of the second. This is called a PN-counter.',
    ],
    specifications: [counter],
    depth: 5,
  },
  {
    title: 'Set',
    type: 'set',
    task: 'Nodes add items to a shopping list, and remove them. A removed item stays away until a node adds it again. A removal only undoes the additions that its node had seen: if Dove removes milk while Swift adds milk, then milk stays.',
    action:
      "`{ do: 'add', item: 'milk' }` or `{ do: 'remove', item: 'milk' }`. A node only removes items that it shows.",
    value: 'An array of strings with each item once, in any order. At first it’s empty.',
    hints: [
      'If one state has milk and the other doesn’t, was it just added, or just removed? `merge` can’t tell. So never delete anything from the state: write down that it was removed.',
      'A list of removed items isn’t enough, because milk can be added again. Give each addition a tag of its own, and remove tags instead of items.',
      'No two additions may get the same tag, even on different nodes. Join the node’s name and a number that grows, such as `me + state.added.length`. An item that is there already still gets a new tag.',
      "Try the state `{ added: [{ item: 'milk', tag: 'Dove0' }], removed: ['Dove0'] }`. Removing puts all tags of that item into `removed`. `merge` unites both arrays, and keeps each tag once. `value` lists the items that have a tag which isn’t removed. This is called an observed-remove set.",
    ],
    specifications: [set],
    depth: 5,
  },
  {
    title: 'Register',
    type: 'register',
    task: 'Nodes overwrite one value. A write replaces all writes that its node had seen. If two nodes write without knowing of each other, either may win, but the same one must win everywhere.',
    action: "`{ value: 'a' }`, with any string.",
    value: "A string, at first `''`.",
    hints: [
      '`merge` has to know which write is later, and there’s no clock. Can the state count?',
      'Keep a number beside the value. Each write makes it one higher than it was, and `merge` keeps the write with the higher one. This is a Lamport clock.',
      'Two writes can have the same number. Keep the writer’s name too, and let the higher name win a tie.',
    ],
    specifications: [register],
    depth: 6,
  },
  {
    title: 'Text',
    type: 'text',
    task: 'Nodes type and erase letters. Each letter stays until a node erases it, and letters never change their order. Nodes with the same edits show the same text.',
    action: TEXT_ACTION,
    value: "A string, at first `''`.",
    hints: [
      'A position such as 3 means another place once a node has typed before it. Give each letter an id that never changes: a Lamport time, as in the register, and the node’s name.',
      'Let each letter remember the id of the letter that it was typed after. An erased letter has to stay in the state as a tombstone, because others may refer to it. `merge` unites the letters, and the ids of the erased ones.',
      'The letters now form a tree. `value` reads a letter, and then all that were typed after it: the highest time first, and by name if times are equal. `edit` reads the tree in the same way, to find the letter at a position. This is called RGA.',
    ],
    specifications: [text, equalLetters],
    depth: 5,
  },
  {
    title: 'Whole words',
    type: 'text',
    task: 'For the ambitious: two nodes each type a word at the same place, and your text must not mix their letters. That also goes for words that are typed backwards, as when you keep adding to the top of a list.',
    action: TEXT_ACTION,
    value: "A string, at first `''`.",
    hints: [
      'In RGA, the letters of a word that is typed backwards all follow the same letter. Nothing ties them to each other.',
      'Give each letter children on two sides. Read the left children, then the letter, then the right children. Sort the children of one side by their ids.',
      'A new letter becomes a right child of the letter before it, unless that has right children already. Then it becomes a left child of the next letter in the tree, even if that one is erased. This is called Fugue.',
    ],
    specifications: [wholeWords],
    depth: 5,
    requiredStep: 4,
  },
];

/** The laws that a student's CRDT can break, each with its explanation. */
export const LAWS = {
  'merging is commutative': 'The order must not matter: `merge(a, b)` has to show the same as `merge(b, a)`.',
  'merging is associative':
    'The route must not matter: `merge(merge(a, b), c)` has to show the same as `merge(a, merge(b, c))`.',
  'merging is idempotent':
    'A state that comes twice must change nothing the second time, whatever has happened in between.',
  'edits mean what they said':
    'Each node must show what the task above asks for, given the edits that have reached it.',
} as const;
export type Law = keyof typeof LAWS;
