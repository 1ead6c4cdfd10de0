import * as Automerge from '@automerge/automerge';
import { LoroDoc } from 'loro-crdt';
import * as Y from 'yjs';
import type { BoardAction, FieldKind } from '#src/protocols/merge/edit.ts';
import { INITIAL_AUTHOR, writerId, type MergeCase } from '#src/protocols/merge/comparison/merge-case.ts';
import { clientIdOf } from '#src/protocols/merge/yjs/yjs-engine.ts';

/**
 * A merge case, played with nothing but the library, as its manual shows. Only the replicas' ids come from our code,
 * because they break ties. Automerge only compares its ids, so any in the same order will do.
 */

/** After all writers. */
const READER = 9;

const idOf = (nth: number) => clientIdOf({ node: nth < 0 ? INITIAL_AUTHOR : writerId(nth), incarnation: 1 });

function bareYjs({ before, apart }: MergeCase, kind: FieldKind): unknown {
  const edited = (nth: number, edits: readonly BoardAction[], ...known: Y.Doc[]): Y.Doc => {
    const doc = new Y.Doc();
    doc.clientID = idOf(nth);
    for (const other of known) Y.applyUpdate(doc, Y.encodeStateAsUpdate(other));
    const [text, list, map] = [doc.getText('text'), doc.getArray<string>('list'), doc.getMap('map')];
    for (const edit of edits) {
      if (edit.do === 'type') text.insert(edit.position, edit.text);
      if (edit.do === 'erase') text.delete(edit.position, edit.count);
      if (edit.do === 'insert') list.insert(edit.position, [edit.item]);
      if (edit.do === 'drop') list.delete(edit.position);
      if (edit.do === 'move') {
        const item = list.get(edit.from);
        list.delete(edit.from);
        list.insert(edit.to, [item]);
      }
      if (edit.do === 'add') map.set(edit.item, true);
      if (edit.do === 'remove') map.delete(edit.item);
      if (edit.do === 'set') map.set('value', edit.value);
      if (edit.do === 'increment') map.set(`${doc.clientID}`, Number(map.get(`${doc.clientID}`) ?? 0) + edit.by);
    }
    return doc;
  };
  const base = edited(-1, before);
  const doc = edited(READER, [], ...Object.values(apart).map((edits, nth) => edited(nth, edits, base)));
  const map = doc.getMap('map');
  return {
    text: doc.getText('text').toString(),
    list: doc.getArray('list').toArray(),
    set: [...map.keys()].sort(),
    value: map.get('value'),
    counter: [...map.values()].reduce((sum: number, part) => sum + Number(part), 0),
  }[kind];
}

function bareAutomerge({ before, apart }: MergeCase, kind: FieldKind): unknown {
  // A plain string would be a text of its own, whose letters advance the Lamport clock that breaks ties.
  type Item = Automerge.ImmutableString;
  type Board = { text: string; list: Item[]; set: Record<string, true>; counter: Automerge.Counter; value?: unknown };
  const edited = (from: Automerge.Doc<Board>, edits: readonly BoardAction[]) =>
    edits.reduce(
      (doc, edit) =>
        Automerge.change(doc, (board) => {
          if (edit.do === 'type') Automerge.splice(board, ['text'], edit.position, 0, edit.text);
          if (edit.do === 'erase') Automerge.splice(board, ['text'], edit.position, edit.count);
          if (edit.do === 'insert') board.list.splice(edit.position, 0, new Automerge.ImmutableString(edit.item));
          if (edit.do === 'drop') board.list.splice(edit.position, 1);
          if (edit.do === 'move') board.list.splice(edit.to, 0, ...board.list.splice(edit.from, 1));
          if (edit.do === 'add') board.set[edit.item] = true;
          if (edit.do === 'remove') delete board.set[edit.item];
          if (edit.do === 'set') board.value = edit.value;
          if (edit.do === 'increment') board.counter.increment(edit.by);
        }),
      from,
    );
  const base = edited(
    Automerge.from<Board>({ text: '', list: [], set: {}, counter: new Automerge.Counter() }, '00'),
    before,
  );
  const copies = Object.values(apart).map((edits, nth) => edited(Automerge.clone(base, `0${nth + 1}`), edits));
  const doc = copies.reduce((all, copy) => Automerge.merge(all, copy));
  const rivals = Automerge.getConflicts(doc, 'value');
  return {
    text: doc.text,
    list: doc.list.map(String),
    set: Object.keys(doc.set).sort(),
    value: rivals ? Object.values(rivals).sort() : doc.value,
    counter: doc.counter.value,
  }[kind];
}

function bareLoro({ before, apart }: MergeCase, kind: FieldKind): unknown {
  const edited = (nth: number, edits: readonly BoardAction[], ...known: LoroDoc[]): LoroDoc => {
    const doc = new LoroDoc();
    doc.setPeerId(idOf(nth));
    for (const other of known) doc.import(other.export({ mode: 'update' }));
    const [text, list, map] = [doc.getText('text'), doc.getMovableList('list'), doc.getMap('map')];
    for (const edit of edits) {
      if (edit.do === 'type') text.insert(edit.position, edit.text);
      if (edit.do === 'erase') text.delete(edit.position, edit.count);
      if (edit.do === 'insert') list.insert(edit.position, edit.item);
      if (edit.do === 'drop') list.delete(edit.position, 1);
      if (edit.do === 'move') list.move(edit.from, edit.to);
      if (edit.do === 'add') map.set(edit.item, true);
      if (edit.do === 'remove') map.delete(edit.item);
      if (edit.do === 'set') map.set('value', edit.value);
      if (edit.do === 'increment') doc.getCounter('counter').increment(edit.by);
      doc.commit();
    }
    return doc;
  };
  const base = edited(-1, before);
  const doc = edited(READER, [], ...Object.values(apart).map((edits, nth) => edited(nth, edits, base)));
  return {
    text: doc.getText('text').toString(),
    list: doc.getMovableList('list').toArray(),
    set: doc.getMap('map').keys().sort(),
    value: doc.getMap('map').get('value'),
    counter: doc.getCounter('counter').value,
  }[kind];
}

export const BARE = { yjs: bareYjs, automerge: bareAutomerge, loro: bareLoro };
