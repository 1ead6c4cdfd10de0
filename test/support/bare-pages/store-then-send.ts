import * as v from 'valibot';
import { TabDisk } from '#client/platform/storage/tab-disk.ts';
import { webRtc } from '#client/platform/webrtc/data-channels.ts';
import { Mesh } from '#client/platform/webrtc/mesh.ts';
import { TabTimers } from '#client/platform/time/timers.ts';
import { NodeLifecycle } from '#client/session/student/node-lifecycle.ts';
import type { Host } from '#src/node/runtime/host.ts';
import type { Protocol, ProtocolDefinition } from '#src/node/runtime/protocol.ts';
import { simulatedSigner } from '#src/simulator/signer.ts';
import { Recorder } from '#src/node/trace/recorder.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { RoomMember, ForwardSignalRequest } from '#src/node/wire/signaling-messages.ts';
import { TEST_ROOM } from '../node-ids.ts';

/**
 * A node with its real disk and its real mesh that stores a number and sends it, thousands of times, so that a
 * test can kill its browser in the middle. Only the exchange of signals is the test's own.
 */

const valueSchema = v.object({ value: v.number() });
type Value = v.InferOutput<typeof valueSchema>;

class StoreThenSend implements Protocol<Value> {
  readonly host: Host<Value>;
  readonly received: number[] = [];
  #waiting: { count: number; reached: () => void } | null = null;

  constructor(host: Host<Value>) {
    this.host = host;
  }

  start(): void {}
  stop(): void {}

  put(value: number): void {
    this.host.disk.put(String(value), value);
    for (const id of this.host.neighbours()) this.host.send(id, { value });
  }

  receive(_from: NodeId, { value }: Value): void {
    this.received.push(value);
    if (this.#waiting && this.received.length >= this.#waiting.count) this.#waiting.reached();
  }

  reached(count: number): Promise<void> {
    return new Promise((reached) => (this.#waiting = { count, reached }));
  }
}

const storeThenSend: ProtocolDefinition<Value, StoreThenSend> = {
  name: 'storethensend',
  version: 1,
  schema: valueSchema,
  lane: 'stream',
  create: (host) => new StoreThenSend(host),
};

class Keeper {
  readonly mesh: Mesh;
  readonly #recorder = new Recorder();
  readonly #lifecycle: NodeLifecycle<StoreThenSend>;

  constructor(self: RoomMember, stunPort: number) {
    const timers = new TabTimers();
    timers.start();
    this.mesh = new Mesh({
      network: webRtc,
      hasTicket: () => false,
      self,
      room: TEST_ROOM,
      timers,
      signer: simulatedSigner(self.id),
      signaling: { connected: true, signal: (relay) => void window.carry!(self.id, relay) },
      changed: () => {},
    });
    this.mesh.ice = { direct: { iceServers: [{ urls: `stun:${location.hostname}:${stunPort}` }] }, relayed: null };
    this.#lifecycle = new NodeLifecycle({
      room: TEST_ROOM,
      transport: this.mesh,
      signer: simulatedSigner(self.id),
      timers,
      openDisk: (lost) => TabDisk.open(self.id, timers, lost),
      incarnation: () => self.incarnation,
      protocols: (node) => node.add(storeThenSend),
      onStarted: () => {},
      onCrashed: () => {},
      renew: () => {},
      trace: this.#recorder.record,
      changed: () => {},
    });
  }

  /** Starts the node, and returns what it found on its disk. */
  async live(): Promise<number[]> {
    await this.#lifecycle.start();
    const { disk } = this.#protocol.host;
    return disk.keys().map((key) => disk.get(key) as number);
  }

  /** Each value is its own step, one per millisecond, so that a kill finds many still to come. */
  async run(count: number): Promise<void> {
    const turns = new MessageChannel();
    const turn = (): Promise<unknown> =>
      new Promise((next) => {
        turns.port1.onmessage = next;
        turns.port2.postMessage(null);
      });
    const startedAt = performance.now();
    for (let value = 1; value <= count; value++) {
      this.#lifecycle.node!.step(() => this.#protocol.put(value));
      do await turn();
      while (performance.now() < startedAt + value);
    }
  }

  reached(count: number): Promise<void> {
    return this.#protocol.reached(count);
  }

  received(): readonly number[] {
    return this.#protocol.received;
  }

  /** How many entries each restart has found, according to the trace. */
  restarts(): number[] {
    const { events } = this.#recorder.since(0, Infinity);
    return events.flatMap((event) => (event.type === 'restart' ? event.entries : []));
  }

  get #protocol(): StoreThenSend {
    return this.#lifecycle.protocols!;
  }
}

declare global {
  interface Window {
    /** Provided by the test: carries a signal to the other page. */
    carry?: (from: NodeId, relay: ForwardSignalRequest) => Promise<void>;
    makeKeeper?: (self: RoomMember) => void;
    keeper?: Keeper;
  }
}

window.makeKeeper = (self) => {
  window.keeper = new Keeper(self, Number(new URLSearchParams(location.search).get('stun')));
};
