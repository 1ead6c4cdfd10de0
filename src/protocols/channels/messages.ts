import * as v from 'valibot';
import { bytesUpTo } from '../../node/wire/schema.ts';

/**
 * The messages of named channels, which carry other programs' bytes between neighbours. A program's message travels in
 * numbered parts, which are acknowledged as in TCP.
 */

export const MAX_CHANNELS = 32;

export const MAX_NAME_LENGTH = 64;

/** The size limit for what a node says about itself when it opens a channel: enough for an id and a few words. */
export const MAX_ABOUT_BYTES = 512;

/** With its header, a part fits into one message of a data channel, so other protocols get a turn between parts. */
export const PART_BYTES = 15 * 1024;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(Number.MAX_SAFE_INTEGER));

const name = v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_NAME_LENGTH));

/**
 * `from` and `to` are the sender's and the receiver's number for the connection. A message with other numbers belongs
 * to an earlier connection.
 */
const connection = { channel: name, from: count, to: count };

/**
 * All parts up to `upTo` have arrived, and `buffered` more after a gap. `echo` is the last `transmission` that has
 * arrived, by which its sender measures the round trip.
 */
const ack = { upTo: count, buffered: count, echo: count };

export const channelsSchema = v.variant('type', [
  /**
   * The sender's open channels, in place of its previous list. `round` numbers these lists, and `wantsReply` asks for
   * the receiver's list in return. `connectionNumber` is the sender's number for its connection to the receiver.
   */
  v.object({
    type: v.literal('here'),
    round: count,
    wantsReply: v.boolean(),
    channels: v.pipe(
      v.array(v.object({ name, connectionNumber: count, about: bytesUpTo(MAX_ABOUT_BYTES) })),
      v.maxLength(MAX_CHANNELS),
    ),
  }),
  v.object({
    type: v.literal('part'),
    ...connection,
    ...ack,
    number: count,
    /** Counts every part that is sent, retransmissions too. */
    transmission: count,
    /** Whether this part ends its message. */
    last: v.boolean(),
    bytes: bytesUpTo(PART_BYTES),
  }),
  v.object({ type: v.literal('ack'), ...connection, ...ack }),
]);
export type ChannelsMessage = v.InferOutput<typeof channelsSchema>;
export type ChannelsMessageOf<Type extends ChannelsMessage['type']> = Extract<ChannelsMessage, { type: Type }>;
export type Ack = Pick<ChannelsMessageOf<'ack'>, 'upTo' | 'buffered' | 'echo'>;
