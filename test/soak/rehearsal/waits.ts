import { finishedGroups, advanceScript } from '#src/lesson/lab-kit/director.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import type { TeamLabActivity } from '#src/room/activity/activity.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { inSeconds } from './report.ts';

/** A class notices a longer wait, and begins to talk. */
export const MAX_WAIT_MS: Milliseconds = 10_000;

/** The class is held up by people who aren't there. */
export interface Wait {
  /** Such as 'The question'. */
  readonly what: string;
  /** Such as 'Otter (asleep)'. */
  readonly whom: readonly string[];
}

/** A late report from somebody else interrupts a wait for a moment. A shorter gap than this doesn't end it. */
const MAX_GAP_MS: Milliseconds = 2_000;

interface RunningWait {
  readonly what: string;
  readonly since: Milliseconds;
  lastSeenAt: Milliseconds;
  /** How long it has waited for each. */
  readonly shares: Map<string, Milliseconds>;
}

/** Times one wait after the other. A wait lasts for as long as the same thing waits, whoever it's waiting for. */
export class WaitTimer {
  #current: RunningWait | null = null;

  /**
   * @param wait null if nothing waits now
   * @returns a sentence if this ends a wait that was too long
   */
  see(wait: Wait | null, now: Milliseconds): string | null {
    if (wait === null) return this.#current && now - this.#current.lastSeenAt > MAX_GAP_MS ? this.end() : null;
    const sentence = this.#current?.what === wait.what ? null : this.end();
    const current = (this.#current ??= { what: wait.what, since: now, lastSeenAt: now, shares: new Map() });
    for (const name of wait.whom) current.shares.set(name, (current.shares.get(name) ?? 0) + now - current.lastSeenAt);
    current.lastSeenAt = now;
    return sentence;
  }

  /** @returns a sentence if the wait was too long */
  end(): string | null {
    const ended = this.#current;
    this.#current = null;
    if (ended === null || ended.lastSeenAt - ended.since <= MAX_WAIT_MS) return null;
    const shares = [...ended.shares].sort(([, a], [, b]) => b - a).map(([name, ms]) => `${inSeconds(ms)} for ${name}`);
    return `${ended.what} waited ${inSeconds(ended.lastSeenAt - ended.since)}: ${shares.join(', ')}.`;
  }
}

function roundStateOf(lab: TeamLab, activity: TeamLabActivity, events: readonly TraceEvent[]): RoundState {
  const state = new RoundState(lab, activity);
  for (const event of events) state.add(event);
  return state;
}

/**
 * Which of the `absent` hold up a round. A player who sleeps while the others are busy, or whose team has finished, holds up nobody.
 *
 * @param isQuiet nobody has reported anything since the last look
 */
export function awaitedInRound(
  lab: TeamLab,
  activity: TeamLabActivity,
  events: readonly TraceEvent[],
  absent: readonly NodeId[],
  isQuiet: boolean,
): readonly NodeId[] {
  const state = roundStateOf(lab, activity, events);
  const finished = finishedGroups(lab, activity, state);
  const done = new Set([...state.gone, ...finished.flat().map(({ id }) => id)]);
  const players = absent.filter((id) => activity.groups.flat().includes(id) && !done.has(id));
  if (players.length === 0) return [];

  const choosers = state.openChoices.map(({ id }) => id);
  if (choosers.length > 0 && choosers.every((id) => players.includes(id))) return [...new Set(choosers)];

  const goesOn = () => {
    const { isOver, progress } = advanceScript(lab, activity.settings, activity, state);
    return isOver || progress.step > activity.step;
  };
  if (goesOn()) return [];
  for (const id of players) state.leave(id);
  // Those who wait for a sleeper's message haven't finished either. They only show it by having nothing to report.
  return goesOn() || (isQuiet && choosers.length === 0) ? players : [];
}
