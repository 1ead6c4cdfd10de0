import type { Diagram } from '../../room/lesson/diagram.ts';
import type { Ending } from '../../room/lesson/lesson.ts';

/**
 * How the projector tells a result: one step for each press of ‘Next’, and one sentence in each step.
 *
 *     headline ─► (another round) ─► moment … ─► verdict ─► idea ─► whole
 *
 * If the class's round didn't show what the lab is about, the headline says so, and the other steps are about a round
 * that did.
 */
export type ResultStep =
  | { readonly kind: 'headline' | 'another round' | 'idea' | 'whole' }
  | { readonly kind: 'moment' | 'verdict'; readonly index: number };

/** The round that the steps after the headline are about. */
export interface ToldRound extends Pick<Ending, 'result' | 'story'> {
  readonly source: 'own' | 'another team' | 'simulator';
  /** Its place among the groups, if it's one team's. */
  readonly team: number | null;
}

/** The part of a result that decides how it's told. */
export interface Result extends Pick<Ending, 'result' | 'story' | 'outcome'> {
  readonly answers: readonly { readonly text: string; readonly isRight: boolean }[];
  readonly endings: readonly Ending[];
  /** False if the teacher stepped in, or a student's own code ran. Then theory doesn't say what should happen. */
  readonly isCounted: boolean;
}

/** The answer that theory expects, if this round has shown another one. Otherwise null. */
export function missedAnswerOf({ outcome, answers, isCounted }: Result): string | null {
  const right = answers.filter(({ isRight }) => isRight).map(({ text }) => text);
  return !outcome || !isCounted || right.includes(outcome) ? null : (right[0] ?? null);
}

export const ownRoundOf = ({ result, story, endings }: Result): ToldRound => ({
  source: 'own',
  team: endings[0]?.team ?? null,
  result,
  story,
});

/** A round of this class that shows the expected answer. Null if it takes the simulator to find one. */
export function realRoundToTell(played: Result): ToldRound | null {
  const missed = missedAnswerOf(played);
  if (missed === null) return ownRoundOf(played);
  const other = played.endings.find(({ outcome, story }) => outcome === missed && story && typeof story !== 'string');
  return other ? { source: 'another team', team: other.team, result: other.result, story: other.story } : null;
}

/** The sentences in which a diagram names the cause. */
export const verdictsOf = (diagram: Diagram): readonly string[] =>
  (diagram.kind === 'holdings' ? diagram.panels : [diagram]).map(({ verdict }) => verdict).filter(Boolean);

export function stepsOf({ source, story }: ToldRound): readonly ResultStep[] {
  const picture = typeof story === 'string' ? null : story;
  const verdicts = picture?.diagram ? verdictsOf(picture.diagram) : [];
  return [
    { kind: 'headline' },
    ...(source === 'own' ? [] : [{ kind: 'another round' } as const]),
    ...(picture?.moments ?? []).map((_moment, index) => ({ kind: 'moment', index }) as const),
    ...verdicts.map((_verdict, index) => ({ kind: 'verdict', index }) as const),
    { kind: 'idea' },
    { kind: 'whole' },
  ];
}

/** What ‘Next’ says before a step. The class can read it, so it gives nothing away. */
export function announcementOf(step: ResultStep): string {
  switch (step.kind) {
    case 'headline':
      return 'The result';
    case 'another round':
      return 'How it usually goes';
    case 'moment':
      return step.index === 0 ? 'How it happened' : 'What followed';
    case 'verdict':
      return step.index === 0 ? 'Why' : 'The other case';
    case 'idea':
      return 'What it’s called';
    case 'whole':
      return 'The whole picture';
  }
}
