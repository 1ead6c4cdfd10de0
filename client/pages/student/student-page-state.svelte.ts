// The local state of a student's page, and its keyboard shortcuts.

import type { StudentActions, StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
import { shortcut } from '../../ui/dom/shortcut.ts';

export class StudentPageState {
  helpOpen = $state(false);
  /** Whether the student wants to see the state of all nodes. It only has an effect if the teacher allows that. */
  showsWholeClass = $state(false);
  readonly #actions: () => StudentActions;
  readonly #snapshot: () => StudentSnapshot;

  constructor(actions: () => StudentActions, snapshot: () => StudentSnapshot) {
    this.#actions = actions;
    this.#snapshot = snapshot;
  }

  get plugged(): boolean {
    return this.#snapshot().self.plugged;
  }

  /** A plug that is out can always be put back. */
  get offersPlug(): boolean {
    return !this.plugged || this.#snapshot().activity?.offersPlug !== false;
  }

  /** Takes the node off the network, or puts it back. It does nothing while somebody else has unplugged the node. */
  togglePlug(): void {
    if (this.#snapshot().imposedFaults.unplugged || !this.offersPlug) return;
    if (this.plugged) this.#actions().unplug();
    else this.#actions().plug();
  }

  onKeydown(event: KeyboardEvent): void {
    const isInRoom = this.#snapshot().phase.status === 'inside';
    if (!isInRoom) return;
    const key = shortcut(event);
    if (key === 'p') this.togglePlug();
    else if (key === '?') this.helpOpen = true;
    else return;
    event.preventDefault();
  }
}
