import type { Delegation } from '#src/lab-kit/signatures.ts';
import type { Host as RaftHost } from '#src/services/raft/contract.ts';
import type { Json, Milliseconds, NodeId, RoomCode } from '#src/vocabulary.ts';
import type { ProtocolCode } from './protocol-code.ts';

/** Messages between a node and the student's code in its sandbox. */

export interface PlayRequest {
  readonly does: 'play';
  readonly lab: string;
  readonly code: ProtocolCode;
  readonly self: NodeId;
  readonly group: readonly NodeId[];
  readonly settings: object;
  readonly secret: object | undefined;
  readonly persisted: { readonly [field: string]: Json };
  readonly keys: SigningKeys;
}

/** What the code needs to sign, and to check signatures. The node's own secret key isn't among it. */
export interface SigningKeys {
  readonly delegation: Delegation;
  readonly room: RoomCode;
  /** The public key of the room's server. */
  readonly issuerKey: string;
}

export interface RaftPlayRequest extends Pick<RaftHost, 'self' | 'group' | 'others' | 'persisted'> {
  readonly does: 'play raft';
  readonly code: string;
}

/** From the node to the sandbox. It carries the node's clock readings, and the sandbox acknowledges it with 'done'. */
export interface ToPlayer {
  readonly clocks: readonly [monotonic: Milliseconds, wall: Milliseconds];
  /** 'start', or a message's type; null if a callback is called. */
  readonly event: string | null;
  readonly callback: number;
  readonly args: readonly unknown[];
}

/** What sandboxed code can ask of its node. The handlers are in channel.ts, own-player.ts and own-raft.ts. */
export type Call =
  | 'ask'
  | 'send'
  | 'persist'
  | 'report'
  | 'after'
  | 'callWithRetry'
  | 'choose'
  | 'simulate'
  | 'create'
  | 'remove'
  | 'look'
  | 'watch'
  | 'cancel'
  | 'done'
  | 'failed';

/** From the sandbox to the node. `callback` is the id of the callback that the call concerns, or 0 for none. */
export interface FromPlayer {
  readonly call: Call;
  readonly callback: number;
  readonly args: readonly unknown[];
}
