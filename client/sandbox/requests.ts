import * as v from 'valibot';
import { timelineSchema } from '#src/room/activity/timeline.ts';
import type { RaftFinding } from '#src/workshop/projects/build-raft/search.ts';
import type { Counterexample, MeasureVerdict, PropertyVerdict } from '#src/simulator/search/search.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { SimulatedRound } from '#src/simulator/what-if/what-if.ts';

/**
 * The requests that a page sends the sandbox to test a lab's protocol or a Raft, and the reports that come back.
 * Students' code could send anything instead of a report, so the page checks each one against a schema. The compiler
 * doesn't compare these schemas with the types that they stand for, so rename a field in both.
 */

/** Source text by file name. */
export type ProtocolCode = { readonly [file: string]: string };

/** An error in a student's code, and where it happened. */
export const problemSchema = v.object({
  message: v.string(),
  file: v.nullable(v.string()),
  /** Counted from 1. Null if unknown. */
  line: v.nullable(v.number()),
});
export type CodeProblem = Readonly<v.InferOutput<typeof problemSchema>>;

/** The message for code that was stopped because it reported nothing for too long. */
export const NO_ANSWER_TEXT = 'It didn’t come back. Is there something that never ends?';

/** Answered as soon as the worker can take other requests. */
export interface LoadRequest {
  readonly kind: 'load';
}

/**
 * Tests a student's protocol for a lab in `runs` small simulated classes with random faults. `code` has all of the
 * lab's files, also those that aren't part of its protocol.
 */
export interface TryLabRequest {
  readonly kind: 'try';
  readonly lab: string;
  readonly code: ProtocolCode;
  /** The lab's unchanged files, from which its checks are taken. */
  readonly builtInCode: ProtocolCode;
  readonly runs: number;
  /** The number of the first random run, which seeds it. */
  readonly firstRun: number;
  /**
   * After the random classes come the aimed ones, which have faults at chosen messages. This worker plays every
   * `stride`th aimed class, beginning with number `first`. Null to play none.
   */
  readonly aimedShare: { readonly first: number; readonly stride: number } | null;
}

/** Plays one round of a lab again, with `changes` to single messages, such as losing one. */
export interface WhatIfLabRequest {
  readonly kind: 'what if';
  readonly lab: string;
  readonly code: ProtocolCode;
  readonly builtInCode: ProtocolCode;
  /** Null for the smallest class that the lab can have. */
  readonly round: SimulatedRound | null;
  readonly changes: readonly MessageAction[];
  /** The changes of an earlier replay, to which this one is compared. Null for no comparison. */
  readonly baselineChanges: readonly MessageAction[] | null;
}

export const RAFT_FILE = 'raft.ts';

/** Tests a student's Raft in every step of the project ‘Build Raft’. */
export interface TryRaftRequest {
  readonly kind: 'try raft';
  readonly code: string;
  /** How many runs to play for each step of the project. */
  readonly runs: number;
  /** The run that failed last time, to be played again. Null if none did. */
  readonly lastFailure: { readonly step: number; readonly seed: number } | null;
}

/** Plays one run of a student's Raft again, with `changes` to single messages. */
export interface WhatIfRaftRequest {
  readonly kind: 'what if raft';
  readonly code: string;
  readonly step: number;
  readonly seed: number;
  readonly changes: readonly MessageAction[];
}

/**
 * A `RaftFinding`: a broken rule, a sentence about it (`says`), and a time diagram of the run, with the student's line
 * for each of its captioned events.
 */
const findingSchema = v.object({
  rule: v.string(),
  says: v.string(),
  counterexample: v.nullable(timelineSchema),
  seed: v.number(),
  lines: v.array(v.nullable(v.string())),
});

/**
 * `runs` is how many runs of this step have been played so far. A report without `finding` only shows progress.
 * If `finding` is null, the step has passed.
 */
export const raftReportSchema = v.union([
  v.object({ step: v.number(), runs: v.number(), finding: v.nullable(findingSchema) }),
  v.strictObject({ step: v.number(), runs: v.number() }),
  v.object({ problem: problemSchema }),
  v.object({ isOver: v.literal(true) }),
]);
export type RaftReport =
  | { readonly step: number; readonly runs: number }
  | { readonly step: number; readonly runs: number; readonly finding: RaftFinding | null }
  | { readonly problem: CodeProblem }
  | { readonly isOver: true };

const messageSchema = v.object({
  number: v.number(),
  from: v.string(),
  to: v.string(),
  type: v.string(),
  lost: v.boolean(),
});
/**
 * A `WhatIfResult`, the answer to both kinds of what-if request. `result` says how the round ended, `outcome` answers
 * the lab's question, and `story` is a time diagram. `isStream` is set if messages can't be lost or repeated.
 */
export const whatIfSchema = v.object({
  result: v.nullable(v.string()),
  outcome: v.nullable(v.string()),
  story: v.nullable(timelineSchema),
  isStream: v.exactOptional(v.boolean()),
  messages: v.array(messageSchema),
});

/**
 * A `MeasureVerdict`: a measured number in one variant of the lab's settings, compared with its limits and with the
 * value that theory predicts. It's a mean or, if `isShare`, a share from 0 to 1.
 */
const measureVerdictSchema = v.object({
  variant: v.string(),
  name: v.string(),
  label: v.string(),
  isShare: v.boolean(),
  value: v.number(),
  theory: v.nullable(v.number()),
  minMean: v.nullable(v.number()),
  maxMean: v.nullable(v.number()),
  isBeyondLimits: v.boolean(),
  isWorseThanTheory: v.boolean(),
  runs: v.number(),
});

/** A `PropertyVerdict`. A witness is a run in which a `sometimes` property held, or in which another was broken. */
const propertyVerdictSchema = v.object({
  variant: v.string(),
  name: v.string(),
  kind: v.picklist(['always', 'eventually', 'sometimes']),
  witnessCount: v.number(),
  runs: v.number(),
});

/** A `SimulatedRound`. The page only reads `changes`, and hands the other fields back to the sandbox unchecked. */
const simulatedRoundSchema = v.looseObject({
  changes: v.array(v.looseObject({ message: v.number(), do: v.string() })),
});

/** A `Counterexample`: the smallest run that was found in which the code fails. `nodes` is a count. */
const counterexampleSchema = v.object({
  variant: v.string(),
  property: v.nullable(v.string()),
  description: v.string(),
  builtInFailsToo: v.boolean(),
  nodes: v.number(),
  messageCount: v.number(),
  lostCount: v.number(),
  story: v.nullable(timelineSchema),
  actions: v.array(v.string()),
  lines: v.array(v.nullable(v.string())),
  round: simulatedRoundSchema,
});

export const tryLabReportSchema = v.union([
  v.object({
    runs: v.number(),
    playedCount: v.number(),
    measures: v.array(measureVerdictSchema),
    properties: v.array(propertyVerdictSchema),
  }),
  v.object({ problem: problemSchema }),
  v.object({ shortest: v.nullable(counterexampleSchema), aimedSummary: v.nullable(v.string()) }),
]);
/**
 * Reports of progress, with `playedCount` of `runs` classes played, and then a last one: the problem that stopped the
 * code, or the shortest counterexample. `aimedSummary` is a sentence about the aimed classes.
 */
export type TryLabReport =
  | {
      readonly runs: number;
      readonly playedCount: number;
      readonly measures: readonly MeasureVerdict[];
      readonly properties: readonly PropertyVerdict[];
    }
  | { readonly problem: CodeProblem }
  | { readonly shortest: Counterexample | null; readonly aimedSummary: string | null };
