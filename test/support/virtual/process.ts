import type { Cancel } from '#src/node/runtime/host.ts';
import type { Random } from '#src/node/runtime/random.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { World } from './world.ts';

/** `closed`: in good order, so its connections are closed for it. `killed`: its device has died. */
export type Ending = 'closed' | 'killed';

/** One thread of code in a world: a page from its load to its end, a worker, or a server. Its code takes no time. */
export class Process {
  readonly world: World;
  readonly name: string;
  readonly startedAt: Milliseconds;
  isAlive = true;
  /** For delays. The page's own random numbers are apart, so that one more packet changes nobody's identity. */
  readonly luck: Random;
  /** The events that have come due while it's frozen. Null if it isn't. */
  #held: (() => void)[] | null = null;
  readonly #endListeners = new Set<(ending: Ending) => void>();

  /** @param name no other process of this world may have it */
  constructor(world: World, name: string) {
    this.world = world;
    this.name = name;
    this.startedAt = world.now;
    this.luck = world.random.fork(`luck of ${name}`);
  }

  between(minMs: Milliseconds, maxMs: Milliseconds): Milliseconds {
    return minMs + this.luck.next() * (maxMs - minMs);
  }

  /** Runs code of this process later, unless it has ended by then. */
  after(delayMs: Milliseconds, run: () => void): Cancel {
    let isCancelled = false;
    const event = (): void => {
      if (isCancelled || !this.isAlive) return;
      if (this.#held !== null) return void this.#held.push(event);
      this.world.current = this;
      run();
    };
    const cancel = this.world.at(this.world.now + delayMs, event);
    return () => {
      isCancelled = true;
      cancel();
    };
  }

  /** Runs code in this process, and lets time pass until it has answered. */
  call<Answer>(act: () => Answer | Promise<Answer>): Promise<Answer> {
    return this.world.settle(new Promise<void>((begin) => this.after(0, begin)).then(act));
  }

  /** No code runs, and its connections stay open. */
  freeze(): void {
    this.#held ??= [];
  }

  thaw(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const event of held) this.world.at(this.world.now, event);
  }

  onEnd(listener: (ending: Ending) => void): Cancel {
    this.#endListeners.add(listener);
    return () => void this.#endListeners.delete(listener);
  }

  end(ending: Ending): void {
    if (!this.isAlive) return;
    this.isAlive = false;
    for (const listener of [...this.#endListeners]) listener(ending);
  }
}

/** How long a packet takes on the classroom's Wi-Fi. One in fifty is held up. These are guesses, not measurements. */
const [MIN_LATENCY_MS, USUAL_LATENCY_MS, WORST_LATENCY_MS, HELD_UP_SHARE] = [1, 8, 100, 0.02];

export function latencyFrom(sender: Process): Milliseconds {
  return sender.between(MIN_LATENCY_MS, sender.luck.next() < HELD_UP_SHARE ? WORST_LATENCY_MS : USUAL_LATENCY_MS);
}

/** One direction of a reliable connection: nothing overtakes what was sent before it. */
export class OrderedPath {
  readonly #sender: Process;
  #lastArrival: Milliseconds = 0;

  constructor(sender: Process) {
    this.#sender = sender;
  }

  /** `arrive` runs in no process, because a frozen page's system still takes its packets. */
  send(arrive: () => void): void {
    const { world } = this.#sender;
    this.#lastArrival = Math.max(this.#lastArrival, world.now + latencyFrom(this.#sender));
    world.at(this.#lastArrival, arrive);
  }
}
