import { describe, expect, test } from 'vitest';
import { OUR_ENGINES_BY_NAME } from '#src/protocols/merge/engines.ts';
import { Random } from '#src/node/runtime/random.ts';
import { type Board, boardProtocolOf } from '#src/protocols/board/board.ts';
import { MAX_HOLD_MS } from '#src/protocols/board/early-batches.ts';
import type { BoardMessage, BoardMessageOf, PushedBatch } from '#src/protocols/board/messages.ts';
import { WANT_TIMEOUT_MS } from '#src/protocols/board/requests.ts';
import { TREE_IDLE_TIMEOUT_MS } from '#src/protocols/board/spreading.ts';
import { IDLE_DIGESTS } from '#src/protocols/board/sync-limits.ts';
import { PROMPTS_PER_SYNC } from '#src/protocols/gossip/allowance.ts';
import { MAX_SOURCES } from '#src/protocols/gossip/messages.ts';
import { MAX_FUTILE_REPAIRS } from '#src/protocols/gossip/repair-budget.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { add } from '../../../../support/merge/actions.ts';
import { DELAY_MS, RankedClass } from '../../../../support/simulated/ranked-class.ts';

/** Longer than a push takes through any of these classes, and shorter than the wait for a digest. */
const PUSH_MS = 200;

class Writers extends RankedClass<Board> {
  /** How many runs have arrived anywhere, pushed or repaired. */
  copies = 0;
  /** Changes a message on its way. Null drops it. */
  tamper: (message: BoardMessage, from: number, to: number) => BoardMessage | null = (message) => message;

  constructor(nodes: number, linked = true) {
    super({ nodes, linked, protocols: (node) => node.add(boardProtocolOf([OUR_ENGINES_BY_NAME.crdt])) });
    for (const rank of this.ranks) {
      const board = this.machine(rank).protocols;
      const receive = board.receive.bind(board);
      board.receive = (from, sent) => {
        const message = this.tamper(sent, this.rankOf(from)!, rank);
        if (message && 'batches' in message) this.copies += message.batches.length;
        if (message) receive(from, message);
      };
    }
    this.runFor(5_000);
  }

  /** A ring, and random links until everybody has about eight. */
  static lecture(nodes: number): Writers {
    const writers = new Writers(nodes, false);
    const random = new Random(1);
    const links = new Set(writers.ranks.map((rank) => [rank, (rank + 1) % nodes].sort().join()));
    while (links.size < 4 * nodes) {
      const [a, b] = [random.below(nodes), random.below(nodes)];
      if (a !== b) links.add([a, b].sort().join());
    }
    for (const link of links) writers.link(...(link.split(',').map(Number) as [number, number]));
    writers.runFor(5_000);
    return writers;
  }

  /** Like the live class's, with the ranks row by row. */
  static grid(size: number): Writers {
    const writers = new Writers(size ** 2, false);
    for (const rank of writers.ranks) {
      if ((rank + 1) % size > 0) writers.link(rank, rank + 1);
      if (rank + size < size ** 2) writers.link(rank, rank + size);
      const column = writers.ranks.filter((other) => Math.abs(other - rank) === size);
      writers.machine(rank).protocols.columnNeighbours = column.map((other) => writers.machine(other).id);
    }
    writers.runFor(5_000);
    return writers;
  }

  write(rank: number): void {
    this.step(rank, (board) => board.edit(add('a')));
  }

  /** Everybody writes once, in turn, as fast as a class that types. */
  allWrite(): void {
    for (const rank of this.ranks) {
      this.write(rank);
      this.runFor(50);
    }
  }

  get editCounts(): number[] {
    return this.ranks.map((rank) => this.machine(rank).protocols.records.length);
  }
}

describe('BOARD-22 an edit reaches each node about once', () => {
  test('in a full mesh, also after a pause', () => {
    const writers = new Writers(12);
    writers.allWrite();
    writers.runFor(TREE_IDLE_TIMEOUT_MS);
    writers.allWrite();
    writers.runFor(PUSH_MS);
    expect(writers.editCounts).toEqual(Array(12).fill(24));
    expect(writers.copies / (24 * 11)).toBeLessThan(1.05);
  });

  test('in a lecture, also if it’s its author’s first, and without a prune', () => {
    const writers = Writers.lecture(28);
    const types = new Set<string>();
    writers.tamper = (message) => (types.add(message.type), message.type === 'repair' ? null : message);
    writers.allWrite();
    // With this many authors at once, offers wait for each other.
    writers.runFor(5 * PUSH_MS);
    expect(writers.editCounts).toEqual(Array(28).fill(28));
    expect(writers.copies / (28 * 27)).toBeLessThan(1.2);
    expect(types).not.toContain('prune');
  });

  test('in a busy grid, where it still gets behind a gap in a column', () => {
    const writers = Writers.grid(7);
    writers.unlink(17, 24);
    writers.tamper = (message) => (message.type === 'repair' ? null : message);
    writers.allWrite();
    writers.runFor(10 * PUSH_MS);
    expect(writers.editCounts).toEqual(Array(49).fill(49));
    expect(writers.copies / (49 * 48)).toBeLessThan(1.4);
  });

  test.each([28, 60])('in a lecture of %i, while its author goes on typing', (nodes) => {
    const writers = Writers.lecture(nodes);
    for (let round = 0; round < 2; round++) writers.allWrite();
    writers.copies = 0;
    for (let round = 0; round < 2; round++) writers.allWrite();
    writers.runFor(PUSH_MS);
    expect(writers.editCounts).toEqual(Array(nodes).fill(4 * nodes));
    expect(writers.copies / (2 * nodes * (nodes - 1))).toBeLessThan(1.2);
  });
});

describe('BOARD-23 what a tree misses is repaired, and the next edit is pushed', () => {
  function expectHealing(writers: Writers): void {
    const [before] = writers.editCounts as [number];
    writers.write(0);
    writers.runFor(TREE_IDLE_TIMEOUT_MS - PUSH_MS);
    expect(new Set(writers.editCounts)).toEqual(new Set([before + 1]));
    writers.tamper = ((tamper) => (message, from, to) =>
      message.type === 'repair' ? null : tamper(message, from, to))(writers.tamper);
    writers.write(0);
    writers.runFor(PUSH_MS);
    expect(new Set(writers.editCounts)).toEqual(new Set([before + 2]));
  }

  test('over a link that loses everything', () => {
    const writers = new Writers(5);
    writers.blackhole(0, 4);
    expectHealing(writers);
  });

  test('after an author has claimed to tell a node that it leaves out', () => {
    const writers = new Writers(5);
    writers.tamper = (message, from, to) => (from === 0 && to === 4 ? null : message);
    expectHealing(writers);
  });

  test('in a lecture, after a node has stopped passing anything on', () => {
    const writers = Writers.lecture(28);
    for (let round = 0; round < 2; round++) writers.allWrite();
    writers.tamper = (message, from) => (from === 1 ? null : message);
    expectHealing(writers);
  });

  // Otherwise last write wins would lose words within a side, and muddy the lesson about the split.
  test('after a wall through a lecture, each side’s first edits are pushed to all of it', () => {
    const writers = Writers.lecture(28);
    for (let round = 0; round < 2; round++) writers.allWrite();
    writers.runFor(PUSH_MS);
    const side = writers.ranks.slice(0, 14);
    writers.split(side, { cut: true });
    writers.runFor(TREE_IDLE_TIMEOUT_MS);
    writers.tamper = (message) => (message.type === 'repair' ? null : message);
    writers.allWrite();
    writers.runFor(PUSH_MS);
    expect(writers.editCounts).toEqual(Array(28).fill(2 * 28 + side.length));
  });

  test('if the neighbour whose offer it has taken doesn’t deliver, a node asks the next', () => {
    const writers = Writers.lecture(28);
    const relays = writers.machine(0).protocols['host'].neighbours();
    const liar = writers.rankOf(relays[0]!);
    writers.tamper = (message, from) =>
      message.type === 'repair' || (from === liar && message.type === 'tell') ? null : message;
    writers.write(0);
    writers.runFor(PUSH_MS);
    expect(writers.editCounts).toContain(0);
    writers.runFor(2 * WANT_TIMEOUT_MS);
    expect(writers.editCounts).toEqual(Array(28).fill(1));
  });

  test('a closed link is replaced at once', () => {
    const writers = new Writers(5);
    writers.allWrite();
    writers.unlink(0, 4);
    writers.runFor(3 * DELAY_MS);
    writers.tamper = (message) => (message.type === 'repair' ? null : message);
    writers.write(0);
    writers.runFor(PUSH_MS);
    expect(writers.editCounts).toEqual(Array(5).fill(6));
  });
});

test('BOARD-23 no edit is lost while a node prunes, grafts and restarts every tree, and claims to tell everybody', () => {
  const writers = Writers.lecture(28);
  const everybody = writers.ranks.map((rank) => writers.id(rank));
  const random = new Random(2);
  writers.tamper = (message, from) => {
    if (from !== 1) return message;
    if (message.type !== 'tell') return { type: random.below(2) === 0 ? 'prune' : 'graft', origins: everybody };
    const lies = { hops: 0, resetsTree: true as const, sentTo: everybody };
    return { ...message, batches: message.batches.map((batch) => ({ ...batch, ...lies })) };
  };
  for (let round = 0; round < 2; round++) writers.allWrite();
  writers.runFor(2 * TREE_IDLE_TIMEOUT_MS);
  expect(writers.editCounts.toSpliced(1, 1)).toEqual(Array(27).fill(2 * 28));
});

test('BOARD-30 boards that agree only exchange checksums', () => {
  const writers = new Writers(5);
  writers.allWrite();
  writers.runFor(3_000);
  const types = new Set<string>();
  writers.tamper = (message) => (types.add(message.type), message);
  writers.runFor(10_000);
  expect([...types]).toEqual(['checksum']);
});

test.each(['quiet', 'busy'])('BOARD-30 a repair goes on along a %s line, without waiting for syncs', (mood) => {
  const writers = new Writers(8, false);
  for (const rank of writers.ranks.slice(2)) writers.link(rank - 1, rank);
  writers.write(0);
  writers.runFor(5_000);
  if (mood === 'busy') writers.write(7);
  writers.link(0, 1);
  // One sync over the new link, and then a checksum, a digest and a repair for each hop.
  writers.runFor(PUSH_MS + 3 * DELAY_MS * writers.ranks.length);
  expect(writers.editCounts).toEqual(Array(8).fill(mood === 'busy' ? 2 : 1));
});

test.each([
  { where: 'a full mesh', classOf: () => new Writers(8), authorCount: 2, repaired: 6 },
  { where: 'a grid', classOf: () => Writers.grid(7), authorCount: 49, repaired: 39 },
])('BOARD-30 while $authorCount write in $where, a repair isn’t announced', ({ classOf, authorCount, repaired }) => {
  const writers = classOf();
  const lateAuthor = 0;
  // One node misses the push of one author.
  writers.tamper = (message, _from, to) => {
    if (to !== repaired || message.type !== 'tell') return message;
    const batches = message.batches.filter(({ node }) => node !== writers.id(lateAuthor));
    return { ...message, batches };
  };
  for (const rank of writers.ranks.slice(0, authorCount)) writers.write(rank);
  writers.runFor(2 * PUSH_MS);
  const author = writers.machine(lateAuthor).protocols;
  const batches = [author['batches'].find(author.self, 1)!];
  expect(writers.editCounts[repaired]).toBe(authorCount - 1);

  const typesSent = new Set<string>();
  writers.tamper = (message, from) => (from === repaired && typesSent.add(message.type), message);
  writers.step(repaired, (board) =>
    board.receive(board['host'].neighbours()[0]!, { type: 'repair', batches, hasMore: false }),
  );
  writers.runFor(2 * DELAY_MS);
  expect(writers.editCounts[repaired]).toBe(authorCount);
  expect(typesSent).not.toContain('checksum');
});

test('TREE-10 prunes and grafts for invented authors cost no copies', () => {
  const writers = new Writers(8);
  const origins = Array.from({ length: MAX_SOURCES }, (_, i) => testNodeId(i));
  writers.write(0);
  for (const type of ['prune', 'graft'] as const) {
    writers.runFor(PUSH_MS);
    for (const rank of writers.ranks.slice(2))
      writers.step(rank, (board) => board.receive(writers.id(1), { type, origins }));
    writers.copies = 0;
    writers.write(0);
    writers.runFor(PUSH_MS);
    expect(writers.copies, type).toBe(7);
  }
});

describe('TREE-11 a relay that overtakes the author can’t start a flood', () => {
  /** The second node brings the first one's next edit to the third, with these claims. */
  function copiesOfRelayedEdit(pauseMs: number, claims: Partial<PushedBatch>): number {
    const writers = new Writers(8);
    writers.write(0);
    writers.runFor(pauseMs);
    writers.write(0);
    const author = writers.machine(0).protocols;
    const batches = [{ ...author['batches'].find(author.self, 2)!, ...claims }];
    writers.step(2, (board) => board.receive(writers.id(1), { type: 'tell', batches }));
    writers.copies = 0;
    writers.runFor(PUSH_MS);
    return writers.copies;
  }

  test.each([
    ['by inventing a pause', PUSH_MS],
    ['by hiding the recipients after a real pause', TREE_IDLE_TIMEOUT_MS + PUSH_MS],
  ])('%s', (_how, pauseMs) => {
    // The author tells seven nodes, and the third may tell the author.
    expect(copiesOfRelayedEdit(pauseMs, { resetsTree: true })).toBeLessThanOrEqual(8);
  });
});

describe('BOARD-29 what a neighbour can make a board send is limited', () => {
  const emptyDigest = { type: 'digest' as const, chains: [], forked: [], isReply: false };
  const chainOf = (node = testNodeId(9)): BoardMessageOf<'digest'>['chains'][number] => [node, 1, 1, new Uint8Array()];
  const SECONDS = 40;
  const MAX_PROMPTED = IDLE_DIGESTS.burst + SECONDS * (IDLE_DIGESTS.perSecond + PROMPTS_PER_SYNC);

  test.each<[string, BoardMessage['type'], number, (writers: Writers) => BoardMessage]>([
    ['has nothing', 'repair', MAX_FUTILE_REPAIRS, () => emptyDigest],
    ['is ahead', 'digest', MAX_PROMPTED + SECONDS, () => ({ ...emptyDigest, chains: [chainOf()] })],
    ['has more', 'digest', MAX_PROMPTED + SECONDS, () => ({ type: 'repair', batches: [], hasMore: true })],
    ['has another hash', 'evidence', MAX_PROMPTED, (writers) => ({ ...emptyDigest, chains: [chainOf(writers.id(0))] })],
  ])('if it keeps saying that it %s', (_claim, replyType, limit, lie) => {
    const writers = new Writers(2);
    writers.write(0);
    let replyCount = 0;
    writers.tamper = (message, from) => {
      if (from === 0 && message.type === replyType) replyCount += 1;
      return message;
    };
    for (let ms = 0; ms < SECONDS * 1_000; ms += 100) {
      writers.step(0, (board) => board.receive(writers.id(1), lie(writers)));
      writers.runFor(100);
    }
    expect(replyCount).toBeLessThanOrEqual(limit);
  });

  test('if it takes up an offer again and again', () => {
    const writers = Writers.lecture(28);
    const wants: [BoardMessage, number, number][] = [];
    writers.tamper = (message, from, to) => {
      if (message.type === 'want') wants.push([message, from, to]);
      return message;
    };
    writers.write(0);
    writers.runFor(PUSH_MS);
    writers.copies = 0;
    for (const [message, from, to] of wants.slice())
      writers.step(to, (board) => board.receive(writers.id(from), message));
    writers.runFor(PUSH_MS);
    expect([wants.length > 0, writers.copies]).toEqual([true, 0]);
  });

  const EDITS = 150;

  test('if it asks a mere reader for pushes, and then says that it’s a second behind', () => {
    const writers = new Writers(12);
    const [author, reader, liar] = [0, 1, 2];
    let copies = 0;
    writers.tamper = (message, from, to) => {
      if (from === reader && to === liar && 'batches' in message) copies += message.batches.length;
      return from === liar ? null : message;
    };
    const history = [];
    for (let edit = 0; edit < EDITS; edit++) {
      writers.write(author);
      writers.runFor(200);
      history.push(writers.machine(reader).protocols['batches'].digest());
      const digest = { ...emptyDigest, ...history.at(-5) };
      writers.step(reader, (board) => {
        board['sender'].receive(writers.id(liar), { type: 'graft', origins: [writers.id(author)] });
        board['receiveDigest'](writers.id(liar), digest);
      });
    }
    expect(copies / EDITS).toBeLessThan(2.5);
  });

  test('BOARD-23 but the hub of a star keeps up with links that lose a third', () => {
    const writers = new Writers(12, false);
    for (const rank of writers.ranks.slice(1)) writers.link(0, rank);
    const random = new Random(1);
    writers.tamper = (message) => (random.below(3) === 0 ? null : message);
    for (let turn = 0; turn < 25; turn++) writers.allWrite();
    writers.tamper = (message) => message;
    writers.runFor(5_000);
    expect(new Set(writers.editCounts)).toEqual(new Set([25 * 12]));
  });

  test('BOARD-23 but one that really heard nothing for a minute has everything five seconds later', () => {
    const writers = new Writers(2);
    writers.tamper = (message, from) => (from === 0 ? null : message);
    for (let edit = 0; edit < 300; edit++) {
      writers.write(0);
      writers.runFor(200);
    }
    writers.tamper = (message) => message;
    writers.runFor(5_000);
    expect(writers.editCounts).toEqual([300, 300]);
  });
});

describe('an answer that arrives before its question', () => {
  /** The third node gets the second's answer, but the first's question is held up. */
  function answeredEarly() {
    const writers = new Writers(3);
    const heldUp: BoardMessage[] = [];
    writers.tamper = (message, from, to) => {
      if (from === 0 && to === 2 && message.type === 'tell') heldUp.push(message);
      return to === 2 && (from === 0 || message.type === 'repair') ? null : message;
    };
    for (const rank of [0, 1]) {
      writers.write(rank);
      writers.runFor(4 * DELAY_MS);
    }
    expect(writers.editCounts).toEqual([2, 2, 0]);
    writers.tamper = (message) => message;
    return { writers, question: heldUp[0]! };
  }

  test('BOARD-28 waits for it, and is applied in a step for which the question’s sender doesn’t pay', () => {
    const { writers, question } = answeredEarly();
    writers.step(2, (board) => board.receive(writers.id(0), question));
    expect(writers.editCounts).toEqual([2, 2, 1]);
    writers.runFor(1);
    expect(writers.editCounts).toEqual([2, 2, 2]);
  });

  test('BOARD-28 isn’t held if its sender’s last one took long to apply, and comes by a sync instead', () => {
    const { writers, question } = answeredEarly();
    const board = writers.machine(2).protocols;
    writers.step(2, () => board.receive(writers.id(0), question));
    // Code takes no virtual time, so the clock jumps while the answer is applied.
    const { monotonic } = board['host'];
    board.onChange(() => (board['host'].monotonic = () => monotonic() + 100));
    writers.runFor(1);
    writers.blackhole(0, 2);
    for (const rank of [0, 1]) {
      writers.write(rank);
      writers.runFor(4 * DELAY_MS);
    }
    expect(board['earlyBatches'].isEmpty).toBe(true);
    writers.runFor(PUSH_MS);
    expect(writers.editCounts).toEqual([4, 4, 4]);
  });

  test('is dropped if the question doesn’t come, and its sender repairs both', () => {
    const { writers } = answeredEarly();
    writers.blackhole(0, 2);
    writers.runFor(MAX_HOLD_MS + PUSH_MS);
    expect(writers.editCounts).toEqual([2, 2, 2]);
  });
});
