import { type Action, isAbsence, isMessageAction, isChoice } from '../../lesson/lab-kit/action.ts';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import type { PlayerGroup } from '../../lesson/lab-kit/players.ts';
import { type Measure, measuredForTheory, type Measured } from '../../lesson/lab-kit/measure.ts';
import { defaultSettings } from '../../lesson/lab-kit/question.ts';
import { type Property, brokenProperties } from '../../lesson/lab-kit/property.ts';
import { minGroupSize } from '../../lesson/lab-kit/round.ts';
import type { Timeline } from '../../room/activity/timeline.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { type AimedRun, type AimedRuns, aimedRuns, type CalmRun, fairChoices, fairFaults } from './aimed-runs.ts';
import { describeFault } from '../../lesson/lab-kit/change-story.ts';
import { DEFAULT_VARIANT, differsFromTheory } from '../rounds/lab-statistics.ts';
import { type RoundConditions, type SimulatedRoundResult, playRound, DISRUPTIONS } from '../rounds/lab-round.ts';
import { plainStory } from './plain-story.ts';
import type { SimulatedRound } from '../what-if/what-if.ts';
import type { Story } from '../../lesson/lab-kit/story.ts';
import { fixedSizesOf, hasFixedSize } from '../../lesson/lab-kit/group-size.ts';

/**
 * Searches for a small counterexample to a student's version of a lab's protocol. A lab has properties, which must
 * hold, and measures, which are shares or means that theory predicts. A variant is the same lab with other settings.
 * The built-in protocol is the one that the student's replaces.
 *
 * Each run simulates one round. Calm runs only have the faults that the lab causes itself. Random runs add loss and
 * students who leave. Aimed runs add faults at chosen messages, and students' choices. What the built-in protocol does
 * just as badly is never blamed on the student.
 */

/** How a measure came out in the calm runs of one variant. */
export interface MeasureVerdict {
  readonly variant: string;
  readonly name: string;
  readonly label: string;
  /** Whether the value is a share from 0 to 1, rather than a mean. */
  readonly isShare: boolean;
  readonly value: number;
  /** What theory predicts for the built-in protocol. Null if nobody has worked it out. */
  readonly theory: number | null;
  /** The limits within which a student's protocol must stay. Null where the lab sets none. */
  readonly minMean: number | null;
  readonly maxMean: number | null;
  readonly isBeyondLimits: boolean;
  readonly isWorseThanTheory: boolean;
  readonly runs: number;
}

/** How a property fared in all runs of one variant. */
export interface PropertyVerdict {
  readonly variant: string;
  readonly name: string;
  readonly kind: Property<AnyLabTypes>['kind'];
  /** The number of runs that broke the property or, if it only has to hold `sometimes`, in which it held. */
  readonly witnessCount: number;
  readonly runs: number;
}

/** The smallest run that was found to show a violation. */
export interface Counterexample {
  readonly variant: string;
  /** The property that broke. Null if the round never ended, or if only a measure is wrong. */
  readonly property: string | null;
  /** What went wrong, in a sentence or two. */
  readonly description: string;
  /** Whether the built-in protocol fails in the same way with these settings. */
  readonly builtInFailsToo: boolean;
  readonly nodes: number;
  readonly messageCount: number;
  readonly lostCount: number;
  /** What the network, devices and people did, a sentence for each action. */
  readonly actions: readonly string[];
  /** A time diagram of the run, with a few captioned moments. */
  readonly story: Timeline | null;
  /** For each captioned moment of the story's time diagram, the line of the student's code that ran then. */
  readonly lines: readonly (string | null)[];
  /** Everything that is needed to play this run again. */
  readonly round: SimulatedRound;
}

interface SearchRun {
  readonly variant: string;
  readonly seed: number;
  readonly conditions: RoundConditions;
  readonly messageCount: number;
  /** The numbers of the messages that were lost by chance. */
  readonly lostMessages: readonly number[];
  /** Empty if the round never ended. */
  readonly groups: SimulatedRoundResult['groups'];
  /** A sentence for each broken property, by its name. A round that never ended has one under `STUCK`. */
  readonly violations: ReadonlyMap<string, string>;
}

/** Something that is wrong with the protocol in one variant. */
interface ProtocolFlaw {
  readonly variant: string;
  readonly property: string | null;
  /** Describes the flaw in this run. Null for a run that doesn't show it. */
  readonly sentenceFor: (run: SearchRun) => string | null;
  /** Whether what the group's nodes have reported so far shows the flaw. */
  readonly isShownBy: (group: PlayerGroup<AnyLabTypes>) => boolean;
}

/** The default number of nodes: enough for a majority and a minority, and few enough to be quick. */
const DEFAULT_NODES = 6;
/** Runs with many messages are slow, so the search uses one node fewer for each multiple of this in a calm run. */
const MESSAGES_PER_DROPPED_NODE = 1_000;
const MIN_NODES = 3;

/** No faults except the lab's own. `isBrief` takes short cuts that make a run quicker. */
const CALM = { reportLossShare: 0, isBrief: true };

/** In every second run, this share of datagrams gets lost, in addition to the lab's own faults. */
const EXTRA_LOSS = 0.05;

/** How many seeds are tried for each smaller number of nodes, and with the built-in protocol. */
const SEEDS_TO_TRY = 12;
/** How many seeds are enough to see something that happens in every run. */
const FEW_SEEDS = 3;
/** To see which losses matter, a counterexample is replayed without each of them, up to this many. */
const MAX_UNDONE_LOSSES = 40;

/** Stands in for a property's name if a round never ended. */
const STUCK = 'stuck';

/** Means vary by chance, so they may exceed their limits by this much. */
const LIMIT_TOLERANCE = 0.02;

export class CounterexampleSearch {
  readonly #lab: TeamLab;
  readonly #builtInLab: TeamLab;
  readonly #beforeRun: () => void;
  readonly #nodeCount: number;
  readonly #variants: readonly string[];
  readonly #runs: SearchRun[] = [];
  #aimedPlan: AimedRuns | null = null;
  /** Calm runs with the built-in protocol, by variant. */
  readonly #builtInRuns = new Map<string, SearchRun[]>();

  /** `lab` has the student's protocol, and `beforeRun` is called before each simulated round. */
  constructor(lab: TeamLab, builtInLab: TeamLab, beforeRun: () => void = () => {}) {
    this.#beforeRun = beforeRun;
    this.#lab = lab;
    this.#builtInLab = builtInLab;
    this.#variants = [DEFAULT_VARIANT, ...Object.keys(lab.variants)];
    const { totalMessageCount } = this.#playCalm(
      builtInLab,
      DEFAULT_VARIANT,
      Math.max(DEFAULT_NODES, this.#nodesForAllGroups(DEFAULT_VARIANT)),
    );
    this.#nodeCount = Math.max(DEFAULT_NODES - Math.floor(totalMessageCount / MESSAGES_PER_DROPPED_NODE), MIN_NODES);
  }

  /**
   * Plays the random run with this number. Runs rotate through the variants. Every second seed loses datagrams, and
   * every pair of seeds has the next disruption, such as a student who leaves. Throws what the protocol throws.
   */
  playRandom(runNumber: number): void {
    const variant = this.#variants[runNumber % this.#variants.length]!;
    const seed = Math.floor(runNumber / this.#variants.length);
    const disruption = DISRUPTIONS[Math.floor(seed / 2) % DISRUPTIONS.length]!;
    const faults = this.#failsOnPurpose(variant) ? {} : { ...disruption, loss: seed % 2 === 0 ? 0 : EXTRA_LOSS };
    this.#runs.push(this.#playRun(variant, seed, { ...CALM, nodes: this.#nodeCountFor(variant), ...faults }));
  }

  /** The plan of aimed runs. It's always the same, so several searches can share the work. */
  get aimed(): AimedRuns {
    return (this.#aimedPlan ??= aimedRuns(this.calmRuns()));
  }

  /** Plays the run that has this index in `aimed`. */
  playAimed(index: number): void {
    this.#runs.push(this.#withoutBuiltInViolations(this.#runAimed(this.aimed.runs[index]!)));
  }

  /** Plays an aimed run, and describes its violations, even those that the built-in protocol has too. */
  violationsOfAimedRun(aimed: AimedRun): string[] {
    return [...this.#runAimed(aimed).violations.values()];
  }

  /** Aimed runs start from these runs with few nodes. Variants that fail on purpose have none. */
  calmRuns(): CalmRun[] {
    return this.#variants.flatMap((variant) => {
      if (this.#failsOnPurpose(variant)) return [];
      // With the fewest nodes, one fault can do what needs several faults with more.
      const sizes = new Set([this.#nodesForQuorums(variant), this.#fewestNodes(variant)]);
      return [...sizes].map((nodes) => {
        const { messages, players, questions, totalMessageCount } = this.#playCalm(this.#lab, variant, nodes);
        const [faults, choices] = [fairFaults(this.#lab, messages), fairChoices(this.#lab, questions)];
        return { variant, nodes, messages, players, totalMessageCount, faults, choices };
      });
    });
  }

  get measures(): MeasureVerdict[] {
    return this.#variants.flatMap((variant) => {
      const settings = this.#settingsOf(variant);
      // Theory only covers the lab's own faults.
      const calmRuns = this.#runsOf(variant).filter(({ conditions }) => isCalm(conditions));
      const groups = calmRuns.flatMap((run) => run.groups);
      return Object.entries(this.#lab.measures).flatMap(([name, measure]) => {
        const measured = measuredForTheory(measure, settings, groups);
        if (measured === null) return [];
        const { minMean = null, maxMean = null } = measure.studentCodeLimits?.(settings) ?? {};
        const isLow = minMean !== null && measured.value < minMean - LIMIT_TOLERANCE;
        const isHigh = maxMean !== null && measured.value > maxMean + LIMIT_TOLERANCE;
        return {
          variant,
          name,
          label: measure.label,
          isShare: 'share' in measure,
          value: measured.value,
          theory: measured.theory,
          minMean,
          maxMean,
          isBeyondLimits: isLow || isHigh,
          isWorseThanTheory: differsFromTheory(measure, measured) && isWorse(measure, settings, measured),
          runs: calmRuns.length,
        };
      });
    });
  }

  get properties(): PropertyVerdict[] {
    return this.#variants.flatMap((variant) => {
      const runs = this.#runsOf(variant);
      if (runs.length === 0) return [];
      return this.#requiredProperties(variant).map(({ name, kind, brokenBy }) => {
        const holds = (group: PlayerGroup<AnyLabTypes>) => !brokenBy(group);
        const isWitness = (run: SearchRun) =>
          kind === 'sometimes' ? run.groups.some(holds) : run.violations.has(name);
        return { variant, name, kind, witnessCount: runs.filter(isWitness).length, runs: runs.length };
      });
    });
  }

  /**
   * The smallest run that shows the worst flaw so far. Null if nothing is wrong.
   *
   * @param currentSourceLine returns the line of the student's code that is running when it's called
   */
  shortest(currentSourceLine: () => string | null): Counterexample | null {
    const flaw = this.#worstFlaw();
    if (flaw === null) return null;
    const { variant } = flaw;
    const showsFlaw = (run: SearchRun) => flaw.sentenceFor(run) !== null;
    const failingRuns = this.#runsOf(variant).filter(showsFlaw);
    const minNodes = fixedSizesOf(this.#lab, this.#settingsOf(variant))[0] ?? this.#fewestNodes(variant);
    for (let nodes = minNodes; nodes <= this.#nodeCountFor(variant); nodes++) {
      const smaller = Array.from({ length: SEEDS_TO_TRY }, (_, seed) =>
        this.#playRun(variant, seed, { ...CALM, nodes }),
      );
      failingRuns.push(...smaller.filter(showsFlaw));
      if (smaller.some(showsFlaw)) break;
    }
    if (failingRuns.length === 0) return null;
    const smallest = failingRuns.reduce((a, b) => (sizeRank(b) < sizeRank(a) ? b : a));
    return this.#toCounterexample(
      this.#withFewerLosses(this.#withFewerActions(smallest, showsFlaw), showsFlaw),
      flaw,
      currentSourceLine,
    );
  }

  /** A run that never ends is worst, then one that breaks a property, then one that differs from theory. */
  #worstFlaw(): (ProtocolFlaw & { readonly builtInFailsToo: boolean }) | null {
    const broken = this.#variants
      .flatMap((variant) =>
        [STUCK, ...this.#requiredProperties(variant).map(({ name }) => name)].map((name) => {
          const count = this.#runsOf(variant).filter(({ violations }) => violations.has(name)).length;
          return { variant, name, count };
        }),
      )
      .filter(({ count }) => count > 0)
      .sort((a, b) => Number(b.name === STUCK) - Number(a.name === STUCK) || b.count - a.count)
      .map(({ variant, name }) => this.#flawOf(variant, name));
    // Some labs exist to show how their protocol fails. What only the student's protocol gets wrong matters more.
    const studentFlaw = broken.find((flaw) => !this.#builtInFailsToo(flaw)) ?? this.#flawOfDoingNothing();
    if (studentFlaw) return { ...studentFlaw, builtInFailsToo: false };
    const unexpected = this.measures
      .filter(({ isBeyondLimits, isWorseThanTheory }) => isBeyondLimits || isWorseThanTheory)
      .sort((a, b) => Number(b.isBeyondLimits) - Number(a.isBeyondLimits))
      .map((verdict) => {
        const flaw = this.#flawOfMeasure(verdict);
        return { ...flaw, builtInFailsToo: !verdict.isWorseThanTheory && this.#builtInFailsToo(flaw) };
      });
    const worst = unexpected.find(({ builtInFailsToo }) => !builtInFailsToo) ?? unexpected[0];
    return worst ?? (broken[0] ? { ...broken[0], builtInFailsToo: true } : null);
  }

  #flawOf(variant: string, name: string): ProtocolFlaw {
    const property = this.#requiredProperties(variant).find((each) => each.name === name);
    return {
      variant,
      property: property?.name ?? null,
      sentenceFor: ({ violations }) => violations.get(name) ?? null,
      isShownBy: (group) => Boolean(property?.brokenBy(group)),
    };
  }

  /**
   * A protocol that does nothing is safe. So it's a flaw if something never happens that the built-in protocol
   * achieves: a `sometimes` property holds, or a measure has a value.
   */
  #flawOfDoingNothing(): ProtocolFlaw | null {
    for (const variant of this.#variants) {
      const settings = this.#settingsOf(variant);
      const groups = this.#runsOf(variant).flatMap((run) => run.groups);
      if (groups.length === 0) continue;
      const properties = this.#requiredProperties(variant)
        .filter(({ kind }) => kind === 'sometimes')
        .map(({ name, brokenBy }) => ({
          property: name,
          isAchieved: (someGroups: SearchRun['groups']) => !someGroups.every(brokenBy),
          description: `‘${name}’ never came true. With the lab’s own protocol, it does.`,
        }));
      const measures = Object.values(this.#lab.measures)
        .filter(({ theory }) => (theory?.(settings, this.#nodeCountFor(variant)) ?? null) !== null)
        .map((measure) => ({
          property: null,
          isAchieved: (someGroups: SearchRun['groups']) => measuredForTheory(measure, settings, someGroups) !== null,
          description: `${measure.label}: there are none. With the lab’s own protocol, there are.`,
        }));
      const builtInGroups = this.#calmRunsOfBuiltIn(variant, FEW_SEEDS).flatMap((run) => run.groups);
      const missed = [...properties, ...measures].find(
        ({ isAchieved }) => !isAchieved(groups) && isAchieved(builtInGroups),
      );
      if (missed === undefined) continue;
      const { property, description } = missed;
      return {
        variant,
        property,
        sentenceFor: (run) => (run.groups.length > 0 ? description : null),
        isShownBy: () => false,
      };
    }
    return null;
  }

  /** A run shows this flaw if one of its values is on the wrong side of the expected mean. */
  #flawOfMeasure(verdict: MeasureVerdict): ProtocolFlaw {
    const { variant, name, label, isShare, isBeyondLimits, minMean, maxMean, theory, value: mean } = verdict;
    const formatValue = (value: number) => (isShare ? `${Math.round(100 * value)}%` : `${Number(value.toFixed(1))}`);
    const isLow = minMean !== null && mean < minMean;
    const limit = isBeyondLimits ? (isLow ? minMean : maxMean!) : null;
    const sentenceFor = (groups: SearchRun['groups']) => {
      const measured = measuredForTheory(this.#lab.measures[name]!, this.#settingsOf(variant), groups);
      const expected = limit ?? measured?.theory ?? theory!;
      // The product is positive if this value is off in the same direction as the mean.
      const wrongValue = measured?.values.find((value) => (value - expected) * (mean - (limit ?? theory!)) > 0);
      if (wrongValue === undefined) return null;
      return limit === null
        ? `${label}: ${formatValue(wrongValue)}. The lab’s own protocol has ${formatValue(expected)} on average.`
        : `${label}: ${formatValue(wrongValue)}. It should be at ${isLow ? 'least' : 'most'} ${formatValue(limit)} on average.`;
    };
    return {
      variant,
      property: null,
      sentenceFor: ({ groups }) => sentenceFor(groups),
      isShownBy: (group) => sentenceFor([group]) !== null,
    };
  }

  #builtInFailsToo({ variant, sentenceFor }: ProtocolFlaw): boolean {
    return this.#calmRunsOfBuiltIn(variant, SEEDS_TO_TRY).some((run) => sentenceFor(run) !== null);
  }

  /**
   * Whether the built-in protocol fails in this variant without added faults. Such variants get no more faults, which
   * would prove nothing: if a coordinator has lost its disk, and the only node that knew the outcome leaves, no
   * protocol can help.
   */
  #failsOnPurpose(variant: string): boolean {
    return this.#calmRunsOfBuiltIn(variant, FEW_SEEDS).some(({ violations }) => violations.size > 0);
  }

  /** At least `count` runs of the built-in protocol, without added faults. */
  #calmRunsOfBuiltIn(variant: string, count: number): readonly SearchRun[] {
    const conditions = { ...CALM, nodes: this.#nodeCountFor(variant) };
    const runs = this.#builtInRuns.get(variant) ?? [];
    this.#builtInRuns.set(variant, runs);
    for (let seed = runs.length; seed < count; seed++)
      runs.push(this.#playRun(variant, seed, conditions, this.#builtInLab));
    return runs;
  }

  /** Removes the violations that the built-in protocol also has with the same actions. */
  #withoutBuiltInViolations(run: SearchRun): SearchRun {
    if (run.violations.size === 0) return run;
    const builtInViolations = this.#playRun(run.variant, run.seed, run.conditions, this.#builtInLab).violations;
    return { ...run, violations: new Map([...run.violations].filter(([name]) => !builtInViolations.has(name))) };
  }

  /** Leaves out aimed actions, one by one, as long as the flaw still shows. */
  #withFewerActions(initialRun: SearchRun, showsFlaw: (run: SearchRun) => boolean): SearchRun {
    let best = initialRun;
    for (const action of isAimed(initialRun.conditions) ? (initialRun.conditions.actions ?? []) : []) {
      const actions = (best.conditions.actions ?? []).filter((each) => each !== action);
      const run = this.#withoutBuiltInViolations(
        this.#playRun(best.variant, best.seed, { ...best.conditions, actions }),
      );
      if (showsFlaw(run)) best = run;
    }
    return best;
  }

  /** Lets lost messages arrive, one by one from the last, as long as the flaw still shows. */
  #withFewerLosses(initialRun: SearchRun, showsFlaw: (run: SearchRun) => boolean): SearchRun {
    let best = initialRun;
    for (const message of initialRun.lostMessages.toReversed().slice(0, MAX_UNDONE_LOSSES)) {
      const actions = [...(best.conditions.actions ?? []), { message, do: 'deliver' as const }];
      const run = this.#playRun(best.variant, best.seed, { ...best.conditions, actions });
      if (showsFlaw(run) && run.lostMessages.length < best.lostMessages.length) best = run;
    }
    return best;
  }

  /** Plays the run once more, and this time keeps its story and the lines that ran. */
  #toCounterexample(
    run: SearchRun,
    flaw: ProtocolFlaw & { readonly builtInFailsToo: boolean },
    currentSourceLine: () => string | null,
  ): Counterexample {
    const description = flaw.sentenceFor(run)!;
    const lab = this.#lab;
    const { variant, seed, conditions } = run;
    const linesRun: { node: NodeId; at: Milliseconds; line: string }[] = [];
    const onEvent = ({ node, at }: TraceEvent) => {
      const line = currentSourceLine();
      if (line !== null) linesRun.push({ node, at, line });
    };
    const moments: Story['moments'][number][] = [];
    const settings = this.#settingsOf(variant);
    const played = this.#playRound(lab, settings, seed, { ...conditions, keepsTrace: true, onEvent });
    const isShownBy = (soFar: PlayerGroup<AnyLabTypes>) => unlessItThrows(() => flaw.isShownBy(soFar)) ?? false;
    const story = played.storyOf((group, history) => {
      const told = plainStory(group, history, isShownBy, description);
      moments.push(...told.moments);
      return told;
    });
    const lines = (story?.moments ?? []).map((drawn) => {
      // The story's moments are `[node, time, caption]`. The caption finds the one that was drawn.
      const [id, at = 0] = moments.findLast(([, , text]) => text === drawn.says) ?? [];
      const ofNode = linesRun.filter(({ node }) => node === id);
      // Prefer the node's first line in the handler of that moment, or else its last line before the moment.
      const inSameHandler = ofNode.find((each) => Math.abs(each.at - at) < SAME_HANDLER_MS);
      return (inSameHandler ?? ofNode.findLast((each) => each.at <= at + CLOCK_ERROR_MS) ?? ofNode[0])?.line ?? null;
    });
    const {
      nodes,
      loss = 0,
      hasPlayedBefore = false,
      hasUnevenLinks = false,
      playsOn = false,
      actions = [],
    } = conditions;
    const sentences = actions.filter(isFaultOrChoice).flatMap((action) => describeAction(action, lab, played) ?? []);
    return {
      variant,
      property: flaw.property,
      description,
      builtInFailsToo: flaw.builtInFailsToo,
      nodes,
      messageCount: run.messageCount,
      lostCount: run.lostMessages.length,
      actions: hasPlayedBefore ? ['The class had begun another round just before.', ...sentences] : sentences,
      story,
      lines,
      round: {
        settings,
        nodes,
        seed,
        changes: actions.filter(isMessageAction),
        actions: actions.filter((action) => !isMessageAction(action)),
        loss,
        hasPlayedBefore,
        hasUnevenLinks,
        playsOn,
      },
    };
  }

  #runAimed({ variant, nodes, actions, hasUnevenLinks, seed }: AimedRun): SearchRun {
    // Students go on pressing buttons after a round has its result, so a run with choices goes on, too (`playsOn`).
    return this.#playRun(variant, seed, { ...CALM, nodes, actions, hasUnevenLinks, playsOn: actions.some(isChoice) });
  }

  #playRun(variant: string, seed: number, conditions: RoundConditions, lab = this.#lab): SearchRun {
    const settings = this.#settingsOf(variant);
    const { groups, stuckStep, messages } = this.#playRound(lab, settings, seed, conditions);
    const violations = new Map<string, string>();
    if (stuckStep !== null) violations.set(STUCK, `It waits for ever at ‘${stuckStep}’.`);
    else
      for (const { name, kind, breaksOnPurpose } of brokenProperties(this.#lab, settings, groups))
        // Aimed faults may prevent progress, so aimed runs only count against safety properties.
        if (!breaksOnPurpose && (kind === 'always' || !isAimed(conditions)))
          violations.set(name, `It breaks ‘${name}’.`);
    return {
      variant,
      seed,
      conditions,
      messageCount: messages.length,
      lostMessages: messages.flatMap(({ number, lost }) => (lost === 'by chance' ? number : [])),
      groups: stuckStep === null ? groups : [],
      violations,
    };
  }

  /** `totalMessageCount` includes the messages of the services that the lab uses, such as Raft. */
  #playCalm(
    lab: TeamLab,
    variant: string,
    nodes: number,
  ): SimulatedRoundResult & { readonly totalMessageCount: number } {
    let totalMessageCount = 0;
    const onEvent = ({ type }: TraceEvent) => void (totalMessageCount += type === 'send' ? 1 : 0);
    const played = this.#playRound(lab, this.#settingsOf(variant), 0, { ...CALM, nodes, onEvent });
    return { ...played, totalMessageCount };
  }

  #playRound(lab: TeamLab, settings: object, seed: number, conditions: RoundConditions): SimulatedRoundResult {
    this.#beforeRun();
    return playRound(lab, settings, seed, conditions);
  }

  #runsOf(variant: string): readonly SearchRun[] {
    return this.#runs.filter((run) => run.variant === variant);
  }

  #requiredProperties(variant: string): readonly Property<AnyLabTypes>[] {
    return this.#lab.properties(this.#settingsOf(variant)).filter(({ breaksOnPurpose }) => !breaksOnPurpose);
  }

  #settingsOf(variant: string): object {
    return { ...defaultSettings(this.#lab), ...this.#lab.variants[variant] };
  }

  #fewestNodes(variant: string): number {
    return hasFixedSize(this.#lab) ? this.#nodesForAllGroups(variant) : minGroupSize(this.#lab);
  }

  /** Enough nodes for the special roles, such as a coordinator, and for a majority and a minority among the others. */
  #nodesForQuorums(variant: string): number {
    const enough = this.#lab.group.specialRoles + MIN_NODES;
    return hasFixedSize(this.#lab) ? this.#nodesForAllGroups(variant) : Math.min(enough, this.#nodeCount);
  }

  /** How many nodes fill one group of each size that the lab asks for. 0 if all nodes play in one group. */
  #nodesForAllGroups(variant: string): number {
    return fixedSizesOf(this.#lab, this.#settingsOf(variant)).reduce((a, b) => a + b, 0);
  }

  #nodeCountFor(variant: string): number {
    return Math.max(this.#nodeCount, this.#nodesForAllGroups(variant));
  }
}

/**
 * Whether a difference from theory counts against the protocol, which may also beat the built-in one. Without limits
 * for students' code, both directions are worse. With limits, a higher value is worse if `mayBeBelowTheory` is set, and
 * otherwise a lower one if there's a `minMean`.
 */
function isWorse({ studentCodeLimits }: Measure<AnyLabTypes>, settings: object, { value, theory }: Measured): boolean {
  if (studentCodeLimits === undefined) return true;
  const { mayBeBelowTheory, minMean } = studentCodeLimits(settings);
  if (mayBeBelowTheory) return value > theory!;
  return minMean !== undefined && value < theory!;
}

/** An action as a sentence. Null for an action at a message that was never sent. */
function describeAction(
  action: Action,
  lab: TeamLab,
  { messages, players, nameOf }: SimulatedRoundResult,
): string | null {
  if (isMessageAction(action)) {
    const message = messages[action.message];
    return message ? describeFault(action, message, nameOf) : null;
  }
  if (isChoice(action)) {
    const label = lab.choices[action.question]?.label(action.choice, nameOf);
    const name = nameOf(players[action.place]!);
    return action.pace === 'late'
      ? `${name} hesitated, and then pressed ‘${label}’.`
      : `${name} pressed ‘${label}’ as soon as it was offered, each time.`;
  }
  return action.do === 'leave' ? 'Somebody left.' : 'Somebody reloaded the page.';
}

/**
 * A story's times and a node's own may differ by `CLOCK_ERROR_MS`. Events within `SAME_HANDLER_MS` of each other come
 * from handling the same message or timer.
 */
const CLOCK_ERROR_MS: Milliseconds = 5;
const SAME_HANDLER_MS: Milliseconds = 0.1;

/** Whether an action is a fault or a choice. `deliver`, which undoes a message's loss, is neither. */
const isFaultOrChoice = (action: Action) => action.do !== 'deliver';

/** Only aimed runs have links of uneven speed, go on after their result, or have actions other than absent students. */
const isAimed = ({ actions = [], hasUnevenLinks = false, playsOn = false }: RoundConditions) =>
  hasUnevenLinks || playsOn || actions.some((action) => isFaultOrChoice(action) && !isAbsence(action));

/** `hasPlayedBefore` means that the teacher has aborted another round just before. */
const isCalm = (conditions: RoundConditions) =>
  !conditions.loss && !conditions.hasPlayedBefore && !conditions.actions?.some(isFaultOrChoice) && !isAimed(conditions);

/** The weights make the order lexicographic: nodes first, then actions, then losses, then messages. */
const sizeRank = ({
  conditions: { nodes, hasPlayedBefore = false, actions = [] },
  lostMessages,
  messageCount,
}: SearchRun) =>
  1e8 * nodes +
  1e7 * (Number(hasPlayedBefore) + actions.filter(isFaultOrChoice).length) +
  1e4 * lostMessages.length +
  messageCount;

function unlessItThrows<Value>(compute: () => Value): Value | null {
  try {
    return compute();
  } catch {
    return null;
  }
}
