import type { Counterexample, MeasureVerdict, PropertyVerdict } from '#src/simulator/search/search.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { SimulatedRound, WhatIfResult } from '#src/simulator/what-if/what-if.ts';
import { NON_PROTOCOL_FILES, sourcesOf } from '../../../sandbox/sources.ts';
import { type StarterKind, starterCodeOf } from './starters.ts';
import { LAB_CODE_FORMAT, loadOwnCode, saveOwnCode } from '../../../sandbox/own-code.ts';
import {
  type CodeProblem,
  type ProtocolCode,
  tryLabReportSchema,
  type TryLabRequest,
  type TryLabReport,
  type WhatIfLabRequest,
  whatIfSchema,
} from '../../../sandbox/requests.ts';
import { Sandbox } from '../../../sandbox/sandbox.ts';

/**
 * How many simulated classes with random faults ‘Try it’ plays: enough to find a bug that shows in one class out of a
 * hundred, without a long wait.
 */
export const RANDOM_RUNS = 200;

const OTHER_FORMAT_TEXT =
  'You saved your code in another version of Netsplit, so it may not fit this lab. Unless you press ‘Bring it back’, your next change replaces it.';

/** One press of ‘Try it’, which plays `runs` simulated classes: its progress and its results. */
export interface Trial {
  readonly runs: number;
  readonly playedCount: number;
  readonly isOver: boolean;
  readonly problem: CodeProblem | null;
  /** Measured numbers, such as a count of messages, each compared with its limits and with theory. */
  readonly measures: readonly MeasureVerdict[];
  readonly properties: readonly PropertyVerdict[];
  /** The smallest simulated class in which the code fails. Null if none was found. */
  readonly shortest: Counterexample | null;
  /** A sentence that says how many faults at chosen messages were tried. Null if none were. */
  readonly aimedSummary: string | null;
}

/** A witness is a run in which a `sometimes` property held, or in which a property of another kind was broken. */
export const isBroken = ({ kind, witnessCount }: PropertyVerdict) =>
  kind === 'sometimes' ? witnessCount === 0 : witnessCount > 0;

const EMPTY_TRIAL: Trial = {
  runs: 0,
  playedCount: 0,
  isOver: false,
  problem: null,
  measures: [],
  properties: [],
  shortest: null,
  aimedSummary: null,
};

/** The state of the page ‘Write it yourself’: a student's version of one lab's protocol, and its test results. */
export class LabWorkbench {
  readonly lab: string;
  /** Source text by file name. Empty until loaded. */
  code = $state.raw<ProtocolCode>({});
  trial = $state.raw<Trial | null>(null);
  /**
   * The student's code that was replaced by a starter (a version to begin from), or that was saved in another format.
   * It can be restored until the next edit.
   */
  replacedCode = $state.raw<ProtocolCode | null>(null);
  /** Whether the student began with the starter that has a planted bug. */
  startedWithBug = $state(false);
  /** Whether the student's node runs this code in class. */
  isUsedInClass = $state(false);
  /** False if the browser couldn't store the code. */
  isSaved = $state(true);
  /** A warning if the stored code has another format. Null otherwise, and after the next save. */
  storageProblem = $state<string | null>(null);
  #builtInFiles: ReadonlyMap<string, string> = new Map();
  /** Two simulated classes run in parallel, because every device has at least two cores. */
  readonly #sandboxes = [new Sandbox(), new Sandbox()];
  #lastTrialNumber = 0;
  /**
   * The round that the view ‘What if?’ replays with changed messages: the last trial's counterexample. Null for the
   * smallest class that the lab can have.
   */
  readonly whatIfRound = $derived<SimulatedRound | null>(this.trial?.shortest?.round ?? null);
  /** ‘What if?’ has a sandbox of its own, so that it also works while a trial runs. */
  #whatIfSandbox: Sandbox | null = null;

  constructor(lab: string) {
    this.lab = lab;
  }

  async load(): Promise<void> {
    this.#builtInFiles = await sourcesOf(this.lab);
    const storedCode = loadOwnCode(this.lab);
    const usableCode = storedCode?.format === LAB_CODE_FORMAT ? storedCode : null;
    if (storedCode && !usableCode) {
      this.replacedCode = storedCode.changed;
      this.storageProblem = OTHER_FORMAT_TEXT;
    }
    this.code = { ...Object.fromEntries(this.#builtInFiles), ...usableCode?.changed };
    this.startedWithBug = usableCode?.hadBug ?? false;
    this.isUsedInClass = usableCode?.isUsed ?? false;
  }

  /** The page of the student's node reads this choice from the browser's storage. */
  setUsedInClass(isUsed: boolean): void {
    this.isUsedInClass = isUsed;
    this.#save();
  }

  #save(): void {
    const { changedFiles, startedWithBug, isUsedInClass } = this;
    this.isSaved = saveOwnCode(this.lab, { changed: changedFiles, hadBug: startedWithBug, isUsed: isUsedInClass });
    this.storageProblem = null;
  }

  get editableFileNames(): readonly string[] {
    return Object.keys(this.code).filter((file) => !NON_PROTOCOL_FILES.includes(file));
  }

  get changedFiles(): ProtocolCode {
    return Object.fromEntries(
      Object.entries(this.code).filter(([file, text]) => this.#builtInFiles.get(file) !== text),
    );
  }

  setFile(file: string, text: string): void {
    if (this.code[file] === text) return;
    this.code = { ...this.code, [file]: text };
    this.replacedCode = null;
    this.#save();
  }

  async startFrom(starter: StarterKind): Promise<void> {
    const previousFiles = this.changedFiles;
    this.startedWithBug = starter === 'bug';
    this.#replaceCode(await starterCodeOf(this.lab, Object.fromEntries(this.#builtInFiles), starter));
    this.replacedCode = Object.keys(previousFiles).length > 0 ? previousFiles : null;
  }

  restoreReplacedCode(): void {
    this.startedWithBug = false;
    this.#replaceCode({ ...Object.fromEntries(this.#builtInFiles), ...this.replacedCode });
  }

  #replaceCode(code: ProtocolCode): void {
    this.code = code;
    this.trial = null;
    this.replacedCode = null;
    this.isUsedInClass &&= Object.keys(this.changedFiles).length > 0;
    this.#save();
  }

  /**
   * Tests the code. If `runs` is given, plays that many classes with random faults, and none with faults aimed at
   * chosen messages. `firstRun` is the number, and so the seed, of the first class.
   */
  async try(runs?: number, firstRun = 0): Promise<Trial> {
    const totalRuns = runs ?? RANDOM_RUNS;
    for (const sandbox of this.#sandboxes) sandbox.stop();
    const trialNumber = (this.#lastTrialNumber += 1);
    const partialTrials = this.#sandboxes.map(() => EMPTY_TRIAL);
    const { lab, code } = this;
    const builtInCode = Object.fromEntries(this.#builtInFiles);
    const runsPerSandbox = Math.ceil(totalRuns / partialTrials.length);
    const play = async (sandbox: Sandbox, i: number) => {
      const updateTrial = (fields: Partial<Trial>) => {
        partialTrials[i] = { ...partialTrials[i]!, ...fields };
        if (trialNumber === this.#lastTrialNumber) this.trial = mergeTrials(partialTrials);
      };
      const runOffset = i * runsPerSandbox;
      const runCount = Math.max(0, Math.min(runsPerSandbox, totalRuns - runOffset));
      updateTrial({ runs: runCount, isOver: runCount === 0 });
      if (runCount === 0) return;
      // The sandboxes take turns with the classes that have aimed faults.
      const aimedShare = runs === undefined ? { first: i, stride: partialTrials.length } : null;
      const runRange = { runs: runCount, firstRun: firstRun + runOffset, aimedShare };
      const request = { kind: 'try', lab, code, builtInCode, ...runRange } satisfies TryLabRequest;
      await sandbox.run<TryLabReport>(request, tryLabReportSchema, (report) => {
        const isOver = !('playedCount' in report);
        updateTrial({ ...report, isOver });
        return isOver;
      });
    };
    await Promise.all(this.#sandboxes.map(play));
    return mergeTrials(partialTrials);
  }

  /**
   * Replays `whatIfRound` with changes to its messages. The result is compared with that of `baselineChanges`, if there
   * are any. Null if the code fails, or takes too long.
   */
  async playWhatIf(
    changes: readonly MessageAction[],
    baselineChanges: readonly MessageAction[] | null,
  ): Promise<WhatIfResult | null> {
    const { lab, code, whatIfRound } = this;
    const builtInCode = Object.fromEntries(this.#builtInFiles);
    const request = {
      kind: 'what if',
      lab,
      code,
      builtInCode,
      round: whatIfRound,
      changes,
      baselineChanges,
    } satisfies WhatIfLabRequest;
    return (this.#whatIfSandbox ??= new Sandbox()).ask(request, whatIfSchema);
  }

  removeSandboxes(): void {
    this.#whatIfSandbox?.remove();
    for (const sandbox of this.#sandboxes) sandbox.remove();
  }
}

/** Combines the sandboxes' verdicts about the same measure or property in the same variant of the lab's settings. */
function combineVerdicts<Verdict extends MeasureVerdict | PropertyVerdict>(
  verdicts: readonly Verdict[],
  combine: (a: Verdict, b: Verdict) => Verdict,
): Verdict[] {
  const byKey = new Map<string, Verdict>();
  for (const verdict of verdicts) {
    const key = `${verdict.variant} ${verdict.name}`;
    const other = byKey.get(key);
    byKey.set(key, other ? { ...combine(other, verdict), runs: other.runs + verdict.runs } : verdict);
  }
  return [...byKey.values()];
}

/** Combines the results of the sandboxes, which have each played a share of the classes. */
function mergeTrials(partialTrials: readonly Trial[]): Trial {
  const measures = combineVerdicts(
    partialTrials.flatMap((part) => part.measures),
    (a, b) => ({
      ...a,
      value: (a.runs * a.value + b.runs * b.value) / (a.runs + b.runs),
      isWorseThanTheory: a.isWorseThanTheory || b.isWorseThanTheory,
      isBeyondLimits: a.isBeyondLimits || b.isBeyondLimits,
    }),
  );
  const properties = combineVerdicts(
    partialTrials.flatMap((part) => part.properties),
    (a, b) => ({ ...a, witnessCount: a.witnessCount + b.witnessCount }),
  );
  const counterexamples = partialTrials.flatMap(({ shortest }) => shortest ?? []);
  // A failure that the lab's own protocol doesn't share comes first, and then the smallest.
  const [shortest = null] = counterexamples.sort(
    (a, b) =>
      Number(a.builtInFailsToo) - Number(b.builtInFailsToo) ||
      a.nodes - b.nodes ||
      a.actions.length - b.actions.length ||
      a.messageCount - b.messageCount,
  );
  return {
    runs: partialTrials.reduce((sum, { runs }) => sum + runs, 0),
    playedCount: partialTrials.reduce((sum, { playedCount }) => sum + playedCount, 0),
    isOver: partialTrials.every(({ isOver }) => isOver),
    problem: partialTrials.find(({ problem }) => problem !== null)?.problem ?? null,
    measures,
    properties,
    shortest,
    // Every sandbox reports the same sentence.
    aimedSummary: partialTrials.find(({ aimedSummary }) => aimedSummary !== null)?.aimedSummary ?? null,
  };
}
