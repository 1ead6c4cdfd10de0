import type * as Loro from 'loro-crdt';
import { crc32, encodeBody } from '../../../node/wire/frame.ts';
import {
  compareAtoms,
  clampToField,
  MergeEngine,
  type Atom,
  type FieldContent,
  type EngineContext,
  type EngineOperation,
} from '../engine.ts';
import { escaperOf, escapeForLibrary, SurrogatePlaceholders, unescaped, unescapedValue } from '../escaping.ts';
import { fieldIdOf, editIdOf, fieldKindOf, type BoardAction, type Edit, type EditId, type FieldKind } from '../edit.ts';
import { replicaKeyOf, type Replica } from '../../../node/replica.ts';

/** Loro is more than a megabyte of WebAssembly. The engine's constructor is given the library, already initialised. */
export type LoroLibrary = Pick<typeof Loro, 'LoroDoc'>;

/** A `value` field is a Loro map with this one key. A set is a map of its items. */
const VALUE_KEY = 'value';

/**
 * Loro refuses names with a slash or a zero byte. It also takes a value that begins with '🦜:' for a container's id, so
 * no string may begin with an emoji.
 */
const escapeForLoro = escaperOf(/[/\0]/, /^\p{Extended_Pictographic}/u);

/**
 * Keeps one replica of the shared board in the CRDT library Loro, as any application would. The board consists of
 * fields: values, counters, sets, texts and lists. An edit's operation, which other replicas get, is a Loro update.
 * Beside the document, it tracks atoms: for each letter, item, value and increment, the edit that added it.
 *
 * It trusts its updates, and a forged one could change any field. So it never gets any from another tab: a page replays
 * the class's edits through it (`../comparison/replay.ts`).
 */
export class LoroEngine extends MergeEngine {
  readonly name = 'loro';
  readonly #loro: LoroLibrary;
  readonly #peer: Loro.PeerID;
  #currentDoc: Loro.LoroDoc | null = null;
  /** Loro only says which peer wrote a key of a map last. This is that peer's latest edit there, by `writerKey`. */
  readonly #latestMapWrites = new Map<string, EditId>();
  /** The edit that inserted or moved a list item, by the id of Loro's operation. */
  readonly #listEditsByOperation = new Map<string, EditId>();
  /** By field: the letters of a text, and the increments of a counter. */
  readonly #atoms = new Map<string, Atom[]>();
  /** The document's texts have a placeholder for each half of an emoji. This puts the real ones back. */
  readonly #placeholders = new SurrogatePlaceholders();

  constructor({ self }: Pick<EngineContext, 'self'>, loro: LoroLibrary) {
    super();
    this.#loro = loro;
    this.#peer = peerIdOf(self);
  }

  /** Created on first use: a broken library can throw here, and `GuardedEngine` doesn't guard the constructor. */
  get #doc(): Loro.LoroDoc {
    if (this.#currentDoc) return this.#currentDoc;
    this.#currentDoc = new this.#loro.LoroDoc();
    this.#currentDoc.setPeerId(this.#peer);
    return this.#currentDoc;
  }

  override savedBytes(): number {
    return this.#doc.export({ mode: 'snapshot' }).length;
  }

  override dispose(): void {
    this.#currentDoc?.free();
  }

  override read(field: string, kind: FieldKind): FieldContent {
    const doc = this.#doc;
    const name = escapeForLoro(field);
    switch (kind) {
      case 'value':
      case 'set': {
        const map = doc.getMap(name);
        const keys = map.keys().sort();
        const editThatWrote = (key: string) =>
          this.#latestMapWrites.get(writerKey(map.getLastEditor(key)!, field, unescaped(key)))!;
        return {
          contents: keys.map((key) => unescapedValue(map.get(key))),
          atoms: keys.map((key) => ({ edit: editThatWrote(key), index: 0 })),
        };
      }
      case 'counter':
        return { contents: [doc.getCounter(name).value], atoms: this.#atomsOf(field).toSorted(compareAtoms) };
      case 'text': {
        const atoms = [...this.#atomsOf(field)];
        return { contents: [this.#placeholders.restored(doc.getText(name).toString(), () => atoms)], atoms };
      }
      case 'list': {
        const list = doc.getMovableList(name);
        const contents = list.toArray().map(unescapedValue);
        const ids = contents.map((_, position) => list.getCursor(position)!.pos()!);
        return {
          contents,
          atoms: ids.map(({ peer, counter }) => ({
            edit: this.#listEditsByOperation.get(`${counter}@${peer}`)!,
            index: 0,
          })),
        };
      }
    }
  }

  override textLength(field: string): number {
    return this.#atomsOf(field).length;
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const action = clampToField(edit.action, this);
    if (action === null) return null;
    const versionBefore = this.#doc.oplogVersion();
    this.#withAuthorship(edit, () => {
      this.#applyAction(escapeForLibrary(action, escapeForLoro));
      this.#doc.commit();
    });
    return this.#doc.export({ mode: 'update', from: versionBefore });
  }

  protected override applyRemote(edit: Edit, update: EngineOperation): boolean {
    try {
      this.#withAuthorship(edit, () => this.#doc.import(update));
      return true;
    } catch {
      // The update's checksum is wrong, and Loro has left the document alone.
      return false;
    }
  }

  #applyAction(action: BoardAction): unknown {
    const doc = this.#doc;
    const name = escapeForLoro(fieldIdOf(action));
    switch (action.do) {
      case 'set':
        return overwrite(doc.getMap(name), VALUE_KEY, action.value);
      case 'increment':
        return doc.getCounter(name).increment(action.by);
      case 'add':
        return overwrite(doc.getMap(name), action.item, action.item);
      case 'remove':
        return doc.getMap(name).delete(action.item);
      case 'type':
        return doc.getText(name).insert(action.position, action.text);
      case 'erase':
        return doc.getText(name).delete(action.position, action.count);
      case 'insert':
        return doc.getMovableList(name).insert(action.position, action.item);
      case 'drop':
        return doc.getMovableList(name).delete(action.position, 1);
      case 'move':
        return doc.getMovableList(name).move(action.from, action.to);
    }
  }

  /** Runs `change`, and remembers that what it adds to the document is this edit's. */
  #withAuthorship(edit: Edit, change: () => void): void {
    const { action } = edit;
    const [id, peer, field] = [editIdOf(edit), peerIdOf(edit.author), fieldIdOf(action)];
    const nextCounter = this.#doc.oplogVersion().get(peer) ?? 0;
    const onText = ({ events }: Loro.LoroEventBatch) => {
      for (const { diff } of events) if (diff.type === 'text') applyDelta(this.#atomsOf(field), diff.diff, id);
    };
    const unsubscribe =
      fieldKindOf(action) === 'text' ? this.#doc.getText(escapeForLoro(field)).subscribe(onText) : null;
    try {
      change();
    } finally {
      unsubscribe?.();
    }
    this.#placeholders.remember(edit);
    if (action.do === 'set') this.#latestMapWrites.set(writerKey(peer, field, VALUE_KEY), id);
    if (action.do === 'add') this.#latestMapWrites.set(writerKey(peer, field, action.item), id);
    if (action.do === 'insert' || action.do === 'move') this.#listEditsByOperation.set(`${nextCounter}@${peer}`, id);
    if (action.do === 'increment') this.#atomsOf(field).push({ edit: id, index: 0 });
  }

  #atomsOf(field: string): Atom[] {
    const atoms = this.#atoms.get(field) ?? [];
    this.#atoms.set(field, atoms);
    return atoms;
  }
}

/** Does to a text's atoms what Loro has done to the text. */
function applyDelta(atoms: Atom[], delta: readonly Loro.Delta<string>[], editId: EditId): void {
  let position = 0;
  for (const { retain = 0, insert = '', delete: deletedCount = 0 } of delta) {
    atoms.splice(position, deletedCount, ...insert.split('').map((_, index) => ({ edit: editId, index })));
    position += retain + insert.length;
  }
}

/** Deletes the old value first. Otherwise Loro would ignore a write of the same value, although its author meant it. */
function overwrite(map: Loro.LoroMap, key: string, value: Loro.Value): void {
  if (map.get(key) !== undefined) map.delete(key);
  map.set(key, value);
}

function writerKey(peer: Loro.PeerID, field: string, key: string): string {
  return JSON.stringify([peer, field, key]);
}

/** Loro's peer ids are normally random. These depend on the replica, so the same edits always give the same board. */
function peerIdOf(replica: Replica): Loro.PeerID {
  return `${crc32(encodeBody(replicaKeyOf(replica))) >>> 0}`;
}
