import type { EngineName } from '../engine.ts';
import type { BoardAction } from '../edit.ts';
import type { MergeScene } from './scene.ts';

/** The classic anomalies of merging. `test/quick/src/protocols/merge/examples.test.ts` plays each with the bare libraries, too. */

export interface Example {
  /** The example's name in its URL. */
  readonly name: string;
  readonly title: string;
  readonly story: string;
  /** The engine whose result people predict. */
  readonly about: EngineName;
  /** What the literature calls it, and where. */
  readonly term: string;
  readonly source: string;
  readonly scene: MergeScene;
}

const type = (position: number, text: string): BoardAction => ({ do: 'type', key: 'note', position, text });
const erase = (position: number, count: number): BoardAction => ({ do: 'erase', key: 'note', position, count });
const backwards = (position: number, word: string) => [...word].reverse().map((letter) => type(position, letter));

const SONGS = ['Jolene', 'Imagine', 'Waterloo'].map((item, position): BoardAction => ({
  do: 'insert',
  key: 'playlist',
  position,
  item,
}));
const moveWaterloo = (to: number): BoardAction => ({ do: 'move', key: 'playlist', from: 2, to });
const buy = (item: string): BoardAction => ({ do: 'add', key: 'cart', item });
const score = (by: number): BoardAction => ({ do: 'increment', key: 'goals', by });
const set = (key: string, value: string): BoardAction => ({ do: 'set', key, value });

const TEXTS: readonly Example[] = [
  {
    name: 'far-apart',
    title: 'Far apart',
    story: 'Dove changes the day. A moment later, Swift changes the snack.',
    about: 'lww',
    term: 'a lost update',
    source: 'Berenson et al., A Critique of ANSI SQL Isolation Levels, 1995',
    scene: {
      before: [type(0, 'On Monday, bring tea.')],
      apart: { Dove: [erase(3, 6), type(3, 'Friday')], Swift: [erase(17, 3), type(17, 'cake')] },
    },
  },
  {
    name: 'two-paragraphs',
    title: 'A paragraph each',
    story: 'Dove adds to the first paragraph, and Swift to the second.',
    about: 'lww-paragraph',
    term: 'the granularity of conflicts',
    source: 'Saito and Shapiro, Optimistic Replication, 2005',
    scene: {
      before: [type(0, 'Exam on Monday\nRoom 10')],
      apart: { Dove: [type(14, ' at nine')], Swift: [type(22, ', upstairs')] },
    },
  },
  {
    name: 'same-typo',
    title: 'The same typo',
    story: 'Both see that a letter is missing, and both add it.',
    about: 'crdt',
    term: 'a semantic conflict',
    source: 'Saito and Shapiro, Optimistic Replication, 2005',
    scene: { before: [type(0, 'Helo world')], apart: { Dove: [type(3, 'l')], Swift: [type(3, 'l')] } },
  },
  {
    name: 'typed-backwards',
    title: 'Typed backwards',
    story: 'Each types a word at the same place, last letter first, as you would add to the top of a list.',
    about: 'automerge',
    term: 'backward interleaving',
    source: 'Weidner and Kleppmann, The Art of the Fugue, 2023',
    scene: {
      before: [type(0, 'Our mascot is a ')],
      apart: { Dove: backwards(16, 'cat'), Swift: backwards(16, 'dog') },
    },
  },
  {
    name: 'erased-around-you',
    title: 'Erased around you',
    story: 'Dove erases a sentence, while Swift adds a word to it.',
    about: 'yjs',
    term: 'intention preservation',
    source: 'Sun et al., Achieving Convergence, Causality Preservation, and Intention Preservation, 1998',
    scene: {
      before: [type(0, 'Come at six. Bring a hat.')],
      apart: { Dove: [erase(13, 12)], Swift: [type(21, 'warm ')] },
    },
  },
];

const LISTS: readonly Example[] = [
  {
    name: 'both-move',
    title: 'Both move one song',
    story: 'Dove wants Waterloo first, and Swift wants it second.',
    about: 'yjs',
    term: 'duplication by concurrent moves',
    source: 'Kleppmann, Moving Elements in List CRDTs, 2020',
    scene: { before: SONGS, apart: { Dove: [moveWaterloo(0)], Swift: [moveWaterloo(1)] } },
  },
  {
    name: 'moved-and-removed',
    title: 'Moved and removed',
    story: 'Dove moves Waterloo to the top, while Swift removes it.',
    about: 'automerge',
    term: 'add-wins semantics',
    source: 'Preguiça, Conflict-free Replicated Data Types: An Overview, 2018',
    scene: { before: SONGS, apart: { Dove: [moveWaterloo(0)], Swift: [{ do: 'drop', key: 'playlist', position: 2 }] } },
  },
  {
    name: 'shopping-cart',
    title: 'Out of the cart',
    story: 'Dove takes the milk out, while Swift puts eggs in.',
    about: 'siblings',
    term: 'the shopping cart anomaly',
    source: 'DeCandia et al., Dynamo, 2007',
    scene: {
      before: [buy('bread'), buy('milk')],
      apart: { Dove: [{ do: 'remove', key: 'cart', item: 'milk' }], Swift: [buy('eggs')] },
    },
  },
];

const VALUES: readonly Example[] = [
  {
    name: 'three-goals',
    title: 'Three goals',
    story: 'The score is 4, and each of three counts one more goal.',
    about: 'yjs-read-write',
    term: 'a read-modify-write race',
    source: 'Kleppmann, Designing Data-Intensive Applications, 2017',
    scene: { before: [score(4)], apart: { Dove: [score(1)], Swift: [score(1)], Vole: [score(1)] } },
  },
  {
    name: 'two-captains',
    title: 'Two captains',
    story: 'Dove names a captain. A moment later, Swift names another.',
    about: 'crdt',
    term: 'a multi-value register',
    source: 'Shapiro et al., A Comprehensive Study of Convergent and Commutative Replicated Data Types, 2011',
    scene: {
      before: [set('captain', 'nobody')],
      apart: { Dove: [set('captain', 'Ada')], Swift: [set('captain', 'Grace')] },
    },
  },
  {
    name: 'slow-clock',
    title: 'A slow clock',
    story: 'Only Swift changes the room, but Swift’s clock is 30 seconds slow.',
    about: 'lww',
    term: 'a write lost to clock skew',
    source: 'Kingsbury, The Trouble with Timestamps, 2013',
    scene: { before: [set('room', 'Room 12')], apart: { Dove: [], Swift: [set('room', 'Room 40')] }, slow: 'Swift' },
  },
];

export const EXAMPLE_GROUPS = [
  { title: 'Texts', examples: TEXTS },
  { title: 'Lists and sets', examples: LISTS },
  { title: 'Counters and values', examples: VALUES },
] as const;

export const EXAMPLES: readonly Example[] = EXAMPLE_GROUPS.flatMap(({ examples }) => examples);
