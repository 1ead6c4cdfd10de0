import type { RoomCode } from '#src/node/vocabulary.ts';

/** Values are kept for this many rooms: more than a teacher uses side by side. */
const MAX_ROOMS = 10;

type RoomEntry<Value> = readonly [room: RoomCode, value: Value, format: number];

/**
 * Stores one value for each room, in the teacher's `localStorage`. It outlives a reload, and all tabs of that browser
 * share it.
 */
export class PerRoomStorage<Value> {
  readonly #storageKey: string;
  readonly #format: number;

  /** @param format the version of `Value`'s shape. Raise it with every change, so that older values are ignored */
  constructor(key: string, format: number) {
    this.#storageKey = key;
    this.#format = format;
  }

  /** Returns null if the room has no value, or one of another format. */
  load(room: RoomCode): Value | null {
    return this.#entries().find(([code, , format]) => code === room && format === this.#format)?.[1] ?? null;
  }

  hasOtherFormat(room: RoomCode): boolean {
    return this.#entries().some(([code, , format]) => code === room && format !== this.#format);
  }

  /** A null value removes the room's entry. Returns false if the browser's storage is full or blocked. */
  save(room: RoomCode, value: Value | null): boolean {
    const others = this.#entries().filter(([code]) => code !== room);
    const all = value === null ? others : [...others, [room, value, this.#format]];
    try {
      localStorage.setItem(this.#storageKey, JSON.stringify(all.slice(-MAX_ROOMS)));
      return true;
    } catch {
      return false;
    }
  }

  /** Calls back whenever another tab has saved a value. Returns a function that unsubscribes. */
  subscribe(room: RoomCode, onChange: (value: Value | null) => void): () => void {
    const onStorage = ({ key }: StorageEvent) => key === this.#storageKey && onChange(this.load(room));
    addEventListener('storage', onStorage);
    return () => removeEventListener('storage', onStorage);
  }

  #entries(): readonly RoomEntry<Value>[] {
    try {
      return JSON.parse(localStorage.getItem(this.#storageKey) ?? '[]') as RoomEntry<Value>[];
    } catch {
      return [];
    }
  }
}
