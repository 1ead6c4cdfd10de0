import { ROOM_ENDED_TEXT, ROOM_FULL_TEXT, ROOM_LOCKED_TEXT } from '#src/node/wire/refusal-texts.ts';
import { parseRoomCode, type RoomCode } from '#src/node/vocabulary.ts';
import { site } from '../../route.ts';
import type { ClassmateSettings } from '../../session/simulated/settings.ts';
import type { Lobby } from '../../session/connection/lobby.ts';

export interface LobbyActions extends Lobby {
  bringClassmates(room: RoomCode, settings: Partial<ClassmateSettings>): void;
}

export class LobbyForm {
  /** The room code, as it was typed. */
  typed = $state('');
  busy = $state<'making' | 'joining' | null>(null);
  makeProblem = $state<string | null>(null);
  joinProblem = $state<string | null>(null);
  readonly #actions: LobbyActions;
  readonly #navigate: (path: string) => void;

  constructor(actions: LobbyActions, navigate: (path: string) => void) {
    this.#actions = actions;
    this.#navigate = navigate;
  }

  async createRoom(classmates?: Partial<ClassmateSettings>): Promise<void> {
    if (this.busy !== null) return;
    this.busy = 'making';
    this.makeProblem = null;
    const created = await this.#actions.createRoom();
    this.busy = null;
    if (!created.ok) {
      this.makeProblem = created.problem;
      return;
    }
    const { code, key } = created.value;
    if (classmates) this.#actions.bringClassmates(code, classmates);
    this.#navigate(site.teacher(code, key));
  }

  async join(): Promise<void> {
    if (this.busy !== null) return;
    const code = parseRoomCode(this.typed);
    if (code === undefined) {
      this.joinProblem =
        this.typed.trim() === ''
          ? 'Type the six letters and digits that your teacher shows.'
          : `“${this.typed.trim()}” is not a code. A code has six letters and digits, and never 0, 1, 2, 5, 8, B, I, L, O, Q, S or Z.`;
      return;
    }
    this.busy = 'joining';
    this.joinProblem = null;
    const found = await this.#actions.findRoom(code);
    this.busy = null;
    if (!found.ok) this.joinProblem = found.problem;
    else if (found.value.ended) this.joinProblem = ROOM_ENDED_TEXT;
    else if (found.value.locked) this.joinProblem = ROOM_LOCKED_TEXT;
    else if (found.value.full) this.joinProblem = ROOM_FULL_TEXT;
    else this.#navigate(site.student(code));
  }
}
