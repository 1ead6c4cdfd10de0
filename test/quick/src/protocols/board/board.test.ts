import * as v from 'valibot';
import { runToEnd } from '#client/platform/time/slices.ts';
import { describe, expect, test, vi } from 'vitest';
import { boardProtocolOf, type Board } from '#src/protocols/board/board.ts';
import { CrdtEngine } from '#src/protocols/merge/crdt/crdt-engine.ts';
import { encodeEdit, type WireEdit } from '#src/protocols/board/messages.ts';
import { gossipSchema, type WireMessage, type WireMessageOf } from '#src/protocols/gossip/messages.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import { MAX_REPLICAS, MAX_WRITING_INCARNATION, type Replica } from '#src/node/replica.ts';
import { BoardStorage } from '#src/protocols/board/storage.ts';
import { MAX_BYTES_FOR_OWN_EDITS, MAX_BOARD_BYTES, MAX_CONTENT_BYTES } from '#src/protocols/board/capacity.ts';
import { LastWriteWins } from '#src/protocols/merge/last-write-wins.ts';
import { SEND_WINDOW_MS } from '#src/protocols/gossip/tuning/send-window.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import type { ProtocolDisk } from '#src/node/runtime/host.ts';
import { MAX_STORED_BYTES, StableStore } from '#src/node/runtime/outbox.ts';
import { encodeBody } from '#src/node/wire/frame.ts';
import { MAX_FRAME_BYTES } from '#src/node/wire/lane.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { signedBatches } from '../../../../support/merge/signed-batches.ts';
import { add, erase, set } from '../../../../support/merge/actions.ts';
import {
  annotationsOf,
  at,
  DELAY_MS,
  eventsOf,
  idOf,
  indexesOf,
  line,
  link,
  type OrderedOptions,
  reload,
  sendsOf,
  step,
  stepAll,
} from '../../../../support/simulated/clusters.ts';
import { type BoardCluster, boardCluster, write } from '../../../../support/simulated/board-cluster.ts';
import { hostOf } from '../../../../support/simulated/hosts.ts';

const LWW: EngineFactory = (world) => new LastWriteWins('lww', world);
const CRDT: EngineFactory = () => new CrdtEngine();

/** Boards without links. Tests open them. */
const unlinked = (nodes = 2, engines: readonly EngineFactory[] = [LWW, CRDT], options?: OrderedOptions<Board>) =>
  boardCluster(nodes, engines, { links: [], maxWriteMs: 20, ...options });

/** Boards whose engines differ. */
const mixed = (enginesOf: (index: number) => EngineFactory[]) =>
  unlinked(3, [], { protocols: (node, _incarnation, index) => node.add(boardProtocolOf(enginesOf(index))) });

/** The items of the set that all tests use. */
const itemsAt = (cluster: BoardCluster, index: number, engine: 'lww' | 'crdt' = 'crdt') =>
  at(cluster, index).engine(engine)!.engine.value().set.get('k') ?? [];

const sentCount = (cluster: BoardCluster, kind: string) => sendsOf(cluster).filter((sent) => sent.kind === kind).length;

describe('an edit', () => {
  test('shows at once at its author, and soon at all others, over a chain of links', () => {
    const cluster = unlinked(3);
    link(cluster, ...line(3));
    const { edit, at: madeAt } = at(cluster, 0).edit(add('a'));
    expect([edit, madeAt]).toEqual([`${idOf(cluster, 0)}/1/1`, cluster.members[0]!.wallClock.now()]);
    expect(itemsAt(cluster, 0)).toEqual(['a']);
    cluster.time.runFor(150);
    expect([itemsAt(cluster, 1), itemsAt(cluster, 2)]).toEqual([['a'], ['a']]);
  });

  test.each(['ab', 'abcdefghij'])('of %s the first leaves at once, the rest together', (word) => {
    const cluster = unlinked(2, [CRDT], { maxWriteMs: 0 });
    link(cluster, [0, 1]);
    cluster.time.runFor(1_000);
    const letters = [...word];
    for (const letter of letters) {
      at(cluster, 0).edit(add(letter));
      cluster.time.runFor(1);
    }
    cluster.time.runFor(12 - letters.length);
    expect([itemsAt(cluster, 1), sentCount(cluster, 'push')]).toEqual([['a'], 1]);
    cluster.time.runFor(SEND_WINDOW_MS + 10);
    expect([itemsAt(cluster, 1), sentCount(cluster, 'push')]).toEqual([letters, 2]);
  });

  test('nobody is told what they have told, though it goes together with others', () => {
    const cluster = unlinked(3, [CRDT], { maxWriteMs: 0 });
    link(cluster, ...line(3));
    cluster.time.runFor(1_000);
    for (const [index, item] of ['b', 'a', 'c'].entries()) at(cluster, index).edit(add(item));
    cluster.time.runFor(500);
    // The middle board sends its own edit to both others, and forwards each one's edit to the other.
    expect([sentCount(cluster, 'push'), annotationsOf(cluster, 'repaired').length]).toEqual([6, 0]);
    expect(indexesOf(cluster).map((index) => at(cluster, index).records.length)).toEqual([3, 3, 3]);
  });

  test.each<[string, unknown]>([
    ['an unknown action', { do: 'paint' }],
    ['null', null],
    ['an empty key', { ...set(1), key: '' }],
    ['a value that is no JSON', set(NaN)],
    ['half an increment', { do: 'increment', key: 'k', by: 0.5 }],
    ['an empty item', add('')],
    ['too long a text', { do: 'type', key: 'k', position: 0, text: 'x'.repeat(1_001) }],
    ['a position before the first', erase(-1, 1)],
    ['too long an erasure', erase(0, 4_001)],
  ])('that is none is refused with a sentence, and nothing happens: %s', (_, action) => {
    const board = at(unlinked(1), 0);
    expect(() => board.edit(action)).toThrowErrorMatchingSnapshot();
    expect([board.records.length, board.storage.bytes]).toEqual([0, 0]);
  });

  test('has to have room: a full board says what there is too much of', () => {
    const board = at(unlinked(1, [LWW]), 0);
    const fill = () => {
      for (let i = 0; i < MAX_CONTENT_BYTES / 500; i++)
        board.edit({ do: 'set', key: `k${i}`, value: 'x'.repeat(1_000) });
    };
    expect(fill).toThrowErrorMatchingInlineSnapshot(
      `[EditRefused: There is no more room on this board: it shows 128 KiB (by lww). Take something away first.]`,
    );
    board.edit(erase(0, 1));
    const full = vi.spyOn(BoardStorage.prototype, 'bytes', 'get').mockReturnValue(MAX_BYTES_FOR_OWN_EDITS);
    expect(() => board.edit(erase(0, 1))).toThrowErrorMatchingInlineSnapshot(
      `[EditRefused: This board is full: its edits take 24 MiB, and each tab keeps them all to count what was lost. Ask your teacher for a new board.]`,
    );
    full.mockRestore();
  });

  test('BOARD-3 is acknowledged when it is durable, and then survives a crash that leaves the disk', () => {
    const cluster = unlinked(2, [CRDT], { maxWriteMs: 1_000 });
    const acknowledged: string[] = [];
    const edits = ['a', 'b', 'c'].map((item) => at(cluster, 0).edit(add(item), (id) => acknowledged.push(id)));
    expect(acknowledged).toEqual([]);
    cluster.time.runFor(1_000);
    expect(acknowledged).toEqual(edits.map(({ edit }) => edit));
    link(cluster, [0, 1]);
    cluster.time.runFor(5_000);
    // Edits that it received are also on its disk, even if their authors are gone for good.
    for (const index of [0, 1]) {
      for (const each of [0, 1]) cluster.members[each]!.crash();
      reload(cluster, index);
      expect(itemsAt(cluster, index)).toEqual(['a', 'b', 'c']);
      expect(at(cluster, index).seen).toEqual(new Map([[`${idOf(cluster, 0)}/1`, 3]]));
    }
    expect(at(cluster, 1).edit(add('d')).edit).toBe(`${idOf(cluster, 1)}/2/1`);
  });

  test('BOARD-3 a long board comes back in steps, takes no edit meanwhile, and then gets what it has missed', () => {
    const cluster = unlinked(2, [CRDT]);
    link(cluster, [0, 1]);
    write(cluster, 0, ...Array.from({ length: 1_200 }, (_, nth) => add(`${nth}`)));
    cluster.time.runFor(5_000);
    cluster.members[1]!.crash();
    write(cluster, 0, add('missed'));
    cluster.restart(1, /* keepDisk */ true);
    expect(at(cluster, 1).records.length).toBeLessThan(1_200);
    expect(() => at(cluster, 1).edit(add('early'))).toThrow('still reading its disk');
    link(cluster, [0, 1]);
    cluster.time.runFor(5_000);
    expect([at(cluster, 1).isLoading, itemsAt(cluster, 1)]).toEqual([false, itemsAt(cluster, 0)]);
  });

  test('costs its receiver no write of its own', () => {
    const cluster = unlinked(2, [CRDT], { maxWriteMs: 0 });
    link(cluster, [0, 1]);
    cluster.time.runFor(1_000);
    const writes = () => eventsOf(cluster, 1).filter(({ type }) => type === 'store').length;
    const before = writes();
    for (let nth = 0; nth < 40; nth++) {
      at(cluster, 0).edit(add(`${nth}`));
      cluster.time.runFor(50);
    }
    expect(itemsAt(cluster, 1)).toHaveLength(40);
    expect(writes() - before).toBeLessThanOrEqual(8);
  });

  test('is stored together with the edits of others that it builds on', () => {
    const cluster = unlinked(2, [CRDT], { maxWriteMs: 0 });
    link(cluster, [0, 1]);
    cluster.time.runFor(500);
    at(cluster, 0).edit(add('question'));
    cluster.time.runFor(50);
    at(cluster, 1).edit(add('reply'));
    cluster.time.runFor(1);
    for (const index of indexesOf(cluster)) cluster.members[index]!.crash();
    reload(cluster, 1);
    expect(itemsAt(cluster, 1)).toEqual(['question', 'reply']);
  });

  test('BOARD-4 is back from the others after the disk is lost', () => {
    const cluster = unlinked(2);
    link(cluster, [0, 1]);
    at(cluster, 0).edit(add('a'));
    cluster.time.runFor(1_000);
    reload(cluster, 0, false);
    expect(itemsAt(cluster, 0)).toEqual([]);
    cluster.time.runFor(1_000);
    // It treats its earlier incarnation as another author.
    at(cluster, 0).edit(add('b'));
    cluster.time.runFor(1_000);
    expect([itemsAt(cluster, 0), itemsAt(cluster, 1)]).toEqual(Array(2).fill(['a', 'b']));
  });
});

describe('what was missed', () => {
  test('is found by comparing, both ways, and passed on; between equals only digests are sent', () => {
    const cluster = unlinked(4);
    link(cluster, [0, 1], [2, 3]);
    for (const index of [0, 3]) at(cluster, index).edit(add(`${index}`));
    cluster.time.runFor(2_000);
    link(cluster, [1, 2]);
    cluster.time.runFor(3_000);
    expect(indexesOf(cluster).map((index) => itemsAt(cluster, index))).toEqual(Array(4).fill(['0', '3']));
    expect(at(cluster, 0).ledger()).toEqual(at(cluster, 3).ledger());
    const [repairs, digests] = [sentCount(cluster, 'repair'), sentCount(cluster, 'digest')];
    cluster.time.runFor(10_000);
    expect(sentCount(cluster, 'repair')).toBe(repairs);
    expect(sentCount(cluster, 'digest') - digests).toBeLessThanOrEqual(40);
  });

  test('comes in parts that fit into a frame, and on until there is no more', () => {
    const cluster = unlinked(2, [LWW]);
    for (let i = 0; i < 300; i++) at(cluster, 0).edit(set(`${i}`.padEnd(1_000, 'x')));
    link(cluster, [0, 1]);
    cluster.time.runFor(5_000);
    // More than fits into one reply.
    expect(at(cluster, 1).records.length).toBe(300);
    expect(sentCount(cluster, 'repair')).toBeGreaterThan(3);
  });

  test('whoever compares is told first what waits to be told', () => {
    const cluster = unlinked(2, [CRDT], { maxWriteMs: 0 });
    link(cluster, [0, 1]);
    cluster.time.runFor(1_000);
    for (const item of ['a', 'b']) at(cluster, 0).edit(add(item));
    const digest = { type: 'digest' as const, chains: [], forked: [], isReply: true };
    step(cluster, 0, (board) => board.receive(idOf(cluster, 1), digest));
    cluster.time.runFor(SEND_WINDOW_MS - 1);
    expect([at(cluster, 1).records.length, annotationsOf(cluster, 'repaired').length]).toEqual([2, 0]);
  });

  test('what has come meanwhile is not kept again, and nobody hears of a change', () => {
    const cluster = unlinked();
    let changes = 0;
    const forget = at(cluster, 1).onChange(() => (changes += 1));
    const told: WireMessage[] = [];
    const receive = at(cluster, 1).receive.bind(at(cluster, 1));
    at(cluster, 1).receive = (from, message) => {
      told.push(message);
      receive(from, message);
    };
    link(cluster, [0, 1]);
    at(cluster, 0).edit(add('a'));
    cluster.time.runFor(1_000);
    const storedBytes = at(cluster, 1).storage.bytes;
    expect(changes).toBe(1);
    for (const message of told) step(cluster, 1, () => receive(idOf(cluster, 0), message));
    expect([at(cluster, 1).storage.bytes, changes]).toEqual([storedBytes, 1]);
    forget();
    at(cluster, 1).edit(add('b'));
    expect(changes).toBe(1);
  });

  test('nobody is told what they have said that they have', () => {
    const cluster = unlinked(2, [CRDT], { maxWriteMs: 0 });
    link(cluster, [0, 1]);
    cluster.time.runFor(1_000);
    const told = (has: number) => {
      const before = sentCount(cluster, 'push');
      const chains: WireMessageOf<'digest'>['chains'] = [[idOf(cluster, 0), 1, has, new Uint8Array()]];
      step(cluster, 0, (board) => {
        board.receive(idOf(cluster, 1), { type: 'digest', chains, forked: [], isReply: true });
        board.edit(add('a'));
      });
      cluster.time.runFor(500);
      return sentCount(cluster, 'push') - before;
    };
    expect([told(0), told(1), told(3)]).toEqual([1, 1, 0]);
  });

  test('GOSSIP-4 no edit counts as seen before those that its author had seen, its own and others’', () => {
    const cluster = unlinked(3, [CRDT], { maxWriteMs: 0 });
    link(cluster, [0, 1]);
    at(cluster, 0).edit(add('question'));
    cluster.time.runFor(1_000);
    link(cluster, [1, 2]);
    at(cluster, 1).edit(add('answer'));
    // The push has arrived by then, but no repair.
    cluster.time.runFor(1.5 * DELAY_MS);
    expect([at(cluster, 2).records.length, at(cluster, 2).seen.size]).toEqual([0, 0]);
    cluster.time.runFor(1_000);
    expect(at(cluster, 2).seen).toEqual(at(cluster, 1).seen);
  });
});

describe('authors', () => {
  const editOf = (author: Replica, number: number, item: string): WireEdit => {
    const effects = [{ engine: 'crdt' as const, operation: encodeBody({}), wasVisible: true, removedSpans: [] }];
    return { ...author, number, causes: [], wallClockMs: 0, action: add(item), effects };
  };

  /** Three linked boards, and a fourth node that says whatever the test wants, and can only sign in its own name. */
  function withLiar(engines: readonly EngineFactory[] = [LWW, CRDT]) {
    const cluster = unlinked(4, engines);
    cluster.members[3]!.crash();
    link(cluster, ...line(3));
    const liar = { node: idOf(cluster, 3), incarnation: 1 };
    const say = (to: number, message: WireMessage) => step(cluster, to, (board) => board.receive(liar.node, message));
    const tell = (to: number, ...edits: WireEdit[][]) =>
      say(to, { type: 'push', batches: signedBatches(edits, liar.node) });
    const everybodysItems = () => [0, 1, 2].map((index) => itemsAt(cluster, index).join());
    return { cluster, liar, say, tell, everybodysItems };
  }

  test('GOSSIP-5 an edit in another’s name is refused, and doesn’t displace the real one', () => {
    const { cluster, tell, everybodysItems } = withLiar();
    tell(1, [editOf({ node: idOf(cluster, 0), incarnation: 1 }, 1, 'forged')]);
    at(cluster, 0).edit(add('real'));
    cluster.time.runFor(3_000);
    expect(everybodysItems()).toEqual(['real', 'real', 'real']);
    expect(annotationsOf(cluster, 'refused')).toMatchObject([{ detail: { what: 'signature' } }]);
  });

  test('GOSSIP-7 an early batch is verified once, on arrival, and a false one ends its message', () => {
    const { cluster, liar, say } = withLiar();
    const checks = vi.spyOn(hostOf(at(cluster, 1)), 'hasSigned');
    const answer = { ...editOf(liar, 1, 'answer'), causes: [{ node: idOf(cluster, 0), incarnation: 1, count: 1 }] };
    const [signed, forged] = [liar.node, idOf(cluster, 2)].map((signer) => signedBatches([[answer]], signer)[0]!);
    say(1, { type: 'push', batches: [signed!, signed!, forged!, forged!] });
    expect(checks.mock.results.map(({ value }) => value)).toEqual([true, false]);
    expect(eventsOf(cluster).filter(({ type }) => type === 'drop')).toMatchObject([
      { peer: liar.node, reason: 'signature' },
    ]);
    at(cluster, 0).edit(add('question'));
    cluster.time.runFor(150);
    expect([itemsAt(cluster, 1).length, checks.mock.calls.length]).toEqual([2, 3]);
  });

  test('GOSSIP-5 a node that passes a batch on can’t change it', () => {
    const { cluster, say } = withLiar();
    const author = { node: idOf(cluster, 0), incarnation: 1 };
    const [batch] = signedBatches([[editOf(author, 1, 'real')]]);
    say(1, { type: 'push', batches: [{ ...batch!, edits: [encodeEdit(editOf(author, 1, 'changed'))] }] });
    expect(itemsAt(cluster, 1)).toEqual([]);
    say(1, { type: 'push', batches: [batch!] });
    expect(itemsAt(cluster, 1)).toEqual(['real']);
  });

  test('GOSSIP-5 edits that a crash left unsigned are signed by the next incarnation', () => {
    const cluster = unlinked(2, [CRDT], { maxWriteMs: 0 });
    for (const item of ['a', 'b']) at(cluster, 0).edit(add(item));
    cluster.time.runFor(1);
    reload(cluster, 0);
    link(cluster, [0, 1]);
    cluster.time.runFor(2_000);
    expect(itemsAt(cluster, 1)).toEqual(['a', 'b']);
  });

  test.each([
    ['one edit each', [['left']], [['right']]],
    ['one branch is longer', [['left']], [['right'], ['more']]],
    ['the same edits, cut into other runs', [['one', 'two']], [['one'], ['two']]],
  ])('GOSSIP-6 an author that tells two boards different edits loses all of them: %s', (_how, ...branches) => {
    const { cluster, liar, tell, everybodysItems } = withLiar([LWW, CRDT, (world) => new YjsEngine(world)]);
    at(cluster, 0).edit(add('before'));
    for (const [i, branch] of branches.entries()) {
      let number = 0;
      tell(2 * i, ...branch.map((items) => items.map((item) => editOf(liar, ++number, item))));
      at(cluster, 2 * i).edit(add(`on top ${i}`));
    }
    cluster.time.runFor(5_000);
    at(cluster, 0).edit(add('after'));
    reload(cluster, 1);
    cluster.time.runFor(5_000);
    const all = 'after,before,on top 0,on top 1';
    expect(everybodysItems()).toEqual([all, all, all]);
    for (const index of [0, 1, 2])
      expect(at(cluster, index).engine('yjs')!.engine.value().set.get('k')!.join()).toBe(all);
  });

  test('GOSSIP-8 a fork doesn’t refill a neighbour’s quota', () => {
    const { cluster, liar, say } = withLiar();
    at(cluster, 0).edit(add('a'));
    const sends = vi.spyOn(hostOf(at(cluster, 0)), 'send');
    for (let incarnation = 1; incarnation <= 30; incarnation++) {
      const heads = ['left', 'right'].flatMap((item) => signedBatches([[editOf({ ...liar, incarnation }, 1, item)]]));
      say(0, { type: 'evidence', heads });
      say(0, { type: 'digest', chains: [], forked: [], isReply: true });
    }
    expect(annotationsOf(cluster, 'forked')).toHaveLength(30);
    expect(sends.mock.calls.filter(([, { type }]) => type === 'repair').length).toBeLessThan(10);
  });

  test('GOSSIP-6 nobody can make an honest author look as if it had forked', () => {
    const { cluster, liar, say, everybodysItems } = withLiar();
    at(cluster, 0).edit(add('real'));
    cluster.time.runFor(1_000);
    const [forged] = signedBatches([[editOf({ node: idOf(cluster, 0), incarnation: 1 }, 1, 'forged')]], liar.node);
    say(1, { type: 'evidence', heads: [forged!, { ...forged!, last: 2 }] });
    cluster.time.runFor(3_000);
    expect(everybodysItems()).toEqual(['real', 'real', 'real']);
  });

  test('one node can’t fill the board with incarnations, and its last one is told why it can’t write', () => {
    const { cluster, liar, say, everybodysItems } = withLiar();
    for (let incarnation = 1; incarnation <= MAX_REPLICAS; incarnation++) {
      const message: WireMessage = {
        type: 'push',
        batches: signedBatches([[{ ...editOf({ ...liar, incarnation }, 1, 'x'), effects: [] }]]),
      };
      if (v.is(gossipSchema, message)) say(0, message);
    }
    cluster.time.runFor(3_000);
    at(cluster, 2).edit(add('real'));
    cluster.time.runFor(1_000);
    expect(everybodysItems()).toEqual(['real', 'real', 'real']);
    cluster.members[3]!.incarnation = MAX_WRITING_INCARNATION;
    reload(cluster, 3);
    expect(() => at(cluster, 3).edit(add('late'))).toThrowErrorMatchingInlineSnapshot(
      `[EditRefused: This node has started more than 100 times, so it can only read. Join in a new tab to write.]`,
    );
  });

  test('a node that only watches a team catches up with what it has missed', () => {
    const cluster = unlinked(3);
    for (const index of [0, 1]) at(cluster, index).team = [idOf(cluster, 0), idOf(cluster, 1)];
    link(cluster, [0, 1]);
    at(cluster, 0).edit(add('missed'));
    at(cluster, 2).edit(add('of the watcher'));
    cluster.time.runFor(1_000);
    link(cluster, [1, 2]);
    cluster.time.runFor(3_000);
    expect([itemsAt(cluster, 1), itemsAt(cluster, 2)]).toEqual([['missed'], ['missed', 'of the watcher']]);
  });
});

describe('engines', () => {
  test('one that a node lacks it keeps and passes on unread, also to one that comes later', () => {
    const cluster = mixed((index) => (index === 1 ? [LWW] : [LWW, CRDT]));
    link(cluster, [0, 1]);
    for (const index of [0, 1]) at(cluster, index).edit(add(`${index}`));
    cluster.time.runFor(1_000);
    cluster.members[0]!.crash();
    link(cluster, [1, 2]);
    cluster.time.runFor(1_000);
    expect([itemsAt(cluster, 2, 'lww'), itemsAt(cluster, 2, 'crdt')]).toEqual([['0', '1'], ['0']]);
    const visible = (index: number) =>
      Array.from(at(cluster, index).ledger(), ([name, { counts }]) => [name, counts.visible]);
    expect([visible(1), visible(2)]).toEqual([
      [['lww', 2]],
      [
        ['lww', 2],
        ['crdt', 1],
      ],
    ]);
  });

  test('bytes that are none of an engine are recorded, and change nothing in it', () => {
    const strange: EngineFactory = () => Object.assign(new CrdtEngine(), { apply: () => Uint8Array.of(1, 2, 3) });
    const cluster = mixed((index) => [LWW, index === 0 ? strange : CRDT]);
    link(cluster, ...line(3));
    at(cluster, 0).edit(add('a'));
    cluster.time.runFor(150);
    expect(annotationsOf(cluster, 'refused').map(({ detail }) => detail)).toMatchObject([
      { peer: idOf(cluster, 0), engine: 'crdt', what: 'operation' },
      { peer: idOf(cluster, 1), engine: 'crdt', what: 'operation' },
    ]);
    expect([itemsAt(cluster, 2, 'lww'), itemsAt(cluster, 2, 'crdt')]).toEqual([['a'], []]);
  });

  test('what they cost is counted, engine by engine', () => {
    const cluster = unlinked();
    link(cluster, [0, 1]);
    at(cluster, 0).edit(add('a'));
    cluster.time.runFor(3_000);
    const [author, other] = [0, 1].map((index) => at(cluster, index).engine('lww')!.costs);
    expect(author).toMatchObject({ edits: 1, receivedBytes: 0 });
    expect(author!.editBytes).toBeGreaterThan(20);
    expect(other).toMatchObject({ edits: 0, receivedBytes: author!.editBytes });
  });
});

describe('a new board', () => {
  function written(nodes: number): BoardCluster {
    const cluster = unlinked(nodes);
    link(cluster, ...line(nodes));
    write(cluster, 0, add('old'));
    cluster.time.runFor(500);
    return cluster;
  }

  test('BOARD-16 is empty, stays so over a restart, and takes nothing from a node that still has the old one', () => {
    const cluster = written(3);
    for (const index of [0, 1]) step(cluster, index, (board) => board.advanceToEdition(1));
    write(cluster, 0, add('new'));
    cluster.time.runFor(3_000);
    expect(indexesOf(cluster).map((index) => itemsAt(cluster, index))).toEqual([['new'], ['new'], ['old']]);
    reload(cluster, 1);
    step(cluster, 1, (board) => board.advanceToEdition(0));
    expect([at(cluster, 1).edition, itemsAt(cluster, 1)]).toEqual([1, ['new']]);
    step(cluster, 2, (board) => board.advanceToEdition(1));
    link(cluster, ...line(3));
    cluster.time.runFor(3_000);
    expect(itemsAt(cluster, 2)).toEqual(['new']);
  });

  test('GOSSIP-5 a batch of the old board neither gets onto the new one, nor proves that its author has forked', () => {
    const cluster = written(3);
    const { edit, effects } = at(cluster, 0).records[0]!;
    const { author, number, wallClockMs, action } = edit;
    const [old] = signedBatches([[{ ...author, number, causes: [], wallClockMs, action, effects: [...effects] }]]);
    stepAll(cluster, (board) => board.advanceToEdition(1));
    const say = (message: WireMessage) =>
      step(cluster, 1, (board) => board.receive(idOf(cluster, 2), { ...message, edition: 1 }));
    say({ type: 'push', batches: [old!] });
    expect(itemsAt(cluster, 1)).toEqual([]);
    write(cluster, 0, add('new'));
    cluster.time.runFor(500);
    say({ type: 'evidence', heads: [old!] });
    expect([itemsAt(cluster, 1), annotationsOf(cluster, 'forked')]).toEqual([['new'], []]);
  });
});

describe('the disk', () => {
  /** The same disk, for one incarnation after another. */
  function stores() {
    const disk = new StableStore(undefined);
    const store: ProtocolDisk = {
      get: (key) => disk.get(key),
      put: (key, value) => disk.put(key, value),
      delete: (key) => disk.delete(key),
      keys: () => disk.keys(''),
      whenDurable: () => false,
    };
    return { disk, open: () => new BoardStorage({ disk: store, after: () => () => {} }) };
  }

  test('BOARD-3 has room for a full board and one message more', () => {
    const inBase64 = 4 / 3;
    expect(inBase64 * (MAX_BOARD_BYTES + MAX_FRAME_BYTES)).toBeLessThan(MAX_STORED_BYTES);
  });

  test('BOARD-3 keeps edits in their order and in few entries, however often a tab is reloaded', () => {
    const { disk, open } = stores();
    const author = { node: testNodeId(0), incarnation: 1 };
    const edits = Array.from({ length: 600 }, (_, n): WireEdit => {
      return { ...author, number: n + 1, causes: [], wallClockMs: 0, action: add('a'), effects: [] };
    });
    for (let from = 0; from < edits.length; from += 100) {
      const board = open();
      expect(runToEnd(board.load()).unsigned).toEqual(
        edits.slice(0, from).map((edit) => ({ edit, bytes: encodeEdit(edit) })),
      );
      for (const edit of edits.slice(from, from + 100)) board.storeOwnEdit(encodeEdit(edit));
    }
    expect(disk.keys('').length).toBeLessThan(30);
  });
});
