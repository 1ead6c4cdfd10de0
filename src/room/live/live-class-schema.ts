import * as v from 'valibot';
import { arrayUpTo, integerBetween } from '../../node/wire/bounds.ts';
import { MAX_ROOM_CAPACITY } from '../../node/room-size.ts';
import { nodeIdSchema } from '../../node/wire/signaling-messages.ts';
import { LENSES, LINK_STATES, LIST_ENGINES, MAX_HOP_MS, MAX_VOTERS, SEAT_STATES, SHARED } from './live-class.ts';

/** No two links cross, and such a graph has fewer than three links for each node. */
const MAX_LINKS = 3 * MAX_ROOM_CAPACITY;

const count = integerBetween(0, Number.MAX_SAFE_INTEGER);
const duration = v.pipe(v.number(), v.finite(), v.minValue(0));
const seat = integerBetween(0, MAX_ROOM_CAPACITY - 1);
const wires = arrayUpTo(v.strictTuple([seat, seat]), 2 * MAX_LINKS);

const HOP_TEXT = `hopMs must be a number from 0 to ${MAX_HOP_MS}.`;

/** What the teacher can set. */
export const liveSettingsSchema = v.strictObject(
  {
    lens: v.picklist(LENSES, `lens must be one of ${LENSES.join(', ')}.`),
    hopMs: v.pipe(v.number(HOP_TEXT), v.minValue(0, HOP_TEXT), v.maxValue(MAX_HOP_MS, HOP_TEXT)),
    shares: v.picklist(SHARED, `shares must be ${SHARED.join(' or ')}.`),
    mayMove: v.boolean('mayMove must be true or false.'),
    paused: v.boolean('paused must be true or false.'),
    why: v.nullable(v.picklist(LIST_ENGINES, `why must be null or one of ${LIST_ENGINES.join(', ')}.`)),
  },
  'The live class has the settings lens, hopMs, shares, mayMove, paused and why.',
);

/** `live-class.ts` explains the fields. */
export const liveClassSchema = v.strictObject({
  kind: v.literal('live'),
  id: count,
  ...liveSettingsSchema.entries,
  hasHealed: v.boolean(),
  studentsUntil: v.optional(v.pipe(v.number(), v.finite())),
  phonesRunAutomerge: v.boolean(),
  seats: arrayUpTo(
    v.strictObject({ id: nodeIdSchema, thing: count, state: v.picklist(SEAT_STATES), isDown: v.boolean() }),
    MAX_ROOM_CAPACITY,
  ),
  nextThing: count,
  cuts: wires,
  slow: wires,
  unplugged: arrayUpTo(nodeIdSchema, MAX_ROOM_CAPACITY),
  otherCuts: wires,
  heals: count,
  election: v.strictObject({
    lineage: count,
    firstVoters: arrayUpTo(nodeIdSchema, MAX_VOTERS),
    wantedVoters: arrayUpTo(nodeIdSchema, MAX_VOTERS),
    hopMs: duration,
    crossingMs: duration,
    removedCount: count,
  }),
  links: arrayUpTo(
    v.strictObject({
      ends: v.strictTuple([nodeIdSchema, nodeIdSchema]),
      route: v.pipe(arrayUpTo(seat, MAX_ROOM_CAPACITY), v.minLength(2)),
      state: v.picklist(LINK_STATES),
      isSlow: v.boolean(),
    }),
    MAX_LINKS,
  ),
});
