import * as v from 'valibot';
import { MAX_INCARNATION } from '../../node/clocks/event-clock.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { bytesUpTo, MAX_PROOF_BYTES } from '../../node/wire/schema.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';

/**
 * The messages of the SWIM failure detector. Nodes exchange claims: a node is in this state, in this incarnation, after
 * this many refutations. Claims are ordered, so all nodes that have the same ones believe the same.
 *
 * SWIM's incarnation number is two fields here: `incarnation` rises with each restart, and `refutations` with each
 * refuted suspicion.
 */

/** How many accusers a claim names: the first one, and those whose confirmations can shorten the suspicion. */
export const MAX_ACCUSERS = 4;

/** A node only adds 1 to its refutations per accusation, so no attacker can drive them to this limit. */
export const MAX_REFUTATIONS = Number.MAX_SAFE_INTEGER;

/** The highest `heardMs`: a day. Beyond that, the exact age doesn't matter. */
export const MAX_HEARD_MS = 86_400_000;

/** `left` means that the node said goodbye. */
const STATES = ['alive', 'suspect', 'dead', 'left'] as const;
export type MemberState = (typeof STATES)[number];

const nonNegativeInteger = v.pipe(v.number(), v.safeInteger(), v.minValue(0));

/** Zero until anybody has heard a message from the node. */
const incarnationSchema = v.pipe(nonNegativeInteger, v.maxValue(MAX_INCARNATION));
const refutationsSchema = v.pipe(nonNegativeInteger, v.maxValue(MAX_REFUTATIONS));

/** The node's own signature of its incarnation and refutations. Empty until somebody has made up higher ones for it. */
const proofSchema = bytesUpTo(MAX_PROOF_BYTES);
export const UNSIGNED: Uint8Array = new Uint8Array();

export interface MemberClaim {
  readonly id: NodeId;
  readonly state: MemberState;
  readonly incarnation: number;
  readonly refutations: number;
  readonly proof: Uint8Array;
  /** The accusers: the nodes that suspect `id` or have declared it dead, not those that pass the claim on. */
  readonly by: readonly NodeId[];
  /** How long ago any node last got a message from `id`. */
  readonly heardMs: Milliseconds;
}

/** A claim travels as a list, because the names of its fields would be three quarters of its bytes. */
const claimRowSchema = v.tuple([
  nodeIdSchema,
  v.pipe(nonNegativeInteger, v.maxValue(STATES.length - 1)),
  incarnationSchema,
  refutationsSchema,
  proofSchema,
  v.pipe(v.array(nodeIdSchema), v.maxLength(MAX_ACCUSERS)),
  v.pipe(nonNegativeInteger, v.maxValue(MAX_HEARD_MS)),
]);
type ClaimRow = v.InferOutput<typeof claimRowSchema>;

export function claimToRow({ id, state, incarnation, refutations, proof, by, heardMs }: MemberClaim): ClaimRow {
  return [id, STATES.indexOf(state), incarnation, refutations, proof, [...by], Math.round(heardMs)];
}

export function claimFromRow([id, state, incarnation, refutations, proof, by, heardMs]: ClaimRow): MemberClaim {
  return { id, state: STATES[state]!, incarnation, refutations, proof, by, heardMs };
}

/** The fields that decide between two claims about one node. */
export type MemberStatus = Pick<MemberClaim, 'incarnation' | 'refutations' | 'proof' | 'state'>;

export function isSigned({ proof }: Pick<MemberStatus, 'proof'>): boolean {
  return proof.length > 0;
}

/** The text that a node signs about itself. Its state isn't part of it, because other nodes may change that. */
export function signedTextOf(
  id: NodeId,
  { incarnation, refutations }: Pick<MemberStatus, 'incarnation' | 'refutations'>,
): string {
  return `${id} is in incarnation ${incarnation} after ${refutations} refutations`;
}

/**
 * Whether claim `a` replaces `b`. A later incarnation wins, then more refutations: only the node itself may raise them.
 * Otherwise bad news beats good news, and a node's own goodbye beats everything.
 *
 * Anybody could invent the highest numbers. So a signed claim wins against all unsigned ones, whatever their numbers.
 */
export function outranks(a: MemberStatus, b: MemberStatus): boolean {
  if (isSigned(a) !== isSigned(b)) return isSigned(a);
  if (a.incarnation !== b.incarnation) return a.incarnation > b.incarnation;
  if (a.refutations !== b.refutations) return a.refutations > b.refutations;
  return STATES.indexOf(a.state) > STATES.indexOf(b.state);
}

/** The most claims in one message. They take 5 KiB at most, so that the message and its vector clock fit a datagram. */
export const MAX_CLAIMS = 16;

/** The most claims in one `roster` message. With all fields at their longest they still fit a datagram. */
export const MAX_ROSTER_CLAIMS = 39;

/** Far beyond any delay that a teacher can set. */
const MAX_ROUND_TRIP_MS = 3_600_000;

/** The number of a probe, which matches a reply to its request. The node that asks chooses it. */
const number = v.pipe(v.number(), v.safeInteger(), v.minValue(1));

const claims = v.pipe(v.array(claimRowSchema), v.maxLength(MAX_CLAIMS));

/** Every message says this about its sender. */
const senderFields = { incarnation: incarnationSchema, refutations: refutationsSchema, proof: proofSchema };

export const membershipSchema = v.variant('type', [
  /** Are you alive? */
  v.object({
    type: v.literal('ping'),
    number,
    /** The last round trip that the sender has measured to the receiver, which the receiver can use too. */
    rttMs: v.nullable(v.pipe(v.number(), v.minValue(0), v.maxValue(MAX_ROUND_TRIP_MS))),
    ...senderFields,
    claims,
  }),
  /** The reply to a `ping`: I'm alive. Or the reply to an `ask`: the target is alive. */
  v.object({ type: v.literal('ack'), number, ...senderFields, claims }),
  /** SWIM's ping-req: I get no answer from `target`. Do you? */
  v.object({ type: v.literal('ask'), number, target: nodeIdSchema, ...senderFields, claims }),
  /** The reply to an `ask`: the target hasn't answered me yet, but I'm alive. */
  v.object({ type: v.literal('nack'), number, ...senderFields, claims }),
  /** Carries nothing but claims, if they can't wait for the next ping. */
  v.object({ type: v.literal('updates'), ...senderFields, claims }),
  /** Stands for the sender's roster. A receiver whose own has another checksum begins an exchange. */
  v.object({ type: v.literal('checksum'), checksum: nonNegativeInteger, ...senderFields, claims }),
  /** Part of the sender's list of all nodes. `answer` asks the receiver to send its own list back. */
  v.object({
    type: v.literal('roster'),
    answer: v.boolean(),
    ...senderFields,
    claims: v.pipe(v.array(claimRowSchema), v.maxLength(MAX_ROSTER_CLAIMS)),
  }),
  v.object({ type: v.literal('leave'), ...senderFields, claims }),
]);
export type MembershipMessage = v.InferOutput<typeof membershipSchema>;

/** A message without the fields that `Sender` adds to each. */
export type BareMessage = WithoutSenderFields<MembershipMessage>;
type WithoutSenderFields<Message> = Message extends unknown
  ? Omit<Message, 'claims' | keyof typeof senderFields>
  : never;
