import { isSecondWindow } from '#client/pages/teacher/presenting/presenter.svelte.ts';
import { TeacherPageState } from '#client/pages/teacher/teacher-page-state.svelte.ts';
import type { TeacherConsole } from '#client/session/teacher/console-teacher.ts';
import { TeacherSession } from '#client/session/teacher/teacher.svelte.ts';
import { boardsOf } from '#src/lesson/observer/class-boards.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';

/** What a teacher's page runs below its components. */
export class TeacherPage {
  readonly session: TeacherSession;
  readonly pageState: TeacherPageState;
  readonly netsplit: TeacherConsole;

  constructor(code: RoomCode, key: string) {
    this.session = new TeacherSession(code, key, { offersToLead: !isSecondWindow() });
    this.pageState = new TeacherPageState(
      () => this.session,
      () => this.session.snapshot,
    );
    $effect.root(() => this.pageState.start());
    this.session.start();
    this.netsplit = window.netsplit as unknown as TeacherConsole;
  }

  /** What its views of the shared board are drawn from. */
  get boards() {
    return boardsOf(this.session.classSnapshot.traceIndex);
  }

  pressKey(key: string): void {
    this.pageState.onKeydown({ key, preventDefault() {} } as KeyboardEvent);
  }
}
