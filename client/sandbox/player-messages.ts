import * as v from 'valibot';
import type { Delegation } from '#src/lesson/lab-kit/signatures.ts';
import type { CodeEvent } from '#src/workshop/student-code/stub.ts';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { problemSchema, type ProtocolCode } from './requests.ts';

/** The messages between a node of a live class and the student's code that it runs in a sandbox. */

/** Starts a student's protocol for one round of a lab. */
export interface PlayLabRequest {
  readonly kind: 'play';
  readonly lab: string;
  readonly code: ProtocolCode;
  readonly keys: SigningKeys;
}

/** What the code needs to sign texts, and to check signatures. The node's own secret key isn't included. */
export interface SigningKeys {
  /** A key for this round only, which the node has signed with its own. */
  readonly delegation: Delegation;
  readonly room: RoomCode;
  /** The public key of the room's server. */
  readonly issuerKey: string;
}

export interface PlayRaftRequest {
  readonly kind: 'play raft';
  readonly code: string;
}

/** An event from the node to the sandbox, with the node's clock readings. The sandbox answers with a `CodeStep`. */
export interface NodeEventMessage {
  readonly clocks: readonly [monotonic: Milliseconds, wallClockMs: Milliseconds];
  readonly event: CodeEvent;
}

/** Code that calls its node more often is stopped. The busiest built-in protocol makes a tenth as many calls. */
export const MAX_CALLS_PER_SECOND = 2_000;

/** Code whose calls have more characters of JSON is stopped too, since the page's thread has to parse them. */
export const MAX_JSON_LENGTH_PER_SECOND = 16_000_000;

/** `args` is a JSON array, and `file` and `line` say where the code made the call. */
const callSchema = v.object({
  name: v.string(),
  args: v.string(),
  file: problemSchema.entries.file,
  line: problemSchema.entries.line,
});

/** The sandbox's reply to one event: the calls that the code made, and its error if it threw. */
export const codeStepSchema = v.object({
  calls: v.pipe(
    // The length is checked before anything reads the items. One call over the limit passes, so that the node can name
    // the limit that was broken.
    v.custom<unknown[]>((calls) => Array.isArray(calls) && calls.length <= MAX_CALLS_PER_SECOND + 1),
    v.array(callSchema),
  ),
  problem: v.nullable(problemSchema),
});
export type CodeStep = v.InferOutput<typeof codeStepSchema>;
