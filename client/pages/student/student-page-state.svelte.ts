// What a student's page keeps for itself: the part that is shown, the draft of a message, and its keyboard shortcuts.

import type { StudentActions, StudentSnapshot } from '../../session/student/snapshot/student-snapshot.ts';
import { shortcut } from '../../ui/dom/shortcut.ts';

/** A phone shows one part at a time. Larger screens show what the class does together, or everything else. */
export const PARTS = [
  { part: 'me', label: 'Me' },
  { part: 'mesh', label: 'Mesh' },
  { part: 'say', label: 'Say' },
] as const;
export type PagePart = (typeof PARTS)[number]['part'] | 'lab';

/** In characters. */
export const MAX_SAY_LENGTH = 280;

export class StudentPageState {
  part = $state<PagePart>('me');
  helpOpen = $state(false);
  /** Shows the whole class, if the teacher allows it. */
  showsWholeClass = $state(false);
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

  togglePlug(): void {
    if (this.#snapshot().imposedFaults.unplugged) return;
    if (this.plugged) this.#actions().unplug();
    else this.#actions().plug();
  }

  toggleLab(): void {
    const { lesson, exercise, watching } = this.#snapshot();
    if (!(lesson ?? exercise ?? watching)) return;
    this.part = this.part === 'lab' ? 'me' : 'lab';
  }

  say(): void {
    const text = this.draft.trim();
    if (text === '') return;
    this.#actions().broadcast(text);
    this.draft = '';
  }

  onKeydown(event: KeyboardEvent): void {
    if (this.#snapshot().phase.at !== 'inside') return;
    const key = shortcut(event);
    if (key === 'p') this.togglePlug();
    else if (key === 'l') this.toggleLab();
    else if (key === '?') this.helpOpen = true;
    else return;
    event.preventDefault();
  }
}
