import * as Y from 'yjs';
import type { Replica, VersionVector } from '../../node/replica.ts';
import { captureUpdate, clientIdOf, NO_CLIENT } from '../merge/yjs/yjs-engine.ts';
import { isOnListAt, LibraryList, maxDeletedBy } from './library-list.ts';
import type { Move } from './moves.ts';
import { SHARED_THINGS, type ThingId } from './things.ts';

/** Every replica writes the shared things as this client, so all begin with the very same items. */
const FIRST_CLIENT = 1;

const idOf = ({ client, clock }: Y.ID) => `${client}:${clock}`;

/** The list as a Yjs array. That can't move an item, so a move deletes it and inserts another. */
export class YjsList extends LibraryList {
  readonly #doc = new Y.Doc({ guid: '' });
  readonly #array = this.#doc.getArray<ThingId>('things');
  readonly #client: number;
  /** By client: the clock of its next item. */
  readonly #nextClocks = new Map<number, number>([[FIRST_CLIENT, SHARED_THINGS.length]]);

  constructor(self: Replica) {
    super(SHARED_THINGS.map((_, clock) => idOf(Y.createID(FIRST_CLIENT, clock))));
    this.#client = clientIdOf(self);
    this.#writeAs(FIRST_CLIENT, () => this.#array.push([...SHARED_THINGS]));
  }

  override write({ kind, thing }: Move): Uint8Array | null {
    return this.#writeAs(this.#client, () => {
      for (const [index, each] of [...this.things.entries()].reverse()) if (each === thing) this.#array.delete(index);
      if (kind === 'on') this.#array.push([thing]);
      if (kind === 'front') this.#array.unshift([thing]);
    });
  }

  override get things(): ThingId[] {
    return this.#array.toArray();
  }

  /** Items never change places, so an earlier list is a part of them all. */
  override thingsAt(seen: VersionVector): ThingId[] {
    const copies = this.#idsOf(() => true).map((id) => this.copyOf(id)!);
    return copies.filter((copy) => isOnListAt(seen, copy)).map(({ thing }) => thing);
  }

  override get ids(): string[] {
    return this.#idsOf(({ deleted }) => !deleted);
  }

  override get storedBytes(): number {
    return Y.encodeStateAsUpdate(this.#doc).length;
  }

  protected override read(move: Move, update: Uint8Array) {
    const { edit, thing } = move;
    const { structs, ds: deleteSet } = Y.decodeUpdate(update);
    const deleted: string[] = [];
    for (const [client, ranges] of deleteSet.clients)
      for (const { clock, len } of ranges) {
        if (len < 1 || deleted.length + len > maxDeletedBy(move)) return null;
        for (let i = 0; i < len; i++) deleted.push(idOf(Y.createID(client, clock + i)));
      }
    const [item, ...others] = structs;
    if (item === undefined) return { deleted, inserted: null, accept: () => {} };

    const client = clientIdOf(edit.author);
    const clock = this.#nextClocks.get(client) ?? 0;
    if (others.length > 0 || !(item instanceof Y.Item) || idOf(item.id) !== `${client}:${clock}`) return null;
    const { content, origin, rightOrigin } = item;
    if (!(content instanceof Y.ContentAny) || item.length !== 1 || content.getContent()[0] !== thing) return null;
    // An item without origins names its own parent, which could be any other array or map.
    if (origin === null && rightOrigin === null) return null;
    return {
      deleted,
      inserted: { id: idOf(item.id), after: origin && idOf(origin), before: rightOrigin && idOf(rightOrigin) },
      accept: () => void this.#nextClocks.set(client, clock + 1),
    };
  }

  protected override apply(updates: Uint8Array[]): void {
    this.#doc.transact(() => updates.forEach((update) => Y.applyUpdate(this.#doc, update)));
  }

  #writeAs(client: number, change: () => void): Uint8Array | null {
    this.#doc.clientID = client;
    const update = captureUpdate(this.#doc, change);
    this.#doc.clientID = NO_CLIENT;
    return update;
  }

  /** Walks along Yjs's linked list. It joins consecutive items of one client into one. */
  #idsOf(isWanted: (item: Y.Item) => boolean): string[] {
    const ids: string[] = [];
    for (let item = this.#array._start; item !== null; item = item.right)
      if (isWanted(item)) for (let i = 0; i < item.length; i++) ids.push(`${item.id.client}:${item.id.clock + i}`);
    return ids;
  }
}
