import * as v from 'valibot';
import type { Edit } from '#src/protocols/merge/edit.ts';
import type { CrdtType } from '#src/workshop/student-code/crdt/contract.ts';
import { MAX_LETTERS, type ReplayOutcome } from '#src/workshop/projects/build-crdt/replay.ts';
import { CRDT_VERDICTS } from '#src/workshop/projects/build-crdt/result.ts';
import type { CheckedStep } from '#src/workshop/projects/build-crdt/search.ts';
import { type Law, LAWS } from '#src/workshop/projects/build-crdt/steps.ts';
import { type CodeProblem, problemSchema } from './protocol-code.ts';

/** The orders that a page gives the sandbox for a student's CRDTs, and the schemas of the reports that come back. */

/** Checks every step of ‘Build a CRDT’. */
export interface TryCrdtRequest {
  readonly does: 'try crdt';
  readonly code: string;
}

export type CrdtReport =
  ({ readonly step: number } & CheckedStep) | { readonly problem: CodeProblem } | { readonly isOver: true };

const partSchema = v.union([
  v.object({ count: v.number() }),
  v.object({
    text: v.string(),
    author: v.string(),
    mark: v.picklist(['kept', 'lost', 'doubled', 'resurrected']),
    isShared: v.boolean(),
  }),
]);

const resultSchema = v.object({
  parts: v.array(partSchema),
  total: v.nullable(v.number()),
  verdict: v.picklist(CRDT_VERDICTS),
  authors: v.array(v.string()),
  explanation: v.string(),
});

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
  v.object({ step: v.number(), stories: v.number(), finding: v.nullable(findingSchema) }),
  v.object({ problem: problemSchema }),
  v.object({ isOver: v.literal(true) }),
]);

/** Plays a class's edits through the code, one field after another. */
export interface ReplayCrdtRequest {
  readonly does: 'replay crdt';
  readonly code: string;
  readonly fields: readonly { readonly type: CrdtType; readonly edits: readonly Edit[] }[];
}

export type FieldReport =
  /** Null if the file doesn't export this field's type. */
  { readonly outcome: ReplayOutcome | null } | { readonly stopped: CodeProblem };

/** A long replay says once a second that it's still busy. */
export type ReplayReport = FieldReport | { readonly isBusy: true } | { readonly problem: CodeProblem };

/** This report goes to the teacher's page, so the length is checked before anything reads the items. */
const boundedArray = (isItem: (item: unknown) => boolean) =>
  v.custom((items) => Array.isArray(items) && items.length <= 2 * MAX_LETTERS && Array.from(items).every(isItem));

const lettersSchema = boundedArray(Number.isInteger);
const textSchema = v.pipe(v.string(), v.maxLength(2 * MAX_LETTERS));

/** No item on the board is longer. */
const itemSchema = v.pipe(v.string(), v.maxLength(1_000));

const outcomeSchema = v.object({
  value: v.union([v.pipe(v.number(), v.finite()), textSchema, boundedArray((item) => v.is(itemSchema, item))]),
  trace: v.nullable(v.object({ shown: lettersSchema, erased: lettersSchema })),
  converges: v.boolean(),
});

export const replayReportSchema = v.union([
  v.strictObject({ outcome: v.nullable(outcomeSchema) }),
  v.strictObject({ stopped: problemSchema }),
  v.strictObject({ isBusy: v.literal(true) }),
  v.strictObject({ problem: problemSchema }),
]);
