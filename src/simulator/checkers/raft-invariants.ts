import * as v from 'valibot';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { STORE_PROTOCOL } from '../../protocols/store/store.ts';

/** Checks Raft's safety properties in one group, from the events that its members record (`protocols/raft/member.ts`). */

type RaftInvariant =
  | 'one leader a term'
  | 'terms do not fall'
  | 'one vote a term'
  | 'logs match'
  /** An entry that is committed is never replaced or lost. */
  | 'the committed stays'
  | 'state machines agree';

interface RaftViolation {
  readonly rule: RaftInvariant;
  readonly text: string;
}

const count = v.number();

/**
 * A member records `loaded` when it starts, and then the entries that it has found on its disk. `log` covers the
 * entries `from` to `to`, `digest` is a hash of the log up to the last of them, and `state` is a hash of the state
 * machine.
 */
const annotationSchema = v.variant('kind', [
  v.object({ kind: v.literal('loaded'), logLength: count }),
  v.object({ kind: v.literal('role'), role: v.string(), term: count }),
  v.object({ kind: v.literal('vote'), term: count, for: v.string() }),
  v.object({ kind: v.literal('log'), from: count, to: count, term: count, digest: count }),
  v.object({ kind: v.literal('committed'), index: count, term: count, digest: count, state: count }),
]);
type RaftAnnotation = v.InferOutput<typeof annotationSchema>;

/** A statement by a member. All claims with the same rule and subject must have the same value. */
interface RaftClaim {
  readonly rule: RaftInvariant;
  readonly subject: string;
  readonly value: string | number;
  /** Describes a violation, given the two nodes that disagree. */
  readonly describe: (first: NodeId, second: NodeId) => string;
}

/** The claims that a member shares with the others. */
function claimsOf(node: NodeId, annotation: RaftAnnotation): RaftClaim[] {
  switch (annotation.kind) {
    case 'role': {
      const { term, role } = annotation;
      const describe = (a: NodeId, b: NodeId) => `two leaders in term ${term}: ${a}, ${b}`;
      return role === 'leader' ? [{ rule: 'one leader a term', subject: `${term}`, value: node, describe }] : [];
    }
    case 'log':
      return [logMatchClaim(annotation.to, annotation)];
    case 'committed': {
      const { index, digest, state } = annotation;
      const subject = `${index}`;
      return [
        logMatchClaim(index, annotation),
        {
          rule: 'the committed stays',
          subject,
          value: digest,
          describe: (a, b) => `${a} and ${b} have committed different entries up to ${index}`,
        },
        {
          rule: 'state machines agree',
          subject,
          value: state,
          describe: (a, b) => `the state machines of ${a} and ${b} differ after entry ${index}`,
        },
      ];
    }
    case 'loaded':
    case 'vote':
      return [];
  }
}

function logMatchClaim(index: number, { term, digest }: { readonly term: number; readonly digest: number }): RaftClaim {
  const describe = (a: NodeId, b: NodeId) => `the logs of ${a} and ${b} differ before entry ${index} of term ${term}`;
  return { rule: 'logs match', subject: `${index} ${term}`, value: digest, describe };
}

/** Finds violations of the invariants. It needs every event of a run, and those of each node in order. */
export class RaftInvariants {
  /** The first claim about each subject, to compare later ones with. */
  readonly #claims = new Map<
    string,
    { readonly value: RaftClaim['value']; readonly node: NodeId; isDisputed: boolean }
  >();
  readonly #histories = new Map<NodeId, MemberHistory>();

  add(event: TraceEvent): readonly RaftViolation[] {
    const { node } = event;
    if (event.type !== 'annotation' || event.protocol !== STORE_PROTOCOL.name || event.kind === 'abstains') return [];
    const annotation = v.parse(annotationSchema, { ...event.detail, kind: event.kind });
    const history = this.#histories.get(node) ?? new MemberHistory(node);
    this.#histories.set(node, history);
    return [...claimsOf(node, annotation).flatMap((claim) => this.#check(node, claim)), ...history.add(annotation)];
  }

  #check(node: NodeId, { rule, subject, value, describe }: RaftClaim): RaftViolation[] {
    const key = `${rule} ${subject}`;
    const first = this.#claims.get(key) ?? { value, node, isDisputed: false };
    this.#claims.set(key, first);
    if (first.value === value || first.isDisputed) return [];
    first.isDisputed = true;
    return [{ rule, text: describe(first.node, node) }];
  }
}

/** What one member has recorded, across restarts. The member has kept its disk, so it must never take that back. */
class MemberHistory {
  readonly #node: NodeId;
  readonly #voteByTerm = new Map<number, string>();
  #highestTerm = 0;
  #highestCommit = 0;
  /** Whether the member is still recording the entries that it has found on its disk. */
  #isLoading = false;

  constructor(node: NodeId) {
    this.#node = node;
  }

  add(annotation: RaftAnnotation): RaftViolation[] {
    if (annotation.kind !== 'log') this.#isLoading = annotation.kind === 'loaded';
    const commit = this.#highestCommit;
    switch (annotation.kind) {
      case 'loaded':
        if (annotation.logLength >= commit) return [];
        return this.#violation('the committed stays', `came back without entry ${commit}, which it had committed`);
      case 'log':
        if (this.#isLoading || annotation.from > commit) return [];
        return this.#violation(
          'the committed stays',
          `replaced entry ${annotation.from}, after committing entry ${commit}`,
        );
      case 'committed':
        this.#highestCommit = Math.max(commit, annotation.index);
        return [];
      case 'role':
        return this.#addTerm(annotation.term);
      case 'vote':
        return [...this.#addTerm(annotation.term), ...this.#addVote(annotation.term, annotation.for)];
    }
  }

  #addTerm(term: number): RaftViolation[] {
    this.#highestTerm = Math.max(this.#highestTerm, term);
    if (term === this.#highestTerm) return [];
    return this.#violation('terms do not fall', `went back from term ${this.#highestTerm} to term ${term}`);
  }

  #addVote(term: number, candidate: string): RaftViolation[] {
    const first = this.#voteByTerm.get(term) ?? candidate;
    this.#voteByTerm.set(term, first);
    return first === candidate ? [] : this.#violation('one vote a term', `voted twice in term ${term}`);
  }

  #violation(rule: RaftInvariant, text: string): RaftViolation[] {
    return [{ rule, text: `${this.#node} ${text}` }];
  }
}
