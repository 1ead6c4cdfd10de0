import {
  missedAnswerOf,
  ownRoundOf,
  realRoundToExplain,
  stepsOf,
  type ExplainedRound,
} from '#src/lesson/lead/unfolding.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { PerRoomStorage } from '../per-room-storage.ts';
import type { TaughtRoom } from '../taught-room.ts';
import type { TeacherActivityView, Unfolding } from '#src/lesson/observer/activity-view.ts';

/**
 * The projector explains a lab's result one step at a time, which is called unfolding it. This file picks the round
 * (one playing of the lab) to explain, and keeps track of the current step. If the class's own round didn't end as
 * theory expects, it picks another team's round or a simulated one. A round's `story` is its space-time diagram.
 */

/** If the simulator hasn't found a round after this long, the class's own round is explained. */
const SEARCH_TIMEOUT_MS: Milliseconds = 10_000;

interface ResultPosition {
  readonly roundKey: string;
  readonly stepIndex: number;
}

/**
 * The current step of each room's result. It isn't part of the room's state, because no node needs it, and every press
 * of ‘Next’ would then send the whole result to every phone again.
 */
const STORED_POSITIONS = new PerRoomStorage<ResultPosition>('netsplit.result-steps', /* format */ 2);

/** Identifies a round. Its number isn't enough, because a restarted server counts rounds from the beginning. */
const roundKeyOf = ({ round, result }: TeacherActivityView) => `${round} ${result}`;

export class ResultPresenter {
  readonly #room: TaughtRoom;
  readonly #onChange: () => void;
  #position: ResultPosition | null = null;
  /** `explained` is null while the simulator searches for a round, and `searchDone` resolves after that. */
  #selection: {
    readonly roundKey: string;
    explained: ExplainedRound | null;
    readonly searchDone: Promise<void>;
  } | null = null;
  #unsubscribe: Cancel | undefined;

  constructor(room: TaughtRoom, onChange: () => void) {
    this.#room = room;
    this.#onChange = onChange;
  }

  start(): void {
    if (!this.#room.usesBrowserStorage) return;
    this.#position = STORED_POSITIONS.load(this.#room.code);
    this.#unsubscribe = STORED_POSITIONS.subscribe(this.#room.code, (position) => {
      this.#position = position;
      this.#onChange();
    });
  }

  stop(): void {
    this.#unsubscribe?.();
  }

  /** @param activity must show a result */
  view(activity: TeacherActivityView): Unfolding {
    const { explained } = this.#selectRound(activity);
    const round = explained ?? { source: 'simulator', team: null, result: null, story: null };
    const steps = stepsOf(round);
    const index = explained && this.#position?.roundKey === roundKeyOf(activity) ? this.#position.stepIndex : 0;
    return { round, steps, index: Math.min(index, steps.length - 1) };
  }

  /** Goes this many steps on or back, but not beyond the first or the last. */
  async move(activity: TeacherActivityView, stepOffset: number): Promise<void> {
    await this.#selectRound(activity).searchDone;
    const { steps, index } = this.view(activity);
    this.#position = {
      roundKey: roundKeyOf(activity),
      stepIndex: Math.max(0, Math.min(index + stepOffset, steps.length - 1)),
    };
    if (this.#room.usesBrowserStorage) STORED_POSITIONS.save(this.#room.code, this.#position);
    this.#onChange();
  }

  #selectRound(activity: TeacherActivityView) {
    const roundKey = roundKeyOf(activity);
    if (this.#selection?.roundKey === roundKey) return this.#selection;
    const explained = realRoundToExplain(activity);
    const search = async () => {
      const { timers } = this.#room.observer.roomConnection;
      const timeout = new Promise<null>((resolve) => timers.after(SEARCH_TIMEOUT_MS, () => resolve(null)));
      // Without the server, the simulator may not load. If it fails in any way, the class's own round is explained.
      const simulated = await Promise.race([simulatedRoundLike(activity).catch(() => null), timeout]);
      selection.explained = simulated ?? ownRoundOf(activity);
      this.#onChange();
    };
    const selection = { roundKey, explained, searchDone: explained ? Promise.resolve() : search() };
    return (this.#selection = selection);
  }
}

/** Simulates a round with the same settings that ends as theory expects. Null if none is found. */
async function simulatedRoundLike(activity: TeacherActivityView): Promise<ExplainedRound | null> {
  const { playAgain, roundToChange } = await import('../../loading/simulator.ts');
  const { name, settings, size } = activity;
  // The simulated nodes get no names, because the students didn't do what these nodes do.
  const names = Array.from({ length: size }, () => '');
  const simulated = await roundToChange(name, { settings, names, outcome: missedAnswerOf(activity), recorded: null });
  // The round is played without changes to its messages, and without a baseline to compare it with.
  const played = simulated && !simulated.hasOtherOutcome ? await playAgain(name, simulated.round)([], null) : null;
  return played?.story ? { source: 'simulator', team: null, result: played.result, story: played.story } : null;
}
