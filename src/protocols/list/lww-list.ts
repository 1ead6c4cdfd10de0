import type { VersionVector } from '../../node/replica.ts';
import { encodedBytes } from '../../node/wire/frame.ts';
import { timestampOf } from '../merge/last-write-wins.ts';
import { LwwRegister, type Timestamp } from '../merge/lww-register.ts';
import { LatestByAuthor } from './latest-by-author.ts';
import type { Move } from './moves.ts';
import { SHARED_THINGS, type ThingId } from './things.ts';

/** A move has read the whole list, changed it, and written it back. */
export interface Write {
  readonly move: Move;
  readonly timestamp: Timestamp;
  readonly things: readonly ThingId[];
  /** The write that it has read. Null if it has read a new list. */
  readonly base: Write | null;
}

/**
 * The list under last write wins: one register holds all of it. A move's vector clock says which write its author had
 * read, so every replica works out the list that was written. No list has to travel, and none can be forged.
 */
export class LwwList {
  /** After each move: the best of its author's writes so far. That's the latest, unless its clock was set back. */
  readonly #best = new LatestByAuthor<Write>();
  readonly #writes = new WeakMap<Move['edit'], Write>();

  /** Moves must come in causal order. */
  add(move: Move): void {
    const { edit, kind, thing } = move;
    const base = this.winnerAt(edit.seen);
    const others = (base?.things ?? SHARED_THINGS).filter((each) => each !== thing);
    const things = { on: [...others, thing], off: others, front: [thing, ...others] }[kind];
    const write = { move, timestamp: timestampOf(edit), things, base };
    this.#writes.set(edit, write);
    this.#best.add(edit, winnerOf([this.#best.of(edit.author) ?? write, write])!);
  }

  writeOf({ edit }: Move): Write {
    return this.#writes.get(edit)!;
  }

  /** What the register holds at a node that has these edits. Null before the first write. */
  winnerAt(seen: VersionVector): Write | null {
    return winnerOf(this.#best.at(seen));
  }

  thingsAt(seen: VersionVector): readonly ThingId[] {
    return this.winnerAt(seen)?.things ?? SHARED_THINGS;
  }

  /** The register: one list, and its timestamp. */
  storedBytesAt(seen: VersionVector): number {
    return encodedBytes([this.thingsAt(seen), Object.values(this.winnerAt(seen)?.timestamp ?? {})]);
  }
}

function winnerOf(writes: readonly Write[]): Write | null {
  const register = new LwwRegister<Write>();
  for (const write of writes) register.write(write, write.timestamp);
  return register.read();
}
