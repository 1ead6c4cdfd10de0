import * as automerge from '@automerge/automerge';
import * as Y from 'yjs';
import type { LoggedEdit } from '#src/protocols/board/log.ts';
import type { Edit } from '#src/protocols/merge/edit.ts';

/**
 * What the live class's list must be after a log of honest edits. It uses the bare libraries, and none of the product's
 * code. A thing's id is its name if it's shared, and otherwise its owner's id.
 */

const SHARED = ['pizza', 'guitar', 'umbrella'];

export interface ExpectedList {
  readonly things: readonly string[];
  /** For each of `things`. */
  readonly marks: readonly string[];
  /** Sorted. */
  readonly missing: readonly string[];
  readonly storedBytes?: number;
}

function moveOf({ action, author }: Edit) {
  const item = 'item' in action ? action.item : '';
  if (SHARED.includes(item)) return { kind: 'front', thing: item };
  return { kind: action.do === 'remove' ? 'off' : 'on', thing: author.node as string };
}

export const hasSeen = (edit: Edit, other: Edit): boolean =>
  (edit.seen.get(`${other.author.node}/${other.author.incarnation}` as never) ?? 0) >= other.number;

/** Each author has read the list with the highest timestamp that they had seen, and has written it back changed. */
export function writesOf(records: readonly LoggedEdit[]) {
  const writes: { readonly edit: Edit; readonly things: string[] }[] = [];
  const rank = ({ wallClockMs, author }: Edit) => `${wallClockMs.toFixed(6).padStart(25, '0')} ${author.node}`;
  for (const { edit } of records) {
    const { kind, thing } = moveOf(edit);
    const read = writes.findLast((write) => hasSeen(edit, write.edit))?.things ?? SHARED;
    const things = read.filter((each) => each !== thing);
    if (kind === 'on') things.push(thing);
    if (kind === 'front') things.unshift(thing);
    const next = writes.findLastIndex((write) => rank(write.edit) <= rank(edit)) + 1;
    writes.splice(next, 0, { edit, things });
  }
  return writes;
}

type Updates = Pick<LoggedEdit, 'effects'>;

const updatesOf = (records: readonly Updates[], name: string) =>
  records.flatMap(({ effects }) => effects.find(({ engine }) => engine === name)?.operation ?? []);

export function bareYjs(records: readonly Updates[]): Y.Doc {
  const doc = new Y.Doc();
  doc.clientID = 1;
  doc.getArray('things').push(SHARED);
  for (const update of updatesOf(records, 'yjs')) Y.applyUpdate(doc, update);
  return doc;
}

export function bareAutomerge(records: readonly Updates[]) {
  const empty = automerge.init<{ things: automerge.ImmutableString[] }>({ actor: '00' });
  const first = automerge.change(empty, { time: 0 }, (doc) => {
    doc.things = SHARED.map((thing) => new automerge.ImmutableString(thing));
  });
  return automerge.applyChanges(first, updatesOf(records, 'automerge'))[0];
}

export function expectedLists(records: readonly LoggedEdit[]): Record<'lww' | 'yjs' | 'automerge', ExpectedList> {
  const meant = new Set(SHARED);
  for (const { kind, thing } of records.map(({ edit }) => moveOf(edit)))
    meant[kind === 'off' ? 'delete' : 'add'](thing);
  const judged = (things: readonly string[]): ExpectedList => ({
    things,
    marks: things.map((thing, index) =>
      things.indexOf(thing) < index ? 'duplicate' : meant.has(thing) ? 'right' : 'back',
    ),
    missing: [...meant].filter((thing) => !things.includes(thing)).sort(),
  });
  const [yjs, doc] = [bareYjs(records), bareAutomerge(records)];
  const lists = {
    lww: judged(writesOf(records).at(-1)?.things ?? SHARED),
    yjs: { ...judged(yjs.getArray<string>('things').toArray()), storedBytes: Y.encodeStateAsUpdate(yjs).length },
    automerge: { ...judged(doc.things.map(String)), storedBytes: automerge.save(doc).length },
  };
  automerge.free(doc);
  return lists;
}
