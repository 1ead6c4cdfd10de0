import { liveOf, teamLabOf } from '../../room/lesson.ts';
import { admitNewcomers, hasClassEnded, withObservation } from './class.ts';
import { continueLiveClass } from './live.ts';
import { onPress, withPosition } from './next-and-back.ts';
import { giveUpSlowDownload, onLabLoaded, reopenIfChanged } from './opening.ts';
import { continuePlaying, onConcluded, sendOrders, withOrderAnswer } from './playing.ts';
import { continueStarting } from './starting.ts';
import { andThen, type LeadEvent, type LeadState, type Transition, transition, write } from './state.ts';
import { continueClassRound, runningClassLabOf } from './class-play.ts';

/**
 * The lead is the pure state machine that takes a class through its lesson: labs, questions, free
 * play and plans. It runs in the one page that leads. `state.ts` has its state, its events and its effects, and
 * `next-and-back.ts` says what a press does.
 *
 * What is due is decided from the whole state, so it doesn't matter which events a reloaded page has missed.
 */
export function update(state: LeadState, event: LeadEvent): Transition {
  return andThen(handle(state, event), (next) => transition(withPosition(next)));
}

function handle(state: LeadState, event: LeadEvent): Transition {
  const lab = teamLabOf(state.room.lesson);
  switch (event.type) {
    case 'observed': {
      const observed = withObservation(state, event.observation);
      // Only a server that is short of memory takes an activity away, or one that has lost this page's writes.
      const isReplaced = observed.room.lesson.activity?.id !== state.room.lesson.activity?.id;
      return transition(isReplaced ? { ...observed, task: null, playing: null, startOvers: null } : observed);
    }
    case 'tick':
      return andThen(giveUpSlowDownload(state), onTick);
    case 'refresh':
      return transition(state);
    case 'press':
      return onPress(state, event.press);
    case 'disturbed':
      if (lab?.phase !== 'play' || lab.isDisturbed) return transition(state);
      return write(state, { activity: { ...lab, isDisturbed: true } });
    case 'loaded':
      return onLabLoaded(state, event.lab, event.problem);
    case 'ordered':
      return transition(withOrderAnswer(state, event.key, event.refusal));
    case 'concluded':
      return onConcluded(state, event.round, event.outcome);
    case 'recorded':
      if (lab?.number !== event.round || lab.phase !== 'result') return transition(state);
      return write(state, {}, { recorded: event.recorded });
  }
}

/** Only ticks advance an activity, so it changes a few times a second at most, however much the nodes report. */
function onTick(state: LeadState): Transition {
  if (state.waking !== null || hasClassEnded(state)) return transition(state);
  const checked = reopenIfChanged(state);
  // The lead only gets a reopened lab's reports with its next observation.
  if (checked.effects.length > 0) return checked;
  return andThen(andThen(continueActivity(checked.state), sendOrders), admitNewcomers);
}

function continueActivity(state: LeadState): Transition {
  const { room, openLab, task } = state;
  const [classLab, lab] = [runningClassLabOf(state), teamLabOf(room.lesson)];
  const live = liveOf(room.lesson);
  if (live) return continueLiveClass(state, live);
  if (classLab) return continueClassRound(state, classLab);
  if (task?.kind === 'starting') return continueStarting(state);
  if (task === null && lab?.phase === 'play' && openLab) return continuePlaying(state, lab, openLab);
  return transition(state);
}
