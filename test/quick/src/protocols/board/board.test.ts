import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test, vi } from 'vitest';
import { boardProtocolOf, MAX_CONTENT_BYTES, type Board } from '#src/protocols/board/board.ts';
import { CrdtEngine } from '#src/protocols/merge/crdt/crdt-engine.ts';
import {
  boardSchema,
  encodeEdit,
  type BoardMessage,
  type BoardMessageOf,
  type WireEdit,
} from '#src/protocols/board/messages.ts';
import type { MergeEngine } from '#src/protocols/merge/engine.ts';
import { OUR_ENGINES, type EngineFactory } from '#src/protocols/merge/engines.ts';
import { MAX_REPLICAS, MAX_WRITING_INCARNATION, type Replica } from '#src/protocols/merge/edit.ts';
import { EditStore, MAX_BYTES_FOR_OWN_EDITS, MAX_BOARD_BYTES } from '#src/protocols/board/log.ts';
import { LastWriteWins } from '#src/protocols/merge/last-write-wins.ts';
import { SEND_WINDOW_MS } from '#src/protocols/board/spreading.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import type { ProtocolDisk } from '#src/node/runtime/host.ts';
import { MAX_STORED_BYTES, StableStore } from '#src/node/runtime/outbox.ts';
import { Random } from '#src/node/runtime/random.ts';
import { encodeBody } from '#src/node/wire/frame.ts';
import { MAX_FRAME_BYTES } from '#src/node/wire/lane.ts';
import { anyAction, shown } from '../../../../support/merge/merge-session.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { RankedClass } from '../../../../support/simulated/ranked-class.ts';
import { signedBatches } from '../../../../support/merge/signed-batches.ts';
import { tries } from '../../../../support/tries.ts';
import { add, erase, set } from '../../../../support/merge/actions.ts';

const LWW: EngineFactory = (world) => new LastWriteWins('lww', world);
const CRDT: EngineFactory = () => new CrdtEngine();

/** Boards without links. Tests open them. */
class BoardClass extends RankedClass<Board> {
  constructor(nodes = 2, enginesOf = (_rank: number) => [LWW, CRDT], maxWriteMs = 20) {
    super({
      nodes,
      linked: false,
      maxWriteMs,
      ranking: (ids) => ids,
      protocols: (node, _incarnation, rank) => node.add(boardProtocolOf(enginesOf(rank))),
    });
  }

  board(rank: number): Board {
    return this.machine(rank).protocols;
  }

  /** The items of the set that all tests use. */
  items(rank: number, engine: 'lww' | 'crdt' = 'crdt'): readonly string[] {
    return this.board(rank).engine(engine)!.engine.value().set.get('k') ?? [];
  }

  chain(): void {
    for (const rank of this.ranks.slice(1)) this.link(rank - 1, rank);
  }

  told(kind: string): number {
    return this.events.filter((event) => event.type === 'send' && event.kind === kind).length;
  }
}

describe('an edit', () => {
  test('shows at once at its author, and soon at all others, over a chain of links', () => {
    const mesh = new BoardClass(3);
    mesh.chain();
    const { edit, at } = mesh.board(0).edit(add('a'));
    expect([edit, at]).toEqual([`${mesh.id(0)}/1/1`, mesh.machine(0).wallClock.now()]);
    expect(mesh.items(0)).toEqual(['a']);
    mesh.runFor(150);
    expect([mesh.items(1), mesh.items(2)]).toEqual([['a'], ['a']]);
  });

  test.each(['ab', 'abcdefghij'])('of %s the first leaves at once, the rest together', (word) => {
    const mesh = new BoardClass(2, () => [CRDT], 0);
    mesh.link(0, 1);
    mesh.runFor(1_000);
    const letters = [...word];
    for (const letter of letters) {
      mesh.board(0).edit(add(letter));
      mesh.runFor(1);
    }
    mesh.runFor(12 - letters.length);
    expect([mesh.items(1), mesh.told('tell')]).toEqual([['a'], 1]);
    mesh.runFor(SEND_WINDOW_MS + 10);
    expect([mesh.items(1), mesh.told('tell')]).toEqual([letters, 2]);
  });

  test('nobody is told what they have told, though it goes together with others', () => {
    const mesh = new BoardClass(3, () => [CRDT], 0);
    mesh.chain();
    mesh.runFor(1_000);
    for (const [rank, item] of ['b', 'a', 'c'].entries()) mesh.board(rank).edit(add(item));
    mesh.runFor(500);
    // The middle board sends its own edit to both others, and forwards each one's edit to the other.
    expect([mesh.told('tell'), mesh.annotations('repaired').length]).toEqual([6, 0]);
    expect(mesh.ranks.map((rank) => mesh.board(rank).records.length)).toEqual([3, 3, 3]);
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
  ])('BOARD-2 that is none is refused with a sentence, and nothing happens: %s', (_, action) => {
    const board = new BoardClass(1).board(0);
    expect(() => board.edit(action)).toThrowErrorMatchingSnapshot();
    expect([board.records.length, board['store'].bytes]).toEqual([0, 0]);
  });

  test('BOARD-2 has to have room: a full board says what there is too much of', () => {
    const board = new BoardClass(1, () => [LWW]).board(0);
    const fill = () => {
      for (let i = 0; i < MAX_CONTENT_BYTES / 500; i++)
        board.edit({ do: 'set', key: `k${i}`, value: 'x'.repeat(1_000) });
    };
    expect(fill).toThrowErrorMatchingInlineSnapshot(
      `[EditRefused: There is no more room on this board: it shows 128 KiB (by lww). Take something away first.]`,
    );
    board.edit(erase(0, 1));
    const full = vi.spyOn(EditStore.prototype, 'bytes', 'get').mockReturnValue(MAX_BYTES_FOR_OWN_EDITS);
    expect(() => board.edit(erase(0, 1))).toThrowErrorMatchingInlineSnapshot(
      `[EditRefused: This board is full: its edits take 24 MiB, and each tab keeps them all to count what was lost. Ask your teacher for a new board.]`,
    );
    full.mockRestore();
  });

  test('BOARD-3 is acknowledged when it is durable, and then survives a crash that leaves the disk', () => {
    const mesh = new BoardClass(2, () => [CRDT], 1_000);
    const acknowledged: string[] = [];
    const edits = ['a', 'b', 'c'].map((item) => mesh.board(0).edit(add(item), (id) => acknowledged.push(id)));
    expect(acknowledged).toEqual([]);
    mesh.runFor(1_000);
    expect(acknowledged).toEqual(edits.map(({ edit }) => edit));
    mesh.link(0, 1);
    mesh.runFor(5_000);
    // Edits that it received are also on its disk, even if their authors are gone for good.
    for (const rank of [0, 1]) {
      for (const each of [0, 1]) mesh.crash(each);
      mesh.restart(rank);
      expect(mesh.items(rank)).toEqual(['a', 'b', 'c']);
      expect(mesh.board(rank).seen).toEqual(new Map([[`${mesh.id(0)}/1`, 3]]));
    }
    expect(mesh.board(1).edit(add('d')).edit).toBe(`${mesh.id(1)}/2/1`);
  });

  test('BOARD-27 costs its receiver no write of its own', () => {
    const mesh = new BoardClass(2, () => [CRDT], 0);
    mesh.link(0, 1);
    mesh.runFor(1_000);
    const writes = () => mesh.events.filter(({ type, node }) => type === 'store' && node === mesh.id(1)).length;
    const before = writes();
    for (let nth = 0; nth < 40; nth++) {
      mesh.board(0).edit(add(`${nth}`));
      mesh.runFor(50);
    }
    expect(mesh.items(1)).toHaveLength(40);
    expect(writes() - before).toBeLessThanOrEqual(8);
  });

  test('BOARD-27 is stored together with the edits of others that it builds on', () => {
    const mesh = new BoardClass(2, () => [CRDT], 0);
    mesh.link(0, 1);
    mesh.runFor(500);
    mesh.board(0).edit(add('question'));
    mesh.runFor(50);
    mesh.board(1).edit(add('reply'));
    mesh.runFor(1);
    for (const rank of mesh.ranks) mesh.crash(rank);
    mesh.restart(1);
    expect(mesh.items(1)).toEqual(['question', 'reply']);
  });

  test('BOARD-4 is back from the others after the disk is lost', () => {
    const mesh = new BoardClass(2);
    mesh.link(0, 1);
    mesh.board(0).edit(add('a'));
    mesh.runFor(1_000);
    mesh.crash(0);
    mesh.restart(0, false);
    expect(mesh.items(0)).toEqual([]);
    mesh.runFor(1_000);
    // It treats its earlier incarnation as another author.
    mesh.board(0).edit(add('b'));
    mesh.runFor(1_000);
    expect([mesh.items(0), mesh.items(1)]).toEqual(Array(2).fill(['a', 'b']));
  });
});

describe('what was missed', () => {
  test('is found by comparing, both ways, and passed on; between equals only digests are sent', () => {
    const mesh = new BoardClass(4);
    for (const [a, b] of [
      [0, 1],
      [2, 3],
    ] as const)
      mesh.link(a, b);
    for (const rank of [0, 3]) mesh.board(rank).edit(add(`${rank}`));
    mesh.runFor(2_000);
    mesh.link(1, 2);
    mesh.runFor(3_000);
    expect(mesh.ranks.map((rank) => mesh.items(rank))).toEqual(Array(4).fill(['0', '3']));
    expect(mesh.board(0).ledger()).toEqual(mesh.board(3).ledger());
    const [repairs, digests] = [mesh.told('repair'), mesh.told('digest')];
    mesh.runFor(10_000);
    expect(mesh.told('repair')).toBe(repairs);
    expect(mesh.told('digest') - digests).toBeLessThanOrEqual(40);
  });

  test('comes in parts that fit into a frame, and on until there is no more', () => {
    const mesh = new BoardClass(2, () => [LWW]);
    for (let i = 0; i < 300; i++) mesh.board(0).edit(set(`${i}`.padEnd(1_000, 'x')));
    mesh.link(0, 1);
    mesh.runFor(5_000);
    // More than fits into one reply.
    expect(mesh.board(1).records.length).toBe(300);
    expect(mesh.told('repair')).toBeGreaterThan(3);
  });

  test('whoever compares is told first what waits to be told', () => {
    const mesh = new BoardClass(2, () => [CRDT], 0);
    mesh.link(0, 1);
    mesh.runFor(1_000);
    for (const item of ['a', 'b']) mesh.board(0).edit(add(item));
    const digest = { type: 'digest' as const, chains: [], forked: [], isReply: true };
    mesh.step(0, (board) => board.receive(mesh.id(1), digest));
    mesh.runFor(SEND_WINDOW_MS - 1);
    expect([mesh.board(1).records.length, mesh.annotations('repaired').length]).toEqual([2, 0]);
  });

  test('what has come meanwhile is not kept again, and nobody hears of a change', () => {
    const mesh = new BoardClass();
    let changes = 0;
    const forget = mesh.board(1).onChange(() => (changes += 1));
    const told: BoardMessage[] = [];
    const receive = mesh.board(1).receive.bind(mesh.board(1));
    mesh.board(1).receive = (from, message) => {
      told.push(message);
      receive(from, message);
    };
    mesh.link(0, 1);
    mesh.board(0).edit(add('a'));
    mesh.runFor(1_000);
    const storedBytes = mesh.board(1)['store'].bytes;
    expect(changes).toBe(1);
    for (const message of told) mesh.step(1, () => receive(mesh.id(0), message));
    expect([mesh.board(1)['store'].bytes, changes]).toEqual([storedBytes, 1]);
    forget();
    mesh.board(1).edit(add('b'));
    expect(changes).toBe(1);
  });

  test('nobody is told what they have said that they have', () => {
    const mesh = new BoardClass(2, () => [CRDT], 0);
    mesh.link(0, 1);
    mesh.runFor(1_000);
    const told = (has: number) => {
      const before = mesh.told('tell');
      const chains: BoardMessageOf<'digest'>['chains'] = [[mesh.id(0), 1, has, new Uint8Array()]];
      mesh.step(0, (board) => {
        board.receive(mesh.id(1), { type: 'digest', chains, forked: [], isReply: true });
        board.edit(add('a'));
      });
      mesh.runFor(500);
      return mesh.told('tell') - before;
    };
    expect([told(0), told(1), told(3)]).toEqual([1, 1, 0]);
  });

  test('BOARD-6 no edit counts as seen before those that its author had seen, its own and others’', () => {
    const mesh = new BoardClass(3);
    mesh.link(0, 1);
    mesh.board(0).edit(add('question'));
    mesh.runFor(1_000);
    mesh.link(1, 2);
    mesh.board(1).edit(add('answer'));
    mesh.runFor(50);
    expect([mesh.board(2).records.length, mesh.board(2).seen.size]).toEqual([0, 0]);
    mesh.runFor(1_000);
    expect(mesh.board(2).seen).toEqual(mesh.board(1).seen);
  });
});

describe('authors', () => {
  const editOf = (author: Replica, number: number, item: string): WireEdit => {
    const effects = [{ engine: 'crdt' as const, operation: encodeBody({}), wasVisible: true, removedSpans: [] }];
    return { ...author, number, causes: [], wallClockMs: 0, action: add(item), effects };
  };

  /** Three linked boards, and a fourth node that says whatever the test wants, and can only sign in its own name. */
  function withLiar(engines: readonly EngineFactory[] = [LWW, CRDT]) {
    const mesh = new BoardClass(4, () => [...engines]);
    mesh.crash(3);
    mesh.link(0, 1);
    mesh.link(1, 2);
    const liar = { node: mesh.id(3), incarnation: 1 };
    const say = (to: number, message: BoardMessage) => mesh.step(to, (board) => board.receive(liar.node, message));
    const tell = (to: number, ...edits: WireEdit[][]) =>
      say(to, { type: 'tell', batches: signedBatches(edits, liar.node) });
    const everybodysItems = () => [0, 1, 2].map((rank) => mesh.items(rank).join());
    return { mesh, liar, say, tell, everybodysItems };
  }

  test('BOARD-12 an edit in another’s name is refused, and doesn’t displace the real one', () => {
    const { mesh, tell, everybodysItems } = withLiar();
    tell(1, [editOf({ node: mesh.id(0), incarnation: 1 }, 1, 'forged')]);
    mesh.board(0).edit(add('real'));
    mesh.runFor(3_000);
    expect(everybodysItems()).toEqual(['real', 'real', 'real']);
    expect(mesh.annotations('refused')).toMatchObject([{ detail: { what: 'signature' } }]);
  });

  test('BOARD-28 an early batch is verified once, on arrival, and a false one ends its message', () => {
    const { mesh, liar, say } = withLiar();
    const checks = vi.spyOn(mesh.board(1)['host'], 'hasSigned');
    const answer = { ...editOf(liar, 1, 'answer'), causes: [{ node: mesh.id(0), incarnation: 1, count: 1 }] };
    const [signed, forged] = [liar.node, mesh.id(2)].map((signer) => signedBatches([[answer]], signer)[0]!);
    say(1, { type: 'tell', batches: [signed!, signed!, forged!, forged!] });
    expect(checks.mock.results.map(({ value }) => value)).toEqual([true, false]);
    expect(mesh.events.filter(({ type }) => type === 'drop')).toMatchObject([{ peer: liar.node, reason: 'signature' }]);
    mesh.board(0).edit(add('question'));
    mesh.runFor(150);
    expect([mesh.items(1).length, checks.mock.calls.length]).toEqual([2, 3]);
  });

  test('BOARD-12 a node that passes a batch on can’t change it', () => {
    const { mesh, say } = withLiar();
    const author = { node: mesh.id(0), incarnation: 1 };
    const [batch] = signedBatches([[editOf(author, 1, 'real')]]);
    say(1, { type: 'tell', batches: [{ ...batch!, edits: [encodeEdit(editOf(author, 1, 'changed'))] }] });
    expect(mesh.items(1)).toEqual([]);
    say(1, { type: 'tell', batches: [batch!] });
    expect(mesh.items(1)).toEqual(['real']);
  });

  test('BOARD-12 edits that a crash left unsigned are signed by the next incarnation', () => {
    const mesh = new BoardClass(2, () => [CRDT], 0);
    for (const item of ['a', 'b']) mesh.board(0).edit(add(item));
    mesh.runFor(1);
    mesh.crash(0);
    mesh.restart(0);
    mesh.link(0, 1);
    mesh.runFor(2_000);
    expect(mesh.items(1)).toEqual(['a', 'b']);
  });

  test.each([
    ['one edit each', [['left']], [['right']]],
    ['one branch is longer', [['left']], [['right'], ['more']]],
    ['the same edits, cut into other runs', [['one', 'two']], [['one'], ['two']]],
  ])('BOARD-13 an author that tells two boards different edits loses all of them: %s', (_how, ...branches) => {
    const { mesh, liar, tell, everybodysItems } = withLiar([LWW, CRDT, (world) => new YjsEngine(world)]);
    mesh.board(0).edit(add('before'));
    for (const [i, branch] of branches.entries()) {
      let number = 0;
      tell(2 * i, ...branch.map((items) => items.map((item) => editOf(liar, ++number, item))));
      mesh.board(2 * i).edit(add(`on top ${i}`));
    }
    mesh.runFor(5_000);
    mesh.board(0).edit(add('after'));
    mesh.crash(1);
    mesh.restart(1);
    mesh.runFor(5_000);
    const all = 'after,before,on top 0,on top 1';
    expect(everybodysItems()).toEqual([all, all, all]);
    for (const rank of [0, 1, 2]) expect(mesh.board(rank).engine('yjs')!.engine.value().set.get('k')!.join()).toBe(all);
  });

  test('BOARD-13 nobody can make an honest author look as if it had forked', () => {
    const { mesh, liar, say, everybodysItems } = withLiar();
    mesh.board(0).edit(add('real'));
    mesh.runFor(1_000);
    const [forged] = signedBatches([[editOf({ node: mesh.id(0), incarnation: 1 }, 1, 'forged')]], liar.node);
    say(1, { type: 'evidence', heads: [forged!, { ...forged!, last: 2 }] });
    mesh.runFor(3_000);
    expect(everybodysItems()).toEqual(['real', 'real', 'real']);
  });

  test('BOARD-14 one node can’t fill the board with incarnations, and its last one is told why it can’t write', () => {
    const { mesh, liar, say, everybodysItems } = withLiar();
    for (let incarnation = 1; incarnation <= MAX_REPLICAS; incarnation++) {
      const message: BoardMessage = {
        type: 'tell',
        batches: signedBatches([[{ ...editOf({ ...liar, incarnation }, 1, 'x'), effects: [] }]]),
      };
      if (v.is(boardSchema, message)) say(0, message);
    }
    mesh.runFor(3_000);
    mesh.board(2).edit(add('real'));
    mesh.runFor(1_000);
    expect(everybodysItems()).toEqual(['real', 'real', 'real']);
    mesh.machine(3).incarnation = MAX_WRITING_INCARNATION;
    mesh.restart(3);
    expect(() => mesh.board(3).edit(add('late'))).toThrowErrorMatchingInlineSnapshot(
      `[EditRefused: This node has started more than 100 times, so it can only read. Join in a new tab to write.]`,
    );
  });

  test('a node that only watches a team catches up with what it has missed', () => {
    const mesh = new BoardClass(3);
    for (const rank of [0, 1]) mesh.board(rank).team = [mesh.id(0), mesh.id(1)];
    mesh.link(0, 1);
    mesh.board(0).edit(add('missed'));
    mesh.board(2).edit(add('of the watcher'));
    mesh.runFor(1_000);
    mesh.link(1, 2);
    mesh.runFor(3_000);
    expect([mesh.items(1), mesh.items(2)]).toEqual([['missed'], ['missed', 'of the watcher']]);
  });
});

describe('engines', () => {
  test('one that a node lacks it keeps and passes on unread, also to one that comes later', () => {
    const mesh = new BoardClass(3, (rank) => (rank === 1 ? [LWW] : [LWW, CRDT]));
    mesh.link(0, 1);
    for (const rank of [0, 1]) mesh.board(rank).edit(add(`${rank}`));
    mesh.runFor(1_000);
    mesh.crash(0);
    mesh.link(1, 2);
    mesh.runFor(1_000);
    expect([mesh.items(2, 'lww'), mesh.items(2, 'crdt')]).toEqual([['0', '1'], ['0']]);
    const visible = (rank: number) =>
      Array.from(mesh.board(rank).ledger(), ([name, { counts }]) => [name, counts.visible]);
    expect([visible(1), visible(2)]).toEqual([
      [['lww', 2]],
      [
        ['lww', 2],
        ['crdt', 1],
      ],
    ]);
  });

  test('BOARD-8 bytes that are none of an engine are recorded, and change nothing in it', () => {
    const strange: EngineFactory = () => Object.assign(new CrdtEngine(), { apply: () => Uint8Array.of(1, 2, 3) });
    const mesh = new BoardClass(3, (rank) => [LWW, rank === 0 ? strange : CRDT]);
    mesh.chain();
    mesh.board(0).edit(add('a'));
    mesh.runFor(150);
    expect(mesh.annotations('refused').map(({ detail }) => detail)).toMatchObject([
      { peer: mesh.id(0), engine: 'crdt', what: 'operation' },
      { peer: mesh.id(1), engine: 'crdt', what: 'operation' },
    ]);
    expect([mesh.items(2, 'lww'), mesh.items(2, 'crdt')]).toEqual([['a'], []]);
  });

  test('what they cost is counted, engine by engine', () => {
    const mesh = new BoardClass();
    mesh.link(0, 1);
    mesh.board(0).edit(add('a'));
    mesh.runFor(3_000);
    const [author, other] = [0, 1].map((rank) => mesh.board(rank).engine('lww')!.costs);
    expect(author).toMatchObject({ edits: 1, receivedBytes: 0 });
    expect(author!.editBytes).toBeGreaterThan(20);
    expect(other).toMatchObject({ edits: 0, receivedBytes: author!.editBytes });
  });
});

describe('a new board', () => {
  function written(nodes: number): BoardClass {
    const mesh = new BoardClass(nodes);
    mesh.chain();
    mesh.step(0, (board) => board.edit(add('old')));
    mesh.runFor(500);
    return mesh;
  }

  test('BOARD-16 is empty, stays so over a restart, and takes nothing from a node that still has the old one', () => {
    const mesh = written(3);
    for (const rank of [0, 1]) mesh.step(rank, (board) => board.advanceToEdition(1));
    mesh.step(0, (board) => board.edit(add('new')));
    mesh.runFor(3_000);
    expect(mesh.ranks.map((rank) => mesh.items(rank))).toEqual([['new'], ['new'], ['old']]);
    mesh.crash(1);
    mesh.restart(1);
    mesh.step(1, (board) => board.advanceToEdition(0));
    expect([mesh.board(1).edition, mesh.items(1)]).toEqual([1, ['new']]);
    mesh.step(2, (board) => board.advanceToEdition(1));
    mesh.chain();
    mesh.runFor(3_000);
    expect(mesh.items(2)).toEqual(['new']);
  });

  test('BOARD-17 a batch of the old board neither gets onto the new one, nor proves that its author has forked', () => {
    const mesh = written(3);
    const { edit, effects } = mesh.board(0).records[0]!;
    const { author, number, wallClockMs, action } = edit;
    const [old] = signedBatches([[{ ...author, number, causes: [], wallClockMs, action, effects: [...effects] }]]);
    for (const rank of mesh.ranks) mesh.step(rank, (board) => board.advanceToEdition(1));
    const say = (message: BoardMessage) =>
      mesh.step(1, (board) => board.receive(mesh.id(2), { ...message, edition: 1 }));
    say({ type: 'tell', batches: [old!] });
    expect(mesh.items(1)).toEqual([]);
    mesh.step(0, (board) => board.edit(add('new')));
    mesh.runFor(500);
    say({ type: 'evidence', heads: [old!] });
    expect([mesh.items(1), mesh.annotations('forked')]).toEqual([['new'], []]);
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
    return { disk, open: () => new EditStore(store) };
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
      expect(board.load()).toEqual(edits.slice(0, from).map((edit) => ({ edit, bytes: encodeEdit(edit) })));
      for (const edit of edits.slice(from, from + 100)) board.append([encodeEdit(edit)]);
    }
    expect(disk.size).toBeLessThan(30);
  });
});

const ENGINES: readonly EngineFactory[] = [...OUR_ENGINES, (world) => new YjsEngine(world)];

/**
 * Three boards. The first is cut off for a while, and restarts. Also returns what it showed after each edit.
 */
async function lesson(seed: number) {
  const mesh = new RankedClass<Board>({ nodes: 3, seed, protocols: (node) => node.add(boardProtocolOf(ENGINES)) });
  const random = new Random(seed);
  const boardNow = () => mesh.machine(0).protocols;
  const picture = () => pictureOf(boardNow().engineNames.map((name) => boardNow().engine(name)!));
  const pictures = (await fc.sample(anyAction(), { numRuns: 40, seed })).map((action, n) => {
    if (n === 15) mesh.split([0], { cut: true });
    if (n === 20) mesh.crash(0);
    if (n === 20) mesh.restart(0);
    if (n === 30) mesh.heal();
    mesh.step(random.below(3), (board) => board.edit(action));
    mesh.runFor(20);
    return picture();
  });
  mesh.runFor(5_000);
  return { board: boardNow(), pictures, picture: picture() };
}

const pictureOf = (engines: readonly { readonly engine: MergeEngine }[]) =>
  JSON.stringify(
    engines.map(({ engine }) => [engine.name, shown(engine)]),
    (_, value: unknown) => (value instanceof Map ? [...value].sort() : value),
  );

test('a board that is gone through once more shows what it showed then, and in the end what it is', async () => {
  for (let seed = 1; seed <= tries(1, 5); seed++) {
    const { board, pictures, picture } = await lesson(seed);
    const world = { self: { node: testNodeId(9), incarnation: 1 }, wallClock: () => 0 };
    const engines = ENGINES.map((make) => ({ engine: make(world) }));
    const again = board.records.map(({ edit, effects }) => {
      for (const { engine } of engines) {
        const { operation } = effects.find((effect) => effect.engine === engine.name)!;
        if (operation !== null) expect(engine.receive(edit, operation)).toBe(true);
      }
      return pictureOf(engines);
    });
    expect(again.at(-1)).toBe(picture);
    let from = 0;
    for (const each of pictures.slice(0, 15)) {
      from = again.indexOf(each, from);
      expect(from).toBeGreaterThanOrEqual(0);
    }
  }
});
