import * as v from 'valibot';
import type { Disk, Environment } from '#src/node/runtime/environment.ts';
import type { Host } from '#src/node/runtime/host.ts';
import { Node } from '#src/node/runtime/node.ts';
import type { Protocol, ProtocolDefinition } from '#src/node/runtime/protocol.ts';
import { simulatedSigner } from '#src/simulator/signer.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Incarnation, NodeId } from '#src/node/vocabulary.ts';
import { encodeBody, encodeFrame, type FrameHeader } from '#src/node/wire/frame.ts';
import type { Lane, SendOutcome } from '#src/node/wire/lane.ts';
import { TEST_ROOM, testNodeId } from '../node-ids.ts';

export interface Sent {
  readonly to: NodeId;
  readonly bytes: Uint8Array;
  readonly lane: Lane;
}

/** An environment that the test controls: it sets the time and sees everything that's sent. */
export class TestEnvironment implements Environment {
  readonly self = testNodeId(0);
  readonly transport = this;
  readonly incarnation: Incarnation;
  readonly room = TEST_ROOM;
  readonly signer = simulatedSigner(this.self);
  readonly sent: Sent[] = [];
  readonly events: TraceEvent[] = [];
  readonly lacking: string[] = [];
  now = 0;
  wake: number | null = null;
  outcome: SendOutcome = 'sent';

  readonly disk?: Disk;

  constructor(incarnation: Incarnation = 1, disk?: Disk) {
    this.incarnation = incarnation;
    if (disk !== undefined) this.disk = disk;
  }

  monotonic = () => this.now;
  wallClock = () => 1_000_000 + this.now;
  trueTime = () => this.now;
  random = () => 0.5;
  neighbours = () => [testNodeId(1)];
  wakeAt = (moment: number | null) => {
    this.wake = moment;
  };
  onMissingProtocol = (protocol: string) => {
    this.lacking.push(protocol);
  };
  trace = (event: TraceEvent) => {
    this.events.push(event);
  };

  send(to: NodeId, bytes: Uint8Array, lane: Lane): SendOutcome {
    if (this.outcome === 'sent') this.sent.push({ to, bytes, lane });
    return this.outcome;
  }

  types(): string[] {
    return this.events.map(({ type }) => type);
  }
}

const echoSchema = v.object({ text: v.string() });
type Echo = v.InferOutput<typeof echoSchema>;

/** Records how it's called; tests send through its host. */
export class EchoProtocol implements Protocol<Echo> {
  readonly host: Host<Echo>;
  readonly calls: unknown[][] = [];

  constructor(host: Host<Echo>) {
    this.host = host;
  }

  start(): void {
    this.calls.push(['start']);
  }
  stop(): void {
    this.calls.push(['stop']);
  }
  receive(from: NodeId, message: Echo): void {
    this.calls.push(['receive', from, message.text]);
  }
  neighbourUp(id: NodeId): void {
    this.calls.push(['up', id]);
  }
  neighbourDown(id: NodeId): void {
    this.calls.push(['down', id]);
  }
  heardFrom(from: NodeId): void {
    this.calls.push(['heard', from]);
  }
}

export const echo: ProtocolDefinition<Echo, EchoProtocol> = {
  name: 'echo',
  version: 1,
  schema: echoSchema,
  lane: 'datagram',
  create: (host) => new EchoProtocol(host),
};

/** A started node that runs only echo. */
export function loneNode(incarnation: Incarnation = 1, disk?: Disk) {
  const environment = new TestEnvironment(incarnation, disk);
  const node = new Node(environment);
  const protocol = node.add(echo);
  node.start();
  return { environment, node, protocol };
}

/** A frame from neighbour 1, with `change` applied to its header. */
export function frameFrom(
  change: Partial<FrameHeader> = {},
  message: unknown = { text: 'hi' },
  room = TEST_ROOM,
): Uint8Array {
  const header = {
    sender: testNodeId(1),
    incarnation: 1,
    protocol: 'echo',
    protocolVersion: 1,
    message: 1,
    lamport: 10,
    ...change,
  };
  const vector = { ids: [testNodeId(1)], ticks: [4] };
  return encodeFrame(room, header, vector, encodeBody(message))!;
}
