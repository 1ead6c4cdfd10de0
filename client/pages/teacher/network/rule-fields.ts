import {
  MAX_LATENCY_MS,
  MAX_LOSS_BURST,
  MAX_BYTES_PER_SECOND,
  MAX_QUEUE_BYTES,
  MIN_BYTES_PER_SECOND,
  type LinkFaults,
} from '#src/node/network/link-rule.ts';
import { MAX_DRIFT_PPM, MAX_SLOW_MS, MAX_CLOCK_OFFSET_MS } from '#src/node/network/node-condition.ts';
import { MAX_PAUSE_MS } from '#src/node/wire/signaling-limits.ts';
import type { NumberFieldSpec } from '../../../ui/field.ts';
import type { NodeFaults } from '../../../views/words/rule-words.ts';

/** Describes the number inputs for the faults of a link (its rule) and of a node (its condition). */

type NumericKey<Fields> = {
  [Name in keyof Fields]-?: Fields[Name] extends number | undefined ? Name : never;
}[keyof Fields];
export type NumericRuleField = NumericKey<LinkFaults>;
export type NumericConditionField = NumericKey<NodeFaults>;

/** This list and those below are the values at which the sliders stop. */
const DURATIONS_MS = [5, 10, 20, 50, 100, 150, 200, 300, 500, 1_000, 2_000, 5_000, 10_000, 30_000];
const PROBABILITIES = [0.01, 0.02, 0.05, 0.1, 0.15, 0.2, 0.3, 0.4, 0.5, 0.7, 0.9, 1];
const BURST_LENGTHS = [2, 3, 4, 5, 8, 10, 20, 50, 100];
const RATES_BYTES_PER_SECOND = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 10_000].map((kilo) => kilo * 1_000);
const QUEUE_SIZES_BYTES = [0, 4, 16, 64, 128, 256, 512, 1_024, 4_096].map((kibi) => kibi * 1_024);
const OFFSETS_MS = [100, 500, 1_000, 2_000, 5_000, 30_000, 300_000, 3_600_000];
const DRIFTS_PPM = [100, 1_000, 5_000, 10_000, 50_000, 100_000];

/** Templates for fields. A value is its displayed number times `scale`, and a stop of `undefined` means ‘off’. */
const plainField = { unit: '', scale: 1, min: 0, placeholder: '0' };
const durationField = { ...plainField, unit: 'ms', stops: [undefined, ...DURATIONS_MS] };
const percentField = { ...plainField, unit: '%', scale: 0.01, stops: [undefined, ...PROBABILITIES], max: 1 };

/** A field whose slider runs from negative to positive values, with ‘off’ in the middle. */
const symmetricField = (values: readonly number[], max: number) => ({
  ...plainField,
  min: -max,
  max,
  stops: [...values.toReversed().map((value) => -value), undefined, ...values],
});
const clockOffsetField = { ...symmetricField(OFFSETS_MS, MAX_CLOCK_OFFSET_MS), unit: 's', scale: 1_000 };

export const RULE_FIELDS: readonly NumberFieldSpec<NumericRuleField>[] = [
  { ...durationField, name: 'latencyMs', label: 'Latency', max: MAX_LATENCY_MS },
  { ...durationField, name: 'jitterMs', label: 'Spread', max: 3 * MAX_LATENCY_MS, dependsOn: 'latencyMs' },
  { ...percentField, name: 'loss', label: 'Loss' },
  {
    ...plainField,
    name: 'lossBurst',
    label: 'In bursts of',
    dependsOn: 'loss',
    stops: [undefined, ...BURST_LENGTHS],
    min: 1,
    max: MAX_LOSS_BURST,
    placeholder: '1',
  },
  { ...percentField, name: 'duplicate', label: 'Duplicate' },
  { ...percentField, name: 'reorder', label: 'Reorder' },
  { ...percentField, name: 'corrupt', label: 'Corrupt' },
  {
    name: 'bytesPerSecond',
    label: 'Rate',
    unit: 'kB/s',
    scale: 1_000,
    placeholder: 'free',
    stops: [...RATES_BYTES_PER_SECOND, undefined],
    min: MIN_BYTES_PER_SECOND,
    max: MAX_BYTES_PER_SECOND,
  },
  {
    name: 'queueBytes',
    label: 'Queue',
    unit: 'KiB',
    scale: 1_024,
    placeholder: '1 s',
    stops: [undefined, ...QUEUE_SIZES_BYTES],
    min: 0,
    max: MAX_QUEUE_BYTES,
    dependsOn: 'bytesPerSecond',
  },
];

export const CONDITION_FIELDS: readonly NumberFieldSpec<NumericConditionField>[] = [
  { ...clockOffsetField, name: 'wallOffsetMs', label: 'Clock ahead' },
  { ...symmetricField(DRIFTS_PPM, MAX_DRIFT_PPM), name: 'driftPpm', label: 'Drift', unit: 'ppm' },
  { ...percentField, name: 'sendOmission', label: 'Sends lose' },
  { ...percentField, name: 'receiveOmission', label: 'Misses' },
  { ...durationField, name: 'slowMs', label: 'Slow by', max: MAX_SLOW_MS },
];

export const PAUSE_FIELD: NumberFieldSpec = {
  ...plainField,
  name: 'pause',
  label: 'Pause for',
  unit: 's',
  scale: 1_000,
  stops: [1_000, 2_000, 4_000, 8_000, 15_000, 30_000, 60_000],
  min: 1,
  max: MAX_PAUSE_MS,
};
export const CLOCK_JUMP_FIELD: NumberFieldSpec = { ...clockOffsetField, name: 'jump', label: 'Jump clock' };
