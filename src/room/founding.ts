import * as v from 'valibot';
import { incarnationSchema, nodeIdSchema } from '../node/wire/signaling-messages.ts';

/**
 * Orders and names the Raft configurations (clusters) of a class. Any node can start a new one, even without the
 * server: that is a founding. Each founding has an epoch, and nodes follow the newest one that they know.
 */

/** No class needs this many epochs. But a hostile node may claim the highest one, so epochs wrap around to 1. */
export const MAX_EPOCH = 1_000_000;

export function nextEpoch(epoch: number): number {
  return (epoch % MAX_EPOCH) + 1;
}

/** Serial number arithmetic (RFC 1982): epochs lie on a circle, and the half that is ahead of `b` is later. */
export function isLaterEpoch(a: number, b: number): boolean {
  const ahead = (a - b + MAX_EPOCH) % MAX_EPOCH;
  return ahead > 0 && ahead < MAX_EPOCH / 2;
}

/** The founding of a Raft configuration. Each replaces the previous one. */
export const foundingSchema = v.strictObject({
  epoch: v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(MAX_EPOCH)),
  /** The founder. Its incarnation counts its starts, so a node that has lost its disk never repeats a founding. */
  by: v.strictObject({ id: nodeIdSchema, incarnation: incarnationSchema }),
});
export type Founding = v.InferOutput<typeof foundingSchema>;

/** Whether `a` replaces `b`: the later epoch wins, then an order that all nodes agree on. */
export function isNewer(a: Founding, b: Founding): boolean {
  if (a.epoch !== b.epoch) return isLaterEpoch(a.epoch, b.epoch);
  if (a.by.id !== b.by.id) return a.by.id > b.by.id;
  return a.by.incarnation > b.by.incarnation;
}

/** A short name for the configuration: `epoch.founder.incarnation`. */
export function configurationNameOf({ epoch, by }: Founding): string {
  return `${epoch}.${by.id}.${by.incarnation}`;
}
