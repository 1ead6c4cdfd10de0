import type { EngineName } from '../engine.ts';
import type { BoardAction } from '../edit.ts';
import type { MergeCase } from './merge-case.ts';

/**
 * The classic anomalies of merging, as examples for the playground, a page on which students try out merges. In each,
 * all writers (Dove, Swift and Vole) start from the edits in `before`, make those in `apart` during a network split,
 * and then merge. `slow` names a writer whose clock is behind, and an edit's `key` names the text, list or the like
 * that it changes. `test/quick/src/protocols/merge/examples.test.ts` also plays each example directly in Yjs, Automerge
 * and Loro.
 */

export interface MergeExample {
  /** The example's name in its URL. */
  readonly name: string;
  readonly title: string;
  readonly description: string;
  /** The way of merging, such as last write wins (`lww`), whose result readers are asked to predict. */
  readonly featuredEngine: EngineName;
  /** What the literature calls the anomaly. `source` cites the publication. */
  readonly term: string;
  readonly source: string;
  readonly mergeCase: MergeCase;
}

const type = (position: number, text: string): BoardAction => ({ do: 'type', key: 'note', position, text });
const erase = (position: number, count: number): BoardAction => ({ do: 'erase', key: 'note', position, count });
const typeBackwards = (position: number, word: string) => [...word].reverse().map((letter) => type(position, letter));

const INSERT_SONGS = ['Jolene', 'Imagine', 'Waterloo'].map((item, position): BoardAction => ({
  do: 'insert',
  key: 'playlist',
  position,
  item,
}));
const moveWaterloo = (to: number): BoardAction => ({ do: 'move', key: 'playlist', from: 2, to });
const addToCart = (item: string): BoardAction => ({ do: 'add', key: 'cart', item });
const addGoals = (by: number): BoardAction => ({ do: 'increment', key: 'goals', by });
const set = (key: string, value: string): BoardAction => ({ do: 'set', key, value });

const TEXTS: readonly MergeExample[] = [
  {
    name: 'far-apart',
    title: 'Far apart',
    description: 'Dove changes the day. A moment later, Swift changes the snack.',
    featuredEngine: 'lww',
    term: 'a lost update',
    source: 'Berenson et al., A Critique of ANSI SQL Isolation Levels, 1995',
    mergeCase: {
      before: [type(0, 'On Monday, bring tea.')],
      apart: { Dove: [erase(3, 6), type(3, 'Friday')], Swift: [erase(17, 3), type(17, 'cake')] },
    },
  },
  {
    name: 'two-paragraphs',
    title: 'A paragraph each',
    description: 'Dove adds to the first paragraph, and Swift to the second.',
    featuredEngine: 'lww-paragraph',
    term: 'the granularity of conflicts',
    source: 'Saito and Shapiro, Optimistic Replication, 2005',
    mergeCase: {
      before: [type(0, 'Exam on Monday\nRoom 10')],
      apart: { Dove: [type(14, ' at nine')], Swift: [type(22, ', upstairs')] },
    },
  },
  {
    name: 'same-typo',
    title: 'The same typo',
    description: 'Both see that a letter is missing, and both add it.',
    featuredEngine: 'crdt',
    term: 'a semantic conflict',
    source: 'Saito and Shapiro, Optimistic Replication, 2005',
    mergeCase: { before: [type(0, 'Helo world')], apart: { Dove: [type(3, 'l')], Swift: [type(3, 'l')] } },
  },
  {
    name: 'typed-backwards',
    title: 'Typed backwards',
    description: 'Each types a word at the same place, last letter first, as you would add to the top of a list.',
    featuredEngine: 'automerge',
    term: 'backward interleaving',
    source: 'Weidner and Kleppmann, The Art of the Fugue, 2023',
    mergeCase: {
      before: [type(0, 'Our mascot is a ')],
      apart: { Dove: typeBackwards(16, 'cat'), Swift: typeBackwards(16, 'dog') },
    },
  },
  {
    name: 'erased-around-you',
    title: 'Erased around you',
    description: 'Dove erases a sentence, while Swift adds a word to it.',
    featuredEngine: 'yjs',
    term: 'intention preservation',
    source: 'Sun et al., Achieving Convergence, Causality Preservation, and Intention Preservation, 1998',
    mergeCase: {
      before: [type(0, 'Come at six. Bring a hat.')],
      apart: { Dove: [erase(13, 12)], Swift: [type(21, 'warm ')] },
    },
  },
];

const LISTS: readonly MergeExample[] = [
  {
    name: 'both-move',
    title: 'Both move one song',
    description: 'Dove wants Waterloo first, and Swift wants it second.',
    featuredEngine: 'yjs',
    term: 'duplication by concurrent moves',
    source: 'Kleppmann, Moving Elements in List CRDTs, 2020',
    mergeCase: { before: INSERT_SONGS, apart: { Dove: [moveWaterloo(0)], Swift: [moveWaterloo(1)] } },
  },
  {
    name: 'moved-and-removed',
    title: 'Moved and removed',
    description: 'Dove moves Waterloo to the top, while Swift removes it.',
    featuredEngine: 'automerge',
    term: 'add-wins semantics',
    source: 'Preguiça, Conflict-free Replicated Data Types: An Overview, 2018',
    mergeCase: {
      before: INSERT_SONGS,
      apart: { Dove: [moveWaterloo(0)], Swift: [{ do: 'drop', key: 'playlist', position: 2 }] },
    },
  },
  {
    name: 'shopping-cart',
    title: 'Out of the cart',
    description: 'Dove takes the milk out, while Swift puts eggs in.',
    featuredEngine: 'siblings',
    term: 'the shopping cart anomaly',
    source: 'DeCandia et al., Dynamo, 2007',
    mergeCase: {
      before: [addToCart('bread'), addToCart('milk')],
      apart: { Dove: [{ do: 'remove', key: 'cart', item: 'milk' }], Swift: [addToCart('eggs')] },
    },
  },
];

const VALUES: readonly MergeExample[] = [
  {
    name: 'three-goals',
    title: 'Three goals',
    description: 'The score is 4, and each of three counts one more goal.',
    featuredEngine: 'yjs-read-write',
    term: 'a read-modify-write race',
    source: 'Kleppmann, Designing Data-Intensive Applications, 2017',
    mergeCase: { before: [addGoals(4)], apart: { Dove: [addGoals(1)], Swift: [addGoals(1)], Vole: [addGoals(1)] } },
  },
  {
    name: 'two-captains',
    title: 'Two captains',
    description: 'Dove names a captain. A moment later, Swift names another.',
    featuredEngine: 'crdt',
    term: 'a multi-value register',
    source: 'Shapiro et al., A Comprehensive Study of Convergent and Commutative Replicated Data Types, 2011',
    mergeCase: {
      before: [set('captain', 'nobody')],
      apart: { Dove: [set('captain', 'Ada')], Swift: [set('captain', 'Grace')] },
    },
  },
  {
    name: 'slow-clock',
    title: 'A slow clock',
    description: 'Only Swift changes the room, but Swift’s clock is 30 seconds slow.',
    featuredEngine: 'lww',
    term: 'a write lost to clock skew',
    source: 'Kingsbury, The Trouble with Timestamps, 2013',
    mergeCase: {
      before: [set('room', 'Room 12')],
      apart: { Dove: [], Swift: [set('room', 'Room 40')] },
      slow: 'Swift',
    },
  },
];

export const EXAMPLE_GROUPS = [
  { title: 'Texts', examples: TEXTS },
  { title: 'Lists and sets', examples: LISTS },
  { title: 'Counters and values', examples: VALUES },
] as const;

export const EXAMPLES: readonly MergeExample[] = EXAMPLE_GROUPS.flatMap(({ examples }) => examples);
