import { describe, expect, test } from 'vitest';
import { OUR_ENGINES_BY_NAME } from '#src/protocols/merge/engines.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { Random } from '#src/node/runtime/random.ts';
import { MAX_HOLD_MS } from '#src/protocols/gossip/gossip.ts';
import { GRAFT_TIMEOUT_MS } from '#src/protocols/gossip/tuning/open-offers.ts';
import { TREE_IDLE_TIMEOUT_MS } from '#src/protocols/gossip/tuning/plumtree.ts';
import { IDLE_DIGESTS } from '#src/protocols/gossip/quotas/sync-quotas.ts';
import { PROMPTS_PER_SYNC } from '#src/protocols/gossip/quotas/allowance.ts';
import { MAX_MESSAGE_ITEMS, type WireMessage, type WireMessageOf } from '#src/protocols/gossip/messages.ts';
import { MAX_FUTILE_REPAIRS } from '#src/protocols/gossip/quotas/repair-budget.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { add } from '../../../../support/merge/actions.ts';
import {
  at,
  blackhole,
  DELAY_MS,
  idOf,
  idsOf,
  indexesOf,
  indexOf,
  link,
  split,
  step,
} from '../../../../support/simulated/clusters.ts';
import { type BoardCluster, boardCluster, write } from '../../../../support/simulated/board-cluster.ts';
import { hostOf } from '../../../../support/simulated/hosts.ts';

/** Longer than a push takes through any of these classes, and shorter than the wait for a digest. */
const PUSH_MS = 200;

/** How many batches have arrived anywhere in the latest cluster, pushed or repaired. */
let copies: number;
/** Changes a message on its way. Null drops it. */
let tamper: (message: WireMessage, from: number, to: number) => WireMessage | null;

/** Boards that have settled, and that start `copies` and `tamper` anew. Links open later, except in a full mesh. */
function settled(nodes: number, isFullMesh = true): BoardCluster {
  const cluster = boardCluster(nodes, [OUR_ENGINES_BY_NAME.crdt], { links: isFullMesh ? undefined : [] });
  copies = 0;
  tamper = (message) => message;
  for (const [index, { protocols: board }] of cluster.members.entries()) {
    const receive = board.receive.bind(board);
    board.receive = (from, sent) => {
      const message = tamper(sent, indexOf(cluster, from), index);
      if (message && 'batches' in message) copies += message.batches.length;
      if (message) receive(from, message);
    };
  }
  cluster.time.runFor(5_000);
  return cluster;
}

/** A ring, and random links until everybody has about eight. */
function lecture(nodes: number): BoardCluster {
  const cluster = settled(nodes, false);
  const random = new Random(1);
  const links = new Set(indexesOf(cluster).map((index) => [index, (index + 1) % nodes].sort().join()));
  while (links.size < 4 * nodes) {
    const [a, b] = [random.below(nodes), random.below(nodes)];
    if (a !== b) links.add([a, b].sort().join());
  }
  for (const pair of links) link(cluster, pair.split(',').map(Number) as [number, number]);
  cluster.time.runFor(5_000);
  return cluster;
}

/** Like the live class's, with the indexes row by row. */
function grid(size: number): BoardCluster {
  const cluster = settled(size ** 2, false);
  for (const index of indexesOf(cluster)) {
    if ((index + 1) % size > 0) link(cluster, [index, index + 1]);
    if (index + size < size ** 2) link(cluster, [index, index + size]);
  }
  cluster.time.runFor(5_000);
  return cluster;
}

/** Everybody writes once, in turn, as fast as a class that types. */
function allWrite(cluster: BoardCluster): void {
  for (const index of indexesOf(cluster)) {
    write(cluster, index, add('a'));
    cluster.time.runFor(50);
  }
}

const editCounts = ({ members }: BoardCluster) => members.map(({ protocols }) => protocols.records.length);

describe('an edit reaches each node about once', () => {
  test('in a full mesh, also after a pause', () => {
    const cluster = settled(12);
    allWrite(cluster);
    cluster.time.runFor(TREE_IDLE_TIMEOUT_MS);
    allWrite(cluster);
    cluster.time.runFor(PUSH_MS);
    expect(editCounts(cluster)).toEqual(Array(12).fill(24));
    expect(copies / (24 * 11)).toBeLessThan(1.05);
  });

  test('in a lecture, also if it’s its author’s first, and without a prune', () => {
    const cluster = lecture(28);
    const types = new Set<string>();
    tamper = (message) => (types.add(message.type), message.type === 'repair' ? null : message);
    allWrite(cluster);
    cluster.time.runFor(PUSH_MS);
    expect(editCounts(cluster)).toEqual(Array(28).fill(28));
    expect(copies / (28 * 27)).toBeLessThan(1.2);
    expect(types).not.toContain('prune');
  });

  test.each([28, 60])('in a lecture of %i, while its author goes on typing', (nodes) => {
    const cluster = lecture(nodes);
    for (let round = 0; round < 2; round++) allWrite(cluster);
    copies = 0;
    for (let round = 0; round < 2; round++) allWrite(cluster);
    cluster.time.runFor(PUSH_MS);
    expect(editCounts(cluster)).toEqual(Array(nodes).fill(4 * nodes));
    expect(copies / (2 * nodes * (nodes - 1))).toBeLessThan(1.2);
  });
});

test('in a busy grid, a first edit crosses each link once, and trees form as their authors go on', () => {
  const cluster = grid(5);
  const linkCount = 2 * 5 * 4;
  tamper = (message) => (message.type === 'repair' ? null : message);
  allWrite(cluster);
  cluster.time.runFor(2 * PUSH_MS);
  expect([new Set(editCounts(cluster)), copies]).toEqual([new Set([25]), 25 * linkCount]);
  allWrite(cluster);
  cluster.time.runFor(2 * PUSH_MS);
  copies = 0;
  allWrite(cluster);
  cluster.time.runFor(2 * PUSH_MS);
  expect(editCounts(cluster)).toEqual(Array(25).fill(75));
  expect(copies / (25 * 24)).toBeLessThan(1.1);
});

describe('GOSSIP-2 what a tree misses is repaired, and the next edit is pushed', () => {
  function expectHealing(cluster: BoardCluster): void {
    const [before] = editCounts(cluster) as [number];
    write(cluster, 0, add('a'));
    cluster.time.runFor(TREE_IDLE_TIMEOUT_MS - PUSH_MS);
    expect(new Set(editCounts(cluster))).toEqual(new Set([before + 1]));
    const earlier = tamper;
    tamper = (message, from, to) => (message.type === 'repair' ? null : earlier(message, from, to));
    write(cluster, 0, add('a'));
    cluster.time.runFor(PUSH_MS);
    expect(new Set(editCounts(cluster))).toEqual(new Set([before + 2]));
  }

  test('over a link that loses everything', () => {
    const cluster = settled(5);
    blackhole(cluster, [0, 4]);
    expectHealing(cluster);
  });

  test('in a lecture, after a node has stopped passing anything on', () => {
    const cluster = lecture(28);
    for (let round = 0; round < 2; round++) allWrite(cluster);
    tamper = (message, from) => (from === 1 ? null : message);
    expectHealing(cluster);
  });

  // Otherwise last write wins would lose words within a side, and muddy the lesson about the split.
  test('after a wall through a lecture, each side’s first edits are pushed to all of it', () => {
    const cluster = lecture(28);
    for (let round = 0; round < 2; round++) allWrite(cluster);
    cluster.time.runFor(PUSH_MS);
    const side = indexesOf(cluster).slice(0, 14);
    split(cluster, side, 'cut');
    cluster.time.runFor(TREE_IDLE_TIMEOUT_MS);
    tamper = (message) => (message.type === 'repair' ? null : message);
    allWrite(cluster);
    cluster.time.runFor(PUSH_MS);
    expect(editCounts(cluster)).toEqual(Array(28).fill(2 * 28 + side.length));
  });

  test('if the neighbour whose offer it has taken doesn’t deliver, a node asks the next', () => {
    const cluster = lecture(28);
    const relays = hostOf(at(cluster, 0)).neighbours();
    const liar = indexOf(cluster, relays[0]!);
    tamper = (message, from) =>
      message.type === 'repair' || (from === liar && message.type === 'push') ? null : message;
    write(cluster, 0, add('a'));
    cluster.time.runFor(PUSH_MS);
    expect(editCounts(cluster)).toContain(0);
    cluster.time.runFor(2 * GRAFT_TIMEOUT_MS);
    expect(editCounts(cluster)).toEqual(Array(28).fill(1));
  });

  test('a closed link is replaced at once', () => {
    const cluster = settled(5);
    allWrite(cluster);
    cluster.unlink(0, 4);
    cluster.time.runFor(3 * DELAY_MS);
    tamper = (message) => (message.type === 'repair' ? null : message);
    write(cluster, 0, add('a'));
    cluster.time.runFor(PUSH_MS);
    expect(editCounts(cluster)).toEqual(Array(5).fill(6));
  });
});

test('GOSSIP-2 no edit is lost while a node prunes and grafts every tree, and claims to push to everybody', () => {
  const cluster = lecture(28);
  const everybody = idsOf(cluster);
  const authors = everybody.map((id): [NodeId, number] => [id, 1]);
  const random = new Random(2);
  tamper = (message, from) => {
    if (from !== 1) return message;
    if (message.type !== 'push') return { type: random.below(2) === 0 ? 'prune' : 'graft', authors };
    return { ...message, recipients: everybody };
  };
  for (let round = 0; round < 2; round++) allWrite(cluster);
  cluster.time.runFor(2 * TREE_IDLE_TIMEOUT_MS);
  expect(editCounts(cluster).toSpliced(1, 1)).toEqual(Array(27).fill(2 * 28));
});

test('boards that agree only exchange checksums', () => {
  const cluster = settled(5);
  allWrite(cluster);
  cluster.time.runFor(3_000);
  const types = new Set<string>();
  tamper = (message) => (types.add(message.type), message);
  cluster.time.runFor(10_000);
  expect([...types]).toEqual(['checksum']);
});

test.each(['quiet', 'busy'])('a repair goes on along a %s line, without waiting for syncs', (mood) => {
  const cluster = settled(8, false);
  for (const index of indexesOf(cluster).slice(2)) link(cluster, [index - 1, index]);
  write(cluster, 0, add('a'));
  cluster.time.runFor(5_000);
  if (mood === 'busy') write(cluster, 7, add('a'));
  link(cluster, [0, 1]);
  // One sync over the new link, and then a checksum, a digest and a repair for each hop.
  cluster.time.runFor(PUSH_MS + 3 * DELAY_MS * indexesOf(cluster).length);
  expect(editCounts(cluster)).toEqual(Array(8).fill(mood === 'busy' ? 2 : 1));
});

test('while two write in a full mesh, a repair isn’t announced', () => {
  const cluster = settled(8);
  const [authorCount, repaired] = [2, 6];
  const lateAuthor = 0;
  // One node misses the push of one author.
  tamper = (message, _from, to) => {
    if (to !== repaired || message.type !== 'push') return message;
    const batches = message.batches.filter(({ node }) => node !== idOf(cluster, lateAuthor));
    return { ...message, batches };
  };
  for (const index of indexesOf(cluster).slice(0, authorCount)) write(cluster, index, add('a'));
  cluster.time.runFor(2 * PUSH_MS);
  const author = at(cluster, lateAuthor);
  const batches = [author.gossip.log.find(({ wire }) => wire.node === author.self.node)!.wire];
  expect(editCounts(cluster)[repaired]).toBe(authorCount - 1);

  const typesSent = new Set<string>();
  tamper = (message, from) => (from === repaired && typesSent.add(message.type), message);
  step(cluster, repaired, (board) =>
    board.receive(hostOf(board).neighbours()[0]!, { type: 'repair', batches, hasMore: false }),
  );
  cluster.time.runFor(2 * DELAY_MS);
  expect(editCounts(cluster)[repaired]).toBe(authorCount);
  expect(typesSent).not.toContain('checksum');
});

test('GOSSIP-8 prunes and grafts for invented authors cost no copies', () => {
  const cluster = settled(8);
  const authors = Array.from({ length: MAX_MESSAGE_ITEMS }, (_, i): [NodeId, number] => [testNodeId(i), 1]);
  write(cluster, 0, add('a'));
  for (const type of ['prune', 'graft'] as const) {
    cluster.time.runFor(PUSH_MS);
    for (const index of indexesOf(cluster).slice(2))
      step(cluster, index, (board) => board.receive(idOf(cluster, 1), { type, authors }));
    copies = 0;
    write(cluster, 0, add('a'));
    cluster.time.runFor(PUSH_MS);
    expect(copies, type).toBe(7);
  }
});

test.each([PUSH_MS, TREE_IDLE_TIMEOUT_MS + PUSH_MS])(
  'a relay that overtakes the author after %i ms starts no flood',
  (pauseMs) => {
    const cluster = settled(8);
    write(cluster, 0, add('a'));
    cluster.time.runFor(pauseMs);
    write(cluster, 0, add('a'));
    const batches = [at(cluster, 0).gossip.log.at(-1)!.wire];
    step(cluster, 2, (board) => board.receive(idOf(cluster, 1), { type: 'push', batches, recipients: [] }));
    copies = 0;
    cluster.time.runFor(PUSH_MS);
    expect(copies).toBe(7);
  },
);

describe('GOSSIP-8 what a neighbour can make a board send is limited', () => {
  const emptyDigest = { type: 'digest' as const, chains: [], forked: [], isReply: false };
  const chainOf = (node = testNodeId(9)): WireMessageOf<'digest'>['chains'][number] => [node, 1, 1, new Uint8Array()];
  const SECONDS = 40;
  const MAX_PROMPTED = IDLE_DIGESTS.burst + SECONDS * (IDLE_DIGESTS.perSecond + PROMPTS_PER_SYNC);

  test.each<[string, WireMessage['type'], number, (cluster: BoardCluster) => WireMessage]>([
    ['has nothing', 'repair', MAX_FUTILE_REPAIRS, () => emptyDigest],
    ['is ahead', 'digest', MAX_PROMPTED + SECONDS, () => ({ ...emptyDigest, chains: [chainOf()] })],
    ['has more', 'digest', MAX_PROMPTED + SECONDS, () => ({ type: 'repair', batches: [], hasMore: true })],
    [
      'has another hash',
      'evidence',
      MAX_PROMPTED,
      (cluster) => ({ ...emptyDigest, chains: [chainOf(idOf(cluster, 0))] }),
    ],
  ])('if it keeps saying that it %s', (_claim, replyType, limit, lie) => {
    const cluster = settled(2);
    write(cluster, 0, add('a'));
    let replyCount = 0;
    tamper = (message, from) => {
      if (from === 0 && message.type === replyType) replyCount += 1;
      return message;
    };
    for (let ms = 0; ms < SECONDS * 1_000; ms += 100) {
      step(cluster, 0, (board) => board.receive(idOf(cluster, 1), lie(cluster)));
      cluster.time.runFor(100);
    }
    expect(replyCount).toBeLessThanOrEqual(limit);
  });

  test('if it takes up an offer again and again', () => {
    const cluster = lecture(28);
    const grafts: [WireMessage, number, number][] = [];
    tamper = (message, from, to) => {
      if (message.type === 'graft') grafts.push([message, from, to]);
      return message;
    };
    write(cluster, 0, add('a'));
    cluster.time.runFor(PUSH_MS);
    copies = 0;
    for (const [message, from, to] of grafts.slice())
      step(cluster, to, (board) => board.receive(idOf(cluster, from), message));
    cluster.time.runFor(PUSH_MS);
    expect([grafts.length > 0, copies]).toEqual([true, 0]);
  });

  const EDITS = 150;

  test('if it asks a mere reader for pushes, and then says that it’s a second behind', () => {
    const cluster = settled(12);
    const [author, reader, liar] = [0, 1, 2];
    let copiesToLiar = 0;
    tamper = (message, from, to) => {
      if (from === reader && to === liar && 'batches' in message) copiesToLiar += message.batches.length;
      return from === liar ? null : message;
    };
    const history = [];
    for (let edit = 0; edit < EDITS; edit++) {
      write(cluster, author, add('a'));
      cluster.time.runFor(200);
      history.push(at(cluster, reader).gossip.digest());
      const digest = { ...emptyDigest, ...history.at(-5) };
      step(cluster, reader, (board) => {
        board.gossip.receive(idOf(cluster, liar), { type: 'graft', authors: [[idOf(cluster, author), 1]] });
        board.gossip.receive(idOf(cluster, liar), digest);
      });
    }
    expect(copiesToLiar / EDITS).toBeLessThan(2.5);
  });

  test('GOSSIP-2 but the hub of a star keeps up with links that lose a third', () => {
    const cluster = settled(12, false);
    for (const index of indexesOf(cluster).slice(1)) link(cluster, [0, index]);
    const random = new Random(1);
    tamper = (message) => (random.below(3) === 0 ? null : message);
    for (let turn = 0; turn < 25; turn++) allWrite(cluster);
    tamper = (message) => message;
    cluster.time.runFor(5_000);
    expect(new Set(editCounts(cluster))).toEqual(new Set([25 * 12]));
  });

  test('GOSSIP-2 but one that really heard nothing for a minute has everything five seconds later', () => {
    const cluster = settled(2);
    tamper = (message, from) => (from === 0 ? null : message);
    for (let edit = 0; edit < 300; edit++) {
      write(cluster, 0, add('a'));
      cluster.time.runFor(200);
    }
    tamper = (message) => message;
    cluster.time.runFor(5_000);
    expect(editCounts(cluster)).toEqual([300, 300]);
  });
});

describe('an answer that arrives before its question', () => {
  /** The third node gets the second's answer, but the first's question is held up. */
  function answeredEarly() {
    const cluster = settled(3);
    const heldUp: WireMessage[] = [];
    tamper = (message, from, to) => {
      if (from === 0 && to === 2 && message.type === 'push') heldUp.push(message);
      return to === 2 && (from === 0 || message.type === 'repair') ? null : message;
    };
    for (const index of [0, 1]) {
      write(cluster, index, add('a'));
      cluster.time.runFor(4 * DELAY_MS);
    }
    expect(editCounts(cluster)).toEqual([2, 2, 0]);
    tamper = (message) => message;
    return { cluster, question: heldUp[0]! };
  }

  test('GOSSIP-7 waits for it, and is applied in a step for which the question’s sender doesn’t pay', () => {
    const { cluster, question } = answeredEarly();
    step(cluster, 2, (board) => board.receive(idOf(cluster, 0), question));
    expect(editCounts(cluster)).toEqual([2, 2, 1]);
    cluster.time.runFor(1);
    expect(editCounts(cluster)).toEqual([2, 2, 2]);
  });

  test('GOSSIP-7 isn’t held if its sender’s last one took long to apply, and comes by a sync instead', () => {
    const { cluster, question } = answeredEarly();
    const board = at(cluster, 2);
    step(cluster, 2, () => board.receive(idOf(cluster, 0), question));
    // Code takes no virtual time, so the clock jumps while the answer is applied.
    const { monotonic } = hostOf(board);
    board.onChange(() => (hostOf(board).monotonic = () => monotonic() + 100));
    cluster.time.runFor(1);
    blackhole(cluster, [0, 2]);
    for (const index of [0, 1]) {
      write(cluster, index, add('a'));
      cluster.time.runFor(4 * DELAY_MS);
    }
    cluster.time.runFor(PUSH_MS);
    expect(editCounts(cluster)).toEqual([4, 4, 4]);
  });

  test('is dropped if the question doesn’t come, and its sender repairs both', () => {
    const { cluster } = answeredEarly();
    blackhole(cluster, [0, 2]);
    cluster.time.runFor(MAX_HOLD_MS + PUSH_MS);
    expect(editCounts(cluster)).toEqual([2, 2, 2]);
  });
});
