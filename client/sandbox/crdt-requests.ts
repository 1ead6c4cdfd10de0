import * as v from 'valibot';
import type { Edit } from '#src/protocols/merge/edit.ts';
import { MAX_LETTERS, type ReplayOutcome } from '#src/workshop/projects/build-crdt/replay.ts';
import { CRDT_VERDICTS } from '#src/workshop/projects/build-crdt/result.ts';
import type { CheckedStep } from '#src/workshop/projects/build-crdt/search.ts';
import { type Law, LAWS } from '#src/workshop/projects/build-crdt/steps.ts';
import { type CodeProblem, problemSchema } from './requests.ts';

/**
 * The requests that a page sends the sandbox about a student's CRDTs, and the reports that come back. The student's
 * code could send anything instead of a report, so the page checks each one against a schema.
 */

/** Checks every step of ‘Build a CRDT’. */
export interface TryCrdtRequest {
  readonly kind: 'try crdt';
  readonly code: string;
}

/** One report for each checked step, and then `isOver`, or the problem that stopped the whole file. */
export type CrdtReport =
  ({ readonly step: number } & CheckedStep) | { readonly problem: CodeProblem } | { readonly isOver: true };

/**
 * One piece of a CRDT's value, as the page draws it: either a gap of `count` letters or items that aren't shown, or
 * some text with its author. `mark` says what merging did to it, and `isBeforeSplit` whether it predates the partition.
 */
const partSchema = v.union([
  v.object({ count: v.number() }),
  v.object({
    text: v.string(),
    author: v.string(),
    mark: v.picklist(['kept', 'lost', 'doubled', 'resurrected']),
    isBeforeSplit: v.boolean(),
  }),
]);

/** One node's final value, and a verdict on it. It matches `CrdtResult`, which explains the fields. */
const resultSchema = v.object({
  parts: v.array(partSchema),
  total: v.nullable(v.number()),
  verdict: v.picklist(CRDT_VERDICTS),
  authors: v.array(v.string()),
  explanation: v.string(),
});

/** One event of a run: a sentence about it (`says`), and the new value (`shows`) and state of each changed node. */
const eventSchema = v.object({
  says: v.string(),
  nodes: v.array(v.object({ node: v.number(), shows: v.string(), state: v.string() })),
});

/** A mistake in the student's CRDT, with the run that shows it. It matches `CrdtFinding`, which explains the fields. */
const findingSchema = v.object({
  law: v.nullable(v.picklist(Object.keys(LAWS) as Law[])),
  says: v.string(),
  evidence: v.string(),
  line: v.nullable(v.number()),
  events: v.array(eventSchema),
  isShortest: v.boolean(),
  results: v.array(v.object({ node: v.number(), result: resultSchema })),
});

export const crdtReportSchema = v.union([
  v.object({ step: v.number(), runs: v.number(), finding: v.nullable(findingSchema) }),
  v.object({ problem: problemSchema }),
  v.object({ isOver: v.literal(true) }),
]);

/** Replays the edits of the live class's text through the student's `text`. */
export interface ReplayCrdtRequest {
  readonly kind: 'replay crdt';
  readonly code: string;
  readonly edits: readonly Edit[];
}

/** The outcome is null if the file exports no `text`. A `problem` has stopped the code. */
export type ReplayResult = { readonly outcome: ReplayOutcome | null } | { readonly problem: CodeProblem };

/** A long replay says once a second that it's still busy. */
export type ReplayReport = ReplayResult | { readonly isBusy: true };

/**
 * A replay's report goes to the teacher's page, which hostile code mustn't stall. So an array's length is checked
 * before anything reads its items. A replayed text has up to `MAX_LETTERS`, and a wrong CRDT may show each twice.
 */
const boundedArray = (isItem: (item: unknown) => boolean) =>
  v.custom((items) => Array.isArray(items) && items.length <= 2 * MAX_LETTERS && Array.from(items).every(isItem));

const indexesSchema = boundedArray(Number.isInteger);
const textSchema = v.pipe(v.string(), v.maxLength(2 * MAX_LETTERS));

/** No item of a set on the board is longer than this. */
const itemSchema = v.pipe(v.string(), v.maxLength(1_000));

/** A field's merged value, and whether merging in the opposite order gives the same. It matches `ReplayOutcome`. */
const outcomeSchema = v.object({
  value: v.union([v.pipe(v.number(), v.finite()), textSchema, boundedArray((item) => v.is(itemSchema, item))]),
  letterIndexes: v.nullable(v.object({ visible: indexesSchema, erased: indexesSchema })),
  converges: v.boolean(),
});

export const replayReportSchema = v.union([
  v.strictObject({ outcome: v.nullable(outcomeSchema) }),
  v.strictObject({ isBusy: v.literal(true) }),
  v.strictObject({ problem: problemSchema }),
]);
