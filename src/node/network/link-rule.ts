import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../vocabulary.ts';
import { MAX_FRAME_BYTES } from '../wire/lane.ts';
import { MAX_CAPACITY } from '../wire/signaling-limits.ts';
import { nodeIdSchema } from '../wire/signaling-messages.ts';

/** Schemas for the fields of a teacher's faults. All are optional, and an error names its field. */

export const flag = (field: string) => v.optional(v.boolean(`${field} must be true or false`));

export const within = (text: string, min: number, max: number) =>
  v.pipe(v.number(text), v.minValue(min, text), v.maxValue(max, text));

export const numberField = (field: string, min: number, max: number) =>
  v.optional(within(`${field} must be a number from ${min} to ${max}`, min, max));

export const probability = (field: string) => numberField(field, 0, 1);

export function whole(field: string, min: number, max: number) {
  const text = `${field} must be a whole number from ${min} to ${max}`;
  return v.pipe(v.number(text), v.integer(text), v.minValue(min, text), v.maxValue(max, text));
}

/** Nobody in a class waits longer for a frame. A teacher who wants more should use a blackhole. */
export const MAX_LATENCY_MS: Milliseconds = 60_000;

/** How far frames may stray from the mean latency, as a share of it. */
const MAX_JITTER = {
  /** With more, frames would arrive before they were sent. */
  uniform: 1,
  /** Beyond this, too many draws would fall below 0. */
  normal: 1 / 3,
  /** At this limit, three in four frames are faster than the mean. A longer tail shows nothing new. */
  'long-tailed': 3,
} as const;

/** Below this rate, not even one heartbeat a second gets through, so the link would be a blackhole. */
export const MIN_BYTES_PER_SECOND = 100;
/** Faster than any network in a classroom: the rule would change nothing. */
export const MAX_BYTES_PER_SECOND = 1_000_000_000;
/** How many bytes one direction of a link can hold: four of the largest frames. */
export const MAX_QUEUE_BYTES = 4 * MAX_FRAME_BYTES;
/** A full queue empties within this time, so the class soon sees that a rule is gone. */
export const MAX_QUEUE_MS: Milliseconds = 60_000;

/** At a few frames a second, a longer burst of losses would look like a cut link. */
export const MAX_LOSS_BURST = 1_000;

/** Unknown fields are rejected. Otherwise a misspelt fault would silently not happen. */
const fieldsSchema = v.strictObject({
  from: nodeIdSchema,
  to: nodeIdSchema,
  cut: flag('cut'),
  blackhole: flag('blackhole'),
  latencyMs: numberField('latencyMs', 0, MAX_LATENCY_MS),
  jitterMs: numberField('jitterMs', 0, MAX_LATENCY_MS * MAX_JITTER['long-tailed']),
  latencyShape: v.optional(v.picklist(['uniform', 'normal', 'long-tailed'])),
  loss: probability('loss'),
  lossBurst: numberField('lossBurst', 1, MAX_LOSS_BURST),
  duplicate: probability('duplicate'),
  reorder: probability('reorder'),
  reorderMs: numberField('reorderMs', 1, MAX_LATENCY_MS),
  corrupt: probability('corrupt'),
  bytesPerSecond: numberField('bytesPerSecond', MIN_BYTES_PER_SECOND, MAX_BYTES_PER_SECOND),
  queueBytes: numberField('queueBytes', 0, MAX_QUEUE_BYTES),
  burstBytes: numberField('burstBytes', 0, MAX_QUEUE_BYTES),
});

/** Faults of one direction of a link. README.md explains the fields. */
export type Rule = Omit<v.InferOutput<typeof fieldsSchema>, 'from' | 'to'>;

function longestJitterMs({ latencyMs = 0, latencyShape = 'uniform' }: Rule): Milliseconds {
  return latencyMs * MAX_JITTER[latencyShape];
}

/** The mean gap between bursts is at least one frame, so a high loss needs long bursts. */
function burstFits({ loss = 0, lossBurst }: Rule): boolean {
  return lossBurst === undefined || (loss < 1 && loss / (1 - loss) <= lossBurst);
}

function queueEmptiesInTime({ bytesPerSecond, queueBytes = 0, burstBytes = 0 }: Rule): boolean {
  if (bytesPerSecond === undefined) return true;
  return Math.max(queueBytes, burstBytes) * 1000 <= bytesPerSecond * MAX_QUEUE_MS;
}

export const linkRuleSchema = v.pipe(
  fieldsSchema,
  v.check(({ from, to }) => from !== to, 'a link leads from one node to another'),
  v.check(
    (rule) => (rule.jitterMs ?? 0) <= longestJitterMs(rule),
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
export type LinkRule = v.InferOutput<typeof linkRuleSchema>;

/**
 * Two nodes keep their link if they share a group. A node in two groups is a bridge. A node in none keeps all its
 * links.
 *
 * @param style `cut` closes connections, and both ends notice; `blackhole` silently drops everything
 */
export function partition(groups: readonly (readonly NodeId[])[], style: 'cut' | 'blackhole'): readonly LinkRule[] {
  const ids = [...new Set(groups.flat())];
  return ids.flatMap((from) => {
    const together = new Set<NodeId>();
    for (const group of groups) if (group.includes(from)) for (const id of group) together.add(id);
    return ids.filter((to) => !together.has(to)).map((to) => ({ from, to, [style]: true }));
  });
}

/**
 * Two rules for every direction in a full room: a partition, and a slow link. `MAX_ROOM_STATE_CHARACTERS` limits their
 * size, too.
 */
export const MAX_RULES = 2 * MAX_CAPACITY * (MAX_CAPACITY - 1);

/** All link rules of a room. A higher version replaces a lower one as a whole. */
export const versionedRulesSchema = v.object({
  version: v.pipe(v.number(), v.safeInteger(), v.minValue(0)),
  rules: v.pipe(v.array(linkRuleSchema), v.maxLength(MAX_RULES, `a room takes ${MAX_RULES} rules at most`)),
});
export interface VersionedRules {
  readonly version: number;
  readonly rules: readonly LinkRule[];
}

/**
 * Equal sets of rules are equal as JSON in this form: sorted by sender and receiver, fields in alphabetical order,
 * without those that change nothing.
 */
export function canonicalRules(rules: readonly LinkRule[]): readonly LinkRule[] {
  return rules
    .map(effectiveRule)
    .filter((rule) => Object.keys(rule).length > 2)
    .map((rule) => ({ rule, key: `${rule.from}${rule.to}${JSON.stringify(rule)}` }))
    .sort((a, b) => (a.key < b.key ? -1 : a.key > b.key ? 1 : 0))
    .map(({ rule }) => rule);
}

/** The rule without the fields that change nothing. */
export function effectiveRule<Fields extends Rule>(rule: Fields): Fields {
  return effectiveFields(rule, (field) => {
    const cause = DETAIL_OF[field as keyof Rule];
    if (cause !== undefined && (rule[cause] ?? 0) === 0) return true;
    // An empty queue does have an effect: nothing may wait.
    return isNothing(rule[field]) && !(field === 'queueBytes' && rule.queueBytes === 0);
  });
}

/** Fields that only matter if another one is set. */
const DETAIL_OF: { readonly [field in keyof Rule]?: keyof Rule } = {
  latencyShape: 'jitterMs',
  lossBurst: 'loss',
  reorderMs: 'reorder',
};

const isNothing = (value: unknown) => value === undefined || value === false || value === 0;

/** Only the fields that have an effect, in alphabetical order. */
export function effectiveFields<Fields extends object>(
  settings: Fields,
  hasNoEffect: (field: keyof Fields) => boolean = (field) => isNothing(settings[field]),
): Fields {
  const all = Object.keys(settings) as (keyof Fields & string)[];
  const isCanonical = all.every((field, i) => !hasNoEffect(field) && (i === 0 || all[i - 1]! < field));
  // Avoid copying: splitting a lecture takes ten thousand rules, and the server already sends them in canonical form.
  if (isCanonical) return settings;
  const fields = all.filter((field) => !hasNoEffect(field));
  return Object.fromEntries(fields.sort().map((field) => [field, settings[field]])) as Fields;
}

/**
 * The extra delay of a reordered frame: long enough for later frames to overtake it, and too short to look like a
 * failure.
 */
export const DEFAULT_REORDER_MS: Milliseconds = 100;

/** The rule that has the effect of both rules on one direction. */
export function compose(a: Rule, b: Rule): Rule {
  const slower = (a.bytesPerSecond ?? Infinity) <= (b.bytesPerSecond ?? Infinity) ? a : b;
  const wider = (a.jitterMs ?? 0) >= (b.jitterMs ?? 0) ? a : b;
  const latencyMs = (a.latencyMs ?? 0) + (b.latencyMs ?? 0);
  const jitterMs = (a.jitterMs ?? 0) + (b.jitterMs ?? 0);
  const { latencyShape } = wider;
  const loss = either(a.loss, b.loss);
  const lossBurst = a.lossBurst ?? b.lossBurst;
  const heldMs = ({ reorder, reorderMs = DEFAULT_REORDER_MS }: Rule) => (reorder ? reorderMs : 0);
  return effectiveRule<Rule>({
    cut: a.cut || b.cut,
    blackhole: a.blackhole || b.blackhole,
    latencyMs,
    jitterMs: Math.min(jitterMs, longestJitterMs({ latencyMs, latencyShape })),
    latencyShape,
    loss,
    lossBurst: burstFits({ loss, lossBurst }) ? lossBurst : undefined,
    duplicate: either(a.duplicate, b.duplicate),
    reorder: either(a.reorder, b.reorder),
    reorderMs: Math.max(heldMs(a), heldMs(b)),
    corrupt: either(a.corrupt, b.corrupt),
    bytesPerSecond: slower.bytesPerSecond,
    queueBytes: slower.queueBytes,
    burstBytes: slower.burstBytes,
  });
}

/** The probability that at least one of two independent things happens. */
function either(p = 0, q = 0): number {
  return p + q - p * q;
}

export class LinkRules {
  readonly version: number;
  private readonly bySender = new Map<NodeId, Map<NodeId, Rule>>();

  constructor({ version, rules }: VersionedRules = { version: 0, rules: [] }) {
    this.version = version;
    for (const { from, to, ...rule } of canonicalRules(rules)) {
      let receivers = this.bySender.get(from);
      if (receivers === undefined) this.bySender.set(from, (receivers = new Map()));
      const other = receivers.get(to);
      receivers.set(to, other === undefined ? rule : compose(other, rule));
    }
  }

  rule(from: NodeId, to: NodeId): Rule | undefined {
    return this.bySender.get(from)?.get(to);
  }

  cutsDirection(from: NodeId, to: NodeId): boolean {
    return this.rule(from, to)?.cut === true;
  }

  /** A connection closes if both directions are cut. */
  isCut(a: NodeId, b: NodeId): boolean {
    return this.cutsDirection(a, b) && this.cutsDirection(b, a);
  }
}
