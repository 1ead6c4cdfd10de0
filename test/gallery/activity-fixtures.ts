import type { TeacherActivityView } from '#src/lesson/observer/activity-view.ts';
import type { StudentActivityView } from '#client/session/student/snapshot/activity-view.ts';
import type { PlayedRound } from '#src/lesson/observer/played-round.ts';
import type { DefinedLab, TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings, answerTextOf } from '#src/lesson/lab-kit/question.ts';
import { ALGORITHMS, DELAYS, FAILURES } from '#src/lesson/lab-kit/system-models.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import type { RoundState } from '#src/lesson/lab-kit/round.ts';
import { type LabWithResult, BLANK_LAB, withResult } from '#src/room/activity/activity.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { ownPicture } from '#src/lesson/lab-kit/live-pictures.ts';
import { ownResultsOf, slidesOf, factsOf } from '#src/lesson/lab-kit/telling.ts';
import { FACES } from '#src/node/faces.ts';
import { textOf } from '#src/room/slides/words.ts';
import { imagineIn } from '#src/simulator/what-if/imagine.ts';
import { ANIMALS, idOf } from './names.ts';
import { LABS } from '#src/course/contents.ts';
import howLongLab from '#src/course/labs/how-long/lab.ts';
import pickYourModelLab from '#src/course/labs/pick-your-model/lab.ts';
import twoGeneralsLab from '#src/course/labs/two-generals/lab.ts';
import { NO_HISTORY } from '#src/lesson/lab-kit/history.ts';
import { playedRound, votedView } from '#src/lesson/observer/voted-view.ts';
import { TracedIncarnation } from '../support/traces/incarnation.ts';
import { VOTES, Votes } from '#src/lesson/lab-kit/votes.ts';

/** The labs are imported, not loaded: with an `await` here, the gallery wouldn't be ready when its page has loaded. */
const named = (name: string, lab: DefinedLab): TeamLab => ({
  ...lab,
  name,
  title: LABS.find((each) => each.name === name)!.title,
});

const howLong = named('how-long', howLongLab);
const pickYourModel = named('pick-your-model', pickYourModelLab);
const twoGenerals = named('two-generals', twoGeneralsLab);

/** Real labs, played by simulated students, as the class sees them and as one student does. */

const CLASS = 24;
const COUNTS = [4, 3, 2, 0, 7];
const nodes = ANIMALS.slice(0, CLASS).map((name, i) => ({
  id: idOf(i),
  name,
  face: FACES[i],
  isSimulated: i % 3 === 2,
}));
const nameOf = (id: NodeId) => nodes.find((node) => node.id === id)!.name;

const simulated = (lab: TeamLab) =>
  playRound(withSystemModels(lab), defaultSettings(lab), 1, { nodes: CLASS, reportLossShare: 0, keepsTrace: true });

function played(lab: TeamLab, { groups: made }: Pick<ReturnType<typeof simulated>, 'groups'> = simulated(lab)) {
  const settings = defaultSettings(lab);
  // The simulator makes its own ids.
  const drawn = made.flat().map(({ id }) => id);
  const ours = (id: NodeId) => idOf(drawn.indexOf(id));
  const groups = made.map((group) =>
    group.map((seen) => ({ ...seen, id: ours(seen.id), group: seen.group.map(ours) })),
  ) as unknown as typeof made;
  const { setup, question: text, answers } = lab.question(settings, CLASS);
  const question = { title: lab.title, setup, text, answers: answers.map(answerTextOf) };
  const counts = Object.fromEntries(question.answers.map((text, i) => [text, COUNTS[i] ?? 0]));
  const asked: LabWithResult = withResult({ ...BLANK_LAB, lab: lab.name, number: 1, settings, question, size: CLASS });
  const result = factsOf(lab, groups as never, settings).summary;

  const seen = { groups: groups as never, settings, historyOf: () => NO_HISTORY };
  const slides = slidesOf(lab, seen, imagineIn(lab));

  const view = (
    phase: LabWithResult['phase'],
    { missing = 0, here = nodes, rounds = [] as readonly PlayedRound[] } = {},
  ): TeacherActivityView => {
    const people = here.filter(({ isSimulated }) => !isSimulated);
    const votes = new Votes();
    const detail = { round: asked.number, text: question.answers[0]! };
    for (const { id } of people.slice(missing))
      votes.add(new TracedIncarnation(id).did(1, { type: 'annotation', protocol: VOTES, kind: 'answered', detail }));
    const roundState = {
      groups: () => (phase === 'play' || phase === 'result' ? groups : []),
      areReady: true,
      openChoices: [],
    } as unknown as RoundState;
    const activity = {
      ...asked,
      phase,
      step: 1,
      answers: phase === 'ask' ? null : counts,
      result,
      slides,
      cast: nodes,
      groups: phase === 'play' ? groups.map(([{ group }]) => group) : [],
    };
    return votedView({ lab, activity, roundState, votes, nodes: here, rounds });
  };
  const round = playedRound(view('result'), lab, Date.UTC(2026, 2, 2, 10, 31));
  return { settings, groups, question, counts, result, view, round };
}

/** Running all its simulations would take too long, so each node reports the same results. */
function table(): TeacherActivityView {
  const reported = { runCount: 8, safeRunCount: 5, liveRunCount: 8, unsafeRun: 117, unsafeAtMs: 9 };
  const made = simulated(howLong).groups.map((all) => all.map((seen) => ({ ...seen, reported })));
  const { view, round } = played(pickYourModel, { groups: made as never });
  const rounds = ALGORITHMS.map((algorithm, i) => ({
    ...round,
    round: 2 + i,
    settings: { algorithm, delays: DELAYS[i % 3]!, failures: FAILURES[i % 4]! },
  }));
  return view('result', { rounds });
}

const generals = played(twoGenerals);
export const ROUNDS: readonly PlayedRound[] = [generals.round];

export const ACTIVITIES: ReadonlyMap<string, () => TeacherActivityView> = new Map([
  ['ask', () => generals.view('ask', { missing: 5 })],
  ['nobody', () => generals.view('ask', { here: [] })],
  ['answers', () => generals.view('answers')],
  ['play', () => generals.view('play')],
  ['one-group', () => played(howLong).view('play')],
  ['result', () => generals.view('result')],
  ['dots', () => played(howLong).view('result')],
  ['table', table],
]);

const { question, counts: shown, result } = generals;
const general = generals.groups[0]![1];
const role = twoGenerals.look.role(general as never, generals.settings as never, nameOf);
const asked: StudentActivityView = {
  title: question.title,
  setup: question.setup,
  question: question.text,
  answers: question.answers,
  self: general.id,
  isLab: true,
  hasExercise: true,
  classRound: null,
  classStep: null,
  briefingSlide: null,
  name: twoGenerals.name,
  focus: null,
  opener: null,
  round: 1,
  phase: 'ask',
  chosen: null,
  answerCounts: null,
  role: null,
  leftRound: null,
  offersPlug: false,
  choices: [],
  result: null,
  own: null,
  choicesEndAt: null,
  nodeChoiceLabels: [],
  team: null,
  isInTeam: false,
  why: null,
  rightAnswers: [],
  broken: [],
  outcome: null,
  story: null,
  slides: null,
  teamSlides: null,
  cast: nodes,
  setupPicture: generals.view('ask').setupPicture,
  ownPicture: null,
  settings: generals.settings,
  names: nodes.map(({ name }) => name),
  recorded: null,
  concept: null,
  ownCode: null,
  hasSimulatorFailed: false,
};
const answered: StudentActivityView = { ...asked, chosen: '4' };
const choices = [true, false].map((value) => ({
  question: 'attack',
  value,
  label: twoGenerals.choices['attack']!.label(value, nameOf),
}));

export const OWN_ACTIVITIES: ReadonlyMap<string, StudentActivityView> = new Map<string, StudentActivityView>([
  ['ask', asked],
  ['answered', answered],
  ['answers', { ...answered, phase: 'answers', answerCounts: shown }],
  [
    'play',
    {
      ...answered,
      phase: 'play',
      answerCounts: shown,
      role,
      choices,
      ownPicture: ownPicture(twoGenerals.look, general, generals.settings, []),
    },
  ],
  ['node-chose', { ...answered, phase: 'play', answerCounts: shown, role, nodeChoiceLabels: [choices[0]!.label] }],
  ['looks-on', { ...asked, phase: 'play', answerCounts: shown }],
  [
    'result',
    {
      ...answered,
      phase: 'result',
      answerCounts: shown,
      role,
      result,
      why: twoGenerals.explanation,
      slides: generals.round.slides,
      rightAnswers: ['No number is enough'],
      outcome: 'No number is enough',
      own: textOf(ownResultsOf(twoGenerals, generals.groups as never, generals.settings).get(general.id)!, nameOf),
    },
  ],
]);
