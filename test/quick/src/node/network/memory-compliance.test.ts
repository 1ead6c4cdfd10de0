import * as v from 'valibot';
import { describe, test } from 'vitest';
import { MAX_QUEUE_BYTES, type LinkRule, type LinkFaults } from '#src/node/network/link-rule.ts';
import { linkRuleSchema } from '#src/node/network/link-rule-schema.ts';
import { MemoryNetwork, type Delay, type MemoryTransport } from '#src/node/network/memory-network.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { RuledTransport } from '#src/node/network/ruled-transport.ts';
import type { Transport } from '#src/node/runtime/environment.ts';
import { Random } from '#src/node/runtime/random.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { tries } from '../../../../support/tries.ts';
import { transportCompliance, type TransportHarness } from '../../../../compliance/transport.ts';

const DEADLINE_MS = 60_000;

/** How often a case checks its condition. */
const STEP_MS = 20;

/** Longer than the rules below can delay any frame. */
const QUIET_MS = 10_000;

/** Where the rules act: in the network itself, or in each node's own transport. */
const PLACES = ['network', 'transports'] as const;
type Place = (typeof PLACES)[number];

/** The most that any case asks for. */
const NODES = [0, 1, 2].map(testNodeId);

/** The same rule for every direction. */
function rulesOf(faults: LinkFaults): LinkRule[] {
  const pairs = NODES.flatMap((from) => NODES.map((to) => ({ from, to, ...faults })));
  const directions = pairs.filter(({ from, to }) => from !== to);
  return v.parse(v.array(linkRuleSchema), directions);
}

function harness(place: Place, faults: LinkFaults, delay?: Delay): TransportHarness {
  const time = new VirtualTime();
  const network = new MemoryNetwork(time, delay, new Random('compliance'));
  const roomState = { ...INITIAL_ROOM_STATE, version: 1, rules: rulesOf(faults) };
  if (place === 'network') network.setRules(roomState);
  /** The suite only knows the contract, so this finds the transport underneath. */
  const beneath = new Map<Transport, MemoryTransport>();

  function make(bare: MemoryTransport): Transport {
    if (place === 'network') return bare;
    const ruled = new RuledTransport(bare, time, new Random(bare.self));
    ruled.apply(roomState);
    return ruled;
  }

  return {
    async mesh(listeners) {
      const transports = listeners.map((listener, index) => {
        const bare = network.transport(NODES[index]!);
        const transport = make(bare);
        beneath.set(transport, bare);
        transport.start(listener);
        return transport;
      });
      const all = [...beneath.values()];
      for (const a of all) for (const b of all) if (a !== b) network.connect(a, b);
      time.runFor(0);
      return transports;
    },
    drop: (a, b) => network.disconnect(beneath.get(a)!, beneath.get(b)!, 'dropped'),
    relink: (a, b) => network.connect(beneath.get(a)!, beneath.get(b)!),
    async until(what, condition) {
      const end = time.now() + DEADLINE_MS;
      while (!condition()) {
        if (time.now() > end) throw new Error(`waited ${DEADLINE_MS} ms for ${what}`);
        time.runFor(STEP_MS);
        await Promise.resolve();
      }
    },
    async quiet() {
      time.runFor(QUIET_MS);
    },
  };
}

/** Frames take any time, so only the transport can keep the stream in order. */
function uneven(): Delay {
  const random = new Random('uneven delays');
  return (_from, _to, lane) => (lane === 'datagram' && random.next() < 0.3 ? Infinity : random.next() * 100);
}

/** Rules that keep a transport's guarantees, all together and one by one. */
const HARMLESS: readonly LinkFaults[] = [
  {
    latencyMs: 50,
    jitterMs: 150,
    latencyShape: 'long-tailed',
    reorder: 0.3,
    reorderMs: 200,
    bytesPerSecond: 2_000_000,
    queueBytes: MAX_QUEUE_BYTES,
  },
  { latencyMs: 80, jitterMs: 80 },
  { latencyMs: 60, jitterMs: 20, latencyShape: 'normal' },
  { reorder: 0.3, reorderMs: 200 },
  { bytesPerSecond: 200_000, queueBytes: 100_000, burstBytes: 50_000 },
  {},
];

describe.each(PLACES)('in-memory network with uneven delays, rules in the %s:', (place) => {
  describe.each(HARMLESS.slice(0, tries(1, HARMLESS.length)))('under %j', (faults) => {
    test.each(transportCompliance)('$title', ({ run }) => run(harness(place, faults, uneven())));
  });
});
