import type { TeamLab, ClassLab, Question } from '../lab-kit/kinds.ts';
import { defaultSettings, answerTextOf, type Prediction, type SettingsByName } from '../lab-kit/question.ts';
import { divideIntoGroups, groupSizes, teamSize } from '../lab-kit/round.ts';
import { isFullMesh, type ProtocolOptions } from '../../room/protocol-options.ts';
import {
  BLANK_LAB,
  type TeamLabActivity,
  type LabResult,
  NO_RESULT,
  newVote,
  type ActivityQuestion,
  type ClassLabActivity,
  type QuestionActivity,
} from '../../room/activity/activity.ts';
import { sortByRing } from '../../protocols/membership/overlay.ts';
import type { Json, NodeId } from '../../node/vocabulary.ts';
import { hasFixedSize, playsOverOverlay } from '../lab-kit/group-size.ts';
import type { ClassRound } from '../../room/activity/class-round.ts';

/** The question with which a lab begins, or one that the teacher has written, and the class's answers to it. */

/** @param classSize how many nodes will play, once simulated students have joined those who are present */
export function labQuestion(
  lab: TeamLab,
  settings: TeamLabActivity['settings'],
  options: Pick<ProtocolOptions, 'inTeams' | 'fullMeshUpTo'>,
  presentIds: readonly NodeId[],
  classSize: number,
  id: number,
): TeamLabActivity {
  const isInTeams = !playsOverOverlay(lab) && (options.inTeams || !isFullMesh(classSize, options));
  const size = isInTeams && !hasFixedSize(lab) ? Math.min(classSize, teamSize(classSize)) : classSize;
  const sizes = groupSizes(lab, settings, Math.min(classSize, presentIds.length), size);
  // In the order of the overlay's ring, teams stay the same from lab to lab, so most of their links are still open.
  const teams = isInTeams ? divideIntoGroups(sizes, sortByRing(presentIds)) : [];
  const variant = variantOf(lab, settings);
  const title = variant === null ? lab.title : `${lab.title} · ${variant}`;
  return {
    ...BLANK_LAB,
    ...newVote(id, askedQuestion(title, lab.question(settings, size))),
    lab: lab.name,
    settings,
    size,
    teams,
    playsOverOverlay: playsOverOverlay(lab),
  };
}

const askedQuestion = (title: string, { setup, question, answers }: Prediction): ActivityQuestion => ({
  title,
  setup,
  text: question,
  answers: answers.map(answerTextOf),
});

export function classLabQuestion(lab: ClassLab, classRound: ClassRound, id: number): ClassLabActivity {
  const vote = newVote(id, askedQuestion(lab.title, lab.question));
  return { ...vote, kind: 'class lab', lab: lab.name, briefedCount: 0, step: 0, classRound };
}

export function teachersQuestion({ question, answers, right = [], why = '' }: Question, id: number): QuestionActivity {
  const vote = newVote(id, askedQuestion('Question', { setup: '', question, answers }));
  return { ...vote, kind: 'question', solution: { right, why } };
}

/** The explanation goes into `story`, which a result without slides has instead. */
export function solutionAsResult({ answers, solution: { right, why } }: QuestionActivity): LabResult {
  return { ...NO_RESULT, result: resultTextOf(right, answers ?? {}), outcome: right[0] ?? null, story: why || null };
}

/** The sentence that ends a question. A poll has no right answer, so it says what most people chose. */
function resultTextOf(rightAnswers: readonly string[], counts: { readonly [answer: string]: number }): string {
  if (rightAnswers.length === 1) return `The answer is ‘${rightAnswers[0]}’.`;
  if (rightAnswers.length > 1) return `${rightAnswers.length} of the answers are right.`;
  const maxCount = Math.max(0, ...Object.values(counts));
  const favourites = Object.keys(counts).filter((answer) => counts[answer] === maxCount);
  if (maxCount === 0) return 'Nobody answered.';
  return favourites.length === 1 ? `‘${favourites[0]}’ got the most votes.` : 'The vote is tied.';
}

/** The name of the lab's variant with these settings, or else the changed settings in words. Null for the defaults. */
export function variantOf(lab: TeamLab, settings: TeamLabActivity['settings']): string | null {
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
