import { DEFAULT_TASK, healed, isOver, newScene, sideOf } from '../board-scene/steps.ts';
import { type AnyLab, defaultSettings, sumOf } from '../lab-kit/lab.ts';
import { ownQuestion } from '../plan/own-question.ts';
import type { Item, LabItem } from '../plan/plan.ts';
import type { Activity, LabActivity } from '../../room/activity/activity.ts';
import { MAX_EARLIER_SCENES } from '../../room/board-scene-schema.ts';
import type { BoardScene } from '../../room/board-scene.ts';
import {
  type ActivityRecord,
  labOf,
  type LessonChange,
  NO_ATTACHMENTS,
  NO_LESSON,
  playedScenesOf,
  sceneActivityOf,
  sceneOf,
} from '../../room/lesson.ts';
import { MAX_EDITION } from '../../room/protocol-options.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { MIN_NODES } from './casting.ts';
import { addSimulated, classSizeOf, dismissSimulated, hasClassEnded, studentsHere } from './class.ts';
import { classMembers } from './presence.ts';
import { answerCountsOf, labQuestion, teachersQuestion } from './question.ts';
import { recordOf } from './screens.ts';
import { andThen, failure, type LeadState, type Transition, transition, write } from './state.ts';

/** Opening an activity replaces the one before, its faults and its result, in one write. */

/**
 * Free play needs two nodes on each side of a partition. With fewer, simulated students join, so that a teacher can
 * rehearse a plan alone.
 */
const MIN_NODES_FOR_FREE_PLAY = 4;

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
  // The teacher may have split the class on purpose before putting a service on the phones, or taking it away.
  const keepsFaults = planIndex === null && (activity === null || activity.kind === 'free play');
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
      explained: null,
      recorded: null,
      code: null,
      // The class that is here now mustn't get to see an earlier one's result.
      previous: hasClassEnded(state) ? null : (recordToKeep(state) ?? previous),
      sceneResult: latestSceneOf(state),
      ...(!keepsFaults && { heals: heals + 1 }),
      ...others,
    },
  );
}

/** The open scene, or else the one that was left last. */
const latestSceneOf = ({ room }: LeadState): BoardScene | null => sceneOf(room) ?? room.sceneResult;

/** Its faults end with it. Votes that haven't been shown yet are counted now, so they can still be looked at. */
function recordToKeep({ room, openLab }: LeadState): ActivityRecord | null {
  const [record, lab] = [recordOf(room), labOf(room.lesson)];
  if (record?.activity.kind === 'scene') return { ...record, activity: { ...record.activity, wall: null } };
  if (record === null || lab === null) return record;
  const answers = lab.phase === 'ask' && openLab ? answerCountsOf(openLab.reports, lab) : {};
  const counted = Object.keys(answers).length > 0 ? ({ phase: 'answers', answers } as const) : {};
  return { ...record, activity: { ...lab, ...counted, links: [] } };
}

/** @param item undefined opens nothing, as at the end of a plan */
export function openItem(state: LeadState, item: Item | undefined, planIndex: number | null): Transition {
  if (item && 'lab' in item) return openLabItem(state, item, planIndex);
  const id = nextActivityId(state);
  // A question needs no players, and the next lab may need those who are here.
  if (item && 'question' in item) return replaceActivity(state, teachersQuestion(item, id), planIndex);
  if (item && 'watch' in item) {
    const opened =
      item.watch === 'board'
        ? openScene(state, item.task, planIndex)
        : replaceActivity(state, { kind: 'free play', id, service: item.watch }, planIndex);
    return planIndex === null ? opened : andThen(opened, (next) => dismissSimulated(next, MIN_NODES_FOR_FREE_PLAY));
  }
  const exercise =
    item &&
    ('puzzle' in item
      ? ({ kind: 'puzzle', name: item.puzzle } as const)
      : ({ kind: 'example', name: item.example } as const));
  const opened = replaceActivity(state, exercise ? { kind: 'exercise', id, exercise } : null, planIndex);
  return andThen(opened, (next) => dismissSimulated(next, 0));
}

function openLabItem(state: LeadState, item: LabItem, planIndex: number | null): Transition {
  const { lab: name, settings = {} } = item;
  if (name === ownQuestion.name) return failure(state, `unknown-lab: There is no lab ‘${name}’.`);
  const lab = state.labs.get(name);
  if (lab === undefined)
    return transition({ ...state, opening: { item, planIndex, since: state.now } }, { type: 'load', lab: name });
  for (const [setting, value] of Object.entries(settings))
    if (!Object.hasOwn(lab.settings, setting) || !lab.settings[setting]!.values.includes(value))
      return failure(state, `bad-setting: ${name} has no setting ${setting}: ${JSON.stringify(value)}.`);
  return askLabQuestion(state, lab, { ...defaultSettings(lab), ...settings }, planIndex);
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

export function askLabQuestion(
  state: LeadState,
  lab: AnyLab,
  settings: LabActivity['settings'],
  planIndex: number | null = null,
): Transition {
  const { room, attendance, now } = state;
  const presentIds = classMembers(attendance, now).map(({ id }) => id);
  const classSize = Math.max(classSizeOf(state), MIN_NODES, sumOf(lab.groups?.(settings) ?? []));
  const activity = labQuestion(lab, settings, room.choices, presentIds, classSize, nextActivityId(state));
  const missingCount = classSize - presentIds.length - attendance.simulated.pendingCount;
  return andThen(replaceActivity(state, activity, planIndex), (opened) =>
    addSimulated(opened, missingCount, /* areForAbsent */ false),
  );
}

/**
 * Continues the class's latest scene, so that opening the board again loses nothing. If it was left while split,
 * its sides have met since, so it goes on with the result of that.
 */
function openScene(state: LeadState, task: string | undefined, planIndex: number | null): Transition {
  const latest = latestSceneOf(state);
  const wantedTask = task ?? (planIndex === null ? latest?.task : null) ?? DEFAULT_TASK;
  const canContinue =
    latest?.edition === state.room.choices.boardEdition &&
    latest.task === wantedTask &&
    (planIndex === null || !isOver(latest)) &&
    (latest.step === 0 || state.attendance.nodes.some(({ id }) => sideOf(latest, id) !== null));
  if (!canContinue) return beginScene(state, wantedTask, planIndex);
  const scene = sceneOf(state.room) ?? healed(latest);
  return replaceActivity(state, sceneActivityOf(scene, nextActivityId(state)), planIndex);
}

/** The board is only wiped if a scene has been played on it. That one's results are kept. */
export function beginScene(state: LeadState, task: string, planIndex: number | null = null): Transition {
  const { choices, sceneResult } = state.room;
  const edition =
    sceneResult?.edition === choices.boardEdition ? nextEdition(choices.boardEdition) : choices.boardEdition;
  const scene = newScene(edition, task);
  const earlierScenes = playedScenesOf(state.room).slice(-MAX_EARLIER_SCENES);
  const others = { sceneResult: scene, earlierScenes, choices: { boardEdition: edition } };
  return replaceActivity(state, sceneActivityOf(scene, nextActivityId(state)), planIndex, others);
}

export const nextEdition = (edition: number): number => Math.min(edition + 1, MAX_EDITION);

/** The room, its keys and its plan stay. So does what is hidden, in case its author does, too. */
export function beginNewClass(state: LeadState): Transition {
  const { lesson, choices, heals, plan, upcoming } = state.room;
  const written = write(
    { ...state, opening: null, task: null, playing: null, startOvers: null },
    { ...NO_LESSON, classNumber: lesson.classNumber + 1, lastNumber: lesson.lastNumber },
    {
      ...NO_ATTACHMENTS,
      plan,
      upcoming,
      heals: heals + 1,
      choices: {
        boardEdition: nextEdition(choices.boardEdition),
        rumourEdition: nextEdition(choices.rumourEdition),
        notesEdition: nextEdition(choices.notesEdition),
        raft: null,
      },
    },
  );
  return transition(written.state, ...written.effects, { type: 'simulate', count: 0 });
}
