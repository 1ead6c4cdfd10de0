import type { Milliseconds } from '../../node/vocabulary.ts';
import { type EditId, editIdOf } from '../merge/edit.ts';
import { MAX_REPLICAS, replicaKeyOf, type ReplicaKey, type VersionVector } from '../../node/replica.ts';
import type { BoardAnnotation } from './annotations.ts';

/**
 * The memory for one node's reports, beyond which the oldest are forgotten. A member's lasts over an hour while a class of
 * thirty types. What is left after a removal is enough to show the last labs that it played.
 */
export const MAX_REPORT_BYTES = { member: 6_000_000, removed: 100_000 };

/** About what a report takes in memory: by itself, for each count, and for each author in a list of its own. */
const REPORT_BYTES = { base: 100, perCount: 8, perAuthor: 48 };

type EditInEdition = `${number} ${EditId}`;

/**
 * Which edits a node had at one time: a version vector as two parallel lists. A typing class sends 70 of these a
 * second, so to save memory, a report shares `authors` with the previous one if they're equal.
 */
export interface SeenReport {
  readonly at: Milliseconds;
  readonly edition: number;
  readonly authors: readonly ReplicaKey[];
  readonly counts: readonly number[];
  /** How many authors the node has dropped, because they forked. */
  readonly forkCount: number;
  /** Set if the node has just made this edit. */
  readonly ownEdit?: EditInEdition;
  readonly bytes: number;
}

export const versionVectorOf = (report: SeenReport | undefined): Map<ReplicaKey, number> =>
  new Map(report?.authors.map((key, index) => [key, report.counts[index]!]));

/** For each author, how many of its edits at least two of these reports have. No single report can raise that. */
export function seenByTwo(reports: readonly SeenReport[]): VersionVector {
  const highest = new Map<ReplicaKey, number>();
  const secondHighest = new Map<ReplicaKey, number>();
  for (const { authors, counts } of reports)
    for (const [index, key] of authors.entries()) {
      const [count, highestSoFar] = [counts[index]!, highest.get(key) ?? 0];
      const lower = Math.min(count, highestSoFar);
      if (count > highestSoFar) highest.set(key, count);
      if (lower > (secondHighest.get(key) ?? 0)) secondHighest.set(key, lower);
    }
  return secondHighest;
}

/** What one node has told an observer about its own replica of the shared board. None of it need be true. */
export class SeenReports {
  /** How far the node's wall clock was behind the trace's shared clock, at its first report. */
  readonly clockBehindMs: Milliseconds;
  /** In the order in which the node made them. */
  readonly #reports: SeenReport[] = [];
  readonly #editTimes = new Map<EditInEdition, Milliseconds>();
  #bytes = 0;

  constructor(clockBehindMs: Milliseconds) {
    this.clockBehindMs = clockBehindMs;
  }

  add(at: Milliseconds, annotation: BoardAnnotation): void {
    const { edition } = annotation;
    const previous = this.reportAt(edition, Infinity);
    if ('seen' in annotation) {
      const { seen, isPartial, forkCount } = annotation;
      // A liar's partial reports could add up to any number of authors.
      const isAddedUp = isPartial && (previous?.authors.length ?? 0) + seen.size <= 2 * MAX_REPLICAS;
      return this.#addReport(
        { at, edition, forkCount },
        isAddedUp ? new Map([...versionVectorOf(previous), ...seen]) : seen,
      );
    }
    const { edit } = annotation;
    const ownEdit = `${edition} ${editIdOf(edit)}` as const;
    this.#editTimes.set(ownEdit, at);
    // A node reports its own edit at once, but which edits it has only a moment later.
    const seen = versionVectorOf(previous).set(replicaKeyOf(edit.author), edit.number);
    this.#addReport({ at, edition, forkCount: previous?.forkCount ?? 0, ownEdit }, seen);
  }

  /** Call it when the node has been removed. */
  shrink(): void {
    this.#forgetBeyond(MAX_REPORT_BYTES.removed);
  }

  reportAt(edition: number, time: Milliseconds): SeenReport | undefined {
    return this.#reports.findLast((report) => report.edition === edition && report.at <= time);
  }

  firstReport(edition: number): SeenReport | undefined {
    return this.#reports.find((report) => report.edition === edition);
  }

  editionAt(time: Milliseconds): number | undefined {
    return this.#reports.findLast(({ at }) => at <= time)?.edition;
  }

  timeOf(edition: number, edit: EditId): Milliseconds | undefined {
    return this.#editTimes.get(`${edition} ${edit}`);
  }

  #addReport(fields: Omit<SeenReport, 'authors' | 'counts' | 'bytes'>, seen: VersionVector): void {
    const [authors, previous] = [[...seen.keys()], this.#reports.at(-1)?.authors];
    const areSame = previous?.length === authors.length && authors.every((key, index) => key === previous[index]);
    const bytes = REPORT_BYTES.base + seen.size * (REPORT_BYTES.perCount + (areSame ? 0 : REPORT_BYTES.perAuthor));
    this.#reports.push({ ...fields, authors: areSame ? previous : authors, counts: [...seen.values()], bytes });
    this.#bytes += bytes;
    this.#forgetBeyond(MAX_REPORT_BYTES.member);
  }

  #forgetBeyond(maxBytes: number): void {
    if (this.#bytes <= maxBytes) return;
    let forgottenCount = 0;
    while (this.#bytes > maxBytes) {
      const { bytes, ownEdit } = this.#reports[forgottenCount++]!;
      this.#bytes -= bytes;
      if (ownEdit !== undefined) this.#editTimes.delete(ownEdit);
    }
    this.#reports.splice(0, forgottenCount);
  }
}
