import * as v from 'valibot';
import { MAX_INCARNATION } from '../clocks/vector-clock.ts';
import { nodeIdSchema } from '../wire/signaling-messages.ts';

/** No lesson has this many changes. But a hostile node may begin with the highest turn, so turns wrap around to 1. */
export const MAX_TURN = 1_000_000;

export function nextTurn(turn: number): number {
  return (turn % MAX_TURN) + 1;
}

/** Serial number arithmetic (RFC 1982): turns lie on a circle, and the half that is ahead of `b` is later. */
export function isLaterTurn(a: number, b: number): boolean {
  const ahead = (a - b + MAX_TURN) % MAX_TURN;
  return ahead > 0 && ahead < MAX_TURN / 2;
}

/** A choice that the class can make without a server. Each replaces the previous one. */
export const versionedChoiceSchema = v.strictObject({
  turn: v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(MAX_TURN)),
  /** The node that chose, with its incarnation, so that a node with amnesia founds another configuration. */
  by: v.strictObject({
    id: nodeIdSchema,
    life: v.pipe(v.number(), v.safeInteger(), v.minValue(1), v.maxValue(MAX_INCARNATION)),
  }),
});
export type VersionedChoice = v.InferOutput<typeof versionedChoiceSchema>;

/** Whether `a` replaces `b`: the later turn wins, then an order that all nodes agree on. */
export function isNewer(a: VersionedChoice, b: VersionedChoice | null): boolean {
  if (b === null) return true;
  if (a.turn !== b.turn) return isLaterTurn(a.turn, b.turn);
  if (a.by.id !== b.by.id) return a.by.id > b.by.id;
  return a.by.life > b.by.life;
}

/** A short name for the Raft configuration that a choice founds: its turn, a full stop, and its founder. */
export function groupOf({ turn, by }: VersionedChoice): string {
  return `${turn}.${by.id}.${by.life}`;
}

/** The turn in such a name, or 0 if it's malformed. */
export function turnOf(group: string): number {
  return Number.parseInt(group, 10) || 0;
}
