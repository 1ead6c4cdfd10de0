import * as Automerge from '@automerge/automerge';
import { LoroDoc } from 'loro-crdt';
import * as Y from 'yjs';
import { type Edit, hasSeenEdit } from '#src/protocols/merge/edit.ts';
import { clientIdOf } from '#src/protocols/merge/yjs/yjs-engine.ts';

/**
 * What becomes of a class's edits, found without our engines: with the libraries as their manuals show, and with last
 * write wins written out. Only the replicas' ids come from our code, because they break ties.
 */

export interface Merged {
  readonly list: readonly string[];
  readonly hasThing: boolean;
  readonly captains: readonly string[];
}

interface BareReplica {
  /** Returns what the others need. */
  edit(edit: Edit): Uint8Array;
  receive(update: Uint8Array): void;
  read(): Merged;
}

function yjs(id: number): BareReplica {
  const doc = new Y.Doc();
  doc.clientID = id;
  const [list, map] = [doc.getArray<string>('list'), doc.getMap('map')];
  return {
    edit({ action }) {
      const before = Y.encodeStateVector(doc);
      if (action.do === 'insert') list.push([action.item]);
      if (action.do === 'add') map.set('thing', true);
      if (action.do === 'remove') map.delete('thing');
      if (action.do === 'set') map.set('captain', action.value);
      return Y.encodeStateAsUpdate(doc, before);
    },
    receive: (update) => Y.applyUpdate(doc, update),
    read: () => ({
      list: list.toArray(),
      hasThing: map.has('thing'),
      captains: map.has('captain') ? [String(map.get('captain'))] : [],
    }),
  };
}

type Board = { list: string[]; thing?: true; captain?: Automerge.ImmutableString };
const EMPTY = Automerge.from<Board>({ list: [] }, '00');

function automerge(id: number): BareReplica {
  let doc = Automerge.clone(EMPTY, id.toString(16).padStart(8, '0'));
  return {
    edit({ action }) {
      doc = Automerge.change(doc, (board) => {
        if (action.do === 'insert') board.list.push(action.item);
        // Writing the value that is already there would be ignored.
        if ((action.do === 'add' || action.do === 'remove') && board.thing) delete board.thing;
        if (action.do === 'add') board.thing = true;
        if (action.do === 'set') board.captain = new Automerge.ImmutableString(String(action.value));
      });
      return Automerge.getLastLocalChange(doc)!;
    },
    receive: (update) => void ([doc] = Automerge.applyChanges(doc, [update])),
    read: () => ({
      list: [...doc.list],
      hasThing: doc.thing === true,
      captains: Object.values(Automerge.getConflicts(doc, 'captain') ?? (doc.captain ? [doc.captain] : [])).map(String),
    }),
  };
}

function loro(id: number): BareReplica {
  const doc = new LoroDoc();
  doc.setPeerId(id);
  const [list, map] = [doc.getList('list'), doc.getMap('map')];
  return {
    edit({ action }) {
      const from = doc.oplogVersion();
      if (action.do === 'insert') list.push(action.item);
      // Writing the value that is already there would be ignored.
      if ((action.do === 'add' || action.do === 'remove') && map.get('thing')) map.delete('thing');
      if (action.do === 'set' && map.get('captain')) map.delete('captain');
      if (action.do === 'add') map.set('thing', true);
      if (action.do === 'set') map.set('captain', action.value);
      doc.commit();
      return doc.export({ mode: 'update', from });
    },
    receive: (update) => void doc.import(update),
    read: () => ({
      list: list.toArray().map(String),
      hasThing: map.get('thing') === true,
      captains: map.get('captain') ? [String(map.get('captain'))] : [],
    }),
  };
}

const LIBRARIES = { yjs, automerge, loro };

/** Each author gets what they had seen before each of their edits. In the end, a reader gets everything. */
export function mergedBy(library: keyof typeof LIBRARIES, edits: readonly Edit[]): Merged {
  const updates = new Map<Edit, Uint8Array>();
  const authors = new Map<string, { readonly replica: BareReplica; readonly has: Set<Edit> }>();
  for (const edit of edits) {
    const { replica, has } = authors.get(edit.author.node) ?? {
      replica: LIBRARIES[library](clientIdOf(edit.author)),
      has: new Set<Edit>(),
    };
    authors.set(edit.author.node, { replica, has });
    for (const [other, update] of updates)
      if (hasSeenEdit(edit.seen, other) && !has.has(other) && has.add(other)) replica.receive(update);
    updates.set(edit, replica.edit(edit));
    has.add(edit);
  }
  const reader = LIBRARIES[library](1);
  for (const update of updates.values()) reader.receive(update);
  return reader.read();
}

/** By the authors' clocks, and then by their ids. */
export const latestOf = (edits: readonly Edit[]): Edit | undefined =>
  edits.toSorted((a, b) => a.wallClockMs - b.wallClockMs || (a.author.node < b.author.node ? -1 : 1)).at(-1);

/** Each write takes the latest list that its author has, adds to it, and saves it whole. The latest list stays. */
export function lastWriteWins(edits: readonly Edit[]): readonly Edit[] {
  const lists = new Map<Edit | undefined, readonly Edit[]>([[undefined, []]]);
  for (const edit of edits) {
    const read = latestOf(edits.filter((other) => other !== edit && hasSeenEdit(edit.seen, other)));
    lists.set(edit, [...lists.get(read)!, edit]);
  }
  return lists.get(latestOf(edits))!;
}
