import { expect, test } from 'vitest';
import { ElectionWatch, MAX_FINDINGS } from '#client/views/stage/raft-checks/election-watch.ts';
import { Random } from '#src/node/runtime/random.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { TracedIncarnation } from '../../../../support/traces/incarnation.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';
import { eventsOf, reload } from '../../../../support/simulated/clusters.ts';
import { leaderOf, put, storeCluster } from '../../../../support/simulated/store-cluster.ts';

/** The events of a class whose leaders crash and restart, so that logs are restored and have many terms. */
function annotationsWithCrashes(seed: number): TraceEvent[] {
  const cluster = storeCluster({ seed });
  for (let leaders = 0; leaders < 4; leaders++) {
    const leader = leaderOf(cluster)!;
    for (let i = 0; i < 3; i++) put(cluster, leader, 'x', i);
    cluster.members[leader]!.crash();
    cluster.time.runFor(3_000);
    reload(cluster, leader);
    cluster.time.runFor(1_000);
  }
  return eventsOf(cluster).filter(({ type }) => type === 'annotation');
}

/**
 * Some events are lost one by one, and some in a row. One node is only seen later, and some events come late.
 */
function heard(annotations: readonly TraceEvent[], random: Random): TraceEvent[] {
  const share = random.next() * 0.6;
  const [from, length] = [random.below(annotations.length), random.below(annotations.length / 2)];
  const late = annotations[random.below(annotations.length)]!;
  const left = annotations.filter(
    (event, i) =>
      random.next() >= share && !(i >= from && i < from + length) && !(event.node === late.node && event.at < late.at),
  );
  const rest = new Set(left.filter(() => random.next() < 0.1));
  return [...left.filter((event) => !rest.has(event)), ...rest];
}

function watched(...events: TraceEvent[]) {
  const traceIndex = new TraceIndex();
  const watch = new ElectionWatch(traceIndex);
  watch.start();
  for (const event of events) traceIndex.add(event);
  return { traceIndex, watch };
}

test('of a configuration that keeps every rule nothing is told, whatever of it is missed or comes late', () => {
  for (let seed = 1; seed <= tries(1, 5); seed++) {
    const annotations = annotationsWithCrashes(seed);
    for (let way = 0; way < tries(15, 200); way++) {
      const random = new Random(`${seed} ${way}`);
      const { watch } = watched(...(way === 0 ? annotations : heard(annotations, random)));
      const found = watch.findingsAt(Infinity).map(({ text }) => text);
      expect(found, `seed ${seed}, way ${way}`).toEqual([]);
    }
  }
});

/** One leader after another, a second apart. */
function leaders(count: number, termOf = (_: number) => 4): TraceEvent[] {
  return Array.from({ length: count }, (_, i) => {
    const detail = {
      algorithm: 'raft',
      configuration: 'g',
      diskIncarnation: 1,
      role: 'leader',
      term: termOf(i),
      leader: null,
    };
    const annotation = { type: 'annotation', protocol: 'election', kind: 'role', detail } as const;
    return new TracedIncarnation(testNodeId(i)).did(i * 1_000, annotation);
  });
}

test('what was broken stays told from the moment when it was plain, with its witnesses', () => {
  const [first, second] = leaders(2) as [TraceEvent, TraceEvent];
  const { watch } = watched(first, second, second);
  expect(watch.findingsAt(999)).toEqual([]);
  const finding = { rule: 'one leader a term', since: 1_000, events: [first, second] };
  for (const time of [1_000, 1e9]) expect(watch.findingsAt(time)).toMatchObject([finding]);
  expect(watch.roleEventAt(second.node, 5_000)).toBe(second);
  expect(watch.roleEventAt(second.node, 999)).toBeUndefined();
});

test('nothing is heard after it has stopped; what was there before it began is read', () => {
  const { traceIndex, watch } = watched();
  watch.stop();
  for (const event of leaders(2)) traceIndex.add(event);
  expect(watch.findingsAt(Infinity)).toEqual([]);
  watch.start();
  expect(watch.findingsAt(Infinity)).toHaveLength(1);
});

test('of many findings the first are kept', () => {
  const pairs = leaders(2 * MAX_FINDINGS + 2, (i) => Math.floor(i / 2));
  const found = watched(...pairs).watch.findingsAt(Infinity);
  expect(found).toHaveLength(MAX_FINDINGS);
  const inTerm = { detail: { term: MAX_FINDINGS - 1 } };
  expect(found[0]).toMatchObject({ rule: 'one leader a term', events: [inTerm, inTerm] });
});

test('a leader stays known after the trace has forgotten its election', () => {
  const [first, ...later] = leaders(6, (i) => i + 1) as [TraceEvent, ...TraceEvent[]];
  const traceIndex = new TraceIndex(2);
  const watch = new ElectionWatch(traceIndex);
  watch.start();
  for (const event of [first, ...later]) traceIndex.add(event);
  expect(traceIndex.size).toBe(2);
  expect(watch.roleEventAt(first.node, Infinity)).toBe(first);
});
