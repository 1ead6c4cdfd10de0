import {
  OWN_QUESTION,
  type ClassLabActivity,
  type QuestionActivity,
  type TeamLabActivity,
  type VotedActivity,
  type WithResult,
} from '../../room/activity/activity.ts';
import { ROUND_FIELDS, type PlayedRound, type RoundResult } from './played-round.ts';
import { type RoundState } from '../lab-kit/round.ts';
import { type Votes } from '../lab-kit/votes.ts';
import { answerTextOf, markedRight, type Prediction } from '../lab-kit/question.ts';
import { briefingSlideOf } from '../lab-kit/telling.ts';
import { classSeenIn, liveSlideOf, withEditsWhere } from './class-lab-board.ts';
import { settingValueText } from '../lead/question.ts';
import { settingsOf, type ClassLab, type Lab } from '../lab-kit/kinds.ts';
import { sumOf } from '../lab-kit/measure.ts';
import { teamLabView, type TeamLabInput } from './team-lab-view.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { TeacherActivityView } from './activity-view.ts';

/**
 * What the teacher's page shows of the open question or lab. `activity-view.ts` explains each field. This file has what
 * the three kinds share, and `team-lab-view.ts` what only a team lab has.
 */

export interface ViewInput extends Omit<TeamLabInput, 'activity' | 'lab' | 'roundState'> {
  readonly activity: WithResult<VotedActivity>;
  /** Null for a question. */
  readonly lab: Lab | null;
  readonly votes: Votes;
  /** Null unless it's a team lab. */
  readonly roundState: RoundState | null;
  /** Whether the class waits for the answers of simulated students, too. */
  readonly doSimulatedStudentsAnswer?: boolean;
}

/** Throws if the lab is of another kind than the activity, as it can be in a recording. */
export function votedView(input: ViewInput): TeacherActivityView {
  const { activity, lab, roundState } = input;
  if (activity.kind === 'question') return questionView(input, activity);
  if (activity.kind === 'class lab' && lab?.kind === 'class') return classLabView(input, activity, lab);
  if (activity.kind === 'lab' && lab?.kind === 'teams' && roundState) {
    const vote = voteView(input, lab.question(activity.settings, activity.size).answers);
    return { ...vote, ...labView(activity, lab), ...teamLabView({ ...input, activity, lab, roundState }) };
  }
  throw new Error(`‘${activity.lab}’ isn’t that kind of lab.`);
}

function questionView(input: ViewInput, { question, solution }: QuestionActivity): TeacherActivityView {
  const answers = (question?.answers ?? []).map((text) => (solution.right.includes(text) ? markedRight(text) : text));
  return voteView(input, answers);
}

function classLabView(input: ViewInput, activity: ClassLabActivity, lab: ClassLab): TeacherActivityView {
  const { nodes, traffic } = input;
  const { phase, step, classRound } = activity;
  const drawLiveSlide = () => {
    if (phase !== 'play' || !traffic) return null;
    const seen = classSeenIn(traffic.trace, classRound, nodes);
    const soFar = traffic.isReplay ? withEditsWhere(seen, (edit) => seen.madeAt(edit) <= traffic.now) : seen;
    return liveSlideOf(lab, step, classRound, soFar);
  };
  return {
    ...voteView(input, lab.question.answers),
    ...labView(activity, lab),
    setupPicture: lab.setUp,
    steps: [...lab.steps, { label: 'Heal' }].map(({ label }, index) => ({
      label,
      progress: null,
      isDone: phase === 'result' || (phase === 'play' && index < step),
    })),
    classRound: { task: classRound.task, wall: classRound.wall },
    liveSlide: drawLiveSlide(),
    concept: phase === 'result' ? lab.concept : null,
  };
}

const labView = (activity: ClassLabActivity | TeamLabActivity, lab: Lab) => ({
  name: lab.name,
  title: lab.title,
  briefingSlide: briefingSlideOf(lab, activity),
  why: lab.explanation,
});

/** The whole view of a question. A lab adds its round to that. */
function voteView(
  { activity, votes, nodes, doSimulatedStudentsAnswer = false }: ViewInput,
  answers: Prediction['answers'],
): TeacherActivityView {
  const answersById = votes.byStudent(activity);
  const students = nodes.filter(({ isSimulated }) => doSimulatedStudentsAnswer || !isSimulated);
  // Nobody waits for the answer of a page that is asleep, or that isn't linked.
  const expectedStudents = students.filter(
    ({ id, state }) => answersById.has(id) || (state !== 'asleep' && state !== 'joining' && state !== null),
  );
  const unanswered = activity.phase === 'ask' ? expectedStudents.filter(({ id }) => !answersById.has(id)) : [];
  const counts = activity.answers ?? votes.countsFor(activity);
  const { title = '', setup = '', text = '' } = activity.question ?? {};
  return {
    ...WITHOUT_ROUND,
    name: OWN_QUESTION,
    title,
    phase: activity.phase,
    round: activity.number,
    setup,
    question: text,
    answers: answers.map((answer) => {
      const answerText = answerTextOf(answer);
      return { text: answerText, count: counts[answerText] ?? 0, isRight: typeof answer !== 'string' };
    }),
    answeredCount: sumOf(Object.values(counts)),
    expectedCount: expectedStudents.length,
    quietSimulatedCount: nodes.length - students.length,
    awayCount: students.length - expectedStudents.length,
    unansweredNames: unanswered.map(({ name }) => name),
    otherSleeperNames: nodes.flatMap(({ name, state }) => (state === 'asleep' ? name : [])),
    result: activity.result,
    story: activity.story,
    slides: activity.slides,
    cast: activity.phase === 'result' ? activity.cast : nodes.map(({ id, name, face }) => ({ id, name, face })),
    outcome: activity.outcome,
  };
}

/** Pages draw all three kinds with the same components, which show nothing for these values. */
const WITHOUT_ROUND = {
  focus: null,
  players: [],
  variant: null,
  settings: {},
  size: 0,
  teamCount: 0,
  setupPicture: null,
  briefingSlide: null,
  chooserIds: [],
  awaitedNames: [],
  choiceCount: null,
  unpluggedNames: [],
  sleeperNames: [],
  dropoutNames: [],
  groupsLeftBehind: 0,
  startedOverWithout: [],
  steps: [],
  groups: [],
  cards: [],
  legend: [],
  classPanels: null,
  classRound: null,
  liveSlide: null,
  isDisturbed: false,
  authors: [],
  sharedBy: null,
  isCounted: true,
  unfolding: null,
  endings: [],
  recorded: null,
  broken: [],
  concept: null,
  why: '',
  variants: [],
  measures: [],
  plot: null,
  dots: null,
  table: null,
  simulatedRun: null,
} satisfies Partial<TeacherActivityView>;

/** What is stored of a round that has ended. */
export function playedRound(view: TeacherActivityView, lab: Lab | null, at: Milliseconds): PlayedRound {
  const storedFields = Object.fromEntries(ROUND_FIELDS.map((field) => [field, view[field]])) as unknown as RoundResult;
  const settingTexts = Object.entries(lab ? settingsOf(lab) : {}).map(
    ([setting, { label, values: allowed }]) => [label, settingValueText(view.settings[setting]!, allowed)] as const,
  );
  if (view.classRound) settingTexts.push(['Task', view.classRound.task]);
  return { ...storedFields, at, settingTexts };
}
