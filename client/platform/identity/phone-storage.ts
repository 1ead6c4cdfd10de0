import type { RoomCode } from '#src/node/vocabulary.ts';
import { site } from '../../route.ts';
import { randomHex } from '../random.ts';
import { isPhoneOrTablet } from '../wake-lock.ts';

/** Where a node keeps what must outlive a reload, and can't wait for its disk: its identity and its logical clocks. */
export type NodeStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/** Whether all tabs of this device are one node. In the demo, tabs are the only way to have several. */
export function isOneNode(): boolean {
  return site.isShared && isPhoneOrTablet();
}

const PREFIX = 'netsplit.phone.';

/**
 * Each scan of the room's code opens a new tab. So a phone keeps its node where all its tabs find it, and only the
 * newest of them may write there. Each tab also keeps a copy for itself. PHONE-1 to PHONE-3 are in ../README.md.
 */
export class PhoneStorage implements NodeStorage {
  readonly #prefix: string;
  readonly #tab = randomHex(8);

  constructor(room: RoomCode) {
    this.#prefix = `${PREFIX}${room}.`;
  }

  /** Makes this tab the newest, and forgets the nodes of other rooms. */
  takeOver(): void {
    for (const key of Object.keys(localStorage))
      if (key.startsWith(PREFIX) && !key.startsWith(this.#prefix)) localStorage.removeItem(key);
    localStorage.setItem(`${this.#prefix}tab`, this.#tab);
  }

  /** A newer tab has taken over. */
  get isSuperseded(): boolean {
    return (localStorage.getItem(`${this.#prefix}tab`) ?? this.#tab) !== this.#tab;
  }

  getItem(key: string): string | null {
    return localStorage.getItem(this.#prefix + key) ?? sessionStorage.getItem(key);
  }

  setItem(key: string, value: string): void {
    if (this.isSuperseded) return;
    localStorage.setItem(this.#prefix + key, value);
    sessionStorage.setItem(key, value);
  }

  removeItem(key: string): void {
    this.leaveToThisTab(key);
    sessionStorage.removeItem(key);
  }

  /** Other tabs no longer find this item. */
  leaveToThisTab(key: string): void {
    if (!this.isSuperseded) localStorage.removeItem(this.#prefix + key);
  }
}
