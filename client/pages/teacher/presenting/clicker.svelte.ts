import { shownScene } from '#src/room/shown-scene.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { type MoveDirection, type Move, moves } from '../../../session/teacher/moves.ts';
import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
import { ActivityRequest } from '../activity-request.svelte.ts';

/** An impatient click mustn't spoil a lab's round, so ending one early takes a second click within this time. */
export const CONFIRM_WITHIN_MS: Milliseconds = 3_000;

/**
 * ‘Next’ and ‘Back’ are ignored for this long after a round has ended, so that a click that was meant for the running
 * round doesn't skip its result.
 */
export const RESULT_GUARD_MS: Milliseconds = 800;

/**
 * Handles ‘Next’ and ‘Back’, from a presentation clicker's keys or from the buttons. A move is what one of them does
 * now, such as starting a round, and `moves()` decides it. This class sends the move that the page has displayed, and
 * ignores presses that come too soon.
 */
export class Clicker {
  readonly #moves = $derived.by(() => moves(this.#snapshot()));
  readonly nextMove = $derived(this.#moves.next);
  readonly backMove = $derived(this.#moves.back);
  readonly wouldEndRound = $derived(this.nextMove?.kind === 'end early');
  /** ‘Next’ has been pressed once in a running round, and a second press would end the round. */
  isConfirming = $state(false);
  /** The next move needs the server, which can't be reached. */
  readonly lacksServer = $derived.by(
    () => this.nextMove?.needsServer === true && this.#snapshot().server !== 'connected',
  );
  /** A round is running. With `stop waiting`, ‘Next’ would make the nodes choose for students who are late. */
  readonly #isInRound = $derived(this.wouldEndRound || this.nextMove?.kind === 'stop waiting');
  /** Stays true for `RESULT_GUARD_MS` after a round has ended. */
  #wasInRound = $state(false);
  /** A move is still under way, or a round has only just ended. */
  readonly #mustWait = $derived.by(
    () => this.request.isPending || this.#snapshot().plan?.isBusy === true || (this.#wasInRound && !this.#isInRound),
  );
  /** ‘Next’ is ignored for now. */
  readonly isBusy = $derived(this.#mustWait || this.#moves.awaitsResult);
  /**
   * The request for the latest move. Other buttons that move the lesson on share it, so only the latest problem is
   * shown, and only until the lab, the lesson plan or the guided exercise on the board (the scene) moves on.
   */
  readonly request = new ActivityRequest(() => {
    const { activity, plan, roomState } = this.#snapshot();
    const scene = shownScene(roomState.choices);
    return [activity?.round, activity?.phase, plan?.itemIndex, scene?.edition, scene?.step];
  });
  readonly #actions: () => TeacherActions;
  readonly #snapshot: () => TeacherSnapshot;
  readonly #beforeMove: () => void;

  constructor(actions: () => TeacherActions, snapshot: () => TeacherSnapshot, beforeMove: () => void) {
    this.#actions = actions;
    this.#snapshot = snapshot;
    this.#beforeMove = beforeMove;
  }

  get problem(): string | null {
    return this.request.problem;
  }

  /** Must be called while a component is being set up, because it creates Svelte effects. */
  start(): void {
    $effect(() => {
      if (!this.isConfirming) return;
      const timer = setTimeout(() => (this.isConfirming = false), this.wouldEndRound ? CONFIRM_WITHIN_MS : 0);
      return () => clearTimeout(timer);
    });
    $effect(() => {
      if (this.#isInRound) {
        this.#wasInRound = true;
        return;
      }
      const timer = setTimeout(() => (this.#wasInRound = false), RESULT_GUARD_MS);
      return () => clearTimeout(timer);
    });
  }

  press(direction: MoveDirection): void {
    const move = direction === 'next' ? this.#confirmedNext() : this.#mustWait ? null : this.backMove;
    if (move !== null) this.#trackMove(this.#actions().move(direction, move));
  }

  /** A lab's result is revealed step by step. This goes to its last step. */
  skipToEnd(): void {
    this.#trackMove(this.#actions().activity.unfold(Infinity));
  }

  /** The next move, or null if this press is ignored or only asks for confirmation. */
  #confirmedNext(): Move | null {
    if (this.isBusy || this.lacksServer) return null;
    this.isConfirming = this.wouldEndRound && !this.isConfirming;
    return this.isConfirming ? null : this.nextMove;
  }

  #trackMove(problem: Promise<string | null>): void {
    this.#beforeMove();
    void this.request.track(problem);
  }
}
