import * as automerge from '@automerge/automerge';
import { describe, expect, test } from 'vitest';
import * as Y from 'yjs';
import { ORDER_SLIDE, SURPRISES_SLIDE, TOMBSTONE_PANEL } from '#src/course/class-labs/crdt-slides.ts';
import type { Panel, Thing } from '#src/room/slides/slide.ts';
import { textOf } from '#src/room/slides/words.ts';

/** Plays the made-up cases of ‘One list, two sides’ in the real libraries. */

interface Replica {
  insert(index: number, thing: string): void;
  remove(index: number): void;
  setDay(day: string): void;
  list(): string[];
  day(): string | undefined;
  save(): Uint8Array;
  merge(saved: Uint8Array): void;
}

/** A replica's id is its letter's code, so ids sort as they do on the slides. */
function yjsReplica(letter: string): Replica {
  const doc = new Y.Doc();
  doc.clientID = letter.charCodeAt(0);
  const [list, map] = [doc.getArray<string>('list'), doc.getMap<string>('map')];
  return {
    insert: (index, thing) => list.insert(index, [thing]),
    remove: (index) => list.delete(index),
    setDay: (day) => map.set('day', day),
    list: () => list.toArray(),
    day: () => map.get('day'),
    save: () => Y.encodeStateAsUpdate(doc),
    merge: (saved) => Y.applyUpdate(doc, saved),
  };
}

type Trip = { list: string[]; day?: string };
const EMPTY_TRIP = automerge.save(automerge.from<Trip>({ list: [] }, '00'));

function automergeReplica(letter: string): Replica {
  let doc = automerge.load<Trip>(EMPTY_TRIP, letter.charCodeAt(0).toString(16));
  const change = (edit: (trip: Trip) => unknown) => void (doc = automerge.change(doc, (trip) => void edit(trip)));
  return {
    insert: (index, thing) => change(({ list }) => list.splice(index, 0, thing)),
    remove: (index) => change(({ list }) => list.splice(index, 1)),
    setDay: (day) => change((trip) => (trip.day = day)),
    list: () => [...doc.list],
    day: () => doc.day,
    save: () => automerge.save(doc),
    merge: (saved) => void (doc = automerge.loadIncremental(doc, saved)),
  };
}

/** Both sides begin with the things that A has added. */
function partitioned(replicaOf: (letter: string) => Replica, ...things: string[]) {
  const [author, blue, pink] = [replicaOf('A'), replicaOf('B'), replicaOf('P')];
  for (const [index, thing] of things.entries()) author.insert(index, thing);
  for (const side of [blue, pink]) side.merge(author.save());
  function heal(): void {
    blue.merge(pink.save());
    pink.merge(blue.save());
  }
  return { blue, pink, heal };
}

/** The things that aren't struck out, without their ids and neighbours. */
const wordsOf = (things: readonly Thing[]) =>
  things.flatMap(({ text = [], isGone }) => (isGone ? [] : textOf(text, String).replace(/^\w\d |, after.*/g, '')));
const listsIn = ({ picture }: Panel) =>
  picture.kind === 'lists' ? picture.lists.map(({ things }) => wordsOf(things)) : [];

describe.for([
  { name: 'Yjs', replicaOf: yjsReplica, order: listsIn(ORDER_SLIDE.panels[1]!)[0] },
  // It sorts the other way round, which is why the slide's title names Yjs.
  { name: 'Automerge', replicaOf: automergeReplica, order: ['tent', 'rope', 'map'] },
])('in $name', ({ replicaOf, order }) => {
  test('the ids order two things with the same neighbour, whichever a replica had first', () => {
    const { blue, pink, heal } = partitioned(replicaOf, 'tent');
    blue.insert(1, 'map');
    pink.insert(1, 'rope');
    expect([blue.list(), pink.list()]).toEqual(listsIn(ORDER_SLIDE.panels[0]!));

    heal();

    expect([blue.list(), pink.list()]).toEqual([order, order]);
  });

  test('two moves of one thing make a duplicate', () => {
    const { blue, pink, heal } = partitioned(replicaOf, 'tent', 'tea');
    for (const side of [blue, pink]) {
      side.remove(1);
      side.insert(0, 'tea');
    }
    const apart = [blue.list(), pink.list()];

    heal();

    expect([...apart, blue.list()]).toEqual(listsIn(SURPRISES_SLIDE.panels[0]!));
    expect(pink.list()).toEqual(blue.list());
  });

  test('one key keeps one of two values', () => {
    const { blue, pink, heal } = partitioned(replicaOf);
    blue.setDay('Friday');
    pink.setDay('Sunday');

    heal();

    const { picture } = SURPRISES_SLIDE.panels[1]!;
    const [shown] = picture.kind === 'places' ? picture.places.flat().flatMap(({ things }) => wordsOf(things)) : [];
    expect([blue.day(), pink.day()]).toEqual([shown, shown]);
  });

  test('a deleted thing still gives its neighbours their place', () => {
    const { blue, pink, heal } = partitioned(replicaOf, 'tent');
    blue.insert(1, 'map');
    blue.remove(0);
    pink.insert(1, 'rope');

    heal();

    expect(blue.list()).toEqual(order!.slice(1));
    expect(blue.list().toSorted()).toEqual(listsIn(TOMBSTONE_PANEL)[0]);
  });

  test('tombstones pile up, although the list is empty', () => {
    const replica = replicaOf('A');
    const sizes = ['B', 'C', 'D'].map((letter) => {
      const other = replicaOf(letter);
      other.insert(0, 'tent');
      other.remove(0);
      replica.merge(other.save());
      return replica.save().length;
    });

    expect(replica.list()).toEqual([]);
    expect(sizes[1]).toBeGreaterThan(sizes[0]!);
    expect(sizes[2]).toBeGreaterThan(sizes[1]!);
  });
});
