import { type Lesson, NO_LESSON } from '#src/room/lesson/lesson.ts';
import type { Observer } from '../observer.ts';

/** The lesson in the room's state. The server refuses a change by somebody who hasn't seen the latest turn. */
export class SharedLesson {
  readonly #room: Pick<Observer, 'network' | 'advanceLesson'>;
  readonly #changed: () => void;
  #lastUpdate: Promise<unknown> = Promise.resolve();
  #lastSupplement: Promise<unknown> = Promise.resolve();
  #inFlight = 0;

  constructor(room: Pick<Observer, 'network' | 'advanceLesson'>, changed: () => void) {
    this.#room = room;
    this.#changed = changed;
  }

  get now(): Lesson {
    return this.#room.network.choices.lesson ?? NO_LESSON;
  }

  get isChanging(): boolean {
    return this.#inFlight > 0;
  }

  /**
   * Applies a change that the teacher has ordered, and returns whether it did. For a change that took time to prepare,
   * `stillApplies` says whether the lesson is still the one that it was made for.
   */
  update(changes: Partial<Lesson>, stillApplies: (now: Lesson) => boolean = () => true): Promise<boolean> {
    const done = this.#lastSupplement.then(() => stillApplies(this.now) && this.#send(changes).then(() => true));
    this.#lastUpdate = done.catch(() => {});
    return done;
  }

  /**
   * Applies a change that the page makes by itself, if `stillApplies` by then, and returns whether it did. Supplements
   * and updates wait for each other, because each would make the other's `turn` outdated.
   */
  supplement(changes: Partial<Lesson>, stillApplies: (now: Lesson) => boolean): Promise<boolean> {
    const done = this.#lastUpdate.then(() => stillApplies(this.now) && this.#send(changes).then(() => true));
    this.#lastSupplement = done.catch(() => {});
    return done;
  }

  async #send(changes: Partial<Lesson>): Promise<void> {
    const lesson = this.now;
    this.#inFlight++;
    try {
      const refusal = await this.#room.advanceLesson({ ...lesson, ...changes, turn: lesson.turn + 1 });
      if (refusal) throw new Error(`${refusal.code}: ${refusal.message}`);
    } finally {
      this.#inFlight--;
      this.#changed();
    }
  }
}
