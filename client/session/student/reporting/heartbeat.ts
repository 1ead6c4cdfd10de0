import type { Cancel } from '#src/node/runtime/host.ts';
import { HEARTBEAT_EVERY_MS, type Heartbeat } from '#src/node/wire/link-messages.ts';
import type { Device } from '../../connection/device.ts';

/**
 * Tells observers, such as the teacher's page, that this page runs, and whether it's hidden on a phone, which may soon
 * suspend it. When a phone locks, its page usually has a moment to say so. If not, its heartbeats just stop.
 */
export class Heartbeats {
  readonly #device: Pick<Device, 'timers' | 'mayBeSuspended' | 'onVisibilityChange'>;
  readonly #send: (heartbeat: Heartbeat) => void;
  #cancelNext: Cancel | undefined;
  #stopListening: Cancel | undefined;

  constructor(
    device: Pick<Device, 'timers' | 'mayBeSuspended' | 'onVisibilityChange'>,
    send: (heartbeat: Heartbeat) => void,
  ) {
    this.#device = device;
    this.#send = send;
  }

  start(): void {
    this.#stopListening = this.#device.onVisibilityChange(() => this.sendNow());
    this.sendNow();
  }

  stop(): void {
    this.#stopListening?.();
    this.#cancelNext?.();
  }

  sendNow(): void {
    this.#cancelNext?.();
    this.#cancelNext = this.#device.timers.after(HEARTBEAT_EVERY_MS, () => this.sendNow());
    this.#send({ type: 'heartbeat', isHidden: this.#device.mayBeSuspended() });
  }
}
