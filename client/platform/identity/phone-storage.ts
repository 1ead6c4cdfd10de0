import type { RoomCode } from '#src/node/vocabulary.ts';
import { site } from '../../route.ts';
import { randomHex } from '../random.ts';
import { isPhoneOrTablet } from '../wake-lock.ts';

/** Where a node keeps what must outlive a reload, and can't wait for its disk: its identity and its logical clocks. */
export type NodeStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/**
 * Whether all tabs of this device share one node. They don't in the demo, a build without a server, because there a
 * room can only be joined from tabs of the same browser.
 */
export function isOneNode(): boolean {
  return site.hasServer && isPhoneOrTablet();
}

const PREFIX = 'netsplit.phone.';

/**
 * Students join by scanning a QR code, and each scan opens a new tab. So a phone keeps its node in `localStorage`,
 * where all its tabs find it, and only the newest tab may write there. Each tab also keeps a copy in its own
 * `sessionStorage`. See ‘One phone, one node’ in ../README.md.
 */
export class PhoneStorage implements NodeStorage {
  readonly #prefix: string;
  readonly #tabId = randomHex(8);

  constructor(room: RoomCode) {
    this.#prefix = `${PREFIX}${room}.`;
  }

  /** Makes this tab the newest, and forgets the nodes of other rooms. */
  takeOver(): void {
    for (const key of Object.keys(localStorage))
      if (key.startsWith(PREFIX) && !key.startsWith(this.#prefix)) localStorage.removeItem(key);
    localStorage.setItem(`${this.#prefix}tab`, this.#tabId);
  }

  /** Whether a newer tab has taken over. */
  get isSuperseded(): boolean {
    return (localStorage.getItem(`${this.#prefix}tab`) ?? this.#tabId) !== this.#tabId;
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

  /** Removes the item from the storage that all tabs share, but keeps this tab's copy. */
  leaveToThisTab(key: string): void {
    if (!this.isSuperseded) localStorage.removeItem(this.#prefix + key);
  }
}
