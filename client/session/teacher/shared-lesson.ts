import { type Lesson, NO_LESSON } from '#src/room/lesson.ts';
import type { Observer } from './observer.ts';

/** The lesson in the room's document. The server refuses a change by somebody who hasn't seen the latest turn. */
export class SharedLesson {
  readonly #room: Pick<Observer, 'network' | 'advanceLesson'>;
  readonly #changed: () => void;
  #ordered: Promise<unknown> = Promise.resolve();
  #supplement: Promise<unknown> = Promise.resolve();
  #changes = 0;

  constructor(room: Pick<Observer, 'network' | 'advanceLesson'>, changed: () => void) {
    this.#room = room;
    this.#changed = changed;
  }

  get now(): Lesson {
    return this.#room.network.choices.lesson ?? NO_LESSON;
  }

  get isChanging(): boolean {
    return this.#changes > 0;
  }

  /**
   * Carries out what the teacher has ordered. Returns whether it did.
   *
   * @param belongs for a change that took time to prepare: whether the lesson is still the one that it was made for
   */
  update(some: Partial<Lesson>, belongs: (now: Lesson) => boolean = () => true): Promise<boolean> {
    const done = this.#supplement.then(() => belongs(this.now) && this.#send(some).then(() => true));
    this.#ordered = done.catch(() => {});
    return done;
  }

  /**
   * Adds what nobody has ordered, if it still belongs to the lesson then. It and the teacher's orders wait for each
   * other, because each would make the other's turn outdated. Returns whether it was added.
   */
  supplement(some: Partial<Lesson>, belongs: (now: Lesson) => boolean): Promise<boolean> {
    const done = this.#ordered.then(() => belongs(this.now) && this.#send(some).then(() => true));
    this.#supplement = done.catch(() => {});
    return done;
  }

  async #send(some: Partial<Lesson>): Promise<void> {
    const lesson = this.now;
    this.#changes++;
    try {
      const refusal = await this.#room.advanceLesson({ ...lesson, ...some, turn: lesson.turn + 1 });
      if (refusal) throw new Error(`${refusal.code}: ${refusal.message}`);
    } finally {
      this.#changes--;
      this.#changed();
    }
  }
}
