import { type BoardAction, type Edit, hasSeenEdit, MAX_POSITION } from '../../protocols/merge/edit.ts';
import { MAX_SCENE_LIST_LENGTH } from '../../room/board-scene-schema.ts';
import { type BoardScene, type Dispute, MAX_THING_LENGTH } from '../../room/board-scene.ts';
import type { AuthoredText } from '../../room/hidden.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { type SceneAct, isOpen, sideOf, stepOf } from './steps.ts';

/**
 * The board's scene is a guided exercise in acts (`steps.ts`). Students add short texts (‘things’) to a list while
 * they're split into a blue and a pink side. In the dispute, one side removes a thing while the other adds it again,
 * and each writes a name into one register, the captain.
 *
 * All that students do in it is an edit of the real board, even a prediction (a guess). This file makes those edits,
 * and reads them.
 */

export type ListAct = Exclude<SceneAct, 'dispute'>;
export type GuessAct = 'split' | 'dispute';

const KEY_PREFIX = 'scene: ';

/** Each act has its own list, so all merge engines begin it from the same state, whatever they have lost before. */
export const listKey = (act: ListAct) => `${KEY_PREFIX}${act}`;
const guessKey = (act: GuessAct) => `${KEY_PREFIX}${act}?`;
/** The bag is a set with the first few things. The dispute needs it, because only a set's item can be ‘added again’. */
export const BAG_KEY = `${KEY_PREFIX}bag`;
export const CAPTAIN_KEY = `${KEY_PREFIX}captain`;

/** Outside the scene, pages leave these fields out of the board. */
export const isSceneKey = (key: string): boolean => key.startsWith(KEY_PREFIX);

/** The disputed thing comes from the bag. With this many, one is likely to be left that the teacher hasn't hidden. */
const BAG_SIZE = 5;

/** In a class up to this size, each student may add several things, or the list would look empty. */
const MAX_SMALL_CLASS_SIZE = 8;
const THINGS_IN_SMALL_CLASS = 3;

/** The most edits that a page lets one student make in one field. Further ones came from a console, and aren't shown. */
export const MAX_EDITS_PER_AUTHOR = THINGS_IN_SMALL_CLASS + 1;

/** The answers that students can choose from, when they predict how an act ends. */
export const GUESS_ANSWERS = {
  split: [
    'Everything from both sides',
    'Only the longer list',
    'Only the list that was saved last',
    'Only what was there before the split',
  ],
  dispute: ['Adding wins', 'Removing wins', 'It depends on the library'],
} as const;

export type ThingEdit = Edit & { readonly action: Extract<BoardAction, { do: 'insert' }> };

/** The edits that add a thing to this act's list, in causal order like `edits`. */
export function thingEdits(edits: readonly Edit[], act: ListAct): ThingEdit[] {
  const key = listKey(act);
  return withinQuotas(
    edits.filter((edit): edit is ThingEdit => edit.action.do === 'insert' && edit.action.key === key),
  );
}

export const phraseOf = ({ author, action }: ThingEdit): AuthoredText => ({
  by: author.node,
  text: action.item.slice(0, MAX_THING_LENGTH),
});

/** The things in the bag, the oldest first. */
export function bagOf(edits: readonly Edit[]): AuthoredText[] {
  return edits.flatMap(({ author, action }) =>
    action.do === 'add' && action.key === BAG_KEY && action.item.length <= MAX_THING_LENGTH
      ? { by: author.node, text: action.item }
      : [],
  );
}

/** The edits of the disputed thing, from its first addition on, and those of the captain. */
export function disputeEdits(edits: readonly Edit[], thing: string): Edit[] {
  return withinQuotas(edits.filter((edit) => isOfDispute(edit, thing)));
}

export function isOfDispute({ action }: Edit, thing: string): boolean {
  if (action.do === 'set') return action.key === CAPTAIN_KEY;
  return (action.do === 'add' || action.do === 'remove') && action.key === BAG_KEY && action.item === thing;
}

export function disputeOf(edits: readonly Edit[], thing: string): Dispute {
  const relevantEdits = disputeEdits(edits, thing);
  const editsOfKind = (kind: BoardAction['do']) => relevantEdits.filter(({ action }) => action.do === kind);
  const authorsOf = (chosenEdits: readonly Edit[]) => [...new Set(chosenEdits.map(({ author }) => author.node))];
  const [additions, captainEdits] = [editsOfKind('add'), editsOfKind('set')];
  const isRepeatedAddition = (edit: Edit) => additions.some((other) => other !== edit && hasSeenEdit(edit.seen, other));
  return {
    removers: authorsOf(editsOfKind('remove')),
    adders: authorsOf(additions.filter(isRepeatedAddition)),
    // Only concurrent captains conflict. One that a causally later edit has overwritten doesn't count.
    captains: authorsOf(
      captainEdits.filter((edit) => !captainEdits.some((other) => other !== edit && hasSeenEdit(other.seen, edit))),
    ),
  };
}

/** Each student's latest answer, as its index. */
export function guessesOf(edits: readonly Edit[], act: GuessAct): Map<NodeId, number> {
  const guesses = new Map<NodeId, number>();
  for (const { author, action } of edits) {
    if (action.do !== 'set' || action.key !== guessKey(act)) continue;
    const answer = GUESS_ANSWERS[act].findIndex((_, index) => index === action.value);
    if (answer >= 0 && (guesses.has(author.node) || guesses.size < MAX_SCENE_LIST_LENGTH))
      guesses.set(author.node, answer);
  }
  return guesses;
}

export interface SceneStudent {
  readonly id: NodeId;
  /** All edits that their node has, in causal order. */
  readonly edits: readonly Edit[];
  readonly isPlugged: boolean;
  readonly classSize: number;
}

/** The buttons that one student's page offers now. Each is the edits that it makes, or null if it isn't shown. */
export interface Offers {
  readonly add: ((text: string) => BoardAction[]) | null;
  readonly guess: { readonly act: GuessAct; readonly choose: (answer: number) => BoardAction[] } | null;
  /** The blue side removes the disputed thing, and the pink side adds it again. Once for each side is enough. */
  readonly disagree: BoardAction[] | null;
  /** Names this student as captain, unless their side has one. */
  readonly becomeCaptain: BoardAction[] | null;
}

const NO_BUTTONS: Offers = { add: null, guess: null, disagree: null, becomeCaptain: null };

export function offersFor(scene: BoardScene, student: SceneStudent): Offers {
  const { name, act, isApart } = stepOf(scene);
  const side = sideOf(scene, student.id);
  // Nobody writes once the act's sides have merged, or while the class is split and they have no side yet.
  if (!isOpen(scene) || (isApart && side === null)) return NO_BUTTONS;
  switch (name) {
    case 'together':
    case 'split':
      return { ...NO_BUTTONS, add: addButtonFor(act, student) };
    case 'blue first':
    case 'pink last':
      return name.startsWith(side!) ? { ...NO_BUTTONS, add: addButtonFor(act, student) } : NO_BUTTONS;
    case 'predict':
    case 'predict again':
      return { ...NO_BUTTONS, guess: { act, choose: (value) => [{ do: 'set', key: guessKey(act), value }] } };
    case 'disagree': {
      const item = scene.disputed!.text;
      const { removers, adders, captains } = disputeOf(student.edits, item);
      const isInBag = bagOf(student.edits).some(({ text }) => text === item);
      const mayDisagree = isInBag && (side === 'blue' ? removers : adders).length === 0;
      const hasCaptain = captains.some((id) => sideOf(scene, id) === side);
      return {
        ...NO_BUTTONS,
        disagree: mayDisagree ? [{ do: side === 'blue' ? 'remove' : 'add', key: BAG_KEY, item }] : null,
        becomeCaptain: hasCaptain ? null : [{ do: 'set', key: CAPTAIN_KEY, value: student.id }],
      };
    }
    default:
      return NO_BUTTONS;
  }
}

/** Null once the student has added enough. An unplugged student may add one more, so there's something to merge. */
function addButtonFor(act: ListAct, { id, edits, isPlugged, classSize }: SceneStudent): Offers['add'] {
  const maxThings = (classSize <= MAX_SMALL_CLASS_SIZE ? THINGS_IN_SMALL_CLASS : 1) + (isPlugged ? 0 : 1);
  if (thingEdits(edits, act).filter(({ author }) => author.node === id).length >= maxThings) return null;
  return (item) => {
    const bag = bagOf(edits);
    // The act 'clock' comes after the dispute, so it has no use for the bag.
    const goesInBag = act !== 'clock' && bag.length < BAG_SIZE && bag.every(({ text }) => text !== item);
    return [
      { do: 'insert', key: listKey(act), position: MAX_POSITION, item },
      ...(goesInBag ? [{ do: 'add', key: BAG_KEY, item } as const] : []),
    ];
  };
}

function withinQuotas<Kind extends Edit>(edits: readonly Kind[]): Kind[] {
  const counts = new Map<NodeId, number>();
  const isWithinQuota = ({ author: { node } }: Edit) =>
    counts.set(node, (counts.get(node) ?? 0) + 1).get(node)! <= MAX_EDITS_PER_AUTHOR;
  return edits.filter(isWithinQuota).slice(0, MAX_SCENE_LIST_LENGTH);
}
