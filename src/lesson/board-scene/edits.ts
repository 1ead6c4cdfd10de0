import { type BoardAction, type Edit, knows, MAX_POSITION } from '../../protocols/merge/edit.ts';
import { MAX_IN_SCENE } from '../../room/board-scene-schema.ts';
import { type BoardScene, type Dispute, MAX_THING_LENGTH } from '../../room/board-scene.ts';
import type { Phrase } from '../../room/hidden.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { type Act, isOpen, sideOf, stepOf } from './steps.ts';

/**
 * All that students do in the scene is an edit of the real board, even a prediction. This file makes those edits, and
 * reads them. README.md has SCENE-4 and SCENE-5.
 */

export type ListAct = Exclude<Act, 'dispute'>;
export type GuessAct = 'split' | 'dispute';

const PREFIX = 'scene: ';

/** Each act has a list of its own, so all engines begin it from the same one, whatever they have lost before. */
export const listKey = (act: ListAct) => `${PREFIX}${act}`;
const guessKey = (act: GuessAct) => `${PREFIX}${act}?`;
/** A set with the first few things. A list's items have no identity, so only a set's can be ‘added again’. */
export const BAG_KEY = `${PREFIX}bag`;
export const CAPTAIN_KEY = `${PREFIX}captain`;

/** The free board leaves these fields out. */
export const isSceneKey = (key: string): boolean => key.startsWith(PREFIX);

/** So many, that the teacher is unlikely to hide them all. */
const BAG_SIZE = 5;

/** A class up to this size would fill no projector with one thing each. */
const SMALL_CLASS = 8;
const THINGS_IN_SMALL_CLASS = 3;

/** The most that a page lets one student do in one field. Further edits come from a console, and don't count. */
export const MAX_EDITS_PER_AUTHOR = THINGS_IN_SMALL_CLASS + 1;

export const ANSWERS = {
  split: [
    'Everything from both sides',
    'Only the longer list',
    'Only the list that was saved last',
    'Only what was there before the split',
  ],
  dispute: ['Adding wins', 'Removing wins', 'It depends on the library'],
} as const;

export type ThingEdit = Edit & { readonly action: Extract<BoardAction, { do: 'insert' }> };

/** In causal order, like `edits`. */
export function thingEdits(edits: readonly Edit[], act: ListAct): ThingEdit[] {
  const key = listKey(act);
  return withinShares(
    edits.filter((edit): edit is ThingEdit => edit.action.do === 'insert' && edit.action.key === key),
  );
}

export const wordsOf = ({ author, action }: ThingEdit): Phrase => ({
  by: author.node,
  text: action.item.slice(0, MAX_THING_LENGTH),
});

/** The things in the set, the oldest first. */
export function bagOf(edits: readonly Edit[]): Phrase[] {
  return edits.flatMap(({ author, action }) =>
    action.do === 'add' && action.key === BAG_KEY && action.item.length <= MAX_THING_LENGTH
      ? { by: author.node, text: action.item }
      : [],
  );
}

/** The edits of the disputed thing, from its first addition on, and those of the captain. */
export function disputeEdits(edits: readonly Edit[], thing: string): Edit[] {
  const isOfThing = ({ action }: Edit) =>
    (action.do === 'add' || action.do === 'remove') && action.key === BAG_KEY && action.item === thing;
  return withinShares(
    edits.filter((edit) => isOfThing(edit) || (edit.action.do === 'set' && edit.action.key === CAPTAIN_KEY)),
  );
}

export function disputeOf(edits: readonly Edit[], thing: string): Dispute {
  const all = disputeEdits(edits, thing);
  const doing = (what: BoardAction['do']) => all.filter(({ action }) => action.do === what);
  const authorsOf = (some: readonly Edit[]) => [...new Set(some.map(({ author }) => author.node))];
  const [additions, named] = [doing('add'), doing('set')];
  const isAgain = (edit: Edit) => additions.some((other) => other !== edit && knows(edit.seen, other));
  return {
    removers: authorsOf(doing('remove')),
    adders: authorsOf(additions.filter(isAgain)),
    // One who was replaced by somebody who knew of them isn't in the dispute any more.
    captains: authorsOf(named.filter((edit) => !named.some((other) => other !== edit && knows(other.seen, edit)))),
  };
}

/** Each student's latest answer, as its index. */
export function guessesOf(edits: readonly Edit[], act: GuessAct): Map<NodeId, number> {
  const guesses = new Map<NodeId, number>();
  for (const { author, action } of edits) {
    if (action.do !== 'set' || action.key !== guessKey(act)) continue;
    const answer = ANSWERS[act].findIndex((_, index) => index === action.value);
    if (answer >= 0 && (guesses.has(author.node) || guesses.size < MAX_IN_SCENE)) guesses.set(author.node, answer);
  }
  return guesses;
}

export function hasWrittenIn(scene: BoardScene, act: Act, edits: readonly Edit[]): boolean {
  if (act !== 'dispute') return thingEdits(edits, act).length > 0;
  return Object.values(disputeOf(edits, scene.disputed?.text ?? '')).some((nodes: NodeId[]) => nodes.length > 0);
}

export interface Student {
  readonly id: NodeId;
  /** All edits that their node has, in causal order. */
  readonly edits: readonly Edit[];
  readonly isPlugged: boolean;
  readonly classSize: number;
}

/** What one student's page offers now. Each offer makes the edits for it, and is null if it isn't there. */
export interface Offers {
  readonly add: ((text: string) => BoardAction[]) | null;
  readonly guess: { readonly act: GuessAct; readonly choose: (answer: number) => BoardAction[] } | null;
  /** The blue side removes the disputed thing, and the pink side adds it again. Once for each side is enough. */
  readonly disagree: BoardAction[] | null;
  readonly lead: BoardAction[] | null;
}

const NOTHING: Offers = { add: null, guess: null, disagree: null, lead: null };

export function offersFor(scene: BoardScene, student: Student): Offers {
  const { name, act, isApart } = stepOf(scene);
  const side = sideOf(scene, student.id);
  if (!isOpen(scene) || (isApart && side === null)) return NOTHING;
  switch (name) {
    case 'together':
    case 'split':
      return { ...NOTHING, add: adding(act, student) };
    case 'blue first':
    case 'pink last':
      return name.startsWith(side!) ? { ...NOTHING, add: adding(act, student) } : NOTHING;
    case 'predict':
    case 'predict again':
      return { ...NOTHING, guess: { act, choose: (value) => [{ do: 'set', key: guessKey(act), value }] } };
    case 'disagree': {
      const item = scene.disputed!.text;
      const { removers, adders, captains } = disputeOf(student.edits, item);
      const isThere = bagOf(student.edits).some(({ text }) => text === item);
      const isDue = isThere && (side === 'blue' ? removers : adders).length === 0;
      const hasCaptain = captains.some((id) => sideOf(scene, id) === side);
      return {
        ...NOTHING,
        disagree: isDue ? [{ do: side === 'blue' ? 'remove' : 'add', key: BAG_KEY, item }] : null,
        lead: hasCaptain ? null : [{ do: 'set', key: CAPTAIN_KEY, value: student.id }],
      };
    }
    default:
      return NOTHING;
  }
}

/** An unplugged student may add one more, so that there's something to merge when they come back. */
function adding(act: ListAct, { id, edits, isPlugged, classSize }: Student): Offers['add'] {
  const allowed = (classSize <= SMALL_CLASS ? THINGS_IN_SMALL_CLASS : 1) + (isPlugged ? 0 : 1);
  if (thingEdits(edits, act).filter(({ author }) => author.node === id).length >= allowed) return null;
  return (item) => {
    const bag = bagOf(edits);
    const goesInBag = act !== 'clock' && bag.length < BAG_SIZE && bag.every(({ text }) => text !== item);
    return [
      { do: 'insert', key: listKey(act), position: MAX_POSITION, item },
      ...(goesInBag ? [{ do: 'add', key: BAG_KEY, item } as const] : []),
    ];
  };
}

function withinShares<Some extends Edit>(edits: readonly Some[]): Some[] {
  const counts = new Map<NodeId, number>();
  const isWithinShare = ({ author: { node } }: Edit) =>
    counts.set(node, (counts.get(node) ?? 0) + 1).get(node)! <= MAX_EDITS_PER_AUTHOR;
  return edits.filter(isWithinShare).slice(0, MAX_IN_SCENE);
}
