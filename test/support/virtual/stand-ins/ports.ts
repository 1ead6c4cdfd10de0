import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Process } from '../process.ts';

/** Events and messages inside one browser: between a page, its workers and its other tabs. */

const MESSAGE_MS: Milliseconds = 0.05;

type Listener = (event: never) => void;

/** An `EventTarget` whose events are plain objects. What a listener throws goes to whoever has dispatched the event. */
export class Listeners {
  readonly #byType = new Map<string, Set<Listener>>();

  readonly addEventListener = (type: string, listener: Listener, options?: AddEventListenerOptions): void => {
    this.#byType.set(type, (this.#byType.get(type) ?? new Set()).add(listener));
    options?.signal?.addEventListener('abort', () => this.removeEventListener(type, listener));
  };

  readonly removeEventListener = (type: string, listener: Listener): void => {
    this.#byType.get(type)?.delete(listener);
  };

  dispatch(type: string, event: object = {}): void {
    (Reflect.get(this, `on${type}`) as Listener | null | undefined)?.(event as never);
    for (const listener of [...(this.#byType.get(type) ?? [])]) listener(event as never);
  }
}

export class Port extends Listeners {
  #other!: Port;
  #owner: Process;
  /** What has come before the port was started. Null afterwards. */
  #early: unknown[] | null = [];
  #isClosed = false;
  #onmessage: Listener | null = null;

  private constructor(owner: Process) {
    super();
    this.#owner = owner;
  }

  static pair(owner: Process): [Port, Port] {
    const [one, other] = [new Port(owner), new Port(owner)];
    one.#other = other;
    other.#other = one;
    return [one, other];
  }

  get onmessage(): Listener | null {
    return this.#onmessage;
  }

  set onmessage(listener: Listener | null) {
    this.#onmessage = listener;
    this.start();
  }

  handOverTo(owner: Process): void {
    this.#owner = owner;
  }

  start(): void {
    const early = this.#early ?? [];
    this.#early = null;
    for (const data of early) this.#receive(data);
  }

  close(): void {
    this.#isClosed = true;
  }

  /** Ports in the message are handed over to the receiver. */
  postMessage(data: unknown): void {
    const receiver = this.#other;
    receiver.#receive(copyOf(data, (port) => port.handOverTo(receiver.#owner)));
  }

  #receive(data: unknown): void {
    if (this.#early !== null) this.#early.push(data);
    else this.#owner.after(MESSAGE_MS, () => this.#isClosed || this.dispatch('message', { data }));
  }
}

/** Like `structuredClone`, which can't take our ports, and is several times slower. */
function copyOf(value: unknown, handOver: (port: Port) => void): unknown {
  if (typeof value !== 'object' && typeof value !== 'function') return value;
  if (value instanceof Port) {
    handOver(value);
    return value;
  }
  if (value instanceof Uint8Array) return new Uint8Array(value);
  if (Array.isArray(value)) return value.map((item) => copyOf(item, handOver));
  if (value === null || Object.getPrototypeOf(value) !== Object.prototype) return structuredClone(value);
  return Object.fromEntries(Object.entries(value).map(([key, item]) => [key, copyOf(item, handOver)]));
}

export class Broadcasts extends Listeners {
  readonly #name: string;
  readonly #owner: Process;
  readonly #open: Set<Broadcasts>;

  /** @param open all open channels of this browser */
  constructor(name: string, owner: Process, open: Set<Broadcasts>) {
    super();
    this.#name = name;
    this.#owner = owner;
    this.#open = open.add(this);
    owner.onEnd(() => this.close());
  }

  postMessage(message: unknown): void {
    for (const other of this.#open) {
      if (other === this || other.#name !== this.#name) continue;
      const data = structuredClone(message);
      other.#owner.after(MESSAGE_MS, () => this.#open.has(other) && other.dispatch('message', { data }));
    }
  }

  close(): void {
    this.#open.delete(this);
  }
}
