import type * as Loro from 'loro-crdt';
import { crc32, encodeBody } from '../../../node/wire/frame.ts';
import {
  compareAtoms,
  fitted,
  MergeEngine,
  type Atom,
  type Content,
  type EngineWorld,
  type EngineOperation,
} from '../engine.ts';
import { escaperOf, forLibrary, StandIns, unescaped, unescapedValue } from '../escaping.ts';
import {
  fieldOf,
  idOf,
  keyOf,
  kindOf,
  type BoardAction,
  type Edit,
  type EditId,
  type FieldKind,
  type Replica,
} from '../edit.ts';

/** Loro is more than a megabyte of WebAssembly. The engine's constructor is given the library, already initialised. */
export type LoroLibrary = Pick<typeof Loro, 'LoroDoc'>;

/** A value is a map with this one key. A set is a map of its items. */
const VALUE = 'value';

/**
 * Loro refuses names with a slash or a zero byte. It also takes a value that begins with '🦜:' for a container's id, so
 * no string may begin with an emoji.
 */
const escaped = escaperOf(/[/\0]/, /^\p{Extended_Pictographic}/u);

/**
 * Loro, used as in any application: an operation is its update. README.md has LORO-1 to LORO-4.
 *
 * It trusts its updates, because nothing would keep a forged one away from other fields. So it never gets any from
 * another tab: a page replays the class's edits through it (`../replay.ts`).
 */
export class LoroEngine extends MergeEngine {
  readonly name = 'loro';
  private readonly loro: LoroLibrary;
  private readonly peer: Loro.PeerID;
  private opened: Loro.LoroDoc | null = null;
  /** Loro only says which peer wrote a key of a map last. This is that peer's latest edit there, by `writerKey`. */
  private readonly writers = new Map<string, EditId>();
  /** The edit behind each place in a list, by the id of its operation. */
  private readonly places = new Map<string, EditId>();
  /** By field: the letters of a text, and the increments of a counter. */
  private readonly atoms = new Map<string, Atom[]>();
  private readonly standIns = new StandIns();

  constructor({ self }: Pick<EngineWorld, 'self'>, loro: LoroLibrary) {
    super();
    this.loro = loro;
    this.peer = peerOf(self);
  }

  /**
   * The document is created at its first use, because a broken library can throw here too, and `GuardedEngine` can't
   * catch errors of a constructor.
   */
  private get doc(): Loro.LoroDoc {
    if (this.opened) return this.opened;
    this.opened = new this.loro.LoroDoc();
    this.opened.setPeerId(this.peer);
    return this.opened;
  }

  override savedBytes(): number {
    return this.doc.export({ mode: 'snapshot' }).length;
  }

  override dispose(): void {
    this.opened?.free();
  }

  override read(field: string, kind: FieldKind): Content {
    const { doc } = this;
    const name = escaped(field);
    switch (kind) {
      case 'value':
      case 'set': {
        const map = doc.getMap(name);
        const keys = map.keys().sort();
        const writerOf = (key: string) => this.writers.get(writerKey(map.getLastEditor(key)!, field, unescaped(key)))!;
        return {
          contents: keys.map((key) => unescapedValue(map.get(key))),
          atoms: keys.map((key) => ({ edit: writerOf(key), index: 0 })),
        };
      }
      case 'counter':
        return { contents: [doc.getCounter(name).value], atoms: this.atomsOf(field).toSorted(compareAtoms) };
      case 'text': {
        const atoms = [...this.atomsOf(field)];
        return { contents: [this.standIns.restored(doc.getText(name).toString(), () => atoms)], atoms };
      }
      case 'list': {
        const list = doc.getMovableList(name);
        const contents = list.toArray().map(unescapedValue);
        const ids = contents.map((_, position) => list.getCursor(position)!.pos()!);
        return {
          contents,
          atoms: ids.map(({ peer, counter }) => ({ edit: this.places.get(`${counter}@${peer}`)!, index: 0 })),
        };
      }
    }
  }

  override textLength(field: string): number {
    return this.atomsOf(field).length;
  }

  protected override applyLocal(edit: Edit): EngineOperation | null {
    const action = fitted(edit.action, this);
    if (action === null) return null;
    const from = this.doc.oplogVersion();
    this.withAuthorship(edit, () => {
      this.perform(forLibrary(action, escaped));
      this.doc.commit();
    });
    return this.doc.export({ mode: 'update', from });
  }

  protected override applyRemote(edit: Edit, update: EngineOperation): boolean {
    try {
      this.withAuthorship(edit, () => this.doc.import(update));
      return true;
    } catch {
      // The update's checksum is wrong, and Loro has left the document alone.
      return false;
    }
  }

  private perform(action: BoardAction): unknown {
    const { doc } = this;
    const name = escaped(fieldOf(action));
    switch (action.do) {
      case 'set':
        return overwrite(doc.getMap(name), VALUE, action.value);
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
  private withAuthorship(edit: Edit, change: () => void): void {
    const { action } = edit;
    const [id, peer, field] = [idOf(edit), peerOf(edit.author), fieldOf(action)];
    const nextOperation = this.doc.oplogVersion().get(peer) ?? 0;
    const onText = ({ events }: Loro.LoroEventBatch) => {
      for (const { diff } of events) if (diff.type === 'text') applyDelta(this.atomsOf(field), diff.diff, id);
    };
    const unsubscribe = kindOf(action) === 'text' ? this.doc.getText(escaped(field)).subscribe(onText) : null;
    try {
      change();
    } finally {
      unsubscribe?.();
    }
    this.standIns.remember(edit);
    if (action.do === 'set') this.writers.set(writerKey(peer, field, VALUE), id);
    if (action.do === 'add') this.writers.set(writerKey(peer, field, action.item), id);
    if (action.do === 'insert' || action.do === 'move') this.places.set(`${nextOperation}@${peer}`, id);
    if (action.do === 'increment') this.atomsOf(field).push({ edit: id, index: 0 });
  }

  private atomsOf(field: string): Atom[] {
    const atoms = this.atoms.get(field) ?? [];
    this.atoms.set(field, atoms);
    return atoms;
  }
}

/** Does to a text's atoms what Loro has done to the text. */
function applyDelta(atoms: Atom[], delta: readonly Loro.Delta<string>[], editId: EditId): void {
  let position = 0;
  for (const { retain = 0, insert = '', delete: erased = 0 } of delta) {
    atoms.splice(position, erased, ...insert.split('').map((_, index) => ({ edit: editId, index })));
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

/**
 * A replica's peer id in Loro. Normally it's random. Here it depends on the replica, so that the same edits always give
 * the same board.
 */
function peerOf(replica: Replica): Loro.PeerID {
  return `${crc32(encodeBody(keyOf(replica))) >>> 0}`;
}
