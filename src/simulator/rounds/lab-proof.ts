import * as v from 'valibot';
import {
  type AnyLab,
  type AnyLabTypes,
  type Group,
  type Groups,
  type Measure,
  startingSettings,
} from '../../lesson/lab-kit/lab.ts';
import { measuredForTheory, type Measured } from '../../lesson/lab-kit/measure.ts';
import { storySchema } from '../../room/lesson/story.ts';
import { naturalLog } from '../../node/network/distribution.ts';
import type { Action } from '../../lesson/lab-kit/action.ts';
import { canMakeItsPoint } from '../../lesson/lab-kit/director.ts';
import { examplesFirst, teamsOf } from '../../lesson/lab-kit/endings.ts';
import { groupSizes, teamSize } from '../../lesson/lab-kit/round.ts';
import { DEFAULT_CHOICES, isFullMesh } from '../../room/choices.ts';
import type { Ending } from '../../room/lesson/lesson.ts';
import { type Conditions, type PlayedRound, playRound, SURPRISES } from './lab-round.ts';
import { TraceHash } from '../trace-hash.ts';

/** How likely it is that chance alone makes a correct measure count as off. */
const FALSE_ALARM_RATE = 1e-6;

/** A mean is this many standard errors off with a probability of `FALSE_ALARM_RATE`. */
const MAX_STANDARD_ERRORS = 4.9;

/** A difference from theory is ignored if it's below this share of the predicted value. */
const NEGLIGIBLE_SHARE = 1 / 1_000;

/** One measure in one variant of a lab. `round` is the variant's name. */
export interface Line extends Measured {
  readonly round: string;
  readonly measure: string;
  /** Whether it differs from theory by more than chance explains, except once in a million times. */
  readonly isOff: boolean;
}

/** How rounds answer the lab's question. */
export interface Shown extends Outcomes {
  readonly round: string;
  readonly right: readonly string[];
  readonly stories: number;
  /** Explanations of rounds that have no story. */
  readonly sentences: readonly string[];
}

export interface ProofOptions {
  readonly nodes: number;
  readonly firstSeed: number;
  readonly seeds: number;
}

/** In every round, some reports are lost. In three of four, a student does something unexpected. */
function conditionsOf(nodes: number, seed: number): Conditions {
  return { nodes, notesLost: 0.1, ...SURPRISES[seed % SURPRISES.length] };
}

/** Plays every variant of a lab with many seeds, and compares its measures with theory. */
export function proveLab(lab: AnyLab, options: ProofOptions) {
  const { nodes, firstSeed, seeds } = options;
  const measures: Line[] = [];
  /** Rounds that never ended, or that the same seed played differently. */
  const problems: string[] = [];
  const hash = new TraceHash();
  for (const [round, some] of Object.entries({ 'As it is': {}, ...lab.variants })) {
    const settings = { ...startingSettings(lab), ...some };
    const groups: Group<AnyLabTypes>[] = [];
    for (let seed = firstSeed; seed < firstSeed + seeds; seed++) {
      const conditions = conditionsOf(nodes, seed);
      const played = playRound(lab, settings, seed, conditions);
      hash.text(played.hash);
      if (played.stuckAt === null) groups.push(...played.groups);
      else problems.push(`${round}, seed ${seed}: stuck at ‘${played.stuckAt}’`);
      if (seed !== firstSeed) continue;
      const again = playRound(lab, settings, seed, { ...conditions, tellsStory: true });
      if (again.hash !== played.hash)
        problems.push(`${round}, seed ${seed}: the same seed did not give the same trace twice`);
      if (again.story !== null && typeof again.story !== 'string' && !v.is(storySchema, again.story))
        problems.push(`${round}, seed ${seed}: its story has too much or too little in it`);
    }
    for (const [measure, how] of Object.entries(lab.measures)) {
      const found = measuredForTheory(how, settings, groups);
      if (found) measures.push({ round, measure, ...found, isOff: isOff(how, found) });
    }
  }
  return { measures, problems, hash: hash.hex };
}

/** Whether rounds show the answer that's marked as right, and can explain themselves. */
export function showLab(lab: AnyLab, { nodes, firstSeed, seeds }: ProofOptions): readonly Shown[] {
  return Object.entries({ 'As it is': {}, ...lab.variants }).map(([round, some]) => {
    const settings = { ...startingSettings(lab), ...some };
    const right = rightAnswersOf(lab, settings, nodes);
    const played = Array.from({ length: seeds }, (_, i) =>
      playRound(lab, settings, firstSeed + i, { ...CALM, nodes, tellsStory: true }),
    );
    const stories = played.flatMap(({ story }) => story ?? []);
    const sentences = stories.filter((story) => typeof story === 'string');
    return {
      round,
      right,
      sentences,
      stories: stories.length - sentences.length,
      ...countOutcomes(lab, settings, played),
    };
  });
}

const CALM = { notesLost: 0 };

const rightAnswersOf = (lab: AnyLab, settings: object, size: number): readonly string[] =>
  lab.question(settings, size).answers.flatMap((answer) => (typeof answer === 'string' ? [] : answer.right));

/** What a class sees first when its round is over. */
export interface ClassEnding extends Pick<Ending, 'outcome' | 'result' | 'story'> {
  readonly isRight: boolean;
}

/** In turn: everybody stays, one student leaves, and one reloads. */
const ABSENCES = [null, 'leave', 'crash'] as const;

/**
 * Plays a round as a room of people would: they have habits, a large class plays in teams, and a round that has lost
 * somebody that it needs starts over. Null if the round never ended.
 */
export function playClass(lab: AnyLab, settings: object, nodes: number, seed: number): ClassEnding | null {
  const play = (here: number, actions: readonly Action[]) => {
    const inTeams = !isFullMesh(here, DEFAULT_CHOICES);
    const played = playRound(lab, settings, seed, {
      ...CALM,
      nodes: here,
      inTeams,
      actions,
      withHabits: true,
      tellsStory: true,
    });
    return { ...played, size: inTeams && !lab.groups ? teamSize(here) : here };
  };
  const absence = ABSENCES[seed % ABSENCES.length];
  const lastSize = groupSizes(lab, settings, nodes, isFullMesh(nodes, DEFAULT_CHOICES) ? nodes : teamSize(nodes)).at(
    -1,
  );
  const place = Math.floor(seed / ABSENCES.length) % (lastSize ?? 1);
  const first = play(nodes, absence ? [{ do: absence, place }] : []);
  const startsOver = !canMakeItsPoint(lab, first.cast, first.groups);
  const { cast, groups, stuckAt, storyOf, size } = startsOver
    ? play(absence === 'leave' ? nodes - 1 : nodes, [])
    : first;
  if (stuckAt !== null || groups.length === 0) return null;
  const endings = teamsOf(lab, groups as Groups<AnyLabTypes>).map((team) => ({
    team,
    outcome: lab.outcome(team, settings),
    story: storyOf(team),
  }));
  const { team, outcome, story } = examplesFirst(lab, cast, endings, (ending) => ending.team)[0]!;
  const isRight = rightAnswersOf(lab, settings, size).includes(outcome);
  return { outcome, story, result: lab.result(team, settings), isRight };
}

/** The class sizes in which every lab should make its point: a seminar, and a class that plays in teams. */
export const CLASS_SIZES = [7, 28] as const;

/** The share of classes that should see a lab's point in their own round. */
export const MIN_POINT_SHARE = 0.95;

/**
 * With a lab's default settings: the classes that didn't see the answer marked right together with a story, and what
 * they saw instead.
 */
export function missesOf(lab: AnyLab, { nodes, firstSeed, seeds }: ProofOptions) {
  return Array.from({ length: seeds }, (_, i) => firstSeed + i).flatMap((seed) => {
    const ending = playClass(lab, startingSettings(lab), nodes, seed);
    if (ending === null) return { seed, saw: 'no end' };
    if (!ending.isRight) return { seed, saw: `‘${ending.outcome}’` };
    return typeof ending.story === 'object' && ending.story !== null ? [] : { seed, saw: ending.story ?? 'no story' };
  });
}

export interface Outcomes {
  readonly rounds: number;
  /** How many rounds showed each answer, by its text. */
  readonly outcomes: { readonly [answer: string]: number };
}

function countOutcomes(lab: AnyLab, settings: object, played: readonly PlayedRound[]): Outcomes {
  const outcomes: { [answer: string]: number } = {};
  const ended = played.filter(({ stuckAt, groups }) => stuckAt === null && groups.length > 0);
  for (const { groups } of ended) {
    const outcome = lab.outcome(groups as Groups<AnyLabTypes>, settings);
    outcomes[outcome] = (outcomes[outcome] ?? 0) + 1;
  }
  return { rounds: ended.length, outcomes };
}

/** Counts the outcomes of up to `most` rounds, and stops early once `isOver` returns true. */
export function usualOutcomes(
  lab: AnyLab,
  settings: object,
  nodes: number,
  most: number,
  isOver: () => boolean,
): Outcomes {
  const played: PlayedRound[] = [];
  while (played.length < most && !isOver()) played.push(playRound(lab, settings, played.length, { ...CALM, nodes }));
  return countOutcomes(lab, settings, played);
}

export function isOff(measure: Measure<AnyLabTypes>, { values, value, theory }: Measured): boolean {
  if (theory === null) return false;
  // Chernoff's bound holds for every number of trials, and for a theory of 0 or 1.
  if ('share' in measure) return values.length * divergence(value, theory) > naturalLog(2 / FALSE_ALARM_RATE);
  return !(Math.abs(value - theory) <= bound(values, value, theory));
}

/** How far the mean of these values may be from theory by chance. */
function bound(values: readonly number[], mean: number, theory: number): number {
  const variance = values.reduce((sum, one) => sum + (one - mean) ** 2, 0) / Math.max(1, values.length - 1);
  // A rare event, one in a thousand, doesn't show in a hundred trials, so they all look the same.
  const seldom = variance === 0 ? naturalLog(1 / FALSE_ALARM_RATE) / values.length : 0;
  const errors = MAX_STANDARD_ERRORS * Math.sqrt(variance / values.length);
  return Math.max(errors, seldom, Math.abs(theory) * NEGLIGIBLE_SHARE);
}

/** The Kullback-Leibler divergence. Infinite if theory rules the result out. */
function divergence(seen: number, theory: number): number {
  const part = (a: number, b: number) => {
    if (a === 0) return 0;
    return b === 0 ? Infinity : a * naturalLog(a / b);
  };
  return part(seen, theory) + part(1 - seen, 1 - theory);
}
