import { linksOf } from '../lab-kit/director.ts';
import type { TeamLab } from '../lab-kit/kinds.ts';
import { type IsLinked, newRound, RoundState, minGroupSize } from '../lab-kit/round.ts';
import { isFullMesh } from '../../room/protocol-options.ts';
import { type TeamLabActivity, NOT_PLAYED } from '../../room/activity/activity.ts';
import { Random } from '../../node/runtime/random.ts';
import { shuffled } from '../../node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { castGroups, simulatedNeededFor } from './casting.ts';
import { areStudentsArriving, areSimulatedArriving, readyNodes, isAttending } from './presence.ts';
import { labQuestion } from './question.ts';
import { addSimulated, writeActivity } from './class.ts';
import { nextActivityId, replaceActivity } from './opening.ts';
import {
  failure,
  type LeadState,
  type LeadTask,
  type Transition,
  transition,
  wipingBoard,
  openClassLabOf,
  openTeamLabOf,
} from './state.ts';
import { beginClassRound } from './class-play.ts';
import { hasFixedSize, playsOverOverlay } from '../lab-kit/group-size.ts';

/**
 * What the lead does between a press of ‘Play’ and the first step of a lab's round: it waits for latecomers,
 * adds simulated students, forms groups, and waits for their links. The groups are formed anew at each attempt, so they
 * never include a phone that has fallen asleep meanwhile.
 */

type StartingTask = Extract<LeadTask, { kind: 'starting' }>;

/** How long ‘Play’ waits for students who have just joined the room, or whose phones have just woken up. */
export const WAIT_FOR_ARRIVALS_MS: Milliseconds = 5_000;

/** How long a large class waits for its teams' links. After that, the round begins even if some are missing. */
export const WAIT_FOR_TEAM_LINKS_MS: Milliseconds = 20_000;

/**
 * Phones may fall asleep while simulated students join, so that more of those are needed. The limit stops the attempts
 * if the room doesn't let them in.
 */
const MAX_ADD_ATTEMPTS = 3;

/** A class lab needs one on each side. Those who are asleep can join in later. */
const MIN_WRITERS = 2;

/** @param isStartOver whether the previous round has lost a node that it needed */
export function withStartingTask(state: LeadState, isStartOver: boolean): LeadState {
  return {
    ...state,
    task: { kind: 'starting', startedAt: state.now, isStartOver, addAttempts: 0, linkingSince: null },
  };
}

export function continueStarting(state: LeadState): Transition {
  const { room, attendance, now, task } = state;
  const [teamLab, classLab] = [openTeamLabOf(state), openClassLabOf(state)];
  if (task?.kind !== 'starting' || (teamLab ?? classLab) === null || state.waking !== null) return transition(state);
  const waitsForStudents = now - task.startedAt < WAIT_FOR_ARRIVALS_MS && areStudentsArriving(attendance, now);
  if (!task.isHurried && (waitsForStudents || areSimulatedArriving(attendance, now))) return transition(state);

  const simulatedNeeded = teamLab
    ? simulatedNeededFor(teamLab.lab, teamLab.activity, attendance, task.isStartOver)
    : MIN_WRITERS - attendance.nodes.filter(isAttending).length;
  // `spareCount` is how many more simulated students could join.
  const mayAdd = !task.isHurried && attendance.simulated.spareCount > 0 && task.addAttempts < MAX_ADD_ATTEMPTS;
  if (simulatedNeeded > 0 && mayAdd)
    return addSimulated(
      { ...state, task: { ...task, addAttempts: task.addAttempts + 1 } },
      simulatedNeeded,
      /* areForAbsent */ true,
    );
  if (teamLab === null) return beginClassRound({ ...state, task: null }, classLab!.activity, classLab!.lab);

  const { activity, lab } = teamLab;
  const random = new Random(`${state.seed} ${activity.number}`);
  const teams = castGroups(lab, activity, attendance, random.fork('cast'));
  if (teams.length === 0) return askAgain(state, activity, lab);

  // In a partial mesh, nodes open links to their teammates once the activity lists the teams.
  const linkingSince = task.linkingSince ?? now;
  const needsLinks = !playsOverOverlay(lab) && !isFullMesh(attendance.nodes.length, room.choices);
  if (needsLinks && !task.isHurried && now - linkingSince < WAIT_FOR_TEAM_LINKS_MS) {
    const linkingState = { ...state, task: { ...task, linkingSince } };
    if (JSON.stringify(teams) !== JSON.stringify(activity.teams))
      return writeActivity(linkingState, { ...activity, teams });
    if (!attendance.areLinked(teams)) return transition(linkingState);
  }
  return beginRound(state, task, activity, lab, teams, random);
}

function beginRound(
  state: LeadState,
  task: StartingTask,
  activity: TeamLabActivity,
  lab: TeamLab,
  teams: TeamLabActivity['teams'],
  random: Random,
): Transition {
  const { attendance, room } = state;
  const simulated = new Set(attendance.nodes.flatMap(({ id, isSimulated }) => (isSimulated ? id : [])));
  // A group's first nodes get the lab's special roles. After the loss of such a node, they go to simulated students,
  // who never fall asleep.
  const simulatedFirst = (a: NodeId, b: NodeId) => (task.isStartOver ? +simulated.has(b) - +simulated.has(a) : 0);
  const groups = teams.map((team) => shuffled(team, random.next).toSorted(simulatedFirst));
  const isLinked: IsLinked = (a, b) => attendance.areLinked([[a, b]]);
  const round = newRound(lab, nextActivityId(state), activity.settings, groups, random.fork('secrets').next, isLinked);
  // The link rules and the wiping of the board (a new `boardEdition`) are in the same change as the groups, so they
  // apply from the first message.
  const linkRules = linksOf(lab, new RoundState(lab, round).groups(), activity.settings);
  const changes = { ...NOT_PLAYED, number: round.number, groups, secrets: round.secrets, links: linkRules };
  const others = lab.uses?.board ? wipingBoard(state) : {};
  const playing = { round: round.number, orderedStep: null, orders: [], stepClock: null };
  const numbered = { ...room, lesson: { ...room.lesson, lastNumber: round.number } };
  return writeActivity(
    { ...state, room: numbered, task: null, playing },
    { ...activity, ...changes, phase: 'play' },
    others,
  );
}

/**
 * The lab's question names a number of players, and fewer nodes are ready. So the class gets the question again, for
 * the real number. That's impossible if the lab has fixed group sizes.
 */
function askAgain(state: LeadState, { settings, size }: TeamLabActivity, lab: TeamLab): Transition {
  const ready = readyNodes(state.attendance).map(({ id }) => id);
  if (hasFixedSize(lab) || ready.length < minGroupSize(lab))
    return failure({ ...state, task: null }, 'too-few: Too few nodes are here to play.');
  const revised = labQuestion(lab, settings, state.room.choices, ready, ready.length, nextActivityId(state));
  const reason = `Only ${ready.length} of ${size} nodes are ready, so the question has changed.`;
  const question = { ...revised.question!, setup: `${reason} ${revised.question!.setup}` };
  return replaceActivity(state, { ...revised, question });
}
