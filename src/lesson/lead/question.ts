import type { TeamLab } from '../lab-kit/kinds.ts';
import { type Setting, defaultSettings, answerTextOf } from '../lab-kit/question.ts';
import { divideIntoGroups, groupSizes, type RoundReports, teamSize } from '../lab-kit/round.ts';
import { ownQuestion, resultTextOf } from '../plan/own-question.ts';
import type { QuestionItem } from '../plan/plan.ts';
import { isFullMesh, type ProtocolOptions } from '../../room/protocol-options.ts';
import { BLANK_LAB, type LabActivity, type LabResult, NO_RESULT } from '../../room/activity/activity.ts';
import { sortByRing } from '../../protocols/membership/overlay.ts';
import type { Json, NodeId } from '../../node/vocabulary.ts';
import { hasFixedSize, playsOverOverlay } from '../lab-kit/group-size.ts';

/** The question with which a lab begins, or one that the teacher has written, and the class's answers to it. */

/** @param classSize how many nodes will play, once simulated students have joined those who are present */
export function labQuestion(
  lab: TeamLab,
  settings: LabActivity['settings'],
  options: Pick<ProtocolOptions, 'inTeams' | 'fullMeshUpTo'>,
  presentIds: readonly NodeId[],
  classSize: number,
  id: number,
): LabActivity {
  const isInTeams = !playsOverOverlay(lab) && !lab.classPlay && (options.inTeams || !isFullMesh(classSize, options));
  const size = isInTeams && !hasFixedSize(lab) ? Math.min(classSize, teamSize(classSize)) : classSize;
  const sizes = groupSizes(lab, settings, Math.min(classSize, presentIds.length), size);
  // In the order of the overlay's ring, teams stay the same from lab to lab, so most of their links are still open.
  const teams = isInTeams ? divideIntoGroups(sizes, sortByRing(presentIds)) : [];
  const { setup, question: text, answers } = lab.question(settings, size);
  const variant = variantOf(lab, settings);
  const title = variant === null ? lab.title : `${lab.title} · ${variant}`;
  const question = { title, setup, text, answers: answers.map(answerTextOf) };
  return {
    ...BLANK_LAB,
    id,
    number: id,
    askedIn: id,
    lab: lab.name,
    settings,
    question,
    size,
    teams,
    playsOverOverlay: playsOverOverlay(lab),
  };
}

/** `right` lists the right answers, and `why` explains them. */
export function teachersQuestion({ question, answers, right = [], why = '' }: QuestionItem, id: number): LabActivity {
  return {
    ...BLANK_LAB,
    id,
    number: id,
    askedIn: id,
    lab: ownQuestion.name,
    settings: { question, answers },
    question: { title: ownQuestion.title, setup: '', text: question, answers },
    solution: { right, why },
  };
}

/**
 * What reveals the solution of a teacher's question. The explanation goes into `story`, where a lab has its time
 * diagram.
 */
export function shownSolution({ settings, answers, solution }: LabActivity): Pick<LabActivity, 'settings'> & {
  readonly result: LabResult;
} {
  const { right, why } = solution!;
  return {
    settings: { ...settings, right, why },
    result: {
      ...NO_RESULT,
      result: resultTextOf(solution!, answers ?? {}),
      outcome: right[0] ?? null,
      story: why || null,
    },
  };
}

export const answersOf = (reports: RoundReports, { question }: LabActivity) => reports.answers(question?.answers ?? []);

export function answerCountsOf(reports: RoundReports, activity: LabActivity): { readonly [text: string]: number } {
  const counts = new Map<string, number>();
  for (const text of answersOf(reports, activity).values()) counts.set(text, (counts.get(text) ?? 0) + 1);
  return Object.fromEntries(counts);
}

export type SettingsByName = { readonly [name: string]: Setting<Json> };

/** The name of the lab's variant with these settings, or else the changed settings in words. Null for the defaults. */
export function variantOf(lab: TeamLab, settings: LabActivity['settings']): string | null {
  const defaults = defaultSettings(lab);
  const changedNames = Object.keys(defaults).filter((name) => settings[name] !== defaults[name]);
  if (changedNames.length === 0) return null;
  const matchesSettings = (changes: object) =>
    Object.entries({ ...defaults, ...changes }).every(([name, value]) => settings[name] === value);
  const namedVariant = Object.entries(lab.variants).find(([, changes]) => matchesSettings(changes));
  const inWords = (name: string) => {
    const { label, values: allowedValues } = (lab.settings as SettingsByName)[name]!;
    return `${label}: ${settingValueText(settings[name]!, allowedValues)}`;
  };
  return namedVariant?.[0] ?? changedNames.map(inWords).join(', ');
}

/** If any of a setting's allowed values is a fraction, the setting is a share, and is shown as a percentage. */
export function settingValueText(value: Json, allowedValues: readonly Json[]): string {
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  const areShares = allowedValues.some((each) => typeof each === 'number' && !Number.isInteger(each));
  return areShares ? `${Math.round(100 * (value as number))}%` : String(value);
}
