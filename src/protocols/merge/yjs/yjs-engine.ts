import * as Y from 'yjs';
import { crc32, encodeBody } from '../../../node/wire/frame.ts';
import {
  clampToField,
  MergeEngine,
  EMPTY_CONTENT,
  type Atom,
  type FieldContent,
  type EngineContext,
  type EngineOperation,
  type EditOutcome,
} from '../engine.ts';
import { escaped, escapeForLibrary, SurrogatePlaceholders, unescaped, unescapedValue } from '../escaping.ts';
import { fieldIdOf, editIdOf, fieldKindOf, hasSeenId, type BoardAction, type Edit, type FieldKind } from '../edit.ts';
import { replicaKeyOf, type Replica } from '../../../node/replica.ts';

/**
 * The document's client id while it isn't writing. A document that receives updates with its own id switches to a
 * random one, and that would happen whenever a replica is rebuilt from its stored edits.
 */
export const NO_CLIENT = 0;

/** How an application counts, because Yjs has no counter of its own. */
type CounterStyle =
  // The usual way: a map in which each client only writes its own sum.
  | 'an entry for each client'
  // The usual mistake: one number that everybody reads, changes and writes back.
  | 'read and write';

/**
 * Keeps one replica of the shared board in Yjs, as any application would. An edit's operation, which other replicas
 * get, is a Yjs update. Of the board's fields, all values share one map, and each counter, set, text and list has a Yjs
 * type of its own. Yjs's arrays can't move an item, so it's deleted and inserted.
 *
 * Beside the document, it tracks atoms: for each letter, item, value and increment, the edit that added it. They show
 * which edits have survived a merge.
 */
export class YjsEngine extends MergeEngine {
  readonly name: 'yjs' | 'yjs-read-write';
  readonly #doc = new Y.Doc({ guid: '' });
  readonly #client: number;
  /** The atom of each insertion, by client id, and then by Yjs's clock, which numbers a client's insertions from 0. */
  readonly #atomsByClient = new Map<number, Atom[]>();
  /** The document's texts have a placeholder for each half of an emoji. This puts the real ones back. */
  readonly #placeholders = new SurrogatePlaceholders();

  constructor({ self }: Pick<EngineContext, 'self'>, counterStyle: CounterStyle = 'an entry for each client') {
    super();
    this.name = counterStyle === 'read and write' ? 'yjs-read-write' : 'yjs';
    this.#client = clientIdOf(self);
    this.#doc.clientID = NO_CLIENT;
  }

  override inTransaction<Result>(receive: () => Result): Result {
    return this.#doc.transact(receive);
  }

  override get tombstoneCount(): number {
    const structs = [...this.#doc.store.clients.values()].flat();
    return structs.reduce((sum, { deleted, length }) => sum + (deleted ? length : 0), 0);
  }

  override savedBytes(): number {
    return Y.encodeStateAsUpdate(this.#doc).length;
  }

  override read(field: string, kind: FieldKind): FieldContent {
    const doc = this.#doc;
    const values = this.#values;
    const name = escaped(field);
    switch (kind) {
      case 'value': {
        const newest = values._map.get(name);
        return newest ? { contents: [unescapedValue(values.get(name))], atoms: this.#atomsOf(newest) } : EMPTY_CONTENT;
      }
      case 'counter': {
        const entries = [...doc.getMap(name)._map].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, item]) => item);
        // With 'read and write', a counter is one number among the values. Otherwise each client has its own sum.
        const sums = [values._map.get(name), ...entries].filter((item): item is Y.Item => item?.deleted === false);
        return {
          contents: sums.map(({ content }): unknown => content.getContent().at(-1)),
          atoms: sums.flatMap((sum) => this.#incrementsIn(sum)),
        };
      }
      case 'set': {
        const items = [...doc.getMap(name)._map].filter(([, { deleted }]) => !deleted).sort();
        return {
          contents: items.map(([key]) => unescaped(key)),
          atoms: items.flatMap(([, item]) => this.#atomsOf(item)),
        };
      }
      case 'text': {
        const text = doc.getText(name);
        const atoms = () => this.#atomsIn(text);
        return {
          contents: [this.#placeholders.restored(text.toString(), atoms)],
          get atoms() {
            return atoms();
          },
        };
      }
      case 'list': {
        const list = doc.getArray(name);
        return { contents: list.toArray().map(unescapedValue), atoms: this.#atomsIn(list) };
      }
    }
  }

  override textLength(field: string): number {
    return this.#doc.getText(escaped(field)).length;
  }

  override applyWithDifference(edit: Edit): EditOutcome {
    if (fieldKindOf(edit.action) !== 'text') return super.applyWithDifference(edit);
    const doc = this.#doc;
    const client = this.#client;
    const text = doc.getText(escaped(fieldIdOf(edit.action)));
    const firstClock = Y.getState(doc.store, client);
    let removed: readonly Atom[] = [];
    // The deleted items must be read before the transaction ends, when Yjs merges them with their deleted neighbours.
    const listener = (transaction: Y.Transaction) => {
      removed = itemsDeletedFrom(text, transaction).flatMap((item) => this.#atomsOf(item));
    };
    doc.on('beforeObserverCalls', listener);
    const operation = this.apply(edit);
    doc.off('beforeObserverCalls', listener);
    return { operation, removed, added: this.#atomsByClient.get(client)?.slice(firstClock) ?? [] };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const action = clampToField(edit.action, this);
    if (action === null) return null;
    this.#doc.clientID = this.#client;
    const change = () => this.#applyAction(escapeForLibrary(action));
    const update = this.#withAuthorship(this.#client, edit, () => captureUpdate(this.#doc, change));
    this.#doc.clientID = NO_CLIENT;
    return update;
  }

  protected override applyRemote(edit: Edit, update: EngineOperation): boolean {
    const doc = this.#doc;
    const client = clientIdOf(edit.author);
    const wasSeen = ({ client, clock }: Y.ID) => {
      const atom = this.#atomsByClient.get(client)?.[clock];
      return atom !== undefined && hasSeenId(edit.seen, atom.edit);
    };
    if (!isNextUpdate(doc, client, update, wasSeen, edit.action)) return false;
    this.#withAuthorship(client, edit, () => Y.applyUpdate(doc, update));
    return true;
  }

  get #values(): Y.Map<unknown> {
    return this.#doc.getMap('values');
  }

  #applyAction(action: BoardAction): unknown {
    const doc = this.#doc;
    const values = this.#values;
    const field = escaped(fieldIdOf(action));
    switch (action.do) {
      case 'set':
        return values.set(field, action.value);
      case 'increment': {
        const [map, key] = this.name === 'yjs' ? [doc.getMap(field), String(this.#client)] : [values, field];
        return map.set(key, (Number(map.get(key)) || 0) + action.by);
      }
      case 'add':
        return doc.getMap(field).set(action.item, true);
      case 'remove':
        return doc.getMap(field).delete(action.item);
      case 'type':
        return doc.getText(field).insert(action.position, action.text);
      case 'erase':
        return doc.getText(field).delete(action.position, action.count);
      case 'insert':
        return doc.getArray(field).insert(action.position, [action.item]);
      case 'drop':
        return doc.getArray(field).delete(action.position);
      case 'move': {
        const list = doc.getArray(field);
        const item = list.get(action.from);
        list.delete(action.from);
        return list.insert(action.to, [item]);
      }
    }
  }

  /** Runs `change`, and remembers that what it adds to the document for this client is this edit's. */
  #withAuthorship<Result>(client: number, edit: Edit, change: () => Result): Result {
    const result = change();
    const id = editIdOf(edit);
    const atoms = this.#atomsByClient.get(client) ?? [];
    const nextClock = Y.getState(this.#doc.store, client);
    for (let index = 0; atoms.length < nextClock; index++) atoms.push({ edit: id, index });
    this.#atomsByClient.set(client, atoms);
    this.#placeholders.remember(edit);
    return result;
  }

  #atomsOf({ id, length }: Y.Item): readonly Atom[] {
    return this.#atomsByClient.get(id.client)!.slice(id.clock, id.clock + length);
  }

  /** The atoms of a text or an array, from a walk along Yjs's linked list of items. */
  #atomsIn({ _start }: { readonly _start: Y.Item | null }): readonly Atom[] {
    const atoms: Atom[] = [];
    for (let item = _start; item !== null; item = item.right)
      if (!item.deleted && item.countable) for (const atom of this.#atomsOf(item)) atoms.push(atom);
    return atoms;
  }

  /**
   * The increments that a sum includes. Each write of a sum has read the one that it replaced, and Yjs stores that as
   * the item's `origin`. So this follows the origins back.
   */
  #incrementsIn(newest: Y.Item): readonly Atom[] {
    const atoms: Atom[] = [];
    for (let id: Y.ID | null = newest.lastId; id !== null;) {
      atoms.push(this.#atomsByClient.get(id.client)![id.clock]!);
      // Yjs merges consecutive overwritten items of one client.
      const item = Y.getItem(this.#doc.store, id) as Y.Item;
      id = id.clock > item.id.clock ? Y.createID(id.client, id.clock - 1) : item.origin;
    }
    return atoms.reverse();
  }
}

/** The items that a transaction has deleted from a text, from left to right. */
function itemsDeletedFrom(text: Y.Text, transaction: Y.Transaction): Y.Item[] {
  const deleted = new Set<Y.Item>();
  Y.iterateDeletedStructs(transaction, transaction.deleteSet, (struct) => {
    if (struct instanceof Y.Item && struct.parent === text && struct.parentSub === null && struct.countable)
      deleted.add(struct);
  });
  // Yjs lists them by client. They stand close together, so a walk in both directions from any of them soon finds all.
  const [lefts, rights]: [Y.Item[], Y.Item[]] = [[], []];
  let [right = null] = deleted;
  let left = right?.left ?? null;
  while (lefts.length + rights.length < deleted.size && (left || right)) {
    if (left && deleted.has(left)) lefts.push(left);
    if (right && deleted.has(right)) rights.push(right);
    [left, right] = [left?.left ?? null, right?.right ?? null];
  }
  return [...lefts.reverse(), ...rights];
}

/**
 * Runs `change`, and returns the update that it made. The listener is only there meanwhile, because while there is one,
 * Yjs also encodes every update that it receives.
 */
export function captureUpdate(doc: Y.Doc, change: () => void): Uint8Array | null {
  const updates: Uint8Array[] = [];
  const listener = (update: Uint8Array) => updates.push(update);
  doc.on('update', listener);
  doc.transact(change);
  doc.off('update', listener);
  return updates[0] ?? null;
}

/**
 * Whether an update continues its client's previous ones, and only refers to items that its author had seen. Yjs
 * itself throws halfway through unreadable updates, and keeps impossible ones waiting for ever. It also does whatever
 * work an update asks for, so that may only add one item, no longer than its action's, and delete nothing twice.
 */
function isNextUpdate(
  doc: Y.Doc,
  client: number,
  update: Uint8Array,
  wasSeen: (id: Y.ID) => boolean,
  action: BoardAction,
): boolean {
  let nextClock = Y.getState(doc.store, client);
  const isKnown = (id: Y.ID) => (id.client === client ? id.clock < nextClock : wasSeen(id));
  try {
    const { structs, ds: deleteSet } = Y.decodeUpdate(update);
    // An edit that changes nothing has no update. But Yjs reads any bytes that begin with two zeros as an empty one.
    if (structs.length === 0 && deleteSet.clients.size === 0) return false;
    if (deleteSet.clients.size > 0 && action.do === 'insert') return false;
    const maxLength = action.do === 'type' ? action.text.length : 1;
    if (structs.length > 1 || structs.some(({ length }) => length > maxLength)) return false;
    for (const struct of structs) {
      const { id, length } = struct;
      if (id.client !== client || id.clock !== nextClock || length < 1 || struct instanceof Y.Skip) return false;
      const references = struct instanceof Y.Item ? [struct.origin, struct.rightOrigin, struct.parent] : [];
      if (references.some((reference) => reference instanceof Y.ID && !isKnown(reference))) return false;
      nextClock += length;
    }
    return [...deleteSet.clients].every(([owner, deleted]) =>
      deleted.every(({ clock, len }, index) => {
        const end = clock + len;
        return len >= 1 && end <= (deleted[index + 1]?.clock ?? end) && isKnown(Y.createID(owner, end - 1));
      }),
    );
  } catch {
    return false;
  }
}

/**
 * Yjs identifies a replica by a number of 32 bits. If two write to a map at once, the higher number
 * wins. Normally it's random. Here it depends on the replica, so that a lesson replays identically.
 */
export function clientIdOf(replica: Replica): number {
  return crc32(encodeBody(replicaKeyOf(replica))) >>> 0;
}
