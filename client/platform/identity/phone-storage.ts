import type { RoomCode } from '#src/node/vocabulary.ts';
import { site } from '../../route.ts';
import { randomHex } from '../random.ts';
import { isPhoneOrTablet } from '../wake-lock.ts';

/** Synchronous storage for a node's identity and logical clocks, which outlive a reload but can't await IndexedDB. */
export type NodeStorage = Pick<Storage, 'getItem' | 'setItem' | 'removeItem'>;

/**
 * Whether all tabs of this device share one node. They don't in the demo, a build without a server, because there a
 * room can only be joined from tabs of the same browser.
 */
export function tabsShareOneNode(): boolean {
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
    this.stopSharing(key);
    sessionStorage.removeItem(key);
  }

  /** Removes the item from the storage that all tabs share, but keeps this tab's copy. */
  stopSharing(key: string): void {
    if (!this.isSuperseded) localStorage.removeItem(this.#prefix + key);
  }
}
