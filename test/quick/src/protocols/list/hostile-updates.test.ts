import * as automerge from '@automerge/automerge';
import { describe, expect, test, vi } from 'vitest';
import * as Y from 'yjs';
import type { Replica } from '#src/node/replica.ts';
import { Random } from '#src/node/runtime/random.ts';
import { EditLog } from '#src/protocols/board/log.ts';
import type { WireEdit } from '#src/protocols/board/messages.ts';
import { AutomergeList } from '#src/protocols/list/automerge-list.ts';
import { actionOf, type Intent } from '#src/protocols/list/moves.ts';
import { SharedList } from '#src/protocols/list/shared-list.ts';
import { SHARED_THINGS } from '#src/protocols/list/things.ts';
import { YjsList } from '#src/protocols/list/yjs-list.ts';
import type { AutomergeLibrary } from '#src/protocols/merge/automerge/automerge-engine.ts';
import { clientIdOf } from '#src/protocols/merge/yjs/yjs-engine.ts';
import type { ListLibrary } from '#src/room/live/live-class.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';

/** LIST-1: what one student's console can send, in place of a library's honest update. */

type Forge = (update: Uint8Array) => Uint8Array | null;

/** A node without a network. */
class Phone {
  readonly self: Replica;
  readonly log = new EditLog();
  readonly list: SharedList;

  constructor(index: number, library: AutomergeLibrary = automerge) {
    this.self = { node: testNodeId(index), incarnation: 1 };
    this.list = new SharedList(this.log.records, this.self);
    this.list.useLibraries((name) => (self) => (name === 'yjs' ? new YjsList(self) : new AutomergeList(self, library)));
  }

  /** @param lie the move that the edit claims to be, and how each library's update is changed */
  move(intent: Intent, lie: { readonly claims?: Intent } & { readonly [Name in ListLibrary]?: Forge } = {}): WireEdit {
    const number = this.log.records.filter(({ edit }) => edit.author.node === this.self.node).length + 1;
    const edit = {
      author: this.self,
      number,
      seen: this.log.seen,
      wallClockMs: this.log.records.length,
      action: actionOf(intent),
    };
    const effects = this.list.write(edit).map((effect) => {
      const forge = lie[effect.engine as ListLibrary];
      return forge && effect.operation ? { ...effect, operation: forge(effect.operation) } : effect;
    });
    const action = actionOf(lie.claims ?? intent);
    const wire = {
      ...this.self,
      number,
      causes: this.log.causesOfNext(this.self),
      wallClockMs: edit.wallClockMs,
      action,
      effects,
    };
    this.receive(wire);
    return wire;
  }

  receive(...edits: readonly WireEdit[]): this {
    for (const edit of edits) this.log.append(edit);
    while (!this.list.catchUp());
    return this;
  }

  things(library: ListLibrary): readonly string[] {
    return this.list.library(library)!.things;
  }
}

const ON: Intent = { kind: 'on', name: 'cake' };
const OFF: Intent = { kind: 'off', name: 'cake' };
const PIZZA: Intent = { kind: 'front', name: 'pizza' };

/** Ada's thing is on the list, and both have it. */
function adaAndMallory() {
  const [ada, mallory] = [new Phone(0), new Phone(1)];
  const first = ada.move(ON);
  mallory.receive(first);
  return { ada, mallory, first, before: [...SHARED_THINGS, ada.self.node] };
}

type DecodedChange = ReturnType<typeof automerge.decodeChange>;
const changed =
  (change: (decoded: DecodedChange) => object): Forge =>
  (update) => {
    const { hash: _hash, ...decoded } = automerge.decodeChange(update);
    return automerge.encodeChange({ ...decoded, ...change(automerge.decodeChange(update)) });
  };

/** The update that a bare Yjs makes as Mallory, once it has Ada's. */
const bareYjs =
  (first: WireEdit, { self }: Phone, change: (things: Y.Array<unknown>, doc: Y.Doc) => void): Forge =>
  () => {
    const doc = new Y.Doc();
    doc.clientID = 1;
    doc.getArray('things').push([...SHARED_THINGS]);
    Y.applyUpdate(doc, first.effects[0]!.operation!);
    doc.clientID = clientIdOf(self);
    let update!: Uint8Array;
    doc.on('update', (bytes: Uint8Array) => (update = bytes));
    doc.transact(() => change(doc.getArray('things'), doc));
    return update;
  };

describe('Yjs ignores an update that', () => {
  const own = testNodeId(1);
  test.for<[string, Intent, (things: Y.Array<unknown>, doc: Y.Doc) => unknown]>([
    ['deletes a classmate’s thing', OFF, (things) => things.delete(3)],
    ['empties the list', ON, (things) => [things.delete(0, 4), things.push([own])]],
    ['deletes a shared thing, and inserts none', PIZZA, (things) => things.delete(0)],
    ['inserts a classmate’s thing', ON, (things) => things.push([testNodeId(0)])],
    ['inserts two things', ON, (things) => things.push([own, own])],
    ['inserts a thing that it takes off', OFF, (things) => things.push([own])],
    ['inserts a map', ON, (things) => things.push([new Y.Map()])],
    ['writes elsewhere', ON, (_, doc) => doc.getArray('other').push([own])],
    ['moves a thing to the middle', PIZZA, (things) => [things.delete(0), things.insert(2, ['pizza'])]],
  ])('%s', ([, claims, change]) => {
    const { ada, mallory, first, before } = adaAndMallory();
    ada.receive(mallory.move(ON, { claims, yjs: bareYjs(first, mallory, change) }));
    expect([ada.things('yjs'), ada.list.stoppedLibraries.size]).toEqual([before, 0]);
  });
});

describe('Automerge isn’t even given a change that', () => {
  const deleting = (elemId: string) => ({ action: 'del', obj: '1@00', elemId, pred: [elemId] });
  test.for<[string, (decoded: DecodedChange) => object]>([
    ['deletes a shared thing', ({ ops }) => ({ ops: [deleting('2@00'), ...ops] })],
    ['inserts another thing', ({ ops }) => ({ ops: [{ ...ops[0], value: 'pizza' }] })],
    ['inserts two things', ({ ops }) => ({ ops: [...ops, ...ops] })],
    ['follows an element that doesn’t exist', ({ ops }) => ({ ops: [{ ...ops[0], elemId: '3@ff' }] })],
    ['replaces the list', () => ({ ops: [{ action: 'makeList', obj: '_root', key: 'things', pred: ['1@00'] }] })],
    ['skips a number', () => ({ seq: 2 })],
    ['uses up the counter', () => ({ startOp: 2 ** 32 - 1 })],
    ['has no dependencies', () => ({ deps: [] })],
    ['depends on a change that never comes', ({ deps }) => ({ deps: [...deps, 'ab'.repeat(32)] })],
    ['is in another’s name', () => ({ actor: '00' })],
  ])('%s', ([, change]) => {
    const { mallory, first, before } = adaAndMallory();
    const applyChanges = vi.fn(automerge.applyChanges);
    const ben = new Phone(2, { ...automerge, applyChanges } as AutomergeLibrary).receive(first);
    ben.receive(mallory.move(ON, { automerge: changed(change) }));
    expect([ben.things('automerge'), applyChanges.mock.calls.length]).toEqual([before, 1]);
  });

  test('repeats the number of its author’s first', () => {
    const { mallory, first } = adaAndMallory();
    const applyChanges = vi.fn(automerge.applyChanges);
    const ben = new Phone(2, { ...automerge, applyChanges } as AutomergeLibrary).receive(first, mallory.move(ON));
    ben.receive(mallory.move(PIZZA, { automerge: changed(() => ({ seq: 1 })) }));
    expect([applyChanges.mock.calls.length, ben.list.stoppedLibraries.size]).toEqual([1, 0]);
  });
});

test('a change that unpacks to thousands of operations isn’t even decoded', () => {
  const { mallory, first } = adaAndMallory();
  const decodeChange = vi.fn(automerge.decodeChange);
  const ben = new Phone(2, { ...automerge, decodeChange }).receive(first);
  const padded = changed(({ ops }) => ({ ops: Array(5_000).fill(ops[0]), message: 'x'.repeat(5_000) }));
  ben.receive(mallory.move(ON, { automerge: padded }));
  expect(decodeChange).toHaveBeenCalledOnce();
});

test('nobody gets a second copy of their own onto the list', () => {
  const { ada, mallory, before } = adaAndMallory();
  const withoutDeletions = {
    yjs: (update: Uint8Array) => Uint8Array.from([...update.subarray(0, update.length - 9), 0]),
    automerge: changed(({ ops }) => ({ ops: ops.slice(-1) })),
  };
  const [honest, second] = [mallory.move(ON), mallory.move(ON, withoutDeletions)];
  expect(Y.decodeUpdate(second.effects[0]!.operation!)).toMatchObject({
    structs: { length: 1 },
    ds: { clients: { size: 0 } },
  });
  ada.receive(honest, second);
  for (const library of ['yjs', 'automerge'] as const)
    expect(ada.things(library)).toEqual([...before, mallory.self.node]);
});

test('an edit of the board that is no move changes no list', () => {
  const { ada, mallory, before } = adaAndMallory();
  const edit = mallory.move(PIZZA);
  ada.receive({ ...edit, action: { do: 'drop', key: 'things', position: 3 } });
  expect([ada.things('yjs'), ada.things('automerge'), ada.list.lww.thingsAt(ada.log.seen)]).toEqual([
    before,
    before,
    before,
  ]);
});

test.for(Array.from({ length: tries(10, 500) }, (_, seed) => seed))(
  'damaged updates stop no library, and leave all replicas alike, in any order (seed %i)',
  (seed) => {
    const random = new Random(seed);
    const { ada, mallory, first } = adaAndMallory();
    const damage: Forge = (update) =>
      random.next() < 0.7
        ? update
        : update.with(random.below(update.length), random.below(random.next() < 0.5 ? 4 : 256));
    const intents = [ON, OFF, PIZZA, { kind: 'front', name: 'guitar' }] as const;
    const movesOf = (phone: Phone, lie = {}) =>
      Array.from({ length: 6 }, () => phone.move(intents[random.below(4)]!, lie));
    const [honest, damaged] = [movesOf(ada), movesOf(mallory, { yjs: damage, automerge: damage })];
    const other = new Phone(2).receive(first, ...damaged, ...honest);
    ada.receive(...damaged);
    for (const library of ['yjs', 'automerge'] as const) {
      expect(other.things(library)).toEqual(ada.things(library));
      expect(ada.things(library)).toEqual(expect.arrayContaining([...SHARED_THINGS]));
    }
  },
);

test('GUARD-1 a library that throws is stopped, and the others go on', () => {
  const applyChanges = () => {
    throw new Error('out of memory');
  };
  const { first, before } = adaAndMallory();
  const { list, log } = new Phone(2, { ...automerge, applyChanges }).receive(first);
  expect([list.listAt('automerge', log.seen), list.library('yjs')!.things]).toEqual([null, before]);
});
