import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import type { PlayedRound } from '#src/lesson/observer/played-round.ts';

/** A class's rounds, stored on the teacher's device. They outlive the page and the server. */

const KEY = 'netsplit.rounds.';

/** Raise it with every change of `PlayedRound`. Pages draw a stored round without checking it. */
const FORMAT = 1;

const OTHER_FORMAT_TEXT =
  'Another version of Netsplit stored this room’s rounds, so they can’t be shown. The next round replaces them.';

/** More than a class plays in a week. Each takes about 2 kB. */
const MAX_ROUNDS = 200;

/** A room's rounds are deleted this long after its last one. */
const KEPT_MS: Milliseconds = 30 * 24 * 3_600_000;

export class PlayedRounds {
  /** Oldest first. */
  all: readonly PlayedRound[];
  /** A sentence if the stored rounds can't be read, until the next round replaces them. */
  problem: string | null;
  readonly #key: string | null;

  /** Without a room, nothing is stored. */
  constructor(room: RoomCode | null, now: Milliseconds) {
    this.#key = room && KEY + room;
    const stored = this.#key === null ? [] : read(this.#key);
    this.all = stored ?? [];
    this.problem = stored === null ? OTHER_FORMAT_TEXT : null;
    for (const key of Object.keys(localStorage)) {
      const rounds = key.startsWith(KEY) ? read(key) : null;
      if (rounds !== null && now - (rounds.at(-1)?.at ?? 0) > KEPT_MS) localStorage.removeItem(key);
    }
  }

  has(round: number): boolean {
    return this.all.some((each) => each.round === round);
  }

  add(played: PlayedRound): void {
    // The teacher's other window may have stored a round that this one has missed.
    const stored = this.#key === null ? [] : (read(this.#key) ?? []);
    const missed = stored.filter(({ round }) => round !== played.round && !this.has(round));
    this.all = [...this.all, ...missed, played].sort((a, b) => a.at - b.at).slice(-MAX_ROUNDS);
    this.problem = null;
    try {
      if (this.#key !== null) localStorage.setItem(this.#key, JSON.stringify({ format: FORMAT, rounds: this.all }));
    } catch {
      // The storage is full, so this round is lost when the page closes.
    }
  }
}

/** Null if they have another format. */
function read(key: string): readonly PlayedRound[] | null {
  try {
    const text = localStorage.getItem(key);
    if (text === null) return [];
    const { format, rounds } = JSON.parse(text) as { format: unknown; rounds: PlayedRound[] };
    return format === FORMAT ? rounds : null;
  } catch {
    return [];
  }
}
