import { type AnyLab, type Setting, startingSettings, textOf } from '../lab-kit/lab.ts';
import { groupsOf, groupSizes, type RoundReports, teamSize } from '../lab-kit/round.ts';
import { ownQuestion, verdictOf } from '../plan/own-question.ts';
import type { QuestionStep } from '../plan/plan.ts';
import { isFullMesh, type RoomChoices } from '../../room/choices.ts';
import { type Lesson, NO_LESSON, type Solution } from '../../room/lesson/lesson.ts';
import { inRing } from '../../protocols/membership/overlay.ts';
import type { Json, NodeId } from '../../node/vocabulary.ts';

/** The question with which a round begins, and the class's answers to it. */

/** A new question. It lacks the turn and the round's number, which continue from the lesson before. */
export type Asked = Omit<Lesson, 'turn' | 'number'>;

/** @param all how many nodes will play, once simulated students have joined those who are here */
export function labQuestion(
  lab: AnyLab,
  settings: Lesson['settings'],
  choices: Pick<RoomChoices, 'inTeams' | 'fullMeshUpTo'>,
  here: readonly NodeId[],
  all: number,
) {
  const isInTeams = choices.inTeams || !isFullMesh(all, choices);
  const size = isInTeams && lab.groups === undefined ? Math.min(all, teamSize(all)) : all;
  const sizes = groupSizes(lab, settings, Math.min(all, here.length), size);
  // Teams stay the same from lab to lab, so most of their links are still open.
  const teams = isInTeams ? groupsOf(sizes, inRing(here)) : [];
  const { setup: before, question: ask, answers } = lab.question(settings, size);
  const variant = variantOf(lab, settings);
  const title = variant === null ? lab.title : `${lab.title} · ${variant}`;
  const question = { title, before, ask, answers: answers.map(textOf) };
  return { ...NO_LESSON, lab: lab.name, settings, question, size, teams } satisfies Asked;
}

export function teachersQuestion({ question: ask, answers, right = [], why = '' }: QuestionStep): Asked {
  return {
    ...NO_LESSON,
    lab: ownQuestion.name,
    settings: { question: ask, answers },
    question: { title: ownQuestion.title, before: '', ask, answers },
    solution: { right, why },
  };
}

export function shownSolution({ settings, answers }: Lesson, solution: Solution): Partial<Lesson> {
  return {
    phase: 'result',
    settings: { ...settings, ...solution },
    result: verdictOf(solution, answers ?? {}),
    outcome: solution.right[0] ?? null,
    story: solution.why || null,
  };
}

export const answersOf = (reports: RoundReports, { question }: Lesson) => reports.answers(question?.answers ?? []);

export function countsOf(reports: RoundReports, lesson: Lesson): { readonly [text: string]: number } {
  const counts = new Map<string, number>();
  for (const text of answersOf(reports, lesson).values()) counts.set(text, (counts.get(text) ?? 0) + 1);
  return Object.fromEntries(counts);
}

export type Settings = { readonly [name: string]: Setting<Json> };

export function variantOf(lab: AnyLab, settings: Lesson['settings']): string | null {
  const usual = startingSettings(lab);
  const changed = Object.keys(usual).filter((name) => settings[name] !== usual[name]);
  if (changed.length === 0) return null;
  const isThis = (some: object) =>
    Object.entries({ ...usual, ...some }).every(([name, value]) => settings[name] === value);
  const named = Object.entries(lab.variants).find(([, some]) => isThis(some));
  const inWords = (name: string) => {
    const { label, of } = (lab.settings as Settings)[name]!;
    return `${label}: ${valueText(settings[name]!, of)}`;
  };
  return named?.[0] ?? changed.map(inWords).join(', ');
}

/** @param of all possible values. Fractions among them mean that the setting is a share */
export function valueText(value: Json, of: readonly Json[]): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  const areShares = of.some((each) => typeof each === 'number' && !Number.isInteger(each));
  return areShares ? `${Math.round(100 * (value as number))}%` : String(value);
}
