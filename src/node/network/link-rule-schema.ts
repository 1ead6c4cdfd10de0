import * as v from 'valibot';
import { nodeIdSchema } from '../wire/signaling-messages.ts';
import {
  burstFits,
  type LinkFaults,
  MAX_BYTES_PER_SECOND,
  MAX_JITTER,
  MAX_LATENCY_MS,
  MAX_LOSS_BURST,
  MAX_QUEUE_BYTES,
  MAX_QUEUE_MS,
  MAX_RULES,
  maxJitterMs,
  MIN_BYTES_PER_SECOND,
} from './link-rule.ts';

/** Checks link rules, whose fields `link-rule.ts` explains. A node trusts the server, so it needn't download this. */

// Builders of schemas for a fault's fields. `field` is the name that the error message shows.

export const flagField = (field: string) => v.optional(v.boolean(`${field} must be true or false`));

export const numberInRange = (errorText: string, min: number, max: number) =>
  v.pipe(v.number(errorText), v.minValue(min, errorText), v.maxValue(max, errorText));

export const numberField = (field: string, min: number, max: number) =>
  v.optional(numberInRange(`${field} must be a number from ${min} to ${max}`, min, max));

export const probabilityField = (field: string) => numberField(field, 0, 1);

export function integerInRange(field: string, min: number, max: number) {
  const errorText = `${field} must be a whole number from ${min} to ${max}`;
  return v.pipe(v.number(errorText), v.integer(errorText), v.minValue(min, errorText), v.maxValue(max, errorText));
}

/** Unknown fields are rejected, because otherwise a misspelt fault would silently not happen. */
const fieldsSchema = v.strictObject({
  from: nodeIdSchema,
  to: nodeIdSchema,
  cut: flagField('cut'),
  blackhole: flagField('blackhole'),
  latencyMs: numberField('latencyMs', 0, MAX_LATENCY_MS),
  jitterMs: numberField('jitterMs', 0, MAX_LATENCY_MS * MAX_JITTER['long-tailed']),
  latencyShape: v.optional(v.picklist(['uniform', 'normal', 'long-tailed'])),
  loss: probabilityField('loss'),
  lossBurst: numberField('lossBurst', 1, MAX_LOSS_BURST),
  duplicate: probabilityField('duplicate'),
  reorder: probabilityField('reorder'),
  reorderMs: numberField('reorderMs', 1, MAX_LATENCY_MS),
  corrupt: probabilityField('corrupt'),
  bytesPerSecond: numberField('bytesPerSecond', MIN_BYTES_PER_SECOND, MAX_BYTES_PER_SECOND),
  queueBytes: numberField('queueBytes', 0, MAX_QUEUE_BYTES),
  burstBytes: numberField('burstBytes', 0, MAX_QUEUE_BYTES),
});

function queueEmptiesInTime({ bytesPerSecond, queueBytes = 0, burstBytes = 0 }: LinkFaults): boolean {
  if (bytesPerSecond === undefined) return true;
  return Math.max(queueBytes, burstBytes) * 1000 <= bytesPerSecond * MAX_QUEUE_MS;
}

export const linkRuleSchema = v.pipe(
  fieldsSchema,
  v.check(({ from, to }) => from !== to, 'a link leads from one node to another'),
  v.check(
    (rule) => (rule.jitterMs ?? 0) <= maxJitterMs(rule),
    'jitterMs may be latencyMs at most, a third of it for normal, three times it for long-tailed',
  ),
  v.check((rule) => burstFits(rule), 'lossBurst needs loss / (1 - loss) or more, and a loss below 1'),
  v.check(
    ({ bytesPerSecond, queueBytes, burstBytes }) =>
      bytesPerSecond !== undefined || (queueBytes === undefined && burstBytes === undefined),
    'queueBytes and burstBytes need bytesPerSecond',
  ),
  v.check(
    (rule) => queueEmptiesInTime(rule),
    `queueBytes and burstBytes may be what bytesPerSecond carries in ${MAX_QUEUE_MS / 1000} s at most`,
  ),
);

export const versionedRulesSchema = v.object({
  version: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  rules: v.pipe(v.array(linkRuleSchema), v.maxLength(MAX_RULES, `a room takes ${MAX_RULES} rules at most`)),
});
