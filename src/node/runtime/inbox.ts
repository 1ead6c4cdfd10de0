import * as v from 'valibot';
import type { DropReason } from '../trace/event.ts';
import { Counters } from '../trace/metrics.ts';
import type { Incarnation, Milliseconds, NodeId, RoomCode } from '../vocabulary.ts';
import {
  decodeBody,
  decodeFrame,
  type Frame,
  type FrameHeader,
  MAX_PROTOCOL_VERSION,
  PROTOCOL_NAME_PATTERN,
} from '../wire/frame.ts';
import type { Lane } from '../wire/lane.ts';
import type { Protocol, ProtocolDefinition } from './protocol.ts';

/** How many senders' newest incarnations are remembered. The one that restarted longest ago is forgotten first. */
const MAX_KNOWN_INCARNATIONS = 1024;

export type InboxResult =
  | {
      readonly ok: true;
      readonly frame: Frame;
      readonly hosted: HostedProtocol;
      readonly message: unknown;
    }
  | InboxRefusal;

export interface InboxRefusal {
  readonly ok: false;
  readonly hosted: HostedProtocol | null;
  readonly reason: DropReason;
  /** The name of a protocol that this node doesn't run. */
  readonly unknownProtocol?: string;
}

/**
 * Every check between the wire and a protocol, cheap ones first: INBOX-1 to INBOX-5 in README.md. Messages that
 * pass are trusted from here on.
 */
export class Inbox {
  private readonly room: RoomCode;
  private readonly protocols: ReadonlyMap<string, HostedProtocol>;
  private readonly incarnations = new Map<NodeId, Incarnation>();

  constructor(room: RoomCode, protocols: ReadonlyMap<string, HostedProtocol>) {
    this.room = room;
    this.protocols = protocols;
  }

  /** Never throws, whatever the bytes. */
  check(from: NodeId, bytes: Uint8Array): InboxResult {
    const decoded = decodeFrame(bytes, this.room);
    if (!decoded.ok) return refused(decoded.reason);
    const { frame } = decoded;
    const hosted = this.addressee(from, frame);
    if ('reason' in hosted) return hosted;
    const body = decodeBody(frame.body);
    if (!body.ok) return refused('malformed', hosted);
    const parsed = v.safeParse(hosted.schema, body.value, { abortEarly: true });
    if (!parsed.success) return refused('schema', hosted);
    return { ok: true, frame, hosted, message: parsed.output };
  }

  private addressee(from: NodeId, header: FrameHeader): HostedProtocol | InboxRefusal {
    if (header.sender !== from) return refused('impostor');
    const newest = this.incarnations.get(from) ?? 0;
    if (header.incarnation < newest) return refused('stale-incarnation');
    if (header.incarnation > newest) this.remember(from, header.incarnation);

    const hosted = this.protocols.get(header.protocol);
    if (hosted === undefined) return { ...refused('unknown-protocol'), unknownProtocol: header.protocol };
    if (hosted.version !== header.protocolVersion) return refused('version', hosted);
    return hosted;
  }

  private remember(sender: NodeId, incarnation: Incarnation): void {
    this.incarnations.delete(sender);
    if (this.incarnations.size === MAX_KNOWN_INCARNATIONS)
      this.incarnations.delete(this.incarnations.keys().next().value!);
    this.incarnations.set(sender, incarnation);
  }
}

function refused(reason: DropReason, hosted: HostedProtocol | null = null): InboxRefusal {
  return { ok: false, hosted, reason };
}

/** A protocol as its node holds it, with its message type erased. */
export interface HostedProtocol {
  readonly name: string;
  readonly version: number;
  readonly lane: Lane;
  readonly schema: v.GenericSchema;
  readonly protocol: Protocol<unknown>;
  readonly counters: Counters;
}

/**
 * Wraps a protocol for its node. The inbox only passes what fits the protocol's own schema, so `unknown` is safe.
 * Throws if the definition doesn't fit into a frame.
 */
export function hostedOf<Message, P extends Protocol<Message>>(
  { name, version, lane, schema }: ProtocolDefinition<Message, P>,
  protocol: P,
): HostedProtocol {
  if (!PROTOCOL_NAME_PATTERN.test(name))
    throw new Error(`'${name}' is no protocol name: it must match ${PROTOCOL_NAME_PATTERN}`);
  if (!Number.isInteger(version) || version < 1 || version > MAX_PROTOCOL_VERSION)
    throw new Error(`${name}: version ${version} is not 1 to ${MAX_PROTOCOL_VERSION}`);
  const counters = new Counters();
  return { name, version, lane, schema, protocol: protocol as Protocol<unknown>, counters };
}

/**
 * A peer is quarantined after this many invalid frames. A link that damages one frame in twenty stays below the limit,
 * but a broken or hostile program doesn't.
 */
export const GARBAGE_LIMIT = 50;
export const GARBAGE_WINDOW_MS = 10_000;

/** How long a quarantine lasts: long enough to be noticed in class, short enough that a reloaded tab is soon back. */
export const QUARANTINE_MS = 30_000;

/** For how many peers invalid frames are counted: far more than a node has links. The oldest is forgotten first. */
const MAX_WATCHED = 256;

/** The drop reasons that count towards a quarantine. A correct peer of this version never causes them. */
const GARBAGE: ReadonlySet<DropReason> = new Set([
  'too-large',
  'malformed',
  'checksum',
  'other-room',
  'impostor',
  'schema',
]);

interface GarbageCount {
  windowStart: Milliseconds;
  garbage: number;
  /** The peer is ignored until this time. */
  until: Milliseconds;
}

/** Ignores a peer for a while after it has sent too many invalid frames. */
export class Quarantine {
  private readonly watched = new Map<NodeId, GarbageCount>();

  isIgnoring(peer: NodeId, now: Milliseconds): boolean {
    return now < (this.watched.get(peer)?.until ?? -Infinity);
  }

  /** Counts an invalid frame. If it was one too many, returns until when the peer is ignored. */
  blame(peer: NodeId, reason: DropReason, now: Milliseconds): Milliseconds | null {
    if (!GARBAGE.has(reason)) return null;
    const watch = this.watched.get(peer) ?? this.watch(peer, now);
    if (now - watch.windowStart > GARBAGE_WINDOW_MS) {
      watch.windowStart = now;
      watch.garbage = 0;
    }
    watch.garbage += 1;
    if (watch.garbage <= GARBAGE_LIMIT) return null;
    watch.garbage = 0;
    watch.until = now + QUARANTINE_MS;
    return watch.until;
  }

  private watch(peer: NodeId, now: Milliseconds): GarbageCount {
    if (this.watched.size === MAX_WATCHED) {
      this.watched.delete(this.watched.keys().next().value!);
    }
    const watch = { windowStart: now, garbage: 0, until: -Infinity };
    this.watched.set(peer, watch);
    return watch;
  }
}
