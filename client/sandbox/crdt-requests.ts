import * as v from 'valibot';
import type { Edit } from '#src/protocols/merge/edit.ts';
import type { CrdtType } from '#src/workshop/student-code/crdt/contract.ts';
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
 * A stretch of a drawn value: `count` letters or items that are left out, or some text with its author and its fate.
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

const resultSchema = v.object({
  parts: v.array(partSchema),
  total: v.nullable(v.number()),
  verdict: v.picklist(CRDT_VERDICTS),
  authors: v.array(v.string()),
  explanation: v.string(),
});

/** This and `findingSchema` match `DescribedEvent` and `CrdtFinding`, which explain the fields. */
const eventSchema = v.object({
  says: v.string(),
  nodes: v.array(v.object({ node: v.number(), shows: v.string(), state: v.string() })),
});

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

/**
 * Replays the edits that a class has made on its shared board through the code, one field of the board after another.
 */
export interface ReplayCrdtRequest {
  readonly kind: 'replay crdt';
  readonly code: string;
  readonly fields: readonly { readonly type: CrdtType; readonly edits: readonly Edit[] }[];
}

/** The result for one field, or the error that `stopped` the code there. */
export type FieldReport =
  /** Null if the file doesn't export this field's type. */
  { readonly outcome: ReplayOutcome | null } | { readonly stopped: CodeProblem };

/** A long replay says once a second that it's still busy. A `problem` ends the whole replay. */
export type ReplayReport = FieldReport | { readonly isBusy: true } | { readonly problem: CodeProblem };

/**
 * A replay's report goes to the teacher's page, which hostile code mustn't stall. So an array's length is checked
 * before anything reads its items. Twice `MAX_LETTERS` leaves room for a wrong CRDT that shows every letter twice.
 */
const boundedArray = (isItem: (item: unknown) => boolean) =>
  v.custom((items) => Array.isArray(items) && items.length <= 2 * MAX_LETTERS && Array.from(items).every(isItem));

const indexesSchema = boundedArray(Number.isInteger);
const textSchema = v.pipe(v.string(), v.maxLength(2 * MAX_LETTERS));

/** No item of a set on the board is longer than this. */
const itemSchema = v.pipe(v.string(), v.maxLength(1_000));

const outcomeSchema = v.object({
  value: v.union([v.pipe(v.number(), v.finite()), textSchema, boundedArray((item) => v.is(itemSchema, item))]),
  letterIndexes: v.nullable(v.object({ visible: indexesSchema, erased: indexesSchema })),
  converges: v.boolean(),
});

export const replayReportSchema = v.union([
  v.strictObject({ outcome: v.nullable(outcomeSchema) }),
  v.strictObject({ stopped: problemSchema }),
  v.strictObject({ isBusy: v.literal(true) }),
  v.strictObject({ problem: problemSchema }),
]);
