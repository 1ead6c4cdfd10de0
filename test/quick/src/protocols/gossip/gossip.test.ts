import { expect, test } from 'vitest';
import type { ReplicaKey } from '#src/node/replica.ts';
import { type Batch, Gossip, type GossipMessage, MAX_HOLD_MS, SYNC_PERIOD_MS } from '#src/protocols/gossip/gossip.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [ADA, BEN] = [testNodeId(1), testNodeId(2)];

const clockOf = (counts: Record<string, number>) => new Map(Object.entries(counts) as [ReplicaKey, number][]);

const edit = (author: string, number: number, causes: Record<string, number> = {}): Batch => ({
  author: author as ReplicaKey,
  first: number,
  last: number,
  causes: clockOf(causes),
});

const nameOf = ({ author, last }: Batch) => `${author}${last}`;

function textOf(message: GossipMessage<Batch>): string {
  if (message.type === 'push') return `push ${nameOf(message.batch)}`;
  if (message.type === 'repair') return `repair ${message.batches.map(nameOf).join()}`;
  return `${message.occasion} digest ${[...message.seen].map((entry) => entry.join('')).join()}`;
}

/** The algorithm without its layers, at a node whose neighbours are Ada and Ben. */
function bare() {
  const time = new VirtualTime();
  const timers: number[] = [];
  const happenings: string[] = [];
  const gossip = new Gossip<Batch>({
    neighbours: () => [ADA, BEN],
    randomNeighbour: () => BEN,
    send: (to, message) => happenings.push(`to ${to === ADA ? 'Ada' : 'Ben'}: ${textOf(message)}`),
    after: (delay, callback) => (timers.push(delay), time.after(delay, callback)),
    deliver: ({ batch }) => happenings.push(`deliver ${nameOf(batch)}`) > 0,
  });
  const after = (ms: number) => (time.runFor(ms), happenings.splice(0));
  return { gossip, after, timers };
}

test('GOSSIP-1 a pushed edit is delivered once, and pushed on to the other neighbours', () => {
  const { gossip, after } = bare();
  for (const from of [ADA, BEN]) gossip.receive(from, { type: 'push', batch: edit('a', 1) });
  expect(after(0)).toEqual(['deliver a1', 'to Ben: push a1']);
  gossip.publish(edit('c', 1));
  expect(after(0)).toEqual(['to Ada: push c1', 'to Ben: push c1']);
});

test('GOSSIP-2 a digest gets a repair, and a digest back if its sender is ahead', () => {
  const { gossip, after } = bare();
  for (const batch of [edit('a', 1), edit('b', 1), edit('a', 2)]) gossip.append(batch);
  gossip.receive(ADA, { type: 'digest', seen: clockOf({ a: 1, c: 1 }), occasion: 'routine' });
  expect(after(0)).toEqual(['to Ada: repair b1,a2', 'to Ada: reply digest a2,b1']);
  gossip.receive(ADA, { type: 'digest', seen: clockOf({ a: 2, b: 1, c: 1 }), occasion: 'reply' });
  gossip.receive(ADA, { type: 'repair', batches: [edit('c', 1)] });
  expect(after(0)).toEqual(['deliver c1']);
  gossip.syncEverySecond();
  expect(after(2 * SYNC_PERIOD_MS)).toEqual(Array(2).fill('to Ben: routine digest a2,b1,c1'));
});

test('GOSSIP-4 an edit waits for its causes and its author’s earlier ones, in whatever order they come', () => {
  const { gossip, after } = bare();
  for (const batch of [edit('b', 2), edit('b', 1, { a: 1 })]) gossip.receive(BEN, { type: 'push', batch });
  expect(after(MAX_HOLD_MS - 1)).toEqual([]);
  gossip.receive(ADA, { type: 'repair', batches: [edit('a', 1)] });
  expect(after(MAX_HOLD_MS)).toEqual(['deliver a1', 'deliver b1', 'to Ada: push b1', 'deliver b2', 'to Ada: push b2']);
});

test('GOSSIP-4 if a cause doesn’t come, the edit is dropped, and its sender is asked for a repair', () => {
  const { gossip, after } = bare();
  gossip.receive(BEN, { type: 'push', batch: edit('b', 1, { a: 1 }) });
  expect([after(MAX_HOLD_MS), gossip.heldBack.size]).toEqual([['to Ben: catch-up digest '], 0]);
});

test('GOSSIP-7 a paused node’s backlog of edits takes one timer, however long it is', () => {
  const { gossip, timers } = bare();
  gossip.receive(BEN, { type: 'push', batch: edit('b', 2) });
  for (const number of [1, 2, 3]) gossip.receive(ADA, { type: 'push', batch: edit('a', number) });
  expect(timers).toEqual([MAX_HOLD_MS, 0]);
});
