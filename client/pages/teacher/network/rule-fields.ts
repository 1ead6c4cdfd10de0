import {
  MAX_LATENCY_MS,
  MAX_LOSS_BURST,
  MAX_BYTES_PER_SECOND,
  MAX_QUEUE_BYTES,
  MIN_BYTES_PER_SECOND,
  type Rule,
} from '#src/node/network/link-rule.ts';
import { MAX_DRIFT_PPM, MAX_SLOW_MS, MAX_WALL_OFFSET_MS } from '#src/node/network/node-condition.ts';
import { MAX_PAUSE_MS } from '#src/node/wire/signaling-limits.ts';
import type { NumberFieldSpec } from '../../../ui/field.ts';
import type { Condition } from '../../../views/words/rule-words.ts';

type NumericKey<Of> = {
  [Name in keyof Of]-?: Of[Name] extends number | undefined ? Name : never;
}[keyof Of];
export type NumericRuleField = NumericKey<Rule>;
export type NumericConditionField = NumericKey<Condition>;

/** This list and those below are the values at which the sliders stop. */
const TIMES_MS = [5, 10, 20, 50, 100, 150, 200, 300, 500, 1_000, 2_000, 5_000, 10_000, 30_000];
const SHARES = [0.01, 0.02, 0.05, 0.1, 0.15, 0.2, 0.3, 0.4, 0.5, 0.7, 0.9, 1];
const BURSTS = [2, 3, 4, 5, 8, 10, 20, 50, 100];
const RATES = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 10_000].map((kilo) => kilo * 1_000);
const QUEUES = [0, 4, 16, 64, 128, 256, 512, 1_024, 4_096].map((kibi) => kibi * 1_024);
const OFFSETS_MS = [100, 500, 1_000, 2_000, 5_000, 30_000, 300_000, 3_600_000];
const DRIFTS_PPM = [100, 1_000, 5_000, 10_000, 50_000, 100_000];

const count = { unit: '', scale: 1, min: 0, placeholder: '0' };
const time = { ...count, unit: 'ms', stops: [undefined, ...TIMES_MS] };
const share = { ...count, unit: '%', scale: 0.01, stops: [undefined, ...SHARES], max: 1 };

const symmetricField = (values: readonly number[], max: number) => ({
  ...count,
  min: -max,
  max,
  stops: [...values.toReversed().map((value) => -value), undefined, ...values],
});
const offset = { ...symmetricField(OFFSETS_MS, MAX_WALL_OFFSET_MS), unit: 's', scale: 1_000 };

export const RULE_FIELDS: readonly NumberFieldSpec<NumericRuleField>[] = [
  { ...time, name: 'latencyMs', label: 'Latency', max: MAX_LATENCY_MS },
  { ...time, name: 'jitterMs', label: 'Spread', max: 3 * MAX_LATENCY_MS, dependsOn: 'latencyMs' },
  { ...share, name: 'loss', label: 'Loss' },
  {
    ...count,
    name: 'lossBurst',
    label: 'In bursts of',
    dependsOn: 'loss',
    stops: [undefined, ...BURSTS],
    min: 1,
    max: MAX_LOSS_BURST,
    placeholder: '1',
  },
  { ...share, name: 'duplicate', label: 'Duplicate' },
  { ...share, name: 'reorder', label: 'Reorder' },
  { ...share, name: 'corrupt', label: 'Corrupt' },
  {
    name: 'bytesPerSecond',
    label: 'Rate',
    unit: 'kB/s',
    scale: 1_000,
    placeholder: 'free',
    stops: [...RATES, undefined],
    min: MIN_BYTES_PER_SECOND,
    max: MAX_BYTES_PER_SECOND,
  },
  {
    name: 'queueBytes',
    label: 'Queue',
    unit: 'KiB',
    scale: 1_024,
    placeholder: '1 s',
    stops: [undefined, ...QUEUES],
    min: 0,
    max: MAX_QUEUE_BYTES,
    dependsOn: 'bytesPerSecond',
  },
];

export const CONDITION_FIELDS: readonly NumberFieldSpec<NumericConditionField>[] = [
  { ...offset, name: 'wallOffsetMs', label: 'Clock ahead' },
  { ...symmetricField(DRIFTS_PPM, MAX_DRIFT_PPM), name: 'driftPpm', label: 'Drift', unit: 'ppm' },
  { ...share, name: 'sendOmission', label: 'Sends lose' },
  { ...share, name: 'receiveOmission', label: 'Misses' },
  { ...time, name: 'slowMs', label: 'Slow by', max: MAX_SLOW_MS },
];

export const PAUSE: NumberFieldSpec = {
  ...count,
  name: 'pause',
  label: 'Pause for',
  unit: 's',
  scale: 1_000,
  stops: [1_000, 2_000, 4_000, 8_000, 15_000, 30_000, 60_000],
  min: 1,
  max: MAX_PAUSE_MS,
};
export const JUMP: NumberFieldSpec = { ...offset, name: 'jump', label: 'Jump clock' };
