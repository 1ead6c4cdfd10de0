import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import type { PlayedRound } from '#src/lesson/observer/played-round.ts';

/** A class's rounds, stored on the teacher's device. They outlive the page and the server. */

const KEY = 'netsplit.rounds.';

/** More than a class plays in a week. Each takes about 2 kB. */
const MAX_ROUNDS = 200;

/** A room's rounds are deleted this long after its last one. */
const KEPT_MS: Milliseconds = 30 * 24 * 3_600_000;

export class PlayedRounds {
  /** Oldest first. */
  all: readonly PlayedRound[];
  readonly #key: string | null;

  /** Without a room, nothing is stored. */
  constructor(room: RoomCode | null, now: Milliseconds) {
    this.#key = room && KEY + room;
    this.all = this.#key === null ? [] : read(this.#key);
    for (const key of Object.keys(localStorage))
      if (key.startsWith(KEY) && now - (read(key).at(-1)?.at ?? 0) > KEPT_MS) localStorage.removeItem(key);
  }

  has(round: number): boolean {
    return this.all.some((each) => each.round === round);
  }

  add(played: PlayedRound): void {
    // The teacher's other window may have stored a round that this one has missed.
    const stored = this.#key === null ? [] : read(this.#key);
    const missed = stored.filter(({ round }) => round !== played.round && !this.has(round));
    this.all = [...this.all, ...missed, played].sort((a, b) => a.at - b.at).slice(-MAX_ROUNDS);
    try {
      if (this.#key !== null) localStorage.setItem(this.#key, JSON.stringify(this.all));
    } catch {
      // The storage is full, so this round is lost when the page closes.
    }
  }
}

function read(key: string): readonly PlayedRound[] {
  try {
    return JSON.parse(localStorage.getItem(key) ?? '[]') as PlayedRound[];
  } catch {
    return [];
  }
}
