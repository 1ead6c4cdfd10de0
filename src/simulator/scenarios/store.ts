import * as v from 'valibot';
import type { Operation } from '../checkers/history.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { ClientAction, ScenarioRun, Scenario } from './scenario.ts';

interface StorageNode {
  readonly storage: ValueStorage;
  /** Callbacks for the values that haven't been acknowledged yet, by the storing node's id and the value. */
  readonly ackCallbacks: Map<string, () => void>;
}

/** Each write stores a unique number. Only writes after the faults have this value or a higher one. */
const FIRST_VALUE_AFTER_FAULTS = 1_000_000;

/**
 * A simulation test of the node's disk: an acknowledged write survives every crash that leaves the disk intact. Faults
 * and writes last `safetyMs`. Then the faults heal, and within `livenessMs` every new write must be acknowledged.
 */
export const storeScenario: Scenario<StorageNode> = {
  name: 'store',
  faults: ['crash', 'pause', 'cut', 'one-way', 'blackhole', 'swizzle', 'clock-jump', 'drift'],
  safetyMs: 30_000,
  // A reply may wait for three writes to disks in a row, of up to two seconds each: the client's, the storing node's,
  // and one in which the runtime saves its Lamport clock.
  livenessMs: 8_000,

  protocols: (node) => addStorage(node, ValueStorage),

  operate: (run, index, value) => storeAtNeighbours(run, index, value),

  /** Everybody writes once more. The healed survivors must acknowledge all these writes. */
  healed(run) {
    // Run the callbacks that are due now, which tell nodes that their links have reopened.
    run.cluster.time.runFor(0);
    run.cluster.members.forEach((_, index) => storeAtNeighbours(run, index, FIRST_VALUE_AFTER_FAULTS + index));
  },

  safety({ cluster, history }) {
    const storageById = new Map(cluster.members.map(({ id, protocols }) => [id, protocols.storage]));
    return history.flatMap(({ action: { target, value }, outcome }) =>
      outcome !== 'ok' || storageById.get(target)!.has(value)
        ? []
        : [{ rule: 'what was acknowledged is kept', text: `${target} does not have ${value}` }],
    );
  },

  liveness: ({ history }) =>
    history.flatMap(({ action: { target, value }, outcome }) =>
      value < FIRST_VALUE_AFTER_FAULTS || outcome === 'ok'
        ? []
        : [{ rule: 'after the faults all is acknowledged', text: `${target} is silent on ${value}` }],
    ),
};

/**
 * Asks every neighbour of a node to store the value. Each outcome stays unknown until the acknowledgement arrives, or
 * for good if the client crashes.
 */
function storeAtNeighbours({ cluster, history }: ScenarioRun<StorageNode>, index: number, value: number): void {
  const { id: process, transport, protocols } = cluster.members[index]!;
  for (const target of transport.neighbours()) {
    const call = { process, action: { kind: 'keep', value, target }, calledAt: cluster.time.now() };
    const historyIndex = history.push({ ...call, outcome: 'unknown', returnedAt: Infinity }) - 1;
    protocols.ackCallbacks.set(`${target} ${value}`, () => {
      const returnedAt = cluster.time.now();
      const acknowledged: Operation<ClientAction> = { ...call, outcome: 'ok', returnedAt };
      history[historyIndex] = acknowledged;
    });
    protocols.storage.requestStore(target, value);
  }
}

/** `keep` asks a node to store a value, and `kept` acknowledges that it has. */
const storageSchema = v.object({ type: v.picklist(['keep', 'kept']), value: v.number() });
export type StorageMessage = v.InferOutput<typeof storageSchema>;

/** The smallest protocol that needs a disk: a node stores a value for a neighbour, and then acknowledges it. */
export class ValueStorage implements Protocol<StorageMessage> {
  protected readonly host: Host<StorageMessage>;
  readonly #onAcknowledged: (storingNode: NodeId, value: number) => void;

  constructor(host: Host<StorageMessage>, onAcknowledged: (storingNode: NodeId, value: number) => void) {
    this.host = host;
    this.#onAcknowledged = onAcknowledged;
  }

  start(): void {}

  stop(): void {}

  /** Asks a neighbour to store a value. Without a reply, it may or may not be stored. */
  requestStore(neighbour: NodeId, value: number): void {
    this.host.send(neighbour, { type: 'keep', value });
  }

  receive(from: NodeId, { type, value }: StorageMessage): void {
    if (type === 'kept') return this.#onAcknowledged(from, value);
    // Sending before writing is safe: the runtime holds back a handler's messages until its writes are durable.
    this.host.send(from, { type: 'kept', value });
    this.host.disk.put(String(value), true);
  }

  has(value: number): boolean {
    return this.host.disk.get(String(value)) === true;
  }
}

/** @param StorageClass `ValueStorage`, or a subclass with a bug that a test should find */
export function addStorage(node: Node, StorageClass: typeof ValueStorage): StorageNode {
  const ackCallbacks = new Map<string, () => void>();
  const definition: ProtocolDefinition<StorageMessage, ValueStorage> = {
    name: 'keeper',
    version: 1,
    schema: storageSchema,
    lane: 'stream',
    create: (host) => new StorageClass(host, (from, value) => ackCallbacks.get(`${from} ${value}`)?.()),
  };
  return { storage: node.add(definition), ackCallbacks };
}
