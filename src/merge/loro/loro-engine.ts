import type * as Loro from 'loro-crdt';
import { crc32, encodeBody } from '../../wire/frame.ts';
import {
  compareAtoms,
  fitted,
  MergeEngine,
  wellFormed,
  type Atom,
  type Content,
  type EngineWorld,
  type Operation,
} from '../engine.ts';
import {
  fieldOf,
  idOf,
  keyOf,
  kindOf,
  type BoardAction,
  type Intent,
  type IntentId,
  type Kind,
  type Replica,
} from '../intent.ts';

/** Loro is more than a megabyte of WebAssembly. The engine's constructor gets it ready for use. */
export type LoroLibrary = Pick<typeof Loro, 'LoroDoc'>;

/** A value is a map with this one key. A set is a map of its items. */
const VALUE = 'value';

/**
 * Loro, used as in any application: an operation is its update. README.md has LORO-1 to LORO-5.
 *
 * It trusts its updates, because nothing would keep a forged one away from other fields. So it never gets any from
 * another tab: a page replays the class's edits through it (`../replay.ts`).
 */
export class LoroEngine extends MergeEngine {
  readonly name = 'loro';
  private readonly doc: Loro.LoroDoc;
  /** Loro only says which peer wrote a key of a map last. This is that peer's latest edit there, by `writerKey`. */
  private readonly writers = new Map<string, IntentId>();
  /** The edit behind each place in a list, by the id of its operation. */
  private readonly places = new Map<string, IntentId>();
  /** By field: the letters of a text, and the increments of a counter. */
  private readonly atoms = new Map<string, Atom[]>();

  constructor({ self }: Pick<EngineWorld, 'self'>, loro: LoroLibrary) {
    super();
    this.doc = new loro.LoroDoc();
    this.doc.setPeerId(peerOf(self));
  }

  override savedBytes(): number {
    return this.doc.export({ mode: 'snapshot' }).length;
  }

  override dispose(): void {
    this.doc.free();
  }

  override read(field: string, kind: Kind): Content {
    const { doc } = this;
    const name = containerOf(field);
    switch (kind) {
      case 'value':
      case 'set': {
        const map = doc.getMap(name);
        const keys = map.keys().sort();
        const writerOf = (key: string) => this.writers.get(writerKey(map.getLastEditor(key)!, field, key))!;
        return {
          contents: keys.map((key) => map.get(key)),
          atoms: keys.map((key) => ({ intent: writerOf(key), index: 0 })),
        };
      }
      case 'counter':
        return { contents: [doc.getCounter(name).value], atoms: this.atomsOf(field).toSorted(compareAtoms) };
      case 'text':
        return { contents: [doc.getText(name).toString()], atoms: [...this.atomsOf(field)] };
      case 'list': {
        const list = doc.getMovableList(name);
        const contents = list.toArray();
        const ids = contents.map((_, position) => list.getCursor(position)!.pos()!);
        return {
          contents,
          atoms: ids.map(({ peer, counter }) => ({ intent: this.places.get(`${counter}@${peer}`)!, index: 0 })),
        };
      }
    }
  }

  override textLength(field: string): number {
    return this.atomsOf(field).length;
  }

  protected override make(intent: Intent): Operation | null {
    const well = wellFormed(intent.deed);
    const deed = fitted(well, this);
    if (deed === null) return null;
    const from = this.doc.oplogVersion();
    this.following(intent, () => {
      this.perform(deed);
      this.doc.commit();
    });
    return this.doc.export({ mode: 'update', from });
  }

  protected override take(intent: Intent, update: Operation): boolean {
    try {
      this.following(intent, () => this.doc.import(update));
      return true;
    } catch {
      // Its checksum is wrong, and Loro has left the document alone.
      return false;
    }
  }

  private perform(deed: BoardAction): unknown {
    const { doc } = this;
    const name = containerOf(fieldOf(deed));
    switch (deed.do) {
      case 'set':
        return overwrite(doc.getMap(name), VALUE, deed.value);
      case 'increment':
        return doc.getCounter(name).increment(deed.by);
      case 'add':
        return overwrite(doc.getMap(name), deed.item, deed.item);
      case 'remove':
        return doc.getMap(name).delete(deed.item);
      case 'type': {
        const text = doc.getText(name);
        return text.insert(deed.position - Number(splitsCharacter(text, deed.position)), deed.text);
      }
      case 'erase': {
        const text = doc.getText(name);
        const end = deed.position + deed.count;
        const from = deed.position - Number(splitsCharacter(text, deed.position));
        return text.delete(from, end + Number(splitsCharacter(text, end)) - from);
      }
      case 'insert':
        return doc.getMovableList(name).insert(deed.position, deed.item);
      case 'drop':
        return doc.getMovableList(name).delete(deed.position, 1);
      case 'move':
        return doc.getMovableList(name).move(deed.from, deed.to);
    }
  }

  /** Runs `change`, and remembers that what it adds to the document is this edit's. */
  private following(intent: Intent, change: () => void): void {
    const deed = wellFormed(intent.deed);
    const [id, peer, field] = [idOf(intent), peerOf(intent.author), fieldOf(deed)];
    const nextOperation = this.doc.oplogVersion().get(peer) ?? 0;
    const onText = ({ events }: Loro.LoroEventBatch) => {
      for (const { diff } of events) if (diff.type === 'text') applyDelta(this.atomsOf(field), diff.diff, id);
    };
    const unsubscribe = kindOf(deed) === 'text' ? this.doc.getText(containerOf(field)).subscribe(onText) : null;
    try {
      change();
    } finally {
      unsubscribe?.();
    }
    if (deed.do === 'set') this.writers.set(writerKey(peer, field, VALUE), id);
    if (deed.do === 'add') this.writers.set(writerKey(peer, field, deed.item), id);
    if (deed.do === 'insert' || deed.do === 'move') this.places.set(`${nextOperation}@${peer}`, id);
    if (deed.do === 'increment') this.atomsOf(field).push({ intent: id, index: 0 });
  }

  private atomsOf(field: string): Atom[] {
    const atoms = this.atoms.get(field) ?? [];
    this.atoms.set(field, atoms);
    return atoms;
  }
}

/** Does to a text's atoms what Loro has done to the text. */
function applyDelta(atoms: Atom[], delta: readonly Loro.Delta<string>[], intent: IntentId): void {
  let position = 0;
  for (const { retain = 0, insert = '', delete: erased = 0 } of delta) {
    atoms.splice(position, erased, ...insert.split('').map((_, index) => ({ intent, index })));
    position += retain + insert.length;
  }
}

/** Deletes the old value first. Otherwise Loro would ignore a write of the same value, although its author meant it. */
function overwrite(map: Loro.LoroMap, key: string, value: Loro.Value): void {
  if (map.get(key) !== undefined) map.delete(key);
  map.set(key, value);
}

/** Loro throws for a position between the two UTF-16 units of one character. */
function splitsCharacter(text: Loro.LoroText, position: number): boolean {
  const characters = text.convertPos(position, 'utf16', 'unicode');
  return characters === undefined || text.convertPos(characters, 'unicode', 'utf16') !== position;
}

function writerKey(peer: Loro.PeerID, field: string, key: string): string {
  return JSON.stringify([peer, field, key]);
}

/** Loro refuses names with a slash or a zero byte. */
function containerOf(field: string): string {
  return field.replace(/[%/\0]/g, encodeURIComponent);
}

/** Normally it's random. Here it depends on the replica, so that the same edits always give the same board. */
function peerOf(replica: Replica): Loro.PeerID {
  return `${crc32(encodeBody(keyOf(replica))) >>> 0}`;
}
