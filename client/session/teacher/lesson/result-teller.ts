import { missedAnswerOf, ownRoundOf, realRoundToTell, stepsOf, type ToldRound } from '#src/lesson/lead/unfolding.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { RoomRecord } from '../room-record.ts';
import type { TaughtRoom } from '../taught-room.ts';
import type { TeacherLessonView, Unfolding } from '#src/lesson/observer/lesson-view.ts';

/** If the simulator hasn't found a round by then, the class's own round is told. */
const SEARCH_LIMIT_MS: Milliseconds = 10_000;

interface Position {
  readonly round: string;
  readonly index: number;
}

/**
 * How far the result has unfolded. That's no part of the room's state, because no node needs it, and every press of the
 * clicker would send the whole result to every phone again.
 */
const POSITIONS = new RoomRecord<Position>('netsplit.result-steps', 1);

/** A server that starts afresh counts its rounds from the beginning, so the number alone isn't enough. */
const keyOf = ({ round, result }: TeacherLessonView) => `${round} ${result}`;

/** Goes through the steps of a result, which `src/lesson/lead/unfolding.ts` describes. */
export class ResultTeller {
  readonly #room: TaughtRoom;
  readonly #changed: () => void;
  #position: Position | null = null;
  /** `told` is null while the simulator looks for a round to tell. */
  #telling: { readonly round: string; told: ToldRound | null; readonly found: Promise<void> } | null = null;
  #stopFollowing: Cancel | undefined;

  constructor(room: TaughtRoom, changed: () => void) {
    this.#room = room;
    this.#changed = changed;
  }

  start(): void {
    if (!this.#room.keepsRecords) return;
    this.#position = POSITIONS.load(this.#room.code);
    this.#stopFollowing = POSITIONS.follow(this.#room.code, (position) => {
      this.#position = position;
      this.#changed();
    });
  }

  stop(): void {
    this.#stopFollowing?.();
  }

  /** @param lesson must show a result */
  view(lesson: TeacherLessonView): Unfolding {
    const { told } = this.#tellingOf(lesson);
    const round = told ?? { source: 'simulator', team: null, result: null, story: null };
    const steps = stepsOf(round);
    const index = told && this.#position?.round === keyOf(lesson) ? this.#position.index : 0;
    return { told: round, steps, index: Math.min(index, steps.length - 1) };
  }

  /** Goes this many steps on or back, but not beyond the first or the last. */
  async move(lesson: TeacherLessonView, by: number): Promise<void> {
    await this.#tellingOf(lesson).found;
    const { steps, index } = this.view(lesson);
    this.#position = { round: keyOf(lesson), index: Math.max(0, Math.min(index + by, steps.length - 1)) };
    if (this.#room.keepsRecords) POSITIONS.save(this.#room.code, this.#position);
    this.#changed();
  }

  #tellingOf(lesson: TeacherLessonView) {
    const round = keyOf(lesson);
    if (this.#telling?.round === round) return this.#telling;
    const told = realRoundToTell(lesson);
    const search = async () => {
      const { timers } = this.#room.observer.roomConnection;
      const tooLate = new Promise<null>((resolve) => timers.after(SEARCH_LIMIT_MS, () => resolve(null)));
      // Without the server, the simulator may not load. If it fails in any way, the class's own round is told.
      const simulated = await Promise.race([simulatedRoundLike(lesson).catch(() => null), tooLate]);
      telling.told = simulated ?? ownRoundOf(lesson);
      this.#changed();
    };
    const telling = { round, told, found: told ? Promise.resolve() : search() };
    return (this.#telling = telling);
  }
}

/** A round with the same settings that shows the answer that the class has missed. Null if none is found. */
async function simulatedRoundLike(lesson: TeacherLessonView): Promise<ToldRound | null> {
  const { playAgain, roundToChange } = await import('../../loading/simulator.ts');
  const { name, settings, size } = lesson;
  // Its nodes don't get the students' names, because the students didn't do what they do.
  const names = Array.from({ length: size }, () => '');
  const found = await roundToChange(name, { settings, names, outcome: missedAnswerOf(lesson), recorded: null });
  const played = found && !found.hasOtherOutcome ? await playAgain(name, found.round)([], null) : null;
  return played?.story ? { source: 'simulator', team: null, result: played.result, story: played.story } : null;
}
