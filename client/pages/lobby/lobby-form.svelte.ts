import { ROOM_ENDED_TEXT, ROOM_FULL_TEXT, ROOM_LOCKED_TEXT } from '#src/node/wire/refusal-texts.ts';
import { parseRoomCode, type RoomCode } from '#src/node/vocabulary.ts';
import { site } from '../../route.ts';
import type { SimulatedSettings } from '../../session/simulated/settings.ts';
import type { Lobby } from '../../session/connection/lobby.ts';

export interface LobbyActions extends Lobby {
  /** Saves the settings, so that the teacher's page starts the simulated students when it opens. */
  addSimulatedStudents(room: RoomCode, settings: Partial<SimulatedSettings>): void;
}

/** The state of the front page's two actions: creating a room, and joining one by its code. */
export class LobbyForm {
  typedCode = $state('');
  busy = $state<'making' | 'joining' | null>(null);
  createProblem = $state<string | null>(null);
  joinProblem = $state<string | null>(null);
  readonly #actions: LobbyActions;
  readonly #navigate: (path: string) => void;

  constructor(actions: LobbyActions, navigate: (path: string) => void) {
    this.#actions = actions;
    this.#navigate = navigate;
  }

  async createRoom(simulatedSettings?: Partial<SimulatedSettings>): Promise<void> {
    if (this.busy !== null) return;
    this.busy = 'making';
    this.createProblem = null;
    const created = await this.#actions.createRoom();
    this.busy = null;
    if (!created.ok) {
      this.createProblem = created.problem;
      return;
    }
    const { code, key } = created.value;
    if (simulatedSettings) this.#actions.addSimulatedStudents(code, simulatedSettings);
    this.#navigate(site.teacher(code, key));
  }

  async join(): Promise<void> {
    if (this.busy !== null) return;
    const code = parseRoomCode(this.typedCode);
    if (code === undefined) {
      this.joinProblem =
        this.typedCode.trim() === ''
          ? 'Type the six letters and digits that your teacher shows.'
          : `“${this.typedCode.trim()}” is not a code. A code has six letters and digits, and never 0, 1, 2, 5, 8, B, I, L, O, Q, S or Z.`;
      return;
    }
    this.busy = 'joining';
    this.joinProblem = null;
    const lookup = await this.#actions.findRoom(code);
    this.busy = null;
    if (!lookup.ok) this.joinProblem = lookup.problem;
    else if (lookup.value.ended) this.joinProblem = ROOM_ENDED_TEXT;
    else if (lookup.value.locked) this.joinProblem = ROOM_LOCKED_TEXT;
    else if (lookup.value.full) this.joinProblem = ROOM_FULL_TEXT;
    else this.#navigate(site.student(code));
  }
}
