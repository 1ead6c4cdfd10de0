import { shownScene } from '#src/room/shown-scene.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { type Direction, type Move, moves } from '../../../session/teacher/moves.ts';
import type { TeacherActions, TeacherSnapshot } from '../../../session/teacher/teacher-snapshot.ts';
import { LessonRequest } from '../lesson-request.svelte.ts';

/** An impatient click mustn't spoil a round, so ending one early takes a second click within this time. */
export const CONFIRM_WITHIN_MS: Milliseconds = 3_000;

/** A click that was meant for a running round mustn't skip the result that has appeared just before it. */
export const RESULT_STAYS_MS: Milliseconds = 800;

/** Turns presses of ‘Next’ and ‘Back’, by a key or a button, into the moves that the page has shown. */
export class Clicker {
  readonly #moves = $derived.by(() => moves(this.#snapshot()));
  readonly next = $derived(this.#moves.next);
  readonly back = $derived(this.#moves.back);
  /** ‘Next’ would end a running round. */
  readonly isRunning = $derived(this.next?.kind === 'end early');
  /** ‘Next’ has been pressed once in a running round. */
  isConfirming = $state(false);
  readonly isOutOfReach = $derived.by(() => this.next?.needsServer === true && this.#snapshot().server !== 'connected');
  readonly #isInRound = $derived(this.isRunning || this.next?.kind === 'stop waiting');
  #wasInRound = $state(false);
  readonly #isMoving = $derived.by(
    () => this.request.isPending || this.#snapshot().plan?.isBusy === true || (this.#wasInRound && !this.#isInRound),
  );
  /** ‘Next’ is ignored for now. */
  readonly isBusy = $derived(this.#isMoving || this.#moves.awaitsResult);
  /** Other buttons that move the class use it, too, so only the latest problem is shown. */
  readonly request = new LessonRequest(() => {
    const { lesson, plan, network } = this.#snapshot();
    const scene = shownScene(network.choices);
    return [lesson?.round, lesson?.phase, plan?.at, scene?.edition, scene?.step];
  });
  readonly #actions: () => TeacherActions;
  readonly #snapshot: () => TeacherSnapshot;
  readonly #beforeMove: () => void;

  constructor(actions: () => TeacherActions, snapshot: () => TeacherSnapshot, beforeMove: () => void) {
    this.#actions = actions;
    this.#snapshot = snapshot;
    this.#beforeMove = beforeMove;
  }

  /** Why the last move has failed. */
  get problem(): string | null {
    return this.request.problem;
  }

  /** Call it while a component is being set up, because it has effects. */
  start(): void {
    $effect(() => {
      if (!this.isConfirming) return;
      const timer = setTimeout(() => (this.isConfirming = false), this.isRunning ? CONFIRM_WITHIN_MS : 0);
      return () => clearTimeout(timer);
    });
    $effect(() => {
      if (this.#isInRound) {
        this.#wasInRound = true;
        return;
      }
      const timer = setTimeout(() => (this.#wasInRound = false), RESULT_STAYS_MS);
      return () => clearTimeout(timer);
    });
  }

  press(direction: Direction): void {
    const move = direction === 'next' ? this.#confirmedNext() : this.#isMoving ? null : this.back;
    if (move !== null) this.#track(this.#actions().move(direction, move));
  }

  /** Goes to the last step of a result. */
  skipToEnd(): void {
    this.#track(this.#actions().lesson.unfold(Infinity));
  }

  #confirmedNext(): Move | null {
    if (this.isBusy || this.isOutOfReach) return null;
    this.isConfirming = this.isRunning && !this.isConfirming;
    return this.isConfirming ? null : this.next;
  }

  #track(done: Promise<string | null>): void {
    this.#beforeMove();
    void this.request.track(done);
  }
}
