import { describe, expect, test } from 'vitest';
import { DEFAULT_LEASE_MS, entryIn, type CreateOptions } from '#src/protocols/store/client.ts';
import type { KvOutcome, StoreOperation } from '#src/protocols/store/commands.ts';
import { MAX_CLIENTS, MAX_TREE_ENTRIES, Tree, type EntryView } from '#src/protocols/store/tree.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { StoreClass } from '../../../../support/simulated/store-class.ts';

const done = (value: string) => ({ ok: true, value });
const refused = (reason: string) => expect.objectContaining({ ok: false, reason }) as KvOutcome;

class TreeClass extends StoreClass {
  create(rank: number, path: string, options: CreateOptions = {}) {
    return this.ended(this.ask(rank, ({ tree }, onEnd) => tree.create(path, null, options, onEnd)));
  }

  remove(path: string, deep = false) {
    return this.ended(this.ask(2, ({ tree }, onEnd) => tree.remove(path, deep, onEnd)));
  }

  look(path: string): EntryView | null {
    return entryIn(this.ended(this.ask(3, ({ tree }, onEnd) => tree.look(path, onEnd)))!);
  }

  /** Counts this node's notifications about the path. */
  watch(rank: number, path: string): { count: number } {
    const told = { count: 0 };
    this.ask(rank, ({ tree }) => tree.watchOnce(path, () => void (told.count += 1)));
    this.runFor(200);
    return told;
  }
}

/** One client's writes to a tree of its own. */
function written(tree = new Tree()) {
  let number = 0;
  return {
    tree,
    write: (operation: StoreOperation, client = 'c') => tree.apply({ client, number: (number += 1), operation }),
    put: (path: string, value: Json) =>
      tree.apply({ client: 'c', number: (number += 1), operation: { kind: 'put', path, value } }),
  };
}

test('a place has a value, and places under it', () => {
  const room = new TreeClass();
  expect(room.create(1, '/a/b')).toEqual(refused('no-place'));
  expect(room.create(1, '/a')).toEqual(done('/a'));
  expect(room.create(2, '/a')).toEqual(refused('exists'));
  expect(room.create(2, '/a/b')).toEqual(done('/a/b'));
  expect(room.look('/a')).toMatchObject({ value: null, children: ['b'] });
  expect(room.remove('/a')).toEqual(refused('not-empty'));
  expect(room.remove('/a', true)).toEqual({ ok: true });
  expect([room.look('/a'), room.look('/a/b')]).toEqual([null, null]);
  for (const path of ['a', '/a/', '//', `/${'x'.repeat(129)}`])
    expect(room.create(1, path)).toEqual(refused('bad-path'));
});

test('PLACE-2 a number is higher than any before, also of what is gone', () => {
  const room = new TreeClass();
  room.create(0, '/queue');
  const next = (rank: number) => room.create(rank, '/queue/n-', { numbered: true });
  expect([next(1), next(2)]).toEqual([done('/queue/n-0000000000'), done('/queue/n-0000000001')]);
  room.remove('/queue/n-0000000001');
  expect(next(3)).toEqual(done('/queue/n-0000000002'));
});

describe('PLACE-3 what is ephemeral ends', () => {
  test('with a node that is silent for three seconds, and not before', () => {
    const room = new TreeClass();
    const owner = (room.leader! + 1) % 5;
    room.create(owner, '/here', { ephemeral: true });
    room.create(owner, '/stays');
    expect(room.create(2, '/here/below')).toEqual(refused('no-place'));
    room.crash(owner);
    room.runFor(DEFAULT_LEASE_MS - 500);
    const names = () => room.of(room.leader!).kv.stateMachine.childrenOf('/');
    expect(names()).toEqual(['here', 'stays']);
    room.runFor(1_500);
    expect(names()).toEqual(['stays']);
  });

  test('with the incarnation that made it, if its node is back at once', () => {
    const room = new TreeClass();
    room.create(1, '/here', { ephemeral: true });
    room.crash(1);
    room.restart(1);
    room.runFor(2_000);
    expect(room.look('/')!.children).toEqual([]);
  });
});

test('PLACE-4 whoever watches a place hears of its next change, once, whoever leads by then', () => {
  const room = new TreeClass();
  room.create(0, '/lock');
  const [one, above] = [room.watch(1, '/lock'), room.watch(3, '/')];
  room.create(0, '/lock/x');
  room.runFor(200);
  expect([one.count, above.count]).toEqual([1, 0]);
  const leader = room.leader!;
  const [witness, writer] = [(leader + 1) % 5, (leader + 2) % 5];
  const late = room.watch(witness, '/lock');
  room.crash(leader);
  room.runFor(10_000);
  expect(late.count).toBe(0);
  room.create(writer, '/lock/y');
  room.runFor(10_000);
  expect(late.count).toBe(1);
});

test('KV-6 what has no room is refused and changes nothing, until something is deleted or made shorter', () => {
  const { tree, put } = written();
  for (let i = 1; i < MAX_TREE_ENTRIES; i++) put(`/kv/${i}`, 0);
  const { digest } = tree;
  expect(put('/kv/more', 0)).toEqual({ ok: false, reason: 'full' });
  expect([tree.get('/kv/more'), digest === tree.digest]).toEqual([null, false]);
  put('/kv/1', null);
  expect(put('/kv/more', 0)).toMatchObject({ ok: true });

  const large = written();
  const text = 'x'.repeat(4_000);
  const replies = Array.from({ length: 140 }, (_, i) => large.put(`/kv/${i}`, text).ok);
  const most = replies.indexOf(false);
  expect(most).toBeGreaterThan(120);
  expect(large.put('/kv/0', 'short').ok).toBe(true);
  expect(large.put(`/kv/${most}`, text).ok).toBe(true);
});

test('KV-3 a retried command gets the same answer, as long as its client is among the last 256', () => {
  const tree = new Tree();
  const create = (client: string, number: number) =>
    tree.apply({
      client,
      number,
      operation: { kind: 'create', path: '/n-', value: null, numbered: true, owner: null, leaseMs: 0 },
    });
  const first = create('c', 1);
  const copy = new Tree();
  copy.restore(tree.snapshot());
  expect([create('c', 1), copy.digest]).toEqual([first, tree.digest]);
  for (let i = 0; i < MAX_CLIENTS; i++) create(`other ${i}`, 1);
  expect(create('c', 1)).not.toEqual(first);
});

test('FENCE-2 a node that is declared dead changes nothing in the tree, but may look', () => {
  const room = new TreeClass();
  room.create(0, '/a');
  room.of(1).kv.isDeclaredDead = () => true;
  expect(room.create(1, '/b')).toEqual(refused('declared-dead'));
  expect(room.ended(room.ask(1, ({ tree }, onEnd) => tree.get('/a', onEnd)))).toEqual({ ok: true, value: null });
});
