import * as v from 'valibot';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { NodeId } from '../../node/vocabulary.ts';

/**
 * Checks Raft's safety properties while a class runs, from the events that its members record in the trace. Each
 * configuration (a fixed set of members, with a log of its own) is checked by itself.
 */

/** How many configurations are remembered. A lesson has some dozens. */
export const MAX_CONFIGURATIONS = 64;

/** How many `RaftClaim`s are remembered for each configuration: enough for hours of a busy log. */
const MAX_CLAIMS = 40_000;

export type RaftInvariant =
  | 'one leader a term'
  | 'terms do not fall'
  | 'one vote a term'
  | 'logs match'
  /** An entry that is committed is never replaced or lost. */
  | 'the committed stays'
  | 'state machines agree';

type NameOf = (node: NodeId) => string;

export interface RaftViolation {
  readonly rule: RaftInvariant;
  readonly describe: (nameOf: NameOf) => string;
  /** The result of `describe`, with node ids in place of names. */
  readonly text: string;
  /** The two events that contradict each other, in the order in which they reached the checker. */
  readonly events: readonly [TraceEvent, TraceEvent];
}

function violation(
  rule: RaftInvariant,
  events: RaftViolation['events'],
  describeWith: RaftClaim['describe'],
): RaftViolation {
  const describe = (nameOf: NameOf) => describeWith(nameOf(events[0].node), nameOf(events[1].node));
  return { rule, events, describe, text: describe((node) => node) };
}

const count = v.number();

/**
 * The events that members record about themselves. Each schema picks only the fields that the checks need. `log` covers
 * the entries `from` to `to`, `digest` is a hash of the log up to the last of them, and `state` is a hash of the state
 * machine. A member records `members` whenever it starts in a configuration. Log indexes also count the entries of all
 * earlier configurations, whose number is `entriesBefore`.
 */
const annotationSchema = v.variant('kind', [
  v.object({ kind: v.literal('members'), voters: v.string(), entriesBefore: count }),
  v.object({ kind: v.literal('role'), role: v.string(), term: count }),
  v.object({ kind: v.literal('vote'), term: count, for: v.string() }),
  v.object({ kind: v.literal('log'), from: count, to: count, term: count, digest: count }),
  v.object({ kind: v.literal('committed'), index: count, term: count, digest: count }),
  v.object({ kind: v.literal('applied'), index: count, state: count }),
]);

/** `diskIncarnation` is the incarnation in which the node's disk was new. With a new disk, it's another member. */
const memberSchema = v.object({ configuration: v.string(), diskIncarnation: count });

type RaftAnnotation = v.InferOutput<typeof annotationSchema> &
  v.InferOutput<typeof memberSchema> & { readonly event: TraceEvent };

/** Parses an event of a Raft member. Null for any other event, and for an invalid one: events come from other nodes. */
export function parseRaftAnnotation(event: TraceEvent): RaftAnnotation | null {
  // 'election' is the name of Raft's protocol.
  if (event.type !== 'annotation' || event.protocol !== 'election') return null;
  const { kind, detail } = event;
  const [annotation, member] = [v.safeParse(annotationSchema, { ...detail, kind }), v.safeParse(memberSchema, detail)];
  return annotation.success && member.success ? { ...annotation.output, ...member.output, event } : null;
}

/** A statement by a member. All claims with the same rule and subject must have the same value. */
interface RaftClaim {
  readonly rule: RaftInvariant;
  readonly subject: string;
  readonly value: string | number;
  /** Describes a violation, given the names of the two nodes that disagree. */
  readonly describe: (first: string, second: string) => string;
}

function claimsOf(annotation: RaftAnnotation): RaftClaim[] {
  const member = `${annotation.event.node}.${annotation.diskIncarnation}`;
  switch (annotation.kind) {
    case 'role': {
      const { term, role } = annotation;
      const describe = (a: string, b: string) => `two leaders in term ${term}: ${a}, ${b}`;
      return role === 'leader' ? [{ rule: 'one leader a term', subject: `${term}`, value: member, describe }] : [];
    }
    case 'vote': {
      const { term, for: value } = annotation;
      const describe = (name: string) => `${name} voted twice in term ${term}`;
      return [{ rule: 'one vote a term', subject: `${member} ${term}`, value, describe }];
    }
    case 'log':
      return [logMatchClaim(annotation.to, annotation)];
    case 'committed': {
      const { index, digest: value } = annotation;
      const describe = (a: string, b: string) => `${a} and ${b} have committed different entries up to ${index}`;
      return [logMatchClaim(index, annotation), { rule: 'the committed stays', subject: `${index}`, value, describe }];
    }
    case 'applied': {
      const { index, state: value } = annotation;
      const describe = (a: string, b: string) => `the state machines of ${a} and ${b} differ after entry ${index}`;
      return [{ rule: 'state machines agree', subject: `${index}`, value, describe }];
    }
    case 'members':
      return [];
  }
}

function logMatchClaim(
  index: number,
  { term, digest: value }: { readonly term: number; readonly digest: number },
): RaftClaim {
  const describe = (a: string, b: string) => `the logs of ${a} and ${b} differ before entry ${index} of term ${term}`;
  return { rule: 'logs match', subject: `${index} ${term}`, value, describe };
}

interface ConfigurationRecord {
  /** The first claim about each subject, to compare later ones with. */
  readonly claims: Map<string, { readonly value: RaftClaim['value']; readonly event: TraceEvent; isDisputed: boolean }>;
  readonly members: Map<string, MemberHistory>;
}

/**
 * Finds violations of the invariants. Events of one node come in order, and those of several in any order. Late or
 * missing events cause no false alarm.
 */
export class RaftInvariants {
  readonly #configurations = new Map<string, ConfigurationRecord>();
  readonly #maxClaims: number;

  constructor(maxClaims = MAX_CLAIMS) {
    this.#maxClaims = maxClaims;
  }

  add(event: TraceEvent): readonly RaftViolation[] {
    const annotation = parseRaftAnnotation(event);
    if (annotation === null) return [];
    const configuration = getOrCreate(this.#configurations, annotation.configuration, MAX_CONFIGURATIONS, () => ({
      claims: new Map(),
      members: new Map(),
    }));
    const history = getOrCreate(
      configuration.members,
      `${event.node}.${annotation.diskIncarnation}`,
      this.#maxClaims,
      () => new MemberHistory(),
    );
    const claimViolations = claimsOf(annotation).flatMap(({ rule, subject, value, describe }) => {
      const first = getOrCreate(configuration.claims, `${rule} ${subject}`, this.#maxClaims, () => ({
        value,
        event,
        isDisputed: false,
      }));
      if (first.value === value || first.isDisputed) return [];
      first.isDisputed = true;
      return [violation(rule, [first.event, event], describe)];
    });
    return [...claimViolations, ...history.add(annotation)];
  }
}

/** At `limit` entries, the oldest is forgotten to make room. */
function getOrCreate<Value>(map: Map<string, Value>, key: string, limit: number, create: () => Value): Value {
  const existing = map.get(key);
  if (existing !== undefined) return existing;
  if (map.size >= limit) map.delete(map.keys().next().value!);
  const value = create();
  map.set(key, value);
  return value;
}

/** What one member has reported, across restarts. The member has kept its disk, so it must never take that back. */
class MemberHistory {
  #lastEvent = { incarnation: 0, sequence: 0 };
  /** Whether the member is still reporting the entries that it has found on its disk. */
  #isStarting = true;
  /** The index of the last entry that the member has found on its disk. Null if an event was missed. */
  #lastIndexOnDisk: number | null = null;
  #highestTerm: { readonly term: number; readonly event: TraceEvent } | null = null;
  #highestCommit: { readonly index: number; readonly event: TraceEvent } | null = null;

  /** Late events are ignored. */
  add(annotation: RaftAnnotation): RaftViolation[] {
    const { event } = annotation;
    const lastEvent = this.#lastEvent;
    const highestTerm = this.#highestTerm;
    const highestCommit = this.#highestCommit;
    const isNewIncarnation = event.incarnation > lastEvent.incarnation;
    if (!isNewIncarnation && (event.incarnation < lastEvent.incarnation || event.sequence <= lastEvent.sequence))
      return [];
    if (isNewIncarnation) this.#isStarting = true;
    if (isNewIncarnation || event.sequence !== lastEvent.sequence + 1) this.#lastIndexOnDisk = null;
    this.#lastEvent = event;
    const isStarting = this.#isStarting;
    const lastIndexOnDisk = this.#lastIndexOnDisk;
    const retraction = (rule: RaftInvariant, before: TraceEvent, text: string) => [
      violation(rule, [before, event], (name) => `${name} ${text}`),
    ];

    if (annotation.kind === 'members') {
      [this.#isStarting, this.#lastIndexOnDisk] = [true, annotation.entriesBefore];
      return [];
    }
    if (annotation.kind === 'log') {
      if (isStarting) this.#lastIndexOnDisk = annotation.from - 1 === lastIndexOnDisk ? annotation.to : null;
      if (isStarting || highestCommit === null || annotation.from > highestCommit.index) return [];
      const text = `has replaced entry ${annotation.from}, after it had said that entry ${highestCommit.index} is committed`;
      return retraction('the committed stays', highestCommit.event, text);
    }
    this.#isStarting = false;
    if (annotation.kind === 'committed' && annotation.index > (highestCommit?.index ?? 0))
      this.#highestCommit = annotation;
    // A member reports its first role after all entries that it has found on its disk, so its log is known by now.
    if (
      annotation.kind === 'role' &&
      isStarting &&
      lastIndexOnDisk !== null &&
      highestCommit !== null &&
      lastIndexOnDisk < highestCommit.index
    ) {
      const text = `came back without entry ${highestCommit.index}, which it had said to be committed`;
      return retraction('the committed stays', highestCommit.event, text);
    }
    // A learner has no vote, and only repeats the terms that it hears. So its term may fall.
    if (annotation.kind !== 'vote' && (annotation.kind !== 'role' || annotation.role === 'learner')) return [];
    if (highestTerm === null || annotation.term > highestTerm.term) this.#highestTerm = annotation;
    if (highestTerm === null || annotation.term >= highestTerm.term) return [];
    return retraction(
      'terms do not fall',
      highestTerm.event,
      `went back from term ${highestTerm.term} to term ${annotation.term}`,
    );
  }
}
