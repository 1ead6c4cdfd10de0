import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import { type PlayerGroup, type PlayerGroups, hasGroups } from '../../lesson/lab-kit/players.ts';
import { type Measure, measuredForTheory, type Measured } from '../../lesson/lab-kit/measure.ts';
import { defaultSettings, rightAnswersOf } from '../../lesson/lab-kit/question.ts';
import { naturalLog } from '../../node/network/distribution.ts';
import { NOTHING_IMAGINED, showsItsCase, slidesOf, factsOf } from '../../lesson/lab-kit/telling.ts';
import { brokenProperties } from '../../lesson/lab-kit/property.ts';
import { textOf } from '../../room/slides/words.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { canMakeItsPoint } from '../../lesson/lab-kit/director.ts';
import { examplesFirst, teamsOf } from '../../lesson/lab-kit/endings.ts';
import { groupSizes, teamSize } from '../../lesson/lab-kit/round.ts';
import { DEFAULT_OPTIONS, isFullMesh } from '../../room/protocol-options.ts';
import type { TeamEnding } from '../../room/activity/activity.ts';
import { eventLinesOf, type Hang, hangOf } from './hang.ts';
import { type RoundConditions, type SimulatedRoundResult, playRound, DISRUPTIONS } from './lab-round.ts';
import { TraceHash } from '../trace-hash.ts';
import { fixedSizesOf, hasFixedSize } from '../../lesson/lab-kit/group-size.ts';

/**
 * Tests a lab statistically: over many simulated rounds, its measures (shares or means) must match theory, and the
 * outcome must be the answer that the lab marks as right. A round is one run of the lab's protocol.
 * A variant is the same lab with other settings.
 */

/** The name of the variant that changes no setting. */
export const DEFAULT_VARIANT = 'As it is';

/** How likely it is that chance alone makes a correct measure count as different from theory. */
const FALSE_ALARM_RATE = 1e-6;

/** By chance, a mean is this many standard errors from its expectation with a probability of `FALSE_ALARM_RATE`. */
const MAX_STANDARD_ERRORS = 4.9;

/** A difference from theory is ignored if it's below this share of the predicted value. */
const NEGLIGIBLE_SHARE = 1 / 1_000;

/** One measure in one variant: its single `values`, their mean `value`, and the mean that `theory` predicts. */
export interface MeasureCheck extends Measured {
  readonly variant: string;
  readonly measure: string;
  readonly differsFromTheory: boolean;
}

/** Which answers to the lab's question the rounds of one variant have shown. */
export interface VariantOutcomes extends OutcomeCounts {
  readonly variant: string;
  readonly rightAnswers: readonly string[];
  /** How many rounds had the case that the lab's slides are about. */
  readonly explainedCount: number;
}

/** `nodes` and `seeds` are counts: each variant is played once with each seed. */
export interface SamplingOptions {
  readonly nodes: number;
  readonly firstSeed: number;
  readonly seeds: number;
}

/**
 * In every round, a tenth of the nodes' reports to the teacher are lost. In three rounds of four, something unexpected
 * happens too, such as a student leaving.
 */
function faultyConditions(nodes: number, seed: number): RoundConditions {
  return { nodes, reportLossShare: 0.1, ...DISRUPTIONS[seed % DISRUPTIONS.length] };
}

/** Plays every variant of a lab with many seeds, and compares its measures with theory. */
export function compareWithTheory(lab: TeamLab, options: SamplingOptions) {
  const { nodes, firstSeed, seeds } = options;
  const measures: MeasureCheck[] = [];
  /** Rounds that never ended, or that the same seed played differently. */
  const problems: string[] = [];
  const hash = new TraceHash();
  for (const [variant, overrides] of Object.entries({ [DEFAULT_VARIANT]: {}, ...lab.variants })) {
    const settings = { ...defaultSettings(lab), ...overrides };
    const groups: PlayerGroup<AnyLabTypes>[] = [];
    for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
      const conditions = faultyConditions(nodes, seed);
      const played = playRound(lab, settings, seed, conditions);
      hash.addText(played.hash);
      if (played.stuckStep === null) groups.push(...played.groups);
      else problems.push(`${variant}, seed ${seed}: stuck at ‘${played.stuckStep}’`);
      if (seed !== firstSeed) continue;
      const replayed = playRound(lab, settings, seed, { ...conditions, keepsTrace: true });
      if (replayed.hash !== played.hash)
        problems.push(`${variant}, seed ${seed}: the same seed did not give the same trace twice`);
    }
    for (const [measure, definition] of Object.entries(lab.measures)) {
      const measured = measuredForTheory(definition, settings, groups);
      if (measured)
        measures.push({ variant, measure, ...measured, differsFromTheory: differsFromTheory(definition, measured) });
    }
  }
  return { measures, problems, hash: hash.hex };
}

/** Plays every variant of a lab with many seeds, and counts the answers that the rounds show. */
export function countOutcomesByVariant(
  lab: TeamLab,
  { nodes, firstSeed, seeds }: SamplingOptions,
): readonly VariantOutcomes[] {
  return Object.entries({ [DEFAULT_VARIANT]: {}, ...lab.variants }).map(([variant, overrides]) => {
    const settings = { ...defaultSettings(lab), ...overrides };
    const rightAnswers = rightAnswersOf(lab.question(settings, nodes));
    const played = Array.from({ length: seeds }, (_, i) =>
      playRound(lab, settings, firstSeed + i, { ...NO_FAULTS, nodes, keepsTrace: true }),
    );
    const explained = played.filter(
      ({ groups, seenOf }) => hasGroups(groups) && showsItsCase(lab.slides, seenOf(groups)),
    );
    return {
      variant,
      rightAnswers,
      explainedCount: explained.length,
      ...countOutcomes(lab, settings, played),
    };
  });
}

/** Conditions without faults, except those that the lab causes itself. */
const NO_FAULTS = { reportLossShare: 0 };

/** What a class sees first when its round is over. */
export interface SimulatedClassResult extends Pick<TeamEnding, 'outcome' | 'result'> {
  /** Whether `outcome` is an answer that the lab marks as right. */
  readonly isRight: boolean;
  /** Whether its slides show why, from the class's own round. */
  readonly isExplained: boolean;
  /** The shares of the class whose phones offered them a real choice, and only asked for an opinion. */
  readonly choiceShare: number;
  readonly opinionShare: number;
  readonly durationMs: Milliseconds;
  readonly longestStillnessMs: Milliseconds;
}

interface ClassFindings {
  readonly breaches: readonly Breach[];
  /** What happened in the group that is most likely at fault, line by line. */
  readonly tellEvents: () => string[];
}

/** A property that some group has broken, with the lab's sentence about that. */
interface Breach {
  readonly name: string;
  readonly isOnPurpose: boolean;
  readonly how: string;
}

/** Seeds take turns among these: every student stays, one leaves for good, or one reloads the page ('crash'). */
const ABSENCES = [null, 'leave', 'crash'] as const;
export const absenceFor = (seed: number) => ABSENCES[seed % ABSENCES.length]!;

/**
 * Plays a round as a real class would: some students are slow to choose, a class that is too large for a full mesh
 * plays in teams, and a round starts over if it has lost a node that it needs.
 */
export function playClass(
  lab: TeamLab,
  settings: object,
  classSize: number,
  seed: number,
  absence: 'leave' | 'crash' | 'sleep' | null = absenceFor(seed),
  network: RoundConditions['network'] = 'lan',
): (SimulatedClassResult | { readonly hang: Hang }) & ClassFindings {
  // Simulated students fill up a class that is smaller than one group.
  const nodes = Math.max(classSize, fixedSizesOf(lab, settings)[0] ?? 0);
  const play = (presentCount: number, absent: Pick<RoundConditions, 'actions' | 'sleeper'>) => {
    const inTeams = !isFullMesh(presentCount, DEFAULT_OPTIONS);
    const played = playRound(lab, settings, seed, {
      ...NO_FAULTS,
      nodes: presentCount,
      inTeams,
      network,
      ...absent,
      studentsChooseByHabit: true,
      keepsTrace: true,
    });
    // `size` nodes play together. A lab that sets the size of its groups counts them all as one team.
    return { ...played, presentCount, size: inTeams && !hasFixedSize(lab) ? teamSize(presentCount) : presentCount };
  };
  const lastGroupSize = groupSizes(
    lab,
    settings,
    nodes,
    isFullMesh(nodes, DEFAULT_OPTIONS) ? nodes : teamSize(nodes),
  ).at(-1);
  // The absent student is always in the last group, at an index that changes with the seed.
  const indexInGroup = Math.floor(seed / ABSENCES.length) % (lastGroupSize ?? 1);
  const firstAttempt = play(
    nodes,
    absence === 'sleep'
      ? { sleeper: indexInGroup }
      : { actions: absence ? [{ do: absence, place: indexInGroup }] : [] },
  );
  const mustStartOver = !canMakeItsPoint(lab, firstAttempt.startingGroups, firstAttempt.groups);
  const played = mustStartOver ? play(absence === 'leave' && !hasFixedSize(lab) ? nodes - 1 : nodes, {}) : firstAttempt;
  const { startingGroups, groups, stuckStep, seenOf, size, questions, players, presentCount } = played;
  const breaches = brokenProperties(lab, settings, groups).map(({ name, breaksOnPurpose, brokenBy }) => ({
    name,
    isOnPurpose: Boolean(breaksOnPurpose),
    how: textOf(groups.map(brokenBy).find(Boolean)!, played.nameOf),
  }));
  const findings = { breaches, tellEvents: () => eventLinesOf(lab, settings, played) };
  if (stuckStep !== null || groups.length === 0) return { hang: hangOf(lab, settings, played), ...findings };
  const endings = teamsOf(lab, groups as PlayerGroups<AnyLabTypes>).map((team) => ({
    team,
    outcome: factsOf(lab, team, settings).outcome,
    slides: slidesOf(lab, seenOf(team), NOTHING_IMAGINED),
  }));
  // Of the teams' endings, take the one that the class is shown first.
  const rightAnswers = rightAnswersOf(lab.question(settings, size));
  const { team, outcome } = examplesFirst(lab, startingGroups, endings, (ending) => ending.team, rightAnswers)[0]!;
  const isRight = rightAnswers.includes(outcome);
  const isExplained = showsItsCase(lab.slides, seenOf(team));
  // The simulator doesn't fill the last group, as a real class would.
  const studentCount = hasFixedSize(lab) ? players.length : presentCount;
  const shareAsked = (asked: typeof questions) => new Set(asked.map(({ place }) => place)).size / studentCount;
  // A single button that no simulated student presses is the script's.
  const offered = questions.filter(
    ({ question, alternatives }) => alternatives.length > 1 || lab.choices[question]?.simulatedChoice,
  );
  const choiceShare = shareAsked(offered.filter(({ question }) => !lab.choices[question]?.isOpinion));
  const opinionShare = shareAsked(offered) - choiceShare;
  const { summary: result } = factsOf(lab, team, settings);
  const { durationMs, longestStillnessMs } = played;
  return {
    outcome,
    result,
    isRight,
    isExplained,
    choiceShare,
    opinionShare,
    durationMs,
    longestStillnessMs,
    ...findings,
  };
}

export interface OutcomeCounts {
  /** How many rounds came to an end. */
  readonly roundCount: number;
  /** How many rounds showed each answer, by its text. */
  readonly outcomes: { readonly [answer: string]: number };
}

function countOutcomes(lab: TeamLab, settings: object, played: readonly SimulatedRoundResult[]): OutcomeCounts {
  const outcomes: { [answer: string]: number } = {};
  const ended = played.filter(({ stuckStep, groups }) => stuckStep === null && groups.length > 0);
  for (const { groups } of ended) {
    const outcome = factsOf(lab, groups as PlayerGroups<AnyLabTypes>, settings).outcome;
    outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  }
  return { roundCount: ended.length, outcomes };
}

/** Counts the outcomes of up to `maxRounds` rounds, and stops early once `shouldStop` returns true. */
export function sampleOutcomes(
  lab: TeamLab,
  settings: object,
  nodes: number,
  maxRounds: number,
  shouldStop: () => boolean,
): OutcomeCounts {
  const played: SimulatedRoundResult[] = [];
  while (played.length < maxRounds && !shouldStop())
    played.push(playRound(lab, settings, played.length, { ...NO_FAULTS, nodes }));
  return countOutcomes(lab, settings, played);
}

/** Whether a measured share or mean is further from theory than chance explains, at `FALSE_ALARM_RATE`. */
export function differsFromTheory(measure: Measure<AnyLabTypes>, { values, value, theory }: Measured): boolean {
  if (theory === null) return false;
  // Chernoff's bound holds for every number of trials, and for a theory of 0 or 1.
  if ('share' in measure) return values.length * klDivergence(value, theory) > naturalLog(2 / FALSE_ALARM_RATE);
  return !(Math.abs(value - theory) <= maxChanceDeviation(values, value, theory));
}

/** How far the mean of these values may be from theory by chance. */
function maxChanceDeviation(values: readonly number[], mean: number, theory: number): number {
  const variance = values.reduce((sum, value) => sum + (value - mean) ** 2, 0) / Math.max(1, values.length - 1);
  // Even if all n values are equal, a rare event may just not have happened. Its probability can be up to
  // ln(1 / α) / n, where α is the false alarm rate.
  const rareEventBound = variance === 0 ? naturalLog(1 / FALSE_ALARM_RATE) / values.length : 0;
  const standardErrorBound = MAX_STANDARD_ERRORS * Math.sqrt(variance / values.length);
  return Math.max(standardErrorBound, rareEventBound, Math.abs(theory) * NEGLIGIBLE_SHARE);
}

/** The Kullback–Leibler divergence of two Bernoulli distributions. Infinite if theory rules the observed share out. */
function klDivergence(observedShare: number, theory: number): number {
  const term = (a: number, b: number) => {
    if (a === 0) return 0;
    return b === 0 ? Infinity : a * naturalLog(a / b);
  };
  return term(observedShare, theory) + term(1 - observedShare, 1 - theory);
}
