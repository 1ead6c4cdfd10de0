import * as Y from 'yjs';
import { crc32, encodeBody } from '../../../node/wire/frame.ts';
import {
  fitted,
  MergeEngine,
  NOTHING,
  type Atom,
  type Content,
  type EngineWorld,
  type EngineOperation,
  type EditOutcome,
} from '../engine.ts';
import { escaped, forLibrary, StandIns, unescaped, unescapedValue } from '../escaping.ts';
import {
  fieldOf,
  idOf,
  keyOf,
  kindOf,
  knowsId,
  type BoardAction,
  type Edit,
  type FieldKind,
  type Replica,
} from '../edit.ts';

/**
 * The document's client id while it isn't writing. Yjs picks a random id if it receives updates with its own, as it
 * does when a board is rebuilt.
 */
const NO_CLIENT = 0;

/** How an application counts, because Yjs has no counter of its own. */
type Counting =
  // The usual way: a map in which each client only writes its own sum.
  | 'an entry for each client'
  // The usual mistake: one number that everybody reads, changes and writes back.
  | 'read and write';

/**
 * Yjs, used as in any application: an operation is its update. There's one map for values, and a separate type for each
 * counter, set, text and list. Its arrays can't move an item, so it's deleted and inserted. README.md has YJS-1 to YJS-6.
 */
export class YjsEngine extends MergeEngine {
  readonly name: 'yjs' | 'yjs-read-write';
  private readonly doc = new Y.Doc({ guid: '' });
  private readonly client: number;
  /** By client: the atoms of its items. Yjs numbers these from 0. */
  private readonly atoms = new Map<number, Atom[]>();
  private readonly standIns = new StandIns();

  constructor({ self }: Pick<EngineWorld, 'self'>, counting: Counting = 'an entry for each client') {
    super();
    this.name = counting === 'read and write' ? 'yjs-read-write' : 'yjs';
    this.client = clientOf(self);
    this.doc.clientID = NO_CLIENT;
  }

  override inTransaction<Result>(receive: () => Result): Result {
    return this.doc.transact(receive);
  }

  override get tombstones(): number {
    const structs = [...this.doc.store.clients.values()].flat();
    return structs.reduce((sum, { deleted, length }) => sum + (deleted ? length : 0), 0);
  }

  override savedBytes(): number {
    return Y.encodeStateAsUpdate(this.doc).length;
  }

  override read(field: string, kind: FieldKind): Content {
    const { doc, values } = this;
    const name = escaped(field);
    switch (kind) {
      case 'value': {
        const newest = values._map.get(name);
        return newest ? { contents: [unescapedValue(values.get(name))], atoms: this.atomsOf(newest) } : NOTHING;
      }
      case 'counter': {
        const entries = [...doc.getMap(name)._map].sort(([a], [b]) => (a < b ? -1 : 1)).map(([, item]) => item);
        // A counter that is read and written is one number among the values. The other kind is a map of its own.
        const sums = [values._map.get(name), ...entries].filter((item): item is Y.Item => item?.deleted === false);
        return {
          contents: sums.map(({ content }): unknown => content.getContent().at(-1)),
          atoms: sums.flatMap((sum) => this.increments(sum)),
        };
      }
      case 'set': {
        const items = [...doc.getMap(name)._map].filter(([, { deleted }]) => !deleted).sort();
        return {
          contents: items.map(([key]) => unescaped(key)),
          atoms: items.flatMap(([, item]) => this.atomsOf(item)),
        };
      }
      case 'text': {
        const text = doc.getText(name);
        const atoms = () => this.atomsIn(text);
        return {
          contents: [this.standIns.restored(text.toString(), atoms)],
          get atoms() {
            return atoms();
          },
        };
      }
      case 'list': {
        const list = doc.getArray(name);
        return { contents: list.toArray().map(unescapedValue), atoms: this.atomsIn(list) };
      }
    }
  }

  override textLength(field: string): number {
    return this.doc.getText(escaped(field)).length;
  }

  override applyWithDifference(edit: Edit): EditOutcome {
    if (kindOf(edit.action) !== 'text') return super.applyWithDifference(edit);
    const { doc, client } = this;
    const text = doc.getText(escaped(fieldOf(edit.action)));
    const firstClock = Y.getState(doc.store, client);
    let removed: readonly Atom[] = [];
    // Afterwards, Yjs merges the deleted items with their deleted neighbours.
    const listener = (transaction: Y.Transaction) => {
      removed = deletedFrom(text, transaction).flatMap((item) => this.atomsOf(item));
    };
    doc.on('beforeObserverCalls', listener);
    const operation = this.apply(edit);
    doc.off('beforeObserverCalls', listener);
    return { operation, removed, added: this.atoms.get(client)?.slice(firstClock) ?? [] };
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const action = fitted(edit.action, this);
    if (action === null) return null;
    this.doc.clientID = this.client;
    const perform = () => this.perform(forLibrary(action));
    const update = this.withAuthorship(this.client, edit, () => updateBy(this.doc, perform));
    this.doc.clientID = NO_CLIENT;
    return update;
  }

  protected override applyRemote(edit: Edit, update: EngineOperation): boolean {
    const { doc } = this;
    const client = clientOf(edit.author);
    const wasSeen = ({ client, clock }: Y.ID) => {
      const atom = this.atoms.get(client)?.[clock];
      return atom !== undefined && knowsId(edit.seen, atom.edit);
    };
    if (!isNextUpdate(doc, client, update, wasSeen)) return false;
    this.withAuthorship(client, edit, () => Y.applyUpdate(doc, update));
    return true;
  }

  private get values(): Y.Map<unknown> {
    return this.doc.getMap('values');
  }

  private perform(action: BoardAction): unknown {
    const { doc, values } = this;
    const field = escaped(fieldOf(action));
    switch (action.do) {
      case 'set':
        return values.set(field, action.value);
      case 'increment': {
        const [map, key] = this.name === 'yjs' ? [doc.getMap(field), String(this.client)] : [values, field];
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

  private withAuthorship<Result>(client: number, edit: Edit, act: () => Result): Result {
    const result = act();
    const id = idOf(edit);
    const atoms = this.atoms.get(client) ?? [];
    const count = Y.getState(this.doc.store, client);
    for (let index = 0; atoms.length < count; index++) atoms.push({ edit: id, index });
    this.atoms.set(client, atoms);
    this.standIns.remember(edit);
    return result;
  }

  private atomsOf({ id, length }: Y.Item): readonly Atom[] {
    return this.atoms.get(id.client)!.slice(id.clock, id.clock + length);
  }

  private atomsIn({ _start }: { readonly _start: Y.Item | null }): readonly Atom[] {
    const atoms: Atom[] = [];
    for (let item = _start; item !== null; item = item.right)
      if (!item.deleted && item.countable) for (const atom of this.atomsOf(item)) atoms.push(atom);
    return atoms;
  }

  /**
   * A sum is read, changed and written, so it includes all increments behind the number that
   * each write read. Yjs stores which item each write replaced.
   */
  private increments(newest: Y.Item): readonly Atom[] {
    const atoms: Atom[] = [];
    for (let id: Y.ID | null = newest.lastId; id !== null;) {
      atoms.push(this.atoms.get(id.client)![id.clock]!);
      // Yjs merges consecutive overwritten items of one client.
      const item = Y.getItem(this.doc.store, id) as Y.Item;
      id = id.clock > item.id.clock ? Y.createID(id.client, id.clock - 1) : item.origin;
    }
    return atoms.reverse();
  }
}

/** The items that a transaction has deleted from a text, from left to right. */
function deletedFrom(text: Y.Text, transaction: Y.Transaction): Y.Item[] {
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
 * Runs `act`, and returns the update that it made. It only listens meanwhile, because Yjs would encode even others'
 * updates for a listener.
 */
function updateBy(doc: Y.Doc, act: () => void): Uint8Array | null {
  const updates: Uint8Array[] = [];
  const listener = (update: Uint8Array) => updates.push(update);
  doc.on('update', listener);
  doc.transact(act);
  doc.off('update', listener);
  return updates[0] ?? null;
}

/**
 * Whether an update continues its client's previous ones, and only refers to items that its author had seen. Yjs
 * itself throws halfway through unreadable updates, and keeps impossible ones waiting for ever.
 */
function isNextUpdate(doc: Y.Doc, client: number, update: Uint8Array, wasSeen: (id: Y.ID) => boolean): boolean {
  let next = Y.getState(doc.store, client);
  const isKnown = (id: Y.ID) => (id.client === client ? id.clock < next : wasSeen(id));
  try {
    const { structs, ds } = Y.decodeUpdate(update);
    // An edit that changes nothing has no update. But Yjs reads any bytes that begin with two zeros as an empty one.
    if (structs.length === 0 && ds.clients.size === 0) return false;
    for (const struct of structs) {
      const { id, length } = struct;
      if (id.client !== client || id.clock !== next || length < 1 || struct instanceof Y.Skip) return false;
      const others = struct instanceof Y.Item ? [struct.origin, struct.rightOrigin, struct.parent] : [];
      if (others.some((other) => other instanceof Y.ID && !isKnown(other))) return false;
      next += length;
    }
    return [...ds.clients].every(([of, deleted]) =>
      deleted.every(({ clock, len }) => len >= 1 && isKnown(Y.createID(of, clock + len - 1))),
    );
  } catch {
    return false;
  }
}

/**
 * Yjs identifies a replica by a number of 32 bits. If two write to a map at once, the higher number
 * wins. Normally it's random. Here it depends on the replica, so that a lesson replays identically.
 */
export function clientOf(replica: Replica): number {
  return crc32(encodeBody(keyOf(replica))) >>> 0;
}
