import type { NodeId } from '../../node/vocabulary.ts';
import { type BoardAction, type Edit, type EditId, editIdOf, MAX_POSITION } from '../merge/edit.ts';
import { editsIn, type EngineOperation, type MergeEngine } from '../merge/engine.ts';
import type { EngineFactory } from '../merge/engines.ts';
import { GuardedEngine } from '../merge/guarded-engine.ts';

/**
 * The list that the live class keeps on the board. Students append things to it, and do nothing else. Last write wins
 * treats the whole list as one value, and Yjs and Automerge as a sequence.
 */

/** They're pictures, so a thing fits on a link, and nobody can write an insult. */
export const THING_NAMES = [
  'anchor',
  'apple',
  'ball',
  'balloon',
  'bell',
  'bike',
  'boat',
  'book',
  'burger',
  'cactus',
  'cake',
  'camera',
  'carrot',
  'fish',
  'flower',
  'gift',
  'guitar',
  'hammer',
  'key',
  'lamp',
  'mug',
  'pencil',
  'pizza',
  'rocket',
  'shirt',
  'sofa',
  'tent',
  'umbrella',
] as const;
export type ThingName = (typeof THING_NAMES)[number];

export const isThingName = (name: unknown): name is ThingName => THING_NAMES.includes(name as ThingName);

export const LIST_ENGINES = ['lww', 'yjs', 'automerge'] as const;
export type ListEngine = (typeof LIST_ENGINES)[number];

const LIST_KEY = 'things';

/** A student who adds a thing every five seconds gets this far in 25 minutes. */
export const MAX_THINGS_PER_AUTHOR = 300;

export const appending = (item: ThingName): BoardAction => ({
  do: 'insert',
  key: LIST_KEY,
  position: MAX_POSITION,
  item,
});

/** Null unless the action adds a thing. */
export const thingNameOf = (action: BoardAction): ThingName | null =>
  action.do === 'insert' && action.key === LIST_KEY && isThingName(action.item) ? action.item : null;

export interface ListThing {
  /** That of the edit that has added it. */
  readonly id: EditId;
  /** If the class shares a text, the lenses follow each `edit` of it as they do a thing of the list. */
  readonly name: ThingName | 'edit';
  readonly by: NodeId;
}

/** Pages go through the whole list several times a second. */
const thingsByEdit = new WeakMap<Edit, ListThing | null>();

/** The thing that an edit adds. Null for any other edit, which only a student's console makes. */
export function thingOf(edit: Edit): ListThing | null {
  const { action, number, author } = edit;
  if (!thingsByEdit.has(edit)) {
    const name = thingNameOf(action);
    const isThing = name !== null && number <= MAX_THINGS_PER_AUTHOR;
    thingsByEdit.set(edit, isThing ? { id: editIdOf(edit), name, by: author.node } : null);
  }
  return thingsByEdit.get(edit)!;
}

export const thingsIn = (records: readonly { readonly edit: Edit }[]): ListThing[] =>
  records.flatMap(({ edit }) => thingOf(edit) ?? []);

/** The ids of the things in an engine's replica, in its order. */
export const replicaOf = (engine: MergeEngine): ReadonlySet<EditId> => editsIn(engine, 'list', LIST_KEY);

/**
 * Last write wins has `lost` a thing that it lacks. Nothing is ever removed from the list, so a library only lacks a
 * thing whose author has `not given` it an update, as when a phone can't run Automerge.
 */
export type ThingFate = 'kept' | 'lost' | 'not given';

/** What has become of a node's things in one engine. */
export interface ReplicaSummary {
  readonly counts: { readonly [Fate in ThingFate]: number };
  /** The last things that have arrived, in that order. So all engines show the same ones, in the same places. */
  readonly newest: readonly (ListThing & { readonly fate: ThingFate })[];
}

export function summaryOf(
  things: readonly ListThing[],
  engine: ListEngine,
  replica: ReadonlySet<EditId>,
  shownCount: number,
): ReplicaSummary {
  const fateOf = ({ id }: ListThing): ThingFate => (replica.has(id) ? 'kept' : engine === 'lww' ? 'lost' : 'not given');
  const counts = { kept: 0, lost: 0, 'not given': 0 };
  for (const thing of things) counts[fateOf(thing)] += 1;
  return { counts, newest: things.slice(-shownCount).map((thing) => ({ ...thing, fate: fateOf(thing) })) };
}

/** Ignores every edit that doesn't add a thing. All nodes decide alike, so no student can empty the list. */
class AppendOnlyEngine extends GuardedEngine {
  override applyWithDifference(edit: Edit) {
    return thingOf(edit) ? super.applyWithDifference(edit) : { operation: null, removed: [], added: [] };
  }

  protected override applyRemote(edit: Edit, operation: EngineOperation): boolean {
    return thingOf(edit) === null || super.applyRemote(edit, operation);
  }
}

const appendOnlyFactories = new WeakMap<EngineFactory, EngineFactory>();

/** The same factory always gives the same one, by which a board knows that it runs this engine already. */
export function appendOnly(factory: EngineFactory): EngineFactory {
  const wrapped = appendOnlyFactories.get(factory) ?? ((context) => new AppendOnlyEngine(factory(context)));
  appendOnlyFactories.set(factory, wrapped);
  return wrapped;
}
