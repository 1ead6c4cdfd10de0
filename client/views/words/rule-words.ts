import type { LinkFaults } from '#src/node/network/link-rule.ts';
import type { NodeCondition } from '#src/node/network/node-condition.ts';

/** Short texts for the faults that a teacher has injected into a link (its rule) or into a node (its condition). */

const DISTRIBUTION_SUFFIXES = { uniform: '', normal: ' (bell)', 'long-tailed': ' (long tail)' } as const;

/** '200 ms ± 50 ms, 10% lost'. */
export function ruleWords(rule: LinkFaults): string {
  if (rule.cut === true) return 'cut';
  const words = [
    rule.blackhole === true ? 'black hole' : '',
    latencyWords(rule),
    chanceWords(rule.loss, rule.lossBurst ? `lost in bursts of ${formatNumber(rule.lossBurst)}` : 'lost'),
    chanceWords(rule.duplicate, 'doubled'),
    chanceWords(rule.reorder, 'held back'),
    chanceWords(rule.corrupt, 'damaged'),
    rule.bytesPerSecond === undefined ? '' : `${formatBytes(rule.bytesPerSecond)}/s`,
    rule.queueBytes === undefined ? '' : `queue ${formatBytes(rule.queueBytes)}`,
  ].filter((word) => word !== '');
  return words.length === 0 ? 'nothing' : words.join(', ');
}

function latencyWords({ latencyMs = 0, jitterMs = 0, latencyShape = 'uniform' }: LinkFaults): string {
  if (latencyMs === 0) return '';
  const spread = jitterMs === 0 ? '' : ` ± ${formatDuration(jitterMs)}${DISTRIBUTION_SUFFIXES[latencyShape]}`;
  return `${formatDuration(latencyMs)}${spread}`;
}

function chanceWords(share: number | undefined, effect: string): string {
  return share === undefined || share === 0 ? '' : `${formatPercent(share)} ${effect}`;
}

/** '200 ms', '1.5 s', '−5 s', '2 min'. */
export function formatDuration(ms: number): string {
  const absoluteMs = Math.abs(ms);
  const sign = ms < 0 ? '−' : '';
  if (absoluteMs < 1000) return `${sign}${formatNumber(absoluteMs)} ms`;
  return absoluteMs < 60_000
    ? `${sign}${formatNumber(absoluteMs / 1000)} s`
    : `${sign}${formatNumber(absoluteMs / 60_000)} min`;
}

export function formatPercent(share: number): string {
  return `${formatNumber(share * 100)}%`;
}

/** '50 kB', '1.5 MB'; 1 kB is 1,000 bytes. */
export function formatBytes(count: number): string {
  if (count < 1000) return `${formatNumber(count)} B`;
  return count < 1_000_000 ? `${formatNumber(count / 1000)} kB` : `${formatNumber(count / 1_000_000)} MB`;
}

/** At most two decimals, without trailing zeros. */
function formatNumber(value: number): string {
  return String(Math.round(value * 100) / 100);
}

/** The faults of one node, such as a skewed clock or lost messages, without saying which node it is. */
export type NodeFaults = Omit<NodeCondition, 'id'>;

/**
 * 'clock +5 s, slow by 200 ms'. Empty if the node has no faults. `wallOffsetMs` is its wall clock's error, and the
 * omissions are the shares of its outgoing and incoming messages that are lost.
 */
export function conditionWords(condition: NodeFaults): string {
  const { wallOffsetMs = 0, driftPpm = 0, sendOmission = 0, receiveOmission = 0 } = condition;
  const { slowMs = 0 } = condition;
  return [
    wallOffsetMs === 0 ? '' : `clock ${wallOffsetMs > 0 ? '+' : ''}${formatDuration(wallOffsetMs)}`,
    driftPpm === 0 ? '' : `drift ${driftPpm > 0 ? '+' : '−'}${formatNumber(Math.abs(driftPpm))} ppm`,
    sendOmission === 0 ? '' : `sends lose ${formatPercent(sendOmission)}`,
    receiveOmission === 0 ? '' : `hears ${formatPercent(1 - receiveOmission)}`,
    slowMs === 0 ? '' : `slow by ${formatDuration(slowMs)}`,
  ]
    .filter((word) => word !== '')
    .join(', ');
}
