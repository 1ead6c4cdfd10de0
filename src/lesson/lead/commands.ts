import { itemIndexAfterRevision, type Plan, planOf, upcomingOf } from '../plan/plan.ts';
import {
  type TeamLabActivity,
  type SharedCode,
  beforeItsRound,
  isVoted,
  newVote,
  type VotedActivity,
} from '../../room/activity/activity.ts';
import type { Json } from '../../node/vocabulary.ts';
import { writeActivity, studentsHere } from './class.ts';
import {
  beginNewClass,
  nextActivityId,
  openItem,
  replaceActivity,
  openLabItem,
  withoutFaults,
  openLiveClass,
  askInClassLab,
  askInTeamLab,
} from './opening.ts';
import { changeLiveClass } from './live.ts';
import { awaitedPlayers, beginEnding, goOnWith, hurry } from './playing.ts';
import type { LessonCommand } from './press.ts';
import { solutionAsResult } from './question.ts';
import { continueStarting, withStartingTask } from './starting.ts';
import {
  andThen,
  failure,
  type LeadState,
  type OpenLab,
  type Transition,
  transition,
  write,
  wipingBoard,
  openClassLabOf,
  openTeamLabOf,
} from './state.ts';
import { groupsToGoOnWith } from '../lab-kit/director.ts';
import { MAX_TASK_LENGTH } from '../../room/activity/class-round.ts';
import { goToStep, runningClassLabOf } from './class-play.ts';

const NO_LAB = 'no-lab: No lab is open.';

/** Carries out a button's command. `next-and-back.ts` has chosen it, and has checked that it suits the moment. */
export function runCommand(state: LeadState, command: LessonCommand): Transition {
  const { room } = state;
  const { activity } = room.lesson;
  switch (command.do) {
    case 'look back':
      return write(state, { back: command.screens });
    case 'open':
      return openItem(state, command.item, null);
    case 'open live class':
      return activity?.kind === 'live' ? write(state, { back: 0 }) : openLiveClass(state, 'gossip', null);
    case 'change live class':
      if (activity?.kind !== 'live') return failure(state, 'no-lab: The live class isn’t open.');
      return changeLiveClass(state, activity, command.change);
    case 'enter item': {
      const steps = planOf(room)?.steps;
      if (steps === undefined) return transition(state);
      const index = Math.max(-1, Math.min(command.index, steps.length));
      return openItem(state, steps[index], index);
    }
    case 'close':
      return openItem(state, undefined, null);
    case 'save':
      return transition({ ...state, isSaved: true });
    case 'use plan':
      return writePlan(state, command.plan, -1);
    case 'revise plan':
      return writePlan(state, command.plan, itemIndexAfterRevision(room, command.plan, state.catalogue));
    case 'new class':
      return beginNewClass(state);
    case 'keep class':
      return write(state, { nodes: studentsHere(state) });
    case 'merge example':
      if (activity?.kind !== 'exercise') return transition(state);
      return writeActivity(state, { ...activity, exercise: { ...activity.exercise, kind: 'merged example' } });
    case 'go to step': {
      const classLab = runningClassLabOf(state);
      return classLab ? goToStep(state, classLab, command.step) : transition(state);
    }
    case 'open sequel':
      return openLabItem(state, { lab: command.lab, isInSeries: true }, null);
    case 'set task':
      if (command.task.length > MAX_TASK_LENGTH)
        return failure(state, `A task has ${MAX_TASK_LENGTH} characters at most. Nothing was changed.`);
      if (activity?.kind !== 'class lab') return transition(state);
      return writeActivity(state, { ...activity, classRound: { ...activity.classRound, task: command.task } });
    default:
      return isVoted(activity) ? runVotedCommand(state, command, activity) : failure(state, NO_LAB);
  }
}

function writePlan(state: LeadState, plan: Plan | null, planIndex: number): Transition {
  // A new plan doesn't turn an earlier class's lesson into a current one.
  const { changedAt } = state.room.lesson;
  const attachments = { plan: plan as unknown as Json, upcoming: upcomingOf(plan) };
  return write({ ...state, opening: null }, { planIndex, changedAt }, attachments);
}

/** What questions and both kinds of labs have in common. */
function runVotedCommand(state: LeadState, command: LessonCommand, activity: VotedActivity): Transition {
  const [teamLab, classLab] = [openTeamLabOf(state), openClassLabOf(state)];
  if (activity.kind !== 'question' && (teamLab ?? classLab) === null) return failure(state, NO_LAB);
  switch (command.do) {
    case 'show answers':
      return writeActivity(state, { ...activity, phase: 'answers', answers: state.votes.countsFor(activity) });
    case 'show solution':
      if (activity.kind !== 'question') return transition(state);
      return writeActivity(state, { ...activity, phase: 'result' }, { result: solutionAsResult(activity) });
    case 'brief':
      if (activity.kind === 'question') return transition(state);
      return writeActivity(state, { ...activity, briefedCount: activity.briefedCount + 1 });
    case 'start round':
      return continueStarting(withStartingTask(state, /* isStartOver */ false));
    case 'stop gathering': {
      const { task } = state;
      const hurriedTask = task?.kind === 'starting' ? { ...task, isHurried: true as const } : task;
      return continueStarting({ ...state, waking: null, task: hurriedTask });
    }
    case 'show slide':
      return write(state, { activity: { ...activity, slide: command.slide }, back: 0 });
    case 'ask again':
      if (teamLab) return askInTeamLab(state, teamLab.lab, teamLab.activity.settings);
      if (classLab) return askInClassLab(state, classLab.lab, classLab.activity.classRound);
      return replaceActivity(state, { ...activity, ...newVote(nextActivityId(state), activity.question) });
    case 'play again':
      return playAgain(state, activity, state.room.code);
    default:
      return teamLab ? runTeamLabCommand(state, command, teamLab.activity, teamLab) : transition(state);
  }
}

function runTeamLabCommand(
  state: LeadState,
  command: LessonCommand,
  activity: TeamLabActivity,
  openLab: OpenLab,
): Transition {
  const { lab, reports } = openLab;
  switch (command.do) {
    case 'choose for them':
      return hurry(state, activity, awaitedPlayers(activity, openLab));
    case 'leave behind': {
      const through = groupsToGoOnWith(lab, activity, reports);
      return through.length > 0 ? goOnWith(state, activity, openLab, through) : transition(state);
    }
    case 'end round':
      return beginEnding(state, activity, /* isEarly */ true);
    case 'play code': {
      if (command.author === null) return playAgain(state, activity, null);
      const changed = reports.playerView(command.author)?.ownCode;
      if (!changed) return failure(state, 'This student’s code hasn’t played in this round.');
      return playAgain(state, activity, { by: command.author, changed });
    }
    default:
      return transition(state);
  }
}

/** The class keeps its votes, and the result before can still be looked at. */
function playAgain(state: LeadState, activity: VotedActivity, code: SharedCode | null): Transition {
  const id = nextActivityId(state);
  const again: VotedActivity = { ...beforeItsRound(withoutFaults(activity)), id, number: id, phase: 'answers' };
  // A class lab is started again if something has gone wrong, such as a board that a student has filled.
  const wipe = runningClassLabOf(state) && wipingBoard(state);
  return andThen(replaceActivity(state, again, null, { code, ...wipe }), (opened) =>
    continueStarting(withStartingTask(opened, /* isStartOver */ false)),
  );
}
