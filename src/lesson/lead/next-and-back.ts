import { groupsToGoOnWith } from '../lab-kit/director.ts';
import { type Item, planOf, titleOf, CLASS_LABS, hasRounds } from '../plan/plan.ts';
import { type TeamLabActivity, lastSlideOf, isVoted, type VotedActivity } from '../../room/activity/activity.ts';
import { isSameJson } from '../../room/audience.ts';
import { votedOf } from '../../room/lesson.ts';
import { ENGINE_WORDS } from '../../protocols/merge/words.ts';
import { enginesOf, LENS_TITLES, LENSES, LIST_ENGINES, type LiveClass } from '../../room/live/live-class.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { hasClassEnded, isAwaitingClass } from './class.ts';
import { runCommand } from './commands.ts';
import { isBroken } from './live.ts';
import { awaitedPlayers } from './playing.ts';
import {
  type PickedCommand,
  type LessonCommand,
  type Controls,
  type Guard,
  type LiveChange,
  type LessonButton,
  type ButtonKind,
  buttonOfKind,
  type LessonButtons,
  type Press,
} from './press.ts';
import { screensOf } from './screens.ts';
import { WAIT_FOR_ARRIVALS_MS } from './starting.ts';
import { type LeadState, type OpenLab, type Transition, transition, openClassLabOf, openTeamLabOf } from './state.ts';
import { runningClassLabOf } from './class-play.ts';

/**
 * What ‘Next’ and ‘Back’ do: for the bar, the clicker, the console, the second window, the phone and /learn.
 *
 * ‘Next’ takes the open activity to its end, and then opens the plan's next item. Without a plan, that's the course's
 * next lab. Opening something replaces the activity, and heals the network. After a plan's last item, it saves the lesson.
 *
 *     a lab         close the vote and show it ─► (its briefing) ─► start the round ─► (it ends by itself, or is cut short) ─► each slide of its result
 *     its round     nodes make their students' open choices ─► leave the slower groups behind ─► end it early
 *     a question    close the vote and show it ─► show the solution
 *     a class lab   the same, but each step of its round takes a press, and so does healing its wall
 *     the live class   under each lens: split the class ─► heal it ─► the next lens. None of that if students have the floor
 *     its list         under ‘Merge’, twice: split ─► heal ─► ‘Why?’ for each engine. The second round has moves to the front
 *     an example    merge its edits
 *     a puzzle      has no steps
 *
 * ‘Back’ only looks back. The projector shows the screen before, as far as the previous activity's first, while the
 * class stays where it is: a round runs on, and a vote stays open. ‘Next’ then returns, a screen at a time.
 *
 * A press is dropped if the lesson has moved since the teacher saw it. Beyond that, each button has a guard:
 *
 *     none     it can be undone, so it counts at once
 *     pause    it closes a vote or a step, so it's ignored for the first second after the lesson has moved
 *     twice    it cuts a round short or wipes something, so it takes a second press, after a pause
 *
 * The console's calls have seen no screen (`seen` is null), and no guard holds them back.
 */

/** The second half of a double press comes sooner than this, and nobody reads a screen any faster. */
export const PAUSE_MS: Milliseconds = 1_000;

/** A confirmation counts if it comes this long after the press before it. Hammering on the key never confirms. */
export const CONFIRMATION_MS = { min: 600, max: 4_000 } as const;

export function offeredButtons(state: LeadState): LessonButtons {
  // The next class mustn't be greeted with this one's result.
  if (hasClassEnded(state)) {
    const keep = button('keep class', 'Go on where it was', { do: 'keep class' }, 'none');
    return { next: NEW_CLASS, waitsFor: null, back: null, more: [keep] };
  }
  const maxBack = screensOf(state.room).length - 1;
  const screensBack = Math.min(state.room.lesson.back, maxBack);
  const lookBack = (kind: ButtonKind, label: string, screens: number) =>
    button(kind, label, { do: 'look back', screens }, 'none');
  const back = screensBack < maxBack ? lookBack('back', 'Back', screensBack + 1) : null;
  const more = moreButtons(state);
  if (screensBack > 0) {
    const label = screensBack === 1 ? 'Forward to where you were' : `Forward (${screensBack} screens to go)`;
    return { next: lookBack('forward', label, screensBack - 1), waitsFor: null, back, more };
  }
  const waitsFor = whatNextWaitsFor(state);
  if (waitsFor) return { next: hasWaitedForStragglers(state) ? STOP_GATHERING : null, waitsFor, back, more };
  return { next: nextInActivity(state) ?? nextActivity(state), waitsFor, back, more };
}

/** Most nodes are there within seconds. Whether the last ones are worth waiting for is the teacher's decision. */
function hasWaitedForStragglers(state: LeadState): boolean {
  const { task, waking, now } = state;
  const since = waking?.since ?? (task?.kind === 'starting' ? task.startedAt : now);
  return isReadyToLead(state) && now - since >= WAIT_FOR_ARRIVALS_MS;
}

/** Whether a question is open, or a lab that has loaded. */
const isReadyToLead = (state: LeadState): boolean =>
  state.room.lesson.activity?.kind === 'question' || (openTeamLabOf(state) ?? openClassLabOf(state)) !== null;

function whatNextWaitsFor(state: LeadState): LessonButtons['waitsFor'] {
  const { room, task, opening, board } = state;
  const classLab = runningClassLabOf(state);
  if (opening !== null || (votedOf(room.lesson) && !isReadyToLead(state)) || (classLab && board === null))
    return 'a download';
  if (task?.kind === 'starting') return 'the players';
  if (task?.kind === 'ending' || (classLab && !classLab.step)) return 'the round’s end';
  return isAwaitingClass(state) ? 'the class' : null;
}

/** Null at the activity's end. */
function nextInActivity(state: LeadState): LessonButton | null {
  const { activity } = state.room.lesson;
  switch (activity?.kind) {
    case 'question':
    case 'lab':
    case 'class lab':
      return nextAfterVote(state, activity);
    case 'live':
      return nextInLiveClass(activity);
    case 'exercise':
      return activity.exercise.kind === 'example' ? button('merge', 'Merge', { do: 'merge example' }) : null;
    case undefined:
      return null;
  }
}

/** It only looks at the teacher's own faults, so no student changes what the next press will do. */
function nextInLiveClass(live: LiveClass): LessonButton | null {
  const changing = (kind: ButtonKind, label: string, change: LiveChange) =>
    button(kind, label, { do: 'change live class', change });
  if (live.studentsUntil !== undefined) return null;
  if (isBroken(live)) return changing('heal', 'Heal', { do: 'heal', paused: true });
  if (!live.hasHealed && live.seats.length > 1)
    return changing('split', 'Split the class', { do: 'split', paused: false });
  if (live.lens === 'merge' && live.shares === 'list') {
    const engines = enginesOf(live);
    const why = engines[live.why === null ? 0 : LIST_ENGINES.indexOf(live.why) + 1];
    if (why) return changing('why', `Why? ${ENGINE_WORDS[why].name}`, { do: 'set', settings: { why } });
    if (!live.mayMove) return changing('round', 'Round 2', { do: 'set', settings: { mayMove: true, paused: false } });
  }
  const lens = LENSES[LENSES.indexOf(live.lens) + 1];
  return lens ? changing('lens', LENS_TITLES[lens], { do: 'set', settings: { lens, paused: false } }) : null;
}

function nextAfterVote(state: LeadState, activity: VotedActivity): LessonButton | null {
  const { room, labs, openLab } = state;
  const { phase, slide } = activity;
  switch (phase) {
    case 'ask':
      return button('answers', 'Show the answers', { do: 'show answers' });
    case 'answers': {
      if (activity.kind === 'question') return button('play', 'Show the solution', { do: 'show solution' });
      const { lab, briefedCount } = activity;
      if (!labs.get(lab)!.briefing?.[briefedCount]) return button('play', 'Play', { do: 'start round' });
      const label = briefedCount === 0 ? 'How to play' : `How to play, part ${briefedCount + 1}`;
      return button('brief', label, { do: 'brief' });
    }
    case 'play': {
      if (activity.kind === 'lab') return nextInRound(state, activity, openLab!);
      const {
        steps,
        activity: { step },
      } = runningClassLabOf(state)!;
      return button('class step', steps[step + 1]?.label ?? 'Heal', { do: 'go to step', step: step + 1 });
    }
    case 'result': {
      const slidesToGo = lastSlideOf(room.result) - slide;
      // The class sees the label, so it must give nothing away.
      const label = slidesToGo === 1 ? 'What it’s called' : 'Go on';
      // A press that was meant for the running round mustn't skip its first slide.
      const guard = slide === 0 ? 'pause' : 'none';
      return slidesToGo > 0 ? button('unfold', label, { do: 'show slide', slide: slide + 1 }, guard) : null;
    }
  }
}

/** The mildest button that gets a team lab's round on. */
function nextInRound({ unconfirmed }: LeadState, activity: TeamLabActivity, openLab: OpenLab): LessonButton {
  // Whatever the nodes report between two presses, the second confirms the first.
  const pressed = [STOP_WAITING, LEAVE_BEHIND, END_EARLY].find(({ kind }) => kind === unconfirmed?.kind);
  if (pressed) return pressed;
  if (awaitedPlayers(activity, openLab).length > 0) return STOP_WAITING;
  return groupsToGoOnWith(openLab.lab, activity, openLab.reports).length > 0 ? LEAVE_BEHIND : END_EARLY;
}

function nextActivity(state: LeadState): LessonButton | null {
  const { room, catalogue } = state;
  const { activity, planIndex } = room.lesson;
  const plan = planOf(room);
  if (activity?.kind === 'class lab' && activity.classRound.isInSeries) {
    const lab = CLASS_LABS[CLASS_LABS.indexOf(activity.lab) + 1];
    if (lab !== undefined) return button('sequel', titleOf({ lab }, catalogue), { do: 'open sequel', lab });
  }
  if (plan !== null && planIndex < plan.steps.length) {
    const label = itemLabel(plan.steps[planIndex + 1], catalogue);
    const guard = activity?.kind === 'live' ? guardOfLeaving(state) : activity ? 'pause' : 'none';
    return button('step', label, { do: 'enter item', index: planIndex + 1 }, guard);
  }
  if (activity?.kind === 'live') return button('step', 'Finish', { do: 'close' }, guardOfLeaving(state));
  if (activity === null && plan?.steps.some(hasRounds) && !state.isSaved)
    return button('save', 'Save the lesson', { do: 'save' });
  if (!isVoted(activity)) return null;
  if (activity.kind === 'question') return button('step', 'Finish', { do: 'close' });
  const course = catalogue.labs.filter(({ variantOf }) => variantOf === undefined);
  const current = catalogue.labs.find(({ name }) => name === activity.lab)?.variantOf ?? activity.lab;
  const index = course.findIndex(({ name }) => name === current);
  const nextLab = index < 0 ? undefined : course[index + 1];
  return nextLab
    ? button('step', nextLab.title, { do: 'open', item: { lab: nextLab.name } })
    : button('step', 'Finish', { do: 'close' });
}

function itemLabel(item: Item | undefined, catalogue: LeadState['catalogue']): string {
  if (item === undefined) return 'Finish';
  if ('question' in item) return 'A question';
  return 'settings' in item ? `${titleOf(item, catalogue)} (a variant)` : titleOf(item, catalogue);
}

const STOP_GATHERING = button('stop gathering', 'Go on with those who are here', { do: 'stop gathering' }, 'twice');
const STOP_WAITING = button('stop waiting', 'Go on without waiting', { do: 'choose for them' }, 'twice');
const LEAVE_BEHIND = button('leave behind', 'Go on with those who are through', { do: 'leave behind' }, 'twice');
const END_EARLY = button('end early', 'End it now', { do: 'end round' }, 'twice');
const NEW_CLASS = button('new class', 'A new class', { do: 'new class' }, 'twice');

function moreButtons(state: LeadState): LessonButton[] {
  const { room, openLab, task } = state;
  const { activity, back } = room.lesson;
  const leaving = (kind: ButtonKind, label: string, command: LessonCommand) =>
    button(kind, label, command, guardOfLeaving(state));
  const offered = [NEW_CLASS];
  if (activity === null) return offered;
  if (activity.kind === 'live') return [...offered, leaving('close', 'Close', { do: 'close' })];
  if (!isVoted(activity)) return [...offered, leaving('close', 'Take it away', { do: 'close' })];

  const { kind, phase, slide } = activity;
  const lastSlide = lastSlideOf(room.result);
  if (phase === 'answers' && isReadyToLead(state)) offered.push(leaving('ask again', 'Ask again', { do: 'ask again' }));
  if (phase === 'play' && task === null && openLab) offered.push(END_EARLY);
  if (runningClassLabOf(state)) offered.push(leaving('play again', 'Start again', { do: 'play again' }));
  if (phase === 'result' && kind !== 'question')
    offered.push(leaving('play again', 'Play it again', { do: 'play again' }));
  if (phase === 'result' && lastSlide > 0 && (slide < lastSlide || back > 0))
    offered.push(button('last slide', 'Skip to the end', { do: 'show slide', slide: lastSlide }, 'none'));
  return [...offered, leaving('close', kind === 'question' ? 'Close the question' : 'Close the lab', { do: 'close' })];
}

/** The guard of whatever replaces the open activity. */
function guardOfLeaving({ room: { lesson } }: LeadState): Guard {
  const { activity } = lesson;
  if (isVoted(activity)) return activity.phase === 'play' ? 'twice' : 'pause';
  return activity?.kind === 'live' ? 'twice' : 'none';
}

function button(kind: ButtonKind, label: string, command: LessonCommand, guard: Guard = 'pause'): LessonButton {
  return { kind, label, command, guard };
}

/** Runs the command of the button that the teacher has pressed, unless its guard holds it back. */
export function onPress(before: LeadState, { button: pressed, seen }: Press): Transition {
  const state = { ...before, problem: null };
  const { now, position, unconfirmed } = state;
  const chosen = typeof pressed === 'string' ? buttonOnOffer(state, pressed) : buttonOfPicked(state, pressed);
  // A tool of the live class names what it wants, so it means the same on any screen.
  const isTool = typeof pressed !== 'string' && pressed.do === 'change live class';
  if (chosen === null || (seen !== null && seen !== position.key && !isTool)) return transition(state);
  const { kind, command } = chosen;
  const guard = seen === null ? 'none' : chosen.guard;
  if (guard !== 'none' && now - position.since < PAUSE_MS) return transition(state);
  const isConfirmed = isSameJson(unconfirmed?.command, command) && now - unconfirmed!.pressedAt >= CONFIRMATION_MS.min;
  if (guard === 'twice' && !isConfirmed)
    return transition({ ...state, unconfirmed: { kind, command, pressedAt: now } });
  return runCommand({ ...state, unconfirmed: null }, command);
}

function buttonOnOffer(state: LeadState, kind: 'next' | ButtonKind): LessonButton | null {
  return kind === 'next' ? offeredButtons(state).next : buttonOfKind(offeredButtons(state), kind);
}

function buttonOfPicked(state: LeadState, command: PickedCommand) {
  const keepsActivity = ['set task', 'change live class', 'use plan', 'revise plan'].includes(command.do);
  return { kind: null, command, guard: keepsActivity ? 'none' : guardOfLeaving(state) };
}

const CONSEQUENCES: { readonly [Name in LessonCommand['do']]?: string } = {
  'end round': 'end the round early',
  'stop gathering': 'go on with those who are here',
  'choose for them': 'go on without waiting',
  'leave behind': 'go on without the slower teams',
  'play again': 'wipe the board on every phone',
  'new class': 'clear this class’s results',
};

function promptOf({ room }: LeadState, command: LessonCommand): string {
  const leaving = room.lesson.activity?.kind === 'live' ? 'end the live class' : 'leave without a result';
  return `Press again to ${CONSEQUENCES[command.do] ?? leaving}`;
}

export function controlsOf(state: LeadState): Controls {
  const { now, position, unconfirmed, problem, isSaved } = state;
  const isTooSoonToConfirm = unconfirmed !== null && now - unconfirmed.pressedAt < CONFIRMATION_MS.min;
  const isPausing = now - position.since < PAUSE_MS || isTooSoonToConfirm;
  const offered = offeredButtons(state);
  const confirmation = unconfirmed && {
    isForNext: unconfirmed.kind === offered.next?.kind,
    prompt: promptOf(state, unconfirmed.command),
  };
  return {
    ...offered,
    position: position.key,
    hasClassEnded: hasClassEnded(state),
    isSaved,
    isPausing,
    confirmation,
    problem,
  };
}

/** Notes when the lesson has moved, and forgets a first press that has had no second. */
export function withPosition(state: LeadState): LeadState {
  const { now, position, unconfirmed } = state;
  const key = positionOf(state);
  if (key !== position.key)
    return { ...state, position: { key, since: now }, unconfirmed: null, problem: null, isSaved: false };
  return unconfirmed && now - unconfirmed.pressedAt > CONFIRMATION_MS.max ? { ...state, unconfirmed: null } : state;
}

/** A text that changes whenever the projector shows another screen. The steps of a team lab's round are all one screen. */
function positionOf(state: LeadState): string {
  const { activity, classNumber, planIndex, back } = state.room.lesson;
  const within = isVoted(activity)
    ? [
        activity.number,
        activity.phase,
        activity.slide,
        activity.kind !== 'question' && activity.briefedCount,
        activity.kind === 'class lab' && activity.step,
      ]
    : [
        activity?.kind === 'exercise' && activity.exercise.kind,
        ...(activity?.kind === 'live'
          ? [activity.lens, isBroken(activity), activity.hasHealed, activity.mayMove, activity.why]
          : []),
      ];
  return [classNumber, planIndex, activity?.id, ...within, back, hasClassEnded(state)].join(' ');
}
