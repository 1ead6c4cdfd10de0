import * as v from 'valibot';
import type { Delegation } from '#src/lesson/lab-kit/signatures.ts';
import type { CodeEvent } from '#src/workshop/student-code/stub.ts';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { problemSchema, type ProtocolCode } from './protocol-code.ts';

/** Messages between a node and the student's code in its sandbox. */

export interface PlayRequest {
  readonly does: 'play';
  readonly lab: string;
  readonly code: ProtocolCode;
  readonly keys: SigningKeys;
}

/** What the code needs to sign, and to check signatures. The node's own secret key isn't among it. */
export interface SigningKeys {
  readonly delegation: Delegation;
  readonly room: RoomCode;
  /** The public key of the room's server. */
  readonly issuerKey: string;
}

export interface RaftPlayRequest {
  readonly does: 'play raft';
  readonly code: string;
}

/** From the node to the sandbox. It carries the node's clock readings, and the sandbox answers it with a `Step`. */
export interface ToPlayer {
  readonly clocks: readonly [monotonic: Milliseconds, wall: Milliseconds];
  readonly event: CodeEvent;
}

/** Code that calls its host more often is stopped. The busiest built-in protocol makes a tenth as many calls. */
export const MAX_CALLS_PER_SECOND = 2_000;

/** The same for the length of those calls' JSON, which the node has to parse on the page's thread. */
export const MAX_JSON_PER_SECOND = 16_000_000;

/** `args` is a JSON array, and `file` and `line` say where the code made the call. */
const callSchema = v.object({
  name: v.string(),
  args: v.string(),
  file: problemSchema.entries.file,
  line: problemSchema.entries.line,
});

/** From the sandbox to the node, after each step: its calls, and what it has thrown after them. */
export const stepSchema = v.object({
  calls: v.pipe(
    // The length is checked before anything reads the items.
    v.custom<unknown[]>((calls) => Array.isArray(calls) && calls.length <= MAX_CALLS_PER_SECOND + 1),
    v.array(callSchema),
  ),
  problem: v.nullable(problemSchema),
});
export type Step = v.InferOutput<typeof stepSchema>;
