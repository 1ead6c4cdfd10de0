import type { LinkRule } from '#src/node/network/link-rule.ts';
import { MemoryNetwork, type Delay, type MemoryTransport } from '#src/node/network/memory-network.ts';
import { INITIAL_ROOM_STATE, type RoomState } from '#src/room/room-state.ts';
import { RuledTransport } from '#src/node/network/ruled-transport.ts';
import type { TransportListener } from '#src/node/runtime/environment.ts';
import { Random } from '#src/node/runtime/random.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Lane, SendOutcome } from '#src/node/wire/lane.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

interface HeardFrame {
  readonly at: Milliseconds;
  readonly from: NodeId;
  readonly bytes: Uint8Array;
  readonly lane: Lane;
}

/** The transport that a test is about. `ruled` runs on top of `bare`. */
type Layer = 'bare' | 'ruled';

/** A node with both transports, which records everything that the tested one reports. */
export class RigNode implements TransportListener {
  readonly bare: MemoryTransport;
  readonly ruled: RuledTransport;
  readonly heard: HeardFrame[] = [];
  /** The same in words, and with changes of links: '#7 at 50', 'down at 3: cut'. */
  eventLog: string[] = [];
  readonly #layer: Layer;
  readonly #time: VirtualTime;

  constructor(id: NodeId, layer: Layer, network: MemoryNetwork, time: VirtualTime, seed: string) {
    this.#layer = layer;
    this.#time = time;
    this.bare = network.transport(id);
    this.ruled = new RuledTransport(this.bare, time, new Random(seed).fork(id));
    this[layer].start(this);
  }

  get id(): NodeId {
    return this.bare.self;
  }

  get frames(): number[] {
    return this.heard.map(({ bytes }) => numberIn(bytes));
  }

  send(to: RigNode, number: number, lane: Lane = 'stream', bytes = 100): SendOutcome {
    return this[this.#layer].send(to.id, numbered(number, bytes), lane);
  }

  receive(from: NodeId, bytes: Uint8Array, lane: Lane): void {
    const at = this.#time.now();
    this.heard.push({ at, from, bytes, lane });
    this.eventLog.push(`#${numberIn(bytes)} at ${at}`);
  }

  up(): void {
    this.eventLog.push(`up at ${this.#time.now()}`);
  }

  down(_id: NodeId, reason: string): void {
    this.eventLog.push(`down at ${this.#time.now()}: ${reason}`);
  }
}

interface Options {
  readonly layer?: Layer;
  /** Pairs of indexes. By default, every pair is linked. */
  readonly links?: readonly (readonly [number, number])[];
  readonly delay?: Delay;
  readonly seed?: string;
}

/** Nodes on an in-memory network, in virtual time. Their ids start at 1. */
export class Rig {
  readonly time = new VirtualTime();
  readonly network: MemoryNetwork;
  readonly nodes: readonly [RigNode, RigNode, ...RigNode[]];
  #version = 0;

  constructor(
    count: number,
    { layer = 'ruled', links = pairsOf(count), delay = () => 0, seed = 'a seed' }: Options = {},
  ) {
    this.network = new MemoryNetwork(this.time, delay, new Random(seed));
    const nodeAt = (_: unknown, place: number) =>
      new RigNode(testNodeId(place + 1), layer, this.network, this.time, seed);
    this.nodes = Array.from({ length: count }, nodeAt) as [RigNode, RigNode];
    for (const [a, b] of links) this.link(a, b);
    this.time.runFor(0);
    for (const node of this.nodes) node.eventLog = [];
  }

  link(a: number, b: number): void {
    this.network.connect(this.nodes[a]!.bare, this.nodes[b]!.bare);
  }

  unlink(a: number, b: number): void {
    this.network.disconnect(this.nodes[a]!.bare, this.nodes[b]!.bare, 'unplugged');
    this.time.runFor(0);
  }

  /** Sets the rules of the network itself. */
  setRules(...rules: LinkRule[]): void {
    this.network.setRules({ version: ++this.#version, rules });
  }

  /** Gives a room's state to the `ruled` transports of these nodes. By default, of all. */
  order(change: Partial<RoomState>, nodes: readonly RigNode[] = this.nodes): void {
    for (const { ruled } of nodes) ruled.apply({ ...INITIAL_ROOM_STATE, version: 1, ...change });
  }
}

function pairsOf(count: number): [number, number][] {
  const places = [...Array(count).keys()];
  return places.flatMap((a) => places.slice(a + 1).map((b): [number, number] => [a, b]));
}

export function numbered(number: number, bytes = 100): Uint8Array {
  const frame = new Uint8Array(bytes);
  new DataView(frame.buffer).setUint32(0, number);
  return frame;
}

/** NaN if the frame is too short to have a number. */
export function numberIn(bytes: Uint8Array): number {
  return bytes.length < 4 ? NaN : new DataView(bytes.buffer, bytes.byteOffset).getUint32(0);
}
