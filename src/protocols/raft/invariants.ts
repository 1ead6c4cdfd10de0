import * as v from 'valibot';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { NodeId } from '../../node/vocabulary.ts';

/** How many configurations are remembered. A lesson has some dozens. */
export const MAX_CONFIGURATIONS = 64;

/** How many claims are remembered for each configuration: enough for hours of a busy log. */
const MAX_CLAIMS = 40_000;

export type RaftRule =
  | 'one leader a term'
  | 'terms do not fall'
  | 'one vote a term'
  | 'logs match'
  | 'the committed stays'
  | 'state machines agree';

type NameOf = (node: NodeId) => string;

export interface RaftViolation {
  readonly rule: RaftRule;
  readonly describe: (nameOf: NameOf) => string;
  /** The result of `describe`, with node ids in place of names. */
  readonly text: string;
  /** The events that contradict each other, the one that was heard first before the other. */
  readonly events: readonly [TraceEvent, TraceEvent];
}

function violation(rule: RaftRule, events: RaftViolation['events'], describeWith: Claim['describe']): RaftViolation {
  const describe = (nameOf: NameOf) => describeWith(nameOf(events[0].node), nameOf(events[1].node));
  return { rule, events, describe, text: describe((node) => node) };
}

const count = v.number();

/** Members make these notes about themselves. Each schema picks only the fields that the checks need. */
const noteSchema = v.variant('kind', [
  v.object({ kind: v.literal('members'), voters: v.string(), entriesBefore: count }),
  v.object({ kind: v.literal('role'), role: v.string(), term: count }),
  v.object({ kind: v.literal('vote'), term: count, for: v.string() }),
  v.object({ kind: v.literal('log'), from: count, to: count, term: count, digest: count }),
  v.object({ kind: v.literal('committed'), index: count, term: count, digest: count }),
  v.object({ kind: v.literal('applied'), index: count, state: count }),
]);

const memberSchema = v.object({ configuration: v.string(), diskIncarnation: count });

type RaftNote = v.InferOutput<typeof noteSchema> & v.InferOutput<typeof memberSchema> & { readonly event: TraceEvent };

/** Parses a Raft member's note. Null for any other event, and for an invalid note: events come from other nodes. */
export function raftNoteOf(event: TraceEvent): RaftNote | null {
  if (event.type !== 'note' || event.protocol !== 'election') return null;
  const { kind, detail } = event;
  const [note, member] = [v.safeParse(noteSchema, { ...detail, kind }), v.safeParse(memberSchema, detail)];
  return note.success && member.success ? { ...note.output, ...member.output, event } : null;
}

/** A statement by a member. All claims with the same rule and subject must have the same value. */
interface Claim {
  readonly rule: RaftRule;
  readonly subject: string;
  readonly value: string | number;
  readonly describe: (first: string, second: string) => string;
}

function claimsOf(note: RaftNote): Claim[] {
  const member = `${note.event.node}.${note.diskIncarnation}`;
  switch (note.kind) {
    case 'role': {
      const { term, role } = note;
      const describe = (a: string, b: string) => `two leaders in term ${term}: ${a}, ${b}`;
      return role === 'leader' ? [{ rule: 'one leader a term', subject: `${term}`, value: member, describe }] : [];
    }
    case 'vote': {
      const { term, for: value } = note;
      const describe = (name: string) => `${name} voted twice in term ${term}`;
      return [{ rule: 'one vote a term', subject: `${member} ${term}`, value, describe }];
    }
    case 'log':
      return [sameLog(note.to, note)];
    case 'committed': {
      const { index, digest: value } = note;
      const describe = (a: string, b: string) => `${a} and ${b} have committed different entries up to ${index}`;
      return [sameLog(index, note), { rule: 'the committed stays', subject: `${index}`, value, describe }];
    }
    case 'applied': {
      const { index, state: value } = note;
      const describe = (a: string, b: string) => `the state machines of ${a} and ${b} differ after entry ${index}`;
      return [{ rule: 'state machines agree', subject: `${index}`, value, describe }];
    }
    case 'members':
      return [];
  }
}

function sameLog(index: number, { term, digest: value }: { readonly term: number; readonly digest: number }): Claim {
  const describe = (a: string, b: string) => `the logs of ${a} and ${b} differ before entry ${index} of term ${term}`;
  return { rule: 'logs match', subject: `${index} ${term}`, value, describe };
}

interface ConfigurationRecord {
  /** The first claim about each subject, to compare later ones with. */
  readonly claims: Map<string, { readonly value: Claim['value']; readonly event: TraceEvent; isDisputed: boolean }>;
  readonly members: Map<string, MemberHistory>;
}

/**
 * Checks the reports of each configuration's members: INV-1 to INV-7 in README.md. Events of one node come in order,
 * those of several in any order.
 */
export class RaftInvariants {
  private readonly configurations = new Map<string, ConfigurationRecord>();
  private readonly maxClaims: number;

  constructor(maxClaims = MAX_CLAIMS) {
    this.maxClaims = maxClaims;
  }

  add(event: TraceEvent): readonly RaftViolation[] {
    const note = raftNoteOf(event);
    if (note === null) return [];
    const configuration = getOrCreate(this.configurations, note.configuration, MAX_CONFIGURATIONS, () => ({
      claims: new Map(),
      members: new Map(),
    }));
    const history = getOrCreate(
      configuration.members,
      `${event.node}.${note.diskIncarnation}`,
      this.maxClaims,
      () => new MemberHistory(),
    );
    const disputed = claimsOf(note).flatMap(({ rule, subject, value, describe }) => {
      const first = getOrCreate(configuration.claims, `${rule} ${subject}`, this.maxClaims, () => ({
        value,
        event,
        isDisputed: false,
      }));
      if (first.value === value || first.isDisputed) return [];
      first.isDisputed = true;
      return [violation(rule, [first.event, event], describe)];
    });
    return [...disputed, ...history.add(note)];
  }
}

/** Gets a value, or creates it. If there are too many, the oldest is forgotten. */
function getOrCreate<Value>(map: Map<string, Value>, key: string, limit: number, create: () => Value): Value {
  const known = map.get(key);
  if (known !== undefined) return known;
  if (map.size >= limit) map.delete(map.keys().next().value!);
  const value = create();
  map.set(key, value);
  return value;
}

/** One member's claims over all its incarnations. It has kept its disk, so all of them still hold. */
class MemberHistory {
  private last = { incarnation: 0, sequence: 0 };
  /** Whether the member is still reporting the entries that it has found on its disk. */
  private isStarting = true;
  /** The last entry that it has found on its disk; null if an event was missed. */
  private lastIndexOnDisk: number | null = null;
  private term: { readonly term: number; readonly event: TraceEvent } | null = null;
  private committed: { readonly index: number; readonly event: TraceEvent } | null = null;

  /** Late events are ignored. */
  add(note: RaftNote): RaftViolation[] {
    const { event } = note;
    const { last, term, committed } = this;
    const isNewIncarnation = event.incarnation > last.incarnation;
    if (!isNewIncarnation && (event.incarnation < last.incarnation || event.sequence <= last.sequence)) return [];
    if (isNewIncarnation) this.isStarting = true;
    if (isNewIncarnation || event.sequence !== last.sequence + 1) this.lastIndexOnDisk = null;
    this.last = event;
    const { isStarting, lastIndexOnDisk } = this;
    const retraction = (rule: RaftRule, before: TraceEvent, text: string) => [
      violation(rule, [before, event], (name) => `${name} ${text}`),
    ];

    if (note.kind === 'members') {
      [this.isStarting, this.lastIndexOnDisk] = [true, note.entriesBefore];
      return [];
    }
    if (note.kind === 'log') {
      if (isStarting) this.lastIndexOnDisk = note.from - 1 === lastIndexOnDisk ? note.to : null;
      if (isStarting || committed === null || note.from > committed.index) return [];
      const text = `has replaced entry ${note.from}, after it had said that entry ${committed.index} is committed`;
      return retraction('the committed stays', committed.event, text);
    }
    this.isStarting = false;
    if (note.kind === 'committed' && note.index > (committed?.index ?? 0)) this.committed = note;
    // Its first role in an incarnation comes after everything that it found on its disk.
    if (
      note.kind === 'role' &&
      isStarting &&
      lastIndexOnDisk !== null &&
      committed !== null &&
      lastIndexOnDisk < committed.index
    ) {
      const text = `came back without entry ${committed.index}, which it had said to be committed`;
      return retraction('the committed stays', committed.event, text);
    }
    // Only a member counts terms itself. A learner repeats what it hears.
    if (note.kind !== 'vote' && (note.kind !== 'role' || note.role === 'learner')) return [];
    if (term === null || note.term > term.term) this.term = note;
    if (term === null || note.term >= term.term) return [];
    return retraction('terms do not fall', term.event, `went back from term ${term.term} to term ${note.term}`);
  }
}
