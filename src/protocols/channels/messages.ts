import * as v from 'valibot';
import { bytesUpTo } from '../../node/wire/schema.ts';

export const MAX_CHANNELS = 32;

export const MAX_NAME_LENGTH = 64;

/** The size limit for what a node says about itself when it opens a channel: enough for an id and a few words. */
export const MAX_ABOUT_BYTES = 512;

/** With its header, a part fits into one chunk of the stream, so other protocols get their turn in between. */
export const PART_BYTES = 15 * 1024;

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0), v.maxValue(Number.MAX_SAFE_INTEGER));

const name = v.pipe(v.string(), v.minLength(1), v.maxLength(MAX_NAME_LENGTH));

/** Each end numbers the connection. Messages with other numbers belong to an earlier one. */
const connection = { channel: name, from: count, to: count };

/** All parts up to `upTo` have arrived, and `held` after a gap; `heard` is the last `sending` received. */
const ack = { upTo: count, held: count, heard: count };

export const channelsSchema = v.variant('type', [
  /**
   * The sender's open channels, in place of its previous list. `round` numbers these lists, and `opening` is the
   * sender's number for the connection. `asks` requests the receiver's list in return.
   */
  v.object({
    type: v.literal('here'),
    round: count,
    asks: v.boolean(),
    channels: v.pipe(
      v.array(v.object({ name, opening: count, about: bytesUpTo(MAX_ABOUT_BYTES) })),
      v.maxLength(MAX_CHANNELS),
    ),
  }),
  v.object({
    type: v.literal('part'),
    ...connection,
    ...ack,
    number: count,
    sending: count,
    last: v.boolean(),
    bytes: bytesUpTo(PART_BYTES),
  }),
  v.object({ type: v.literal('ack'), ...connection, ...ack }),
]);
export type ChannelsMessage = v.InferOutput<typeof channelsSchema>;
export type Kind<Type extends ChannelsMessage['type']> = Extract<ChannelsMessage, { type: Type }>;
export type Ack = Pick<Kind<'ack'>, 'upTo' | 'held' | 'heard'>;
