import type { Rule } from '#src/node/network/link-rule.ts';
import type { NodeCondition } from '#src/node/network/node-condition.ts';

const SHAPES = { uniform: '', normal: ' (bell)', 'long-tailed': ' (long tail)' } as const;

export function ruleWords(rule: Rule): string {
  if (rule.cut === true) return 'cut';
  const words = [
    rule.blackhole === true ? 'black hole' : '',
    latencyWords(rule),
    chance(rule.loss, rule.lossBurst ? `lost in bursts of ${formatNumber(rule.lossBurst)}` : 'lost'),
    chance(rule.duplicate, 'doubled'),
    chance(rule.reorder, 'held back'),
    chance(rule.corrupt, 'damaged'),
    rule.bytesPerSecond === undefined ? '' : `${bytes(rule.bytesPerSecond)}/s`,
    rule.queueBytes === undefined ? '' : `queue ${bytes(rule.queueBytes)}`,
  ].filter((word) => word !== '');
  return words.length === 0 ? 'nothing' : words.join(', ');
}

function latencyWords({ latencyMs = 0, jitterMs = 0, latencyShape = 'uniform' }: Rule): string {
  if (latencyMs === 0) return '';
  const spread = jitterMs === 0 ? '' : ` ± ${formatDuration(jitterMs)}${SHAPES[latencyShape]}`;
  return `${formatDuration(latencyMs)}${spread}`;
}

function chance(share: number | undefined, effect: string): string {
  return share === undefined || share === 0 ? '' : `${percent(share)} ${effect}`;
}

/** '200 ms', '1.5 s', '−5 s', '2 min'. */
export function formatDuration(ms: number): string {
  const size = Math.abs(ms);
  const sign = ms < 0 ? '−' : '';
  if (size < 1000) return `${sign}${formatNumber(size)} ms`;
  return size < 60_000 ? `${sign}${formatNumber(size / 1000)} s` : `${sign}${formatNumber(size / 60_000)} min`;
}

export function percent(share: number): string {
  return `${formatNumber(share * 100)}%`;
}

/** '50 kB', '1.5 MB'; 1 kB is 1,000 bytes. */
export function bytes(count: number): string {
  if (count < 1000) return `${formatNumber(count)} B`;
  return count < 1_000_000 ? `${formatNumber(count / 1000)} kB` : `${formatNumber(count / 1_000_000)} MB`;
}

/** At most two decimals, without trailing zeros. */
function formatNumber(value: number): string {
  return String(Math.round(value * 100) / 100);
}

export type Condition = Omit<NodeCondition, 'id'>;

export function conditionWords(condition: Condition): string {
  const { wallOffsetMs = 0, driftPpm = 0, sendOmission = 0, receiveOmission = 0 } = condition;
  const { slowMs = 0 } = condition;
  return [
    wallOffsetMs === 0 ? '' : `clock ${wallOffsetMs > 0 ? '+' : ''}${formatDuration(wallOffsetMs)}`,
    driftPpm === 0 ? '' : `drift ${driftPpm > 0 ? '+' : '−'}${formatNumber(Math.abs(driftPpm))} ppm`,
    sendOmission === 0 ? '' : `sends lose ${percent(sendOmission)}`,
    receiveOmission === 0 ? '' : `hears ${percent(1 - receiveOmission)}`,
    slowMs === 0 ? '' : `slow by ${formatDuration(slowMs)}`,
  ]
    .filter((word) => word !== '')
    .join(', ');
}
