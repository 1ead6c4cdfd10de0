import { linksOf } from '../lab-kit/director.ts';
import type { AnyLab } from '../lab-kit/lab.ts';
import { newRound, RoundState, smallestGroup } from '../lab-kit/round.ts';
import { isFullMesh } from '../../room/choices.ts';
import { type Lesson, NOT_PLAYED } from '../../room/lesson/lesson.ts';
import { Random } from '../../node/runtime/random.ts';
import { shuffled } from '../../node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { castOf, standInsFor } from './casting.ts';
import { arePeopleArriving, areSimulatedArriving, readyNodes } from './presence.ts';
import { labQuestion } from './question.ts';
import { addSimulated, finishTask, type LeadState, only, positionOf, type RequestId } from './state.ts';
import { type Task, type Transition, write } from './state.ts';

/** From ‘Play’ to the first step of the round. The cast is made anew at each look, so it never has a sleeper. */

type Starting = Extract<Task, { kind: 'starting' }>;

/** How long ‘Play’ waits for students who have just scanned the code, or have just woken up. */
export const ARRIVALS_WITHIN_MS: Milliseconds = 5_000;

/** How long a large class waits for its teams' links. After that, the round begins even if some are missing. */
export const TEAM_LINKS_WITHIN_MS: Milliseconds = 20_000;

/** More may fall asleep while stand-ins join. But a room that refuses them isn't asked for ever. */
const MAX_CALLS_FOR_STAND_INS = 3;

export function withStart(state: LeadState, requests: readonly RequestId[], isNewStart: boolean): LeadState {
  const at = positionOf(state.lesson);
  return {
    ...state,
    task: { kind: 'starting', at, requests, since: state.now, isNewStart, calls: 0, linkingSince: null },
  };
}

export function continueStarting(state: LeadState, task: Starting, lab: AnyLab): Transition {
  const { lesson, attendance, now } = state;
  const waitsForPeople = now - task.since < ARRIVALS_WITHIN_MS && arePeopleArriving(attendance, now);
  if (waitsForPeople || areSimulatedArriving(attendance, now)) return only(state);

  const standIns = standInsFor(lab, lesson, attendance, task.isNewStart);
  if (standIns > 0 && attendance.simulated.spare > 0 && task.calls < MAX_CALLS_FOR_STAND_INS)
    return addSimulated({ ...state, task: { ...task, calls: task.calls + 1 } }, standIns, true);

  const random = new Random(`${state.seed} ${lesson.number}`);
  const teams = castOf(lab, lesson, attendance, random.fork('cast'));
  if (teams.length === 0) return askAgain(state, lab);

  const linkingSince = task.linkingSince ?? now;
  if (!isFullMesh(attendance.nodes.length, state.choices) && now - linkingSince < TEAM_LINKS_WITHIN_MS) {
    const linking = { ...state, task: { ...task, linkingSince } };
    if (JSON.stringify(teams) !== JSON.stringify(lesson.teams)) return write(linking, { teams }, { by: 'task' });
    if (!attendance.areLinked(teams)) return only(linking);
  }
  return begin(state, task, lab, teams, random);
}

function begin(state: LeadState, task: Starting, lab: AnyLab, teams: Lesson['teams'], random: Random): Transition {
  const { lesson, attendance, choices } = state;
  const simulated = new Set(attendance.nodes.flatMap(({ id, isSimulated }) => (isSimulated ? id : [])));
  // Special roles come first. After one of them was lost, they go to those who have no phone to put away.
  const byRole = (a: NodeId, b: NodeId) => (task.isNewStart ? +simulated.has(b) - +simulated.has(a) : 0);
  const groups = teams.map((team) => shuffled(team, random.next).toSorted(byRole));
  // A round that's played again gets a new number.
  const round = newRound(lab, lesson.number + 1, lesson.settings, groups, random.fork('secrets').next);
  // The rules and the empty board are in the same change as the groups, so they apply from the first message.
  const links = linksOf(lab, new RoundState(lab, round).groups(), lesson.settings);
  const changes = { ...NOT_PLAYED, number: round.number, groups, secrets: round.secrets, links };
  const boardEdition = lab.uses?.board ? choices.boardEdition + 1 : undefined;
  return write(state, { ...changes, phase: 'play' }, { by: 'task' }, boardEdition);
}

/** Too few nodes are ready for the question that was asked. So it asks the one for the class's real size, and says why. */
function askAgain(state: LeadState, lab: AnyLab): Transition {
  const { lesson, choices } = state;
  const ready = readyNodes(state.attendance).map(({ id }) => id);
  if (lab.groups || ready.length < smallestGroup(lab))
    return finishTask(state, 'too-few: Too few nodes are here to play.');
  const revised = labQuestion(lab, lesson.settings, choices, ready, ready.length);
  const why = `Only ${ready.length} of ${lesson.size} nodes are ready, so the question has changed.`;
  const question = { ...revised.question, before: `${why} ${revised.question.before}` };
  return write(state, { ...revised, question, number: lesson.number + 1 }, { by: 'task' });
}
