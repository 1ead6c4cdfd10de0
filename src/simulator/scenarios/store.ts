import * as v from 'valibot';
import type { Operation } from '../checkers/history.ts';
import type { Host } from '../../node/runtime/host.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Protocol, ProtocolDefinition } from '../../node/runtime/protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { ClientAction, ScenarioRun, Scenario } from './scenario.ts';

interface KeeperNode {
  readonly keeper: Keeper;
  /** Callbacks for values that haven't been acknowledged yet. */
  readonly waiting: Map<string, () => void>;
}

/** Values from here on are written after the faults. It's higher than all values of the workload. */
const FIRST_FINAL = 1_000_000;

/** An acknowledged write survives every crash that leaves the disk intact. */
export const storeScenario: Scenario<KeeperNode> = {
  name: 'store',
  faults: ['crash', 'pause', 'cut', 'one-way', 'blackhole', 'swizzle', 'clock-jump', 'drift'],
  safetyMs: 30_000,
  // A reply may wait for three writes in a row, of up to two seconds each: by the client, by the keeper, and
  // to raise the limit of a Lamport clock that a restarted node pushed up.
  livenessMs: 8_000,

  protocols: (node) => keeperOf(node, Keeper),

  operate: (run, index, value) => ask(run, index, value),

  /** Everybody writes once more. The healed survivors must acknowledge all of it. */
  healed(run) {
    // The reopened links are up once both ends have been told.
    run.cluster.time.runFor(0);
    run.cluster.members.forEach((_, index) => ask(run, index, FIRST_FINAL + index));
  },

  safety({ cluster, history }) {
    const keepers = new Map(cluster.members.map(({ id, protocols }) => [id, protocols.keeper]));
    return history.flatMap(({ action: { at, value }, outcome }) =>
      outcome !== 'ok' || keepers.get(at)!.keeps(value)
        ? []
        : [{ rule: 'what was acknowledged is kept', text: `${at} does not have ${value}` }],
    );
  },

  liveness: ({ history }) =>
    history.flatMap(({ action: { at, value }, outcome }) =>
      value < FIRST_FINAL || outcome === 'ok'
        ? []
        : [{ rule: 'after the faults all is acknowledged', text: `${at} is silent on ${value}` }],
    ),
};

/** The outcome stays unknown until the acknowledgement arrives, or for good if the client crashes. */
function ask({ cluster, history }: ScenarioRun<KeeperNode>, index: number, value: number): void {
  const { id: process, transport, protocols } = cluster.members[index]!;
  for (const at of transport.neighbours()) {
    const asked = { process, action: { kind: 'keep', value, at }, calledAt: cluster.time.now() };
    const position = history.push({ ...asked, outcome: 'unknown', returnedAt: Infinity }) - 1;
    protocols.waiting.set(`${at} ${value}`, () => {
      const returnedAt = cluster.time.now();
      const known: Operation<ClientAction> = { ...asked, outcome: 'ok', returnedAt };
      history[position] = known;
    });
    protocols.keeper.ask(at, value);
  }
}

/**
 * The smallest protocol that needs a disk: a keeper stores a value, and then acknowledges it. An acknowledged
 * value must survive any crash.
 */
const keeperSchema = v.object({ type: v.picklist(['keep', 'kept']), value: v.number() });
export type KeeperMessage = v.InferOutput<typeof keeperSchema>;

export class Keeper implements Protocol<KeeperMessage> {
  protected readonly host: Host<KeeperMessage>;
  private readonly onKept: (keeper: NodeId, value: number) => void;

  constructor(host: Host<KeeperMessage>, onKept: (keeper: NodeId, value: number) => void) {
    this.host = host;
    this.onKept = onKept;
  }

  start(): void {}

  stop(): void {}

  /** Asks a neighbour to store a value. Without a reply, it may or may not be stored. */
  ask(keeper: NodeId, value: number): void {
    this.host.send(keeper, { type: 'keep', value });
  }

  receive(from: NodeId, { type, value }: KeeperMessage): void {
    if (type === 'kept') return this.onKept(from, value);
    // The order doesn't matter: both are one step, and the message only leaves when the value is durable.
    this.host.send(from, { type: 'kept', value });
    this.host.disk.put(String(value), true);
  }

  keeps(value: number): boolean {
    return this.host.disk.get(String(value)) === true;
  }
}

/** @param Kind the correct keeper, or one with a bug */
export function keeperOf(node: Node, Kind: typeof Keeper): KeeperNode {
  const waiting = new Map<string, () => void>();
  const definition: ProtocolDefinition<KeeperMessage, Keeper> = {
    name: 'keeper',
    version: 1,
    schema: keeperSchema,
    lane: 'stream',
    create: (host) => new Kind(host, (from, value) => waiting.get(`${from} ${value}`)?.()),
  };
  return { keeper: node.add(definition), waiting };
}
