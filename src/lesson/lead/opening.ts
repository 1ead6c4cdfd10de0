import { type TeamLab, settingsOf, type ClassLab } from '../lab-kit/kinds.ts';
import { defaultSettings, answerTextOf } from '../lab-kit/question.ts';
import { sumOf } from '../lab-kit/measure.ts';
import { type Item, CLASS_LABS } from '../plan/plan.ts';
import type { Activity, TeamLabActivity, VotedActivity } from '../../room/activity/activity.ts';
import {
  type ActivityRecord,
  type LessonChange,
  liveOf,
  NO_ATTACHMENTS,
  NO_LESSON,
  classLabOf,
  votedOf,
} from '../../room/lesson.ts';
import type { Lens } from '../../room/live/live-class.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { MIN_NODES } from './casting.ts';
import { addSimulated, classSizeOf, dismissSimulated, hasClassEnded, studentsHere } from './class.ts';
import { newLiveClass } from './live.ts';
import { canPhonesRunAutomerge, classMembers } from './presence.ts';
import { labQuestion, teachersQuestion, classLabQuestion } from './question.ts';
import { recordOf } from './screens.ts';
import {
  andThen,
  failure,
  type LeadState,
  type Transition,
  transition,
  write,
  type LabToOpen,
  wipingBoard,
  openTeamLabOf,
} from './state.ts';
import type { ClassRound } from '../../room/activity/class-round.ts';
import { DEFAULT_TASK } from '../lab-kit/class-play.ts';
import { NO_SIDES } from './sides.ts';
import { fixedSizesOf } from '../lab-kit/group-size.ts';
import { isSameJson } from '../../room/audience.ts';

/** Opening an activity replaces the one before, its faults and its result, in one write. */

/**
 * The live class and class labs need two nodes on each side of a partition. With fewer, simulated students join, so that a teacher can
 * rehearse a plan alone.
 */
const MIN_NODES_TO_SPLIT = 4;

/** A lab is a small file. If it hasn't arrived by now, the teacher had better know. */
const DOWNLOAD_TIMEOUT_MS: Milliseconds = 15_000;

export const nextActivityId = ({ room }: LeadState): number => room.lesson.lastNumber + 1;

/**
 * The activity before becomes the one to look back at.
 * @param planIndex null if the teacher has opened it by hand
 */
export function replaceActivity(
  state: LeadState,
  activity: Activity | null,
  planIndex: number | null = null,
  others: LessonChange = {},
): Transition {
  const { lesson, heals, previous } = state.room;
  // Closing an activity by hand leaves the faults that the teacher has set in the room.
  const keepsFaults = planIndex === null && activity === null;
  // The live class's board only has the operations of its own engines, so no other activity can use that board.
  const wipe = liveOf(lesson) && wipingBoard(state);
  return write(
    { ...state, opening: null, task: null, playing: null, startOvers: null },
    {
      activity,
      planIndex: planIndex ?? lesson.planIndex,
      back: 0,
      nodes: studentsHere(state),
      lastNumber: nextActivityId(state),
    },
    {
      result: null,
      recorded: null,
      code: null,
      // The class that is here now mustn't get to see an earlier one's result.
      previous: hasClassEnded(state) ? null : (recordToKeep(state) ?? previous),
      ...(!keepsFaults && { heals: heals + 1 }),
      ...wipe,
      ...others,
    },
  );
}

export function withoutFaults(activity: VotedActivity): VotedActivity {
  if (activity.kind === 'class lab') return { ...activity, classRound: { ...activity.classRound, wall: null } };
  return activity.kind === 'lab' ? { ...activity, links: [] } : activity;
}

/** Its faults end with it. Votes that haven't been shown yet are counted now, so they can still be looked at. */
function recordToKeep({ room, votes }: LeadState): ActivityRecord | null {
  const [record, lab] = [recordOf(room), votedOf(room.lesson)];
  // The live class's list goes with it, so there's nothing to look back at.
  if (liveOf(room.lesson)) return null;
  if (record === null || lab === null) return record;
  const answers = lab.phase === 'ask' ? votes.countsFor(lab) : {};
  const counted = Object.keys(answers).length > 0 ? ({ phase: 'answers', answers } as const) : {};
  return { ...record, activity: { ...withoutFaults(lab), ...counted } };
}

/** @param item undefined opens nothing, as at the end of a plan */
export function openItem(state: LeadState, item: Item | undefined, planIndex: number | null): Transition {
  if (item && 'lab' in item) return openLabItem(state, item, planIndex);
  const id = nextActivityId(state);
  // A question needs no players, and the next lab may need those who are here.
  if (item && 'question' in item) return replaceActivity(state, teachersQuestion(item, id), planIndex);
  if (item && 'watch' in item) {
    const { watch, task, minutes } = item;
    return watch === 'board'
      ? openLabItem(state, { lab: CLASS_LABS[0]!, isInSeries: true, ...(task && { task }) }, planIndex)
      : openLiveClass(state, watch, planIndex, minutes);
  }
  const exercise =
    item &&
    ('puzzle' in item
      ? ({ kind: 'puzzle', name: item.puzzle } as const)
      : ({ kind: 'example', name: item.example } as const));
  const opened = replaceActivity(state, exercise ? { kind: 'exercise', id, exercise } : null, planIndex);
  return andThen(opened, dismissSimulated);
}

/** @param minutes how long the students have to break it by themselves */
export function openLiveClass(state: LeadState, lens: Lens, planIndex: number | null, minutes?: number): Transition {
  const opened = replaceActivity(
    state,
    {
      ...newLiveClass(state, nextActivityId(state), lens),
      ...(minutes && { studentsUntil: state.wallClockMs + minutes * 60_000 }),
    },
    planIndex,
    wipingBoard(state),
  );
  const missingCount = planIndex === null ? 0 : MIN_NODES_TO_SPLIT - classSizeOf(state);
  return andThen(opened, (next) => addSimulated(next, missingCount, /* areForAbsent */ false));
}

export function openLabItem(state: LeadState, item: LabToOpen, planIndex: number | null): Transition {
  const { lab: name, settings = {} } = item;
  const lab = state.labs.get(name);
  if (lab === undefined)
    return transition({ ...state, opening: { item, planIndex, since: state.now } }, { type: 'load', lab: name });
  const offered = settingsOf(lab);
  for (const [setting, value] of Object.entries(settings))
    if (!Object.hasOwn(offered, setting) || !offered[setting]!.values.includes(value))
      return failure(state, `bad-setting: ${name} has no setting ${setting}: ${JSON.stringify(value)}.`);
  if (lab.kind === 'class') return askInClassLab(state, lab, newClassRound(state, item), planIndex);
  return askInTeamLab(state, lab, { ...defaultSettings(lab), ...settings }, planIndex);
}

/** A class lab that follows another keeps its task and its sides. */
function newClassRound({ room, attendance }: LeadState, { task, isInSeries }: LabToOpen): ClassRound {
  const before = classLabOf(room.lesson)?.classRound;
  return {
    number: 0,
    edition: room.choices.boardEdition,
    task: task ?? before?.task ?? DEFAULT_TASK,
    sides: before?.sides ?? NO_SIDES,
    wall: null,
    given: null,
    phonesRunAutomerge: canPhonesRunAutomerge(attendance),
    isInSeries: isInSeries ?? false,
  };
}

/** @param problem why the download has failed. Null if it has worked, or has shown that there is no such lab */
export function onLabLoaded(state: LeadState, name: string, problem: string | null): Transition {
  const { opening, labs } = state;
  if (opening?.item.lab !== name) return transition(state);
  const loaded = { ...state, opening: null };
  if (labs.has(name)) return openLabItem(loaded, opening.item, opening.planIndex);
  return failure(loaded, problem ?? `unknown-lab: There is no lab ‘${name}’.`);
}

export function giveUpSlowDownload(state: LeadState): Transition {
  const { opening, now } = state;
  if (opening === null || now - opening.since < DOWNLOAD_TIMEOUT_MS) return transition(state);
  return failure(
    { ...state, opening: null },
    'This lab hasn’t arrived from the server. Check the network, and try again.',
  );
}

export function askInTeamLab(
  state: LeadState,
  lab: TeamLab,
  settings: TeamLabActivity['settings'],
  planIndex: number | null = null,
): Transition {
  const presentIds = classMembers(state.attendance, state.now).map(({ id }) => id);
  const classSize = Math.max(classSizeOf(state), MIN_NODES, sumOf(fixedSizesOf(lab, settings)));
  const activity = labQuestion(lab, settings, state.room.choices, presentIds, classSize, nextActivityId(state));
  return openForClassOf(state, classSize, activity, planIndex);
}

export function askInClassLab(
  state: LeadState,
  lab: ClassLab,
  round: ClassRound,
  planIndex: number | null = null,
): Transition {
  const classSize = Math.max(classSizeOf(state), MIN_NODES_TO_SPLIT);
  return openForClassOf(state, classSize, classLabQuestion(lab, round, nextActivityId(state)), planIndex);
}

/** Simulated students fill the class up to that size. */
function openForClassOf(state: LeadState, classSize: number, activity: Activity, planIndex: number | null): Transition {
  const { attendance, now } = state;
  const missingCount = classSize - classMembers(attendance, now).length - attendance.simulated.pendingCount;
  return andThen(replaceActivity(state, activity, planIndex), (opened) =>
    addSimulated(opened, missingCount, /* areForAbsent */ false),
  );
}

/**
 * A page reloads when the lecturer saves a lab of their own. If the open lab no longer has its question, its settings or
 * its step, it's opened anew. Only a reload changes a lab, so a page checks this once.
 */
export function reopenIfChanged(before: LeadState): Transition {
  const open = before.hasCheckedLab ? null : openTeamLabOf(before);
  if (open === null) return transition(before);
  const state = { ...before, hasCheckedLab: true };
  const { lab, activity } = open;
  const { settings, size, question, step } = activity;
  const hasSettings = Object.entries(settingsOf(lab)).every(([name, { values }]) => values.includes(settings[name]!));
  const asked = hasSettings && lab.question(settings, size);
  const isSame =
    asked &&
    isSameJson([asked.question, asked.answers.map(answerTextOf)], [question?.text, question?.answers]) &&
    step <= lab.steps(settings).length;
  return isSame ? transition(state) : askInTeamLab(state, lab, hasSettings ? settings : defaultSettings(lab));
}

/** The room, its keys and its plan stay. So does what is hidden, in case its author does, too. */
export function beginNewClass(state: LeadState): Transition {
  const { lesson, heals, plan, upcoming } = state.room;
  const written = write(
    { ...state, opening: null, task: null, playing: null, startOvers: null },
    { ...NO_LESSON, classNumber: lesson.classNumber + 1, lastNumber: lesson.lastNumber },
    {
      ...NO_ATTACHMENTS,
      plan,
      upcoming,
      heals: heals + 1,
      choices: { ...wipingBoard(state).choices, raft: null },
    },
  );
  return transition(written.state, ...written.effects, { type: 'simulate', count: 0 });
}
