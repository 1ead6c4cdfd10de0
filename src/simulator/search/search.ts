import { type Action, isAbsence, isAtMessage, isChoice } from '../../lesson/lab-kit/action.ts';
import {
  type AnyLab,
  type AnyLabTypes,
  type Group,
  type Measure,
  startingSettings,
  type Story,
  type Property,
} from '../../lesson/lab-kit/lab.ts';
import { measuredForTheory, type Measured } from '../../lesson/lab-kit/measure.ts';
import { brokenProperties, propertiesOf } from '../../lesson/lab-kit/property.ts';
import { smallestGroup } from '../../lesson/lab-kit/round.ts';
import type { StoryView } from '../../room/lesson/story.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { type AimedRun, type AimedRuns, aimedRuns, type CalmRun, fairChoices, fairFaults } from './aimed-runs.ts';
import { sentenceOf } from '../what-if/change-story.ts';
import { isOff } from '../rounds/lab-proof.ts';
import { type Conditions, type PlayedRound, playRound, SURPRISES } from '../rounds/lab-round.ts';
import { plainStory } from './plain-story.ts';
import type { SimulatedRound } from '../what-if/what-if.ts';

/**
 * Searches for the smallest class that breaks somebody's protocol. It first plays runs with random faults, then runs
 * with aimed actions: faults at chosen messages, and people's choices. What the lab's own protocol does just as badly is
 * never blamed on the author.
 */

/** How a measure came out in the calm runs of one variant. */
export interface MeasureVerdict {
  readonly variant: string;
  readonly name: string;
  readonly label: string;
  readonly isShare: boolean;
  readonly value: number;
  /** The result of the lab's own protocol. */
  readonly theory: number | null;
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
  /** For `sometimes`, the runs in which it held. Otherwise those that broke it. */
  readonly witnesses: number;
  readonly runs: number;
}

/** The smallest class that shows a violation. */
export interface Counterexample {
  readonly variant: string;
  /** The property that broke. Null if the class never ended, or if only a measure is off. */
  readonly property: string | null;
  /** What went wrong, in a sentence or two. */
  readonly says: string;
  /** The lab's own protocol does that, too, with these settings. */
  readonly isUsual: boolean;
  readonly nodes: number;
  readonly messages: number;
  readonly lost: number;
  /** What the network, devices and people did, a sentence for each action. */
  readonly actions: readonly string[];
  readonly story: StoryView | null;
  /** The line of code that ran at each moment of the story. */
  readonly lines: readonly (string | null)[];
  /** To play this very class again. */
  readonly played: SimulatedRound;
}

/** One simulated class, after its round. */
interface Run {
  readonly variant: string;
  readonly seed: number;
  readonly conditions: Conditions;
  readonly messages: number;
  /** The numbers of the messages that were lost by chance. */
  readonly lost: readonly number[];
  /** Empty if the round never ended. */
  readonly groups: PlayedRound['groups'];
  /** A sentence for each broken property, by its name. A round that never ended has one under `STUCK`. */
  readonly violations: ReadonlyMap<string, string>;
}

/** Something that is wrong with the protocol in one variant. */
interface Violation {
  readonly variant: string;
  readonly property: string | null;
  /** Describes the violation in this run. Null for a run that doesn't show it. */
  readonly sentenceFor: (run: Run) => string | null;
  /** Whether what the group's nodes have reported so far shows the violation. */
  readonly isShownBy: (group: Group<AnyLabTypes>) => boolean;
}

/** The name of the variant that changes no setting. */
export const USUAL_VARIANT = 'As it is';

/** The usual size of a simulated class: enough for a majority, and few enough to be quick. */
const NODES = 6;
/** For every this many messages in a class, one node fewer plays, but never fewer than a majority needs. */
const MESSAGES_PER_NODE_LESS = 1_000;
const MIN_NODES = 3;

/** No faults except the lab's own. */
const CALM = { notesLost: 0, isBrief: true };

/** In every second run, this share of datagrams gets lost, in addition to the lab's own faults. */
const LOSS = 0.05;

/** How many seeds are tried for each smaller class, and with the lab's own protocol. */
const MAX_TRIES = 12;
/** How many seeds are enough to see something that happens in every run. */
const FEW_TRIES = 3;
/** How many of a counterexample's lost messages are delivered after all, one by one, to see whether they matter. */
const MAX_UNDONE_LOSSES = 40;

const STUCK = 'stuck';

/** Means vary by chance, so they may exceed their limits by this much. */
const TOLERANCE = 0.02;

export class Search {
  private readonly lab: AnyLab;
  private readonly original: AnyLab;
  private readonly beforeRun: () => void;
  private readonly nodes: number;
  private readonly variants: readonly string[];
  private readonly runs: Run[] = [];
  private aimedPlan: AimedRuns | null = null;
  /** Calm runs with the lab's own protocol, by variant. */
  private readonly originalRuns = new Map<string, Run[]>();

  /** @param original the lab with its own protocol */
  constructor(lab: AnyLab, original: AnyLab, beforeRun: () => void = () => {}) {
    this.beforeRun = beforeRun;
    this.lab = lab;
    this.original = original;
    this.variants = [USUAL_VARIANT, ...Object.keys(lab.variants)];
    const { sent } = this.playCalm(original, USUAL_VARIANT, Math.max(NODES, this.nodesForAllGroups(USUAL_VARIANT)));
    this.nodes = Math.max(NODES - Math.floor(sent / MESSAGES_PER_NODE_LESS), MIN_NODES);
  }

  /** Rotates through the variants. Throws what the protocol throws. */
  playRandom(number: number): void {
    const variant = this.variants[number % this.variants.length]!;
    const seed = Math.floor(number / this.variants.length);
    const surprise = SURPRISES[Math.floor(seed / 2) % SURPRISES.length]!;
    const faults = this.failsOnPurpose(variant) ? {} : { ...surprise, loss: seed % 2 === 0 ? 0 : LOSS };
    this.runs.push(this.run(variant, seed, { ...CALM, nodes: this.nodesIn(variant), ...faults }));
  }

  /** Always the same list, so several searches can share the work. */
  get aimed(): AimedRuns {
    return (this.aimedPlan ??= aimedRuns(this.calmRuns()));
  }

  /** @param number of a run in `aimed` */
  playAimed(number: number): void {
    this.runs.push(this.withoutUsualViolations(this.runAimed(this.aimed.runs[number]!)));
  }

  /** Says what goes wrong, even if the lab's own protocol does no better. */
  brokenBy(aimed: AimedRun): string[] {
    return [...this.runAimed(aimed).violations.values()];
  }

  /** Runs without faults, to aim at: the smallest classes of each variant that doesn't fail on purpose. */
  calmRuns(): CalmRun[] {
    return this.variants.flatMap((variant) => {
      if (this.failsOnPurpose(variant)) return [];
      // In the smallest class, one fault can do what needs several in a larger one.
      const sizes = new Set([this.nodesForMajority(variant), this.fewestNodes(variant)]);
      return [...sizes].map((nodes) => {
        const { messages, questions, sent } = this.playCalm(this.lab, variant, nodes);
        const [faults, choices] = [fairFaults(this.lab, messages), fairChoices(this.lab, questions)];
        return { variant, nodes, messages, sent, faults, choices };
      });
    });
  }

  get measures(): MeasureVerdict[] {
    return this.variants.flatMap((variant) => {
      const settings = this.settingsOf(variant);
      // Theory only covers the lab's own faults.
      const calm = this.runsOf(variant).filter(({ conditions }) => isCalm(conditions));
      const groups = calm.flatMap((run) => run.groups);
      return Object.entries(this.lab.measures).flatMap(([name, measure]) => {
        const found = measuredForTheory(measure, settings, groups);
        if (found === null) return [];
        const { minMean = null, maxMean = null } = measure.limits?.(settings) ?? {};
        const isLow = minMean !== null && found.value < minMean - TOLERANCE;
        const isHigh = maxMean !== null && found.value > maxMean + TOLERANCE;
        return {
          variant,
          name,
          label: measure.label,
          isShare: 'share' in measure,
          value: found.value,
          theory: found.theory,
          minMean,
          maxMean,
          isBeyondLimits: isLow || isHigh,
          isWorseThanTheory: isOff(measure, found) && isWorse(measure, settings, found),
          runs: calm.length,
        };
      });
    });
  }

  get properties(): PropertyVerdict[] {
    return this.variants.flatMap((variant) => {
      const runs = this.runsOf(variant);
      if (runs.length === 0) return [];
      return this.requiredIn(variant).map(({ name, kind, holds }) => {
        const isWitness = (run: Run) => (kind === 'sometimes' ? run.groups.some(holds) : run.violations.has(name));
        return { variant, name, kind, witnesses: runs.filter(isWitness).length, runs: runs.length };
      });
    });
  }

  /**
   * Null if nothing is wrong.
   *
   * @param lineNow the line of the protocol that is running at this moment
   */
  shortest(lineNow: () => string | null): Counterexample | null {
    const violation = this.worstViolation();
    if (violation === null) return null;
    const { variant } = violation;
    const showsIt = (run: Run) => violation.sentenceFor(run) !== null;
    const found = this.runsOf(variant).filter(showsIt);
    const fewest = this.lab.groups?.(this.settingsOf(variant))[0] ?? this.fewestNodes(variant);
    for (let nodes = fewest; nodes <= this.nodesIn(variant); nodes++) {
      const smaller = Array.from({ length: MAX_TRIES }, (_, seed) => this.run(variant, seed, { ...CALM, nodes }));
      found.push(...smaller.filter(showsIt));
      if (smaller.some(showsIt)) break;
    }
    if (found.length === 0) return null;
    const smallest = found.reduce((a, b) => (sizeOf(b) < sizeOf(a) ? b : a));
    return this.explain(this.withFewerLosses(this.withFewerActions(smallest, showsIt), showsIt), violation, lineNow);
  }

  /** A run that never ends is worst, then one that breaks a property, then one that differs from theory. */
  private worstViolation(): (Violation & { readonly isUsual: boolean }) | null {
    const broken = this.variants
      .flatMap((variant) =>
        [STUCK, ...this.requiredIn(variant).map(({ name }) => name)].map((name) => {
          const count = this.runsOf(variant).filter(({ violations }) => violations.has(name)).length;
          return { variant, name, count };
        }),
      )
      .filter(({ count }) => count > 0)
      .sort((a, b) => Number(b.name === STUCK) - Number(a.name === STUCK) || b.count - a.count)
      .map(({ variant, name }) => this.violationOf(variant, name));
    // Some labs exist to show how their protocol fails. What only this protocol gets wrong matters more.
    const own = broken.find((violation) => !this.isUsual(violation)) ?? this.neverAchieved();
    if (own) return { ...own, isUsual: false };
    const unexpected = this.measures
      .filter(({ isBeyondLimits, isWorseThanTheory }) => isBeyondLimits || isWorseThanTheory)
      .sort((a, b) => Number(b.isBeyondLimits) - Number(a.isBeyondLimits))
      .map((verdict) => {
        const violation = this.unexpectedMean(verdict);
        return { ...violation, isUsual: !verdict.isWorseThanTheory && this.isUsual(violation) };
      });
    const worst = unexpected.find(({ isUsual }) => !isUsual) ?? unexpected[0];
    return worst ?? (broken[0] ? { ...broken[0], isUsual: true } : null);
  }

  private violationOf(variant: string, name: string): Violation {
    const property = this.requiredIn(variant).find((each) => each.name === name);
    return {
      variant,
      property: property?.name ?? null,
      sentenceFor: ({ violations }) => violations.get(name) ?? null,
      isShownBy: (group) => property?.holds(group) === false,
    };
  }

  /** A protocol that does nothing is safe. So whatever the lab's own protocol achieves has to happen at all. */
  private neverAchieved(): Violation | null {
    for (const variant of this.variants) {
      const settings = this.settingsOf(variant);
      const groups = this.runsOf(variant).flatMap((run) => run.groups);
      if (groups.length === 0) continue;
      const properties = this.requiredIn(variant)
        .filter(({ kind }) => kind === 'sometimes')
        .map(({ name, holds }) => ({
          property: name,
          isAchieved: (some: Run['groups']) => some.some(holds),
          says: `‘${name}’ never came true. With the lab’s own protocol, it does.`,
        }));
      const measures = Object.values(this.lab.measures)
        .filter(({ theory }) => (theory?.(settings, this.nodesIn(variant)) ?? null) !== null)
        .map((measure) => ({
          property: null,
          isAchieved: (some: Run['groups']) => measuredForTheory(measure, settings, some) !== null,
          says: `${measure.label}: there are none. With the lab’s own protocol, there are.`,
        }));
      const ofOriginal = this.calmRunsOfOriginal(variant, FEW_TRIES).flatMap((run) => run.groups);
      const missed = [...properties, ...measures].find(
        ({ isAchieved }) => !isAchieved(groups) && isAchieved(ofOriginal),
      );
      if (missed === undefined) continue;
      const { property, says } = missed;
      return { variant, property, sentenceFor: (run) => (run.groups.length > 0 ? says : null), isShownBy: () => false };
    }
    return null;
  }

  /** A run shows this violation if one of its values is on the wrong side of the expected mean. */
  private unexpectedMean(verdict: MeasureVerdict): Violation {
    const { variant, name, label, isShare, isBeyondLimits, minMean, maxMean, theory, value: mean } = verdict;
    const text = (value: number) => (isShare ? `${Math.round(100 * value)}%` : `${Number(value.toFixed(1))}`);
    const isLow = minMean !== null && mean < minMean;
    const limit = isBeyondLimits ? (isLow ? minMean : maxMean!) : null;
    const sentenceFor = (groups: Run['groups']) => {
      const found = measuredForTheory(this.lab.measures[name]!, this.settingsOf(variant), groups);
      const expected = limit ?? found?.theory ?? theory!;
      const wrong = found?.values.find((value) => (value - expected) * (mean - (limit ?? theory!)) > 0);
      if (wrong === undefined) return null;
      return limit === null
        ? `${label}: ${text(wrong)}. The lab’s own protocol has ${text(expected)} on average.`
        : `${label}: ${text(wrong)}. It should be at ${isLow ? 'least' : 'most'} ${text(limit)} on average.`;
    };
    return {
      variant,
      property: null,
      sentenceFor: ({ groups }) => sentenceFor(groups),
      isShownBy: (group) => sentenceFor([group]) !== null,
    };
  }

  private isUsual({ variant, sentenceFor }: Violation): boolean {
    return this.calmRunsOfOriginal(variant, MAX_TRIES).some((run) => sentenceFor(run) !== null);
  }

  /**
   * Some variants exist to show how a protocol fails. There, one more fault says nothing: if a coordinator has lost its
   * disk, and the only node that knew the outcome leaves, no protocol can help.
   */
  private failsOnPurpose(variant: string): boolean {
    return this.calmRunsOfOriginal(variant, FEW_TRIES).some(({ violations }) => violations.size > 0);
  }

  /** At least `count` runs of the lab's own protocol, without added faults. */
  private calmRunsOfOriginal(variant: string, count: number): readonly Run[] {
    const conditions = { ...CALM, nodes: this.nodesIn(variant) };
    const runs = this.originalRuns.get(variant) ?? [];
    this.originalRuns.set(variant, runs);
    for (let seed = runs.length; seed < count; seed++) runs.push(this.run(variant, seed, conditions, this.original));
    return runs;
  }

  /** Aimed actions only count against a protocol if the lab's own survives the very same. */
  private withoutUsualViolations(run: Run): Run {
    if (run.violations.size === 0) return run;
    const usual = this.run(run.variant, run.seed, run.conditions, this.original).violations;
    return { ...run, violations: new Map([...run.violations].filter(([name]) => !usual.has(name))) };
  }

  /** Leaves out aimed actions, one by one, as long as the violation still shows. */
  private withFewerActions(given: Run, showsIt: (run: Run) => boolean): Run {
    let best = given;
    for (const action of isAimed(given.conditions) ? (given.conditions.actions ?? []) : []) {
      const actions = (best.conditions.actions ?? []).filter((each) => each !== action);
      const run = this.withoutUsualViolations(this.run(best.variant, best.seed, { ...best.conditions, actions }));
      if (showsIt(run)) best = run;
    }
    return best;
  }

  /** Lets lost messages arrive, one by one from the last, as long as the violation still shows. */
  private withFewerLosses(given: Run, showsIt: (run: Run) => boolean): Run {
    let best = given;
    for (const message of given.lost.toReversed().slice(0, MAX_UNDONE_LOSSES)) {
      const actions = [...(best.conditions.actions ?? []), { message, do: 'deliver' as const }];
      const run = this.run(best.variant, best.seed, { ...best.conditions, actions });
      if (showsIt(run) && run.lost.length < best.lost.length) best = run;
    }
    return best;
  }

  /** Plays the run once more, and this time keeps its story and the lines that ran. */
  private explain(
    run: Run,
    violation: Violation & { readonly isUsual: boolean },
    lineNow: () => string | null,
  ): Counterexample {
    const says = violation.sentenceFor(run)!;
    const { lab } = this;
    const { variant, seed, conditions } = run;
    const linesRun: { node: NodeId; at: Milliseconds; line: string }[] = [];
    const watch = ({ node, at }: TraceEvent) => {
      const line = lineNow();
      if (line !== null) linesRun.push({ node, at, line });
    };
    const moments: Story<AnyLabTypes>['moments'][number][] = [];
    const explaining: AnyLab = {
      ...lab,
      // The story is about this class, even in a lab that usually shows one of those that its nodes simulate.
      ...(lab.uses?.simulator && {
        uses: { ...lab.uses, simulator: { ...lab.uses.simulator, runToShow: () => null } },
      }),
      story: (group, past, settings) => {
        // The lab can only explain its own protocol's failures.
        const own = violation.isUsual ? lab.story(group, past, settings) : '';
        const isShownBy = (soFar: Group<AnyLabTypes>) => unlessItThrows(() => violation.isShownBy(soFar)) ?? false;
        const story = typeof own === 'string' ? plainStory(group, past, isShownBy, says) : own;
        moments.push(...story.moments);
        return story;
      },
    };
    const settings = this.settingsOf(variant);
    const played = this.playRound(explaining, settings, seed, { ...conditions, tellsStory: true, watch });
    const story = typeof played.story === 'string' ? null : played.story;
    const lines = (story?.moments ?? []).map((drawn) => {
      const [id, at = 0] = moments.findLast(([, , text]) => text === drawn.says) ?? [];
      const ofNode = linesRun.filter(({ node }) => node === id);
      // The first line in a step matters most.
      const inThatStep = ofNode.find((each) => Math.abs(each.at - at) < SAME_STEP_MS);
      return (inThatStep ?? ofNode.findLast((each) => each.at <= at + CLOCK_ERROR_MS) ?? ofNode[0])?.line ?? null;
    });
    const { nodes, loss = 0, hasPlayedBefore = false, isUneven = false, playsOn = false, actions = [] } = conditions;
    const sentences = actions.filter(isHarmful).flatMap((action) => describe(action, lab, played) ?? []);
    return {
      variant,
      property: violation.property,
      says,
      isUsual: violation.isUsual,
      nodes,
      messages: run.messages,
      lost: run.lost.length,
      actions: hasPlayedBefore ? ['The class had begun another round just before.', ...sentences] : sentences,
      story,
      lines,
      played: {
        settings,
        nodes,
        seed,
        changes: actions.filter(isAtMessage),
        actions: actions.filter((action) => !isAtMessage(action)),
        loss,
        hasPlayedBefore,
        isUneven,
        playsOn,
      },
    };
  }

  private runAimed({ variant, nodes, actions, isUneven, seed }: AimedRun): Run {
    // People go on pressing buttons when the script is over.
    return this.run(variant, seed, { ...CALM, nodes, actions, isUneven, playsOn: actions.some(isChoice) });
  }

  private run(variant: string, seed: number, conditions: Conditions, lab = this.lab): Run {
    const settings = this.settingsOf(variant);
    const { groups, stuckAt, messages } = this.playRound(lab, settings, seed, conditions);
    const violations = new Map<string, string>();
    if (stuckAt !== null) violations.set(STUCK, `It waits for ever at ‘${stuckAt}’.`);
    else
      for (const { name, kind, isRequired } of brokenProperties(this.lab, settings, groups))
        if (isRequired && (kind === 'always' || !isAimed(conditions))) violations.set(name, `It breaks ‘${name}’.`);
    return {
      variant,
      seed,
      conditions,
      messages: messages.length,
      lost: messages.flatMap(({ number, lost }) => (lost === 'by chance' ? number : [])),
      groups: stuckAt === null ? groups : [],
      violations,
    };
  }

  /** `sent` also counts the messages of the services below the lab. */
  private playCalm(lab: AnyLab, variant: string, nodes: number): PlayedRound & { readonly sent: number } {
    let sent = 0;
    const watch = ({ type }: TraceEvent) => void (sent += type === 'send' ? 1 : 0);
    const played = this.playRound(lab, this.settingsOf(variant), 0, { ...CALM, nodes, watch });
    return { ...played, sent };
  }

  private playRound(lab: AnyLab, settings: object, seed: number, conditions: Conditions): PlayedRound {
    this.beforeRun();
    return playRound(lab, settings, seed, conditions);
  }

  private runsOf(variant: string): readonly Run[] {
    return this.runs.filter((run) => run.variant === variant);
  }

  private requiredIn(variant: string): readonly Property<AnyLabTypes>[] {
    return propertiesOf(this.lab, this.settingsOf(variant)).filter(({ isRequired }) => isRequired);
  }

  private settingsOf(variant: string): object {
    return { ...startingSettings(this.lab), ...this.lab.variants[variant] };
  }

  private fewestNodes(variant: string): number {
    return this.lab.groups ? this.nodesForAllGroups(variant) : smallestGroup(this.lab);
  }

  /** The special roles, and enough others to have a majority and a minority. */
  private nodesForMajority(variant: string): number {
    const enough = (this.lab.reservedRoles ?? 1) + MIN_NODES;
    return this.lab.groups ? this.nodesForAllGroups(variant) : Math.min(enough, this.nodes);
  }

  /** So many nodes fill one group of each size. */
  private nodesForAllGroups(variant: string): number {
    return (this.lab.groups?.(this.settingsOf(variant)) ?? []).reduce((a, b) => a + b, 0);
  }

  private nodesIn(variant: string): number {
    return Math.max(this.nodes, this.nodesForAllGroups(variant));
  }
}

/** A protocol may beat the lab's own. If the measure has limits, only they say which direction is worse. */
function isWorse({ limits }: Measure<AnyLabTypes>, settings: object, { value, theory }: Measured): boolean {
  if (limits === undefined) return true;
  const { mayBeLower, minMean } = limits(settings);
  if (mayBeLower) return value > theory!;
  return minMean !== undefined && value < theory!;
}

/** An action as a sentence. Null for an action at a message that was never sent. */
function describe(action: Action, lab: AnyLab, { messages, players, nameOf }: PlayedRound): string | null {
  if (isAtMessage(action)) {
    const message = messages[action.message];
    return message ? sentenceOf(action, message, nameOf) : null;
  }
  if (isChoice(action)) {
    const label = lab.choices?.[action.question]?.label(action.choice, nameOf);
    const name = nameOf(players[action.place]!);
    return action.pace === 'late'
      ? `${name} hesitated, and then pressed ‘${label}’.`
      : `${name} pressed ‘${label}’ as soon as it was offered, each time.`;
  }
  return action.do === 'leave' ? 'Somebody left.' : 'Somebody reloaded the page.';
}

/** Times of two nodes agree to a few milliseconds, and times of one node exactly. */
const CLOCK_ERROR_MS: Milliseconds = 5;
const SAME_STEP_MS: Milliseconds = 0.1;

/**
 * Whether an action is a fault or a choice. `deliver` is neither: the search only uses it to find out which losses
 * matter.
 */
const isHarmful = (action: Action) => action.do !== 'deliver';

const isAimed = ({ actions = [], isUneven = false, playsOn = false }: Conditions) =>
  isUneven || playsOn || actions.some((action) => isHarmful(action) && !isAbsence(action));

const isCalm = (conditions: Conditions) =>
  !conditions.loss && !conditions.hasPlayedBefore && !conditions.actions?.some(isHarmful) && !isAimed(conditions);

/** Fewer nodes first, then fewer actions, then fewer losses, then fewer messages. */
const sizeOf = ({ conditions: { nodes, hasPlayedBefore = false, actions = [] }, lost, messages }: Run) =>
  1e8 * nodes + 1e7 * (Number(hasPlayedBefore) + actions.filter(isHarmful).length) + 1e4 * lost.length + messages;

function unlessItThrows<Value>(act: () => Value): Value | null {
  try {
    return act();
  } catch {
    return null;
  }
}
