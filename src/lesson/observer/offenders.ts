import type { DropReason, TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/**
 * Finds the nodes whose messages are refused again and again, so that the teacher knows whom to remove. A witness is a
 * node that says that it has refused one. Any node can say that of any other, so the loudest witness never counts
 * towards the threshold: no single node can get a classmate named.
 */

/**
 * Only a sender can cause these. A wrong checksum may be the fault of a link, and a flood may have begun elsewhere, so
 * neither counts.
 */
export const SENDERS_FAULTS: ReadonlySet<DropReason> = new Set([
  'malformed',
  'schema',
  'signature',
  'impostor',
  'other-room',
]);

/** A curious student may try a wrong message once or twice. */
const MIN_REFUSALS = 3;

/** A witness's refusals are forgotten this long after its last: time enough to finish a round and look. */
export const REFUSALS_KEPT_MS: Milliseconds = 5 * 60_000;

interface Testimony {
  readonly count: number;
  readonly lastAt: Milliseconds;
}

export class Offenders {
  /** By the refused node, and then by witness. */
  readonly #testimonies = new Map<NodeId, Map<NodeId, Testimony>>();
  /** When each node last sent this page a report that its lab doesn't allow. */
  readonly #invalidReportAt = new Map<NodeId, Milliseconds>();
  readonly #isMember: (id: NodeId) => boolean;

  /** @param isMember keeps invented ids from taking memory, and removed nodes from testifying */
  constructor(isMember: (id: NodeId) => boolean) {
    this.#isMember = isMember;
  }

  add(event: TraceEvent): void {
    if (event.type !== 'drop' || !SENDERS_FAULTS.has(event.reason) || !this.#isMember(event.peer)) return;
    const byWitness = this.#testimonies.get(event.peer) ?? new Map<NodeId, Testimony>();
    const count = (byWitness.get(event.node)?.count ?? 0) + 1;
    this.#testimonies.set(event.peer, byWitness.set(event.node, { count, lastAt: event.at }));
  }

  /** For each offender, how many nodes have refused it: always two or more. */
  witnessCounts(now: Milliseconds): ReadonlyMap<NodeId, number> {
    this.#forgetBefore(now - REFUSALS_KEPT_MS);
    const witnessCounts = new Map<NodeId, number>();
    for (const [id, byWitness] of this.#testimonies) {
      const counts = [...byWitness].flatMap(([witness, { count }]) => (this.#isMember(witness) ? count : []));
      const withoutLoudest = counts.reduce((sum, count) => sum + count, 0) - Math.max(0, ...counts);
      if (withoutLoudest >= MIN_REFUSALS) witnessCounts.set(id, counts.length);
    }
    return witnessCounts;
  }

  /** This page has seen the report itself, so it needs no witness. One is enough to take its node out of a round. */
  addInvalidReport(id: NodeId, now: Milliseconds): void {
    this.#invalidReportAt.set(id, now);
  }

  invalidReporters(now: Milliseconds): readonly NodeId[] {
    this.#forgetBefore(now - REFUSALS_KEPT_MS);
    return [...this.#invalidReportAt.keys()].filter(this.#isMember);
  }

  #forgetBefore(time: Milliseconds): void {
    for (const [id, at] of this.#invalidReportAt) if (at < time) this.#invalidReportAt.delete(id);
    for (const [id, byWitness] of this.#testimonies) {
      for (const [witness, { lastAt }] of byWitness) if (lastAt < time) byWitness.delete(witness);
      if (byWitness.size === 0) this.#testimonies.delete(id);
    }
  }
}
