import type { Counterexample, MeasureVerdict, PropertyVerdict } from '#src/simulator/search/search.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import type { SimulatedRound, WhatIf } from '#src/simulator/what-if/what-if.ts';
import { DESCRIPTION_FILES, sourcesOf } from '../../../sandbox/sources.ts';
import { type Starter, startWith } from './starters.ts';
import { LAB_CODE_FORMAT, ownCode, saveOwnCode } from '../../../sandbox/own-code.ts';
import {
  type CodeProblem,
  type ProtocolCode,
  reportSchema,
  type TryRequest,
  type TryReport,
  type WhatIfRequest,
  whatIfSchema,
} from '../../../sandbox/protocol-code.ts';
import { Sandbox } from '../../../sandbox/sandbox.ts';

/**
 * How many simulated classes with random faults ‘Try it’ plays: enough to find a bug that shows in one class out of a
 * hundred, without a long wait.
 */
export const RUNS = 200;

const OTHER_FORMAT_TEXT =
  'You saved your code in another version of Netsplit, so it may not fit this lab. Unless you press ‘Bring it back’, your next change replaces it.';

/** The progress and results of one press of ‘Try it’. `done` of its `runs` simulated classes have been played. */
export interface Trial {
  readonly runs: number;
  readonly done: number;
  readonly isOver: boolean;
  readonly problem: CodeProblem | null;
  readonly measures: readonly MeasureVerdict[];
  readonly properties: readonly PropertyVerdict[];
  /** The shortest class in which the code fails. Null if none was found. */
  readonly shortest: Counterexample | null;
  /** A sentence that says how many faults at chosen messages were tried. Null if none were. */
  readonly tried: string | null;
}

export const isBroken = ({ kind, witnesses }: PropertyVerdict) =>
  kind === 'sometimes' ? witnesses === 0 : witnesses > 0;

const EMPTY_TRIAL: Trial = {
  runs: 0,
  done: 0,
  isOver: false,
  problem: null,
  measures: [],
  properties: [],
  shortest: null,
  tried: null,
};

/** The state of the page ‘Write it yourself’: a student's version of one lab's protocol, and its test results. */
export class Workbench {
  readonly lab: string;
  /** Text by file name. Empty until loaded. */
  code = $state.raw<ProtocolCode>({});
  trial = $state.raw<Trial | null>(null);
  /**
   * The student's own code that a starter has replaced, or that has another format. It can be restored until the next
   * edit.
   */
  replaced = $state.raw<ProtocolCode | null>(null);
  /** Whether the student began with the starter that has a planted bug. */
  hadBug = $state(false);
  /** Whether the student's node runs this code in class. */
  isUsed = $state(false);
  /** False if the browser couldn't store the code. */
  isSaved = $state(true);
  /** A sentence if the stored code has another format, until it's replaced. */
  storageProblem = $state<string | null>(null);
  private builtIn: ReadonlyMap<string, string> = new Map();
  /** Two classes run in parallel, because every device has at least two cores. */
  private readonly sandboxes = [new Sandbox(), new Sandbox()];
  private lastTrial = 0;
  /** The round that ‘What if?’ begins with: what the last trial found. Null for the smallest class. */
  readonly round = $derived<SimulatedRound | null>(this.trial?.shortest?.played ?? null);
  /** ‘What if?’ has a sandbox of its own, so that it also works while a trial runs. */
  private whatIfSandbox: Sandbox | null = null;

  constructor(lab: string) {
    this.lab = lab;
  }

  async load(): Promise<void> {
    this.builtIn = await sourcesOf(this.lab);
    const stored = ownCode(this.lab);
    const own = stored?.format === LAB_CODE_FORMAT ? stored : null;
    if (stored && !own) {
      this.replaced = stored.changed;
      this.storageProblem = OTHER_FORMAT_TEXT;
    }
    this.code = { ...Object.fromEntries(this.builtIn), ...own?.changed };
    this.hadBug = own?.hadBug ?? false;
    this.isUsed = own?.isUsed ?? false;
  }

  /** Sets whether the student's node runs this code in class. The node's page reads that from the browser's storage. */
  use(isUsed: boolean): void {
    this.isUsed = isUsed;
    this.save();
  }

  private save(): void {
    const { changed, hadBug, isUsed } = this;
    this.isSaved = saveOwnCode(this.lab, { changed, hadBug, isUsed });
    this.storageProblem = null;
  }

  get files(): readonly string[] {
    return Object.keys(this.code).filter((file) => !DESCRIPTION_FILES.includes(file));
  }

  get changed(): ProtocolCode {
    return Object.fromEntries(Object.entries(this.code).filter(([file, text]) => this.builtIn.get(file) !== text));
  }

  write(file: string, text: string): void {
    if (this.code[file] === text) return;
    this.code = { ...this.code, [file]: text };
    this.replaced = null;
    this.save();
  }

  async begin(starter: Starter): Promise<void> {
    const before = this.changed;
    this.hadBug = starter === 'bug';
    this.replaceCode(await startWith(this.lab, Object.fromEntries(this.builtIn), starter));
    this.replaced = Object.keys(before).length > 0 ? before : null;
  }

  restore(): void {
    this.hadBug = false;
    this.replaceCode({ ...Object.fromEntries(this.builtIn), ...this.replaced });
  }

  private replaceCode(code: ProtocolCode): void {
    this.code = code;
    this.trial = null;
    this.replaced = null;
    this.isUsed &&= Object.keys(this.changed).length > 0;
    this.save();
  }

  /**
   * Tests the code. If `runs` is given, plays that many classes with random faults, and none with faults at chosen
   * messages.
   */
  async try(runs?: number, firstRun = 0): Promise<Trial> {
    const totalRuns = runs ?? RUNS;
    for (const sandbox of this.sandboxes) sandbox.stop();
    const trialNumber = (this.lastTrial += 1);
    const parts = this.sandboxes.map(() => EMPTY_TRIAL);
    const { lab, code } = this;
    const builtIn = Object.fromEntries(this.builtIn);
    const runsPerSandbox = Math.ceil(totalRuns / parts.length);
    const play = async (sandbox: Sandbox, i: number) => {
      const show = (fields: Partial<Trial>) => {
        parts[i] = { ...parts[i]!, ...fields };
        if (trialNumber === this.lastTrial) this.trial = mergeTrials(parts);
      };
      const first = i * runsPerSandbox;
      const count = Math.max(0, Math.min(runsPerSandbox, totalRuns - first));
      show({ runs: count, isOver: count === 0 });
      if (count === 0) return;
      const aimed = runs === undefined ? { first: i, step: parts.length } : null;
      const classes = { runs: count, firstRun: firstRun + first, aimed };
      const order = { does: 'try', lab, code, builtIn, ...classes } satisfies TryRequest;
      await sandbox.run<TryReport>(order, reportSchema, (report) => {
        const isOver = !('done' in report);
        show({ ...report, isOver });
        return isOver;
      });
    };
    await Promise.all(this.sandboxes.map(play));
    return mergeTrials(parts);
  }

  /** Replays `round` with changes to its messages, for ‘What if?’. Null if the code fails, or takes too long. */
  async playAgain(changes: readonly MessageAction[], before: readonly MessageAction[] | null): Promise<WhatIf | null> {
    const { lab, code, round } = this;
    const builtIn = Object.fromEntries(this.builtIn);
    const order = { does: 'what if', lab, code, builtIn, round, changes, before } satisfies WhatIfRequest;
    return (this.whatIfSandbox ??= new Sandbox()).ask(order, whatIfSchema);
  }

  remove(): void {
    this.whatIfSandbox?.remove();
    for (const sandbox of this.sandboxes) sandbox.remove();
  }
}

/** Verdicts of the same variant and name become one. */
function combined<Verdict extends MeasureVerdict | PropertyVerdict>(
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

function mergeTrials(parts: readonly Trial[]): Trial {
  const measures = combined(
    parts.flatMap((part) => part.measures),
    (a, b) => ({
      ...a,
      value: (a.runs * a.value + b.runs * b.value) / (a.runs + b.runs),
      isWorseThanTheory: a.isWorseThanTheory || b.isWorseThanTheory,
      isBeyondLimits: a.isBeyondLimits || b.isBeyondLimits,
    }),
  );
  const properties = combined(
    parts.flatMap((part) => part.properties),
    (a, b) => ({ ...a, witnesses: a.witnesses + b.witnesses }),
  );
  const counterexamples = parts.flatMap(({ shortest }) => shortest ?? []);
  const [shortest = null] = counterexamples.sort(
    (a, b) =>
      Number(a.isUsual) - Number(b.isUsual) ||
      a.nodes - b.nodes ||
      a.actions.length - b.actions.length ||
      a.messages - b.messages,
  );
  return {
    runs: parts.reduce((sum, { runs }) => sum + runs, 0),
    done: parts.reduce((sum, { done }) => sum + done, 0),
    isOver: parts.every(({ isOver }) => isOver),
    problem: parts.find(({ problem }) => problem !== null)?.problem ?? null,
    measures,
    properties,
    shortest,
    // Every sandbox reports the same sentence.
    tried: parts.find(({ tried }) => tried !== null)?.tried ?? null,
  };
}
