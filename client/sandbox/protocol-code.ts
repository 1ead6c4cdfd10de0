import * as v from 'valibot';
import { storySchema } from '#src/room/lesson/story.ts';
import type { Finding } from '#src/workshop/projects/build-raft/search.ts';
import type { Counterexample, MeasureVerdict, PropertyVerdict } from '#src/simulator/search/search.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { SimulatedRound } from '#src/simulator/what-if/what-if.ts';

/**
 * The orders that a page gives the sandbox, and the reports that come back. Students' code could send anything instead
 * of a report, so the page checks each one against a schema.
 */

/** Text by file name. */
export type ProtocolCode = { readonly [file: string]: string };

export const problemSchema = v.object({
  message: v.string(),
  file: v.nullable(v.string()),
  /** Counted from 1. Null if unknown. */
  line: v.nullable(v.number()),
});
export type CodeProblem = Readonly<v.InferOutput<typeof problemSchema>>;

/** The problem of code that was stopped because it reported nothing. */
export const NO_ANSWER = 'It didn’t come back. Is there something that never ends?';

/** Answered as soon as the worker can take other orders. */
export interface LoadRequest {
  readonly does: 'load';
}

/** Plays `runs` small classes with random faults. `code` includes `lab.ts` and `story.ts`. */
export interface TryRequest {
  readonly does: 'try';
  readonly lab: string;
  readonly code: ProtocolCode;
  /** The unchanged files, which have the lab's checks. */
  readonly builtIn: ProtocolCode;
  readonly runs: number;
  readonly firstRun: number;
  /**
   * After the random classes, this worker plays its share of the classes with faults at chosen messages: every `step`th
   * one, beginning with number `first`. Null to play none of them.
   */
  readonly aimed: { readonly first: number; readonly step: number } | null;
}

/** Plays one round again, with `changes` applied to its messages. */
export interface WhatIfRequest {
  readonly does: 'what if';
  readonly lab: string;
  readonly code: ProtocolCode;
  readonly builtIn: ProtocolCode;
  /** Null for the smallest class that the lab can have. */
  readonly round: SimulatedRound | null;
  readonly changes: readonly MessageAction[];
  /** The changes of the round to compare it with. Null for no comparison. */
  readonly before: readonly MessageAction[] | null;
}

export const RAFT_FILE = 'raft.ts';

export interface TryRaftRequest {
  readonly does: 'try raft';
  readonly code: string;
  /** How many runs to play for each step of the project. */
  readonly runs: number;
  /** The run that failed last time, to be played again. Null if none did. */
  readonly again: { readonly step: number; readonly seed: number } | null;
}

export interface WhatIfRaftRequest {
  readonly does: 'what if raft';
  readonly code: string;
  readonly step: number;
  readonly seed: number;
  readonly changes: readonly MessageAction[];
}

const findingSchema = v.object({
  rule: v.string(),
  says: v.string(),
  story: v.nullable(storySchema),
  seed: v.number(),
  lines: v.array(v.nullable(v.string())),
});

/** `runs` is how many runs of this step have been played so far. */
export const raftReportSchema = v.union([
  v.object({ step: v.number(), runs: v.number(), finding: v.nullable(findingSchema) }),
  v.strictObject({ step: v.number(), runs: v.number() }),
  v.object({ problem: problemSchema }),
  v.object({ isOver: v.literal(true) }),
]);
export type RaftReport =
  | { readonly step: number; readonly runs: number }
  | { readonly step: number; readonly runs: number; readonly finding: Finding | null }
  | { readonly problem: CodeProblem }
  | { readonly isOver: true };

const messageSchema = v.object({
  number: v.number(),
  from: v.string(),
  to: v.string(),
  type: v.string(),
  lost: v.boolean(),
});
export const whatIfSchema = v.object({
  result: v.nullable(v.string()),
  outcome: v.nullable(v.string()),
  story: v.nullable(storySchema),
  isStream: v.exactOptional(v.boolean()),
  messages: v.array(messageSchema),
});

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

const propertyVerdictSchema = v.object({
  variant: v.string(),
  name: v.string(),
  kind: v.picklist(['always', 'eventually', 'sometimes']),
  witnesses: v.number(),
  runs: v.number(),
});

/** A played round. The page only reads `changes`, and hands the other fields back to the sandbox unchecked. */
const playedSchema = v.looseObject({
  changes: v.array(v.looseObject({ message: v.number(), do: v.string() })),
});

const counterexampleSchema = v.object({
  variant: v.string(),
  property: v.nullable(v.string()),
  says: v.string(),
  isUsual: v.boolean(),
  nodes: v.number(),
  messages: v.number(),
  lost: v.number(),
  story: v.nullable(storySchema),
  actions: v.array(v.string()),
  lines: v.array(v.nullable(v.string())),
  played: playedSchema,
});

export const reportSchema = v.union([
  v.object({
    runs: v.number(),
    done: v.number(),
    measures: v.array(measureVerdictSchema),
    properties: v.array(propertyVerdictSchema),
  }),
  v.object({ problem: problemSchema }),
  v.object({ shortest: v.nullable(counterexampleSchema), tried: v.nullable(v.string()) }),
]);
export type TryReport =
  | {
      readonly runs: number;
      readonly done: number;
      readonly measures: readonly MeasureVerdict[];
      readonly properties: readonly PropertyVerdict[];
    }
  | { readonly problem: CodeProblem }
  | { readonly shortest: Counterexample | null; readonly tried: string | null };
