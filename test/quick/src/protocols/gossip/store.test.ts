import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { MAX_SOURCES, type SequenceRange, type WireBroadcast } from '#src/protocols/gossip/messages.ts';
import {
  BroadcastStore,
  MAX_KEPT_BROADCASTS,
  MAX_KEPT_BYTES,
  missingRanges,
  SequenceSet,
  rangesOf,
} from '#src/protocols/gossip/store.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { makeBroadcast } from '../../../../support/simulated/gossip-cluster.ts';

const [self, a, b] = [testNodeId(0), testNodeId(1), testNodeId(2)];

function storeOf() {
  const store = new BroadcastStore(self, 1);
  const take = (origin = a, sequence = 1, change: Partial<WireBroadcast> = {}) =>
    store.add(makeBroadcast({ origin, sequence, ...change }), null) !== null;
  return { store, take };
}

const first = (origin: NodeId) => ({ origin, incarnation: 1 });
const run = (first: number, last: number, origin = a, incarnation = 1) => ({ origin, incarnation, first, last });

describe('what is kept is bounded, and who takes most of it makes room', () => {
  test('in number', () => {
    const { store, take } = storeOf();
    for (let n = 1; n <= 10; n++) take(b, n);
    for (let n = 1; n <= MAX_KEPT_BROADCASTS; n++) take(a, n);
    expect([store.size.kept, store.source(first(b))!.kept.size]).toEqual([MAX_KEPT_BROADCASTS, 10]);
    expect(store.keptIn([run(1, 12)]).map(({ sequence }) => sequence)).toEqual([11, 12]);
    // It still counts as received.
    expect(store.hasSeen(makeBroadcast({ origin: a, sequence: 10 }))).toBe(true);
  });

  test('in bytes', () => {
    const { store, take } = storeOf();
    const payload = 'x'.repeat(MAX_KEPT_BYTES / 8);
    for (let n = 1; n <= 100; n++) take(b, n);
    for (let n = 1; n <= 9; n++) take(a, n, { payload });
    expect([...store.source(first(a))!.kept.keys()]).toEqual([3, 4, 5, 6, 7, 8, 9]);
    expect(store.source(first(b))!.kept.size).toBe(100);
  });
});

describe('of many incarnations', () => {
  test('the one that was silent longest is forgotten and not taken again, never the own one', () => {
    const { store, take } = storeOf();
    take(self);
    for (let i = 1; i < MAX_SOURCES; i++) take(testNodeId(i));
    take(a, 2);
    const news = testNodeId(999);
    // Sources that are only known from syncs don't displace others.
    expect([store.missingPartsOf(run(1, 1, news)), take(news)]).toEqual([[], true]);
    expect([self, a, b, news].map((id) => store.source(first(id)) !== undefined)).toEqual([true, true, false, true]);
    expect([take(b), store.missingPartsOf(run(1, 1, b))]).toEqual([false, []]);
    // Nobody needs to tell a node about its own broadcasts, except for those of an earlier incarnation.
    expect(store.missingPartsOf(run(1, 9, self))).toEqual([]);
    expect(new BroadcastStore(self, 2).missingPartsOf(run(1, 9, self))).toEqual([run(1, 9, self)]);
  });
});

test('GOSSIP-1 the numbers that were heard are those of a plain set, whatever comes in whatever order', async () => {
  const anyRun = fc.tuple(fc.integer({ min: 1, max: 60 }), fc.nat(8));
  const numbersOf = ({ first, last }: SequenceRange) => Array.from({ length: last - first + 1 }, (_, i) => first + i);
  await fc.assert(
    fc.property(fc.array(anyRun, { maxLength: 40 }), anyRun, (all, [start, more]) => {
      const heard = new SequenceSet();
      const plain = new Set<number>();
      for (const [first, length] of all) {
        expect(heard.addRange({ first, last: first + length })).toBe(true);
        for (const number of numbersOf({ first, last: first + length })) plain.add(number);
        expect(rangesOf(heard).flatMap(numbersOf)).toEqual([...plain].sort((x, y) => x - y));
      }
      expect(heard.newest).toBe(Math.max(0, ...plain));
      const asked = { first: start, last: start + more };
      const lacking = numbersOf(asked).filter((number) => !plain.has(number));
      expect(missingRanges(heard, asked).flatMap(numbersOf)).toEqual(lacking);
      expect(heard.has(start)).toBe(plain.has(start));
    }),
  );
});
