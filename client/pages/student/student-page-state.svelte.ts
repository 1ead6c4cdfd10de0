// The local state of a student's page, such as the part that is shown, and its keyboard shortcuts.

import type { StudentActions, StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
import { shortcut } from '../../ui/dom/shortcut.ts';

/**
 * The parts of the page. A phone shows one at a time, and a larger screen all three. A fourth part, 'lab', has what the
 * class does together (a lab, an exercise or a service), and replaces the three on any screen.
 */
export const PAGE_PARTS = [
  { part: 'me', label: 'Me' },
  { part: 'mesh', label: 'Mesh' },
  { part: 'say', label: 'Say' },
] as const;
export type PagePart = (typeof PAGE_PARTS)[number]['part'] | 'lab';

/** In characters. */
export const MAX_BROADCAST_LENGTH = 280;

export class StudentPageState {
  part = $state<PagePart>('me');
  helpOpen = $state(false);
  /** Whether the student wants to see the state of all nodes. It only has an effect if the teacher allows that. */
  showsWholeClass = $state(false);
  /** The text of the next broadcast. */
  draft = $state('');
  readonly #actions: () => StudentActions;
  readonly #snapshot: () => StudentSnapshot;

  constructor(actions: () => StudentActions, snapshot: () => StudentSnapshot) {
    this.#actions = actions;
    this.#snapshot = snapshot;
  }

  get plugged(): boolean {
    return this.#snapshot().self.plugged;
  }

  /** Takes the node off the network, or puts it back. It does nothing while somebody else has unplugged the node. */
  togglePlug(): void {
    if (this.#snapshot().imposedFaults.unplugged) return;
    if (this.plugged) this.#actions().unplug();
    else this.#actions().plug();
  }

  /** Switches between the parts 'lab' and 'me', if the class is doing something together. */
  toggleLab(): void {
    const { activity, live, exercise, watching: service } = this.#snapshot();
    if (!(activity ?? live ?? exercise ?? service)) return;
    this.part = this.part === 'lab' ? 'me' : 'lab';
  }

  send(): void {
    const text = this.draft.trim();
    if (text === '') return;
    this.#actions().broadcast(text);
    this.draft = '';
  }

  onKeydown(event: KeyboardEvent): void {
    const isInRoom = this.#snapshot().phase.status === 'inside';
    if (!isInRoom) return;
    const key = shortcut(event);
    if (key === 'p') this.togglePlug();
    else if (key === 'l') this.toggleLab();
    else if (key === '?') this.helpOpen = true;
    else return;
    event.preventDefault();
  }
}
