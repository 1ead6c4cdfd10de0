import type { TeacherLessonView } from '../../session/teacher/lesson/lesson-view.ts';

/** The latest thing that some buttons have asked of the lesson: whether it's still pending, and why it failed. */
export class LessonRequest {
  isPending = $state(false);
  #reply = $state.raw<{ readonly problem: string | null; readonly position: string } | null>(null);
  readonly #lesson: () => TeacherLessonView | null;

  constructor(lesson: () => TeacherLessonView | null) {
    this.#lesson = lesson;
  }

  /** A problem is only shown until the lesson moves on: a change that got no reply in time may have worked after all. */
  get problem(): string | null {
    return this.#reply?.position === this.#position ? this.#reply.problem : null;
  }

  /** @param done resolves to the problem, or to null */
  async track(done: Promise<string | null>): Promise<void> {
    this.isPending = true;
    const problem = await done;
    this.#reply = { problem, position: this.#position };
    this.isPending = false;
  }

  get #position(): string {
    const lesson = this.#lesson();
    return `${lesson?.round} ${lesson?.phase}`;
  }
}
