import { CATALOGUE } from '#src/course/catalogue.ts';
import { update } from '#src/lesson/lead/lead.ts';
import { type LeadEffect, type LeadEvent, type LeadState, newLead, openClassLabOf } from '#src/lesson/lead/state.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { classLabOf, teamLabOf } from '#src/room/lesson.ts';
import { messageOf } from '../../../platform/error-message.ts';
import { randomHex } from '../../../platform/random.ts';
import { retryDownload, URGENT_DOWNLOAD_RETRY_MS } from '../../loading/retry-download.ts';
import type { SimulatedSettings } from '../../simulated/settings.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { classPresence } from './class-presence.ts';
import type { LabWatch } from './lab-watch.ts';
import { conclude, recordingOf, waitForLastReports } from './round-results.ts';
import type { ClassPlay } from '#src/lesson/lab-kit/class-play.ts';
import type { BoardWatch } from '#src/lesson/observer/board-watch.ts';
import type { ClassRound } from '#src/room/activity/class-round.ts';

/**
 * Runs the lead, the pure state machine in `src/lesson/lead/`, for as long as this page leads. It feeds it events from
 * the real room, and carries out its effects. It decides nothing.
 */
export class LeadRunner {
  state: LeadState;
  /** Why the simulated students that the lead last asked for couldn't join. */
  simulatedProblem: string | null = null;
  /** Settles once it's known whether ‘What if?’ can repeat the last round. */
  whatIfCheck: Promise<unknown> = Promise.resolve();
  readonly #room: TaughtRoom;
  readonly #labWatch: LabWatch;
  readonly #liveLeader: () => NodeId | null;
  readonly #onChange: () => void;
  /** Follows the students' edits of the board. It's downloaded when a class lab first opens. */
  #boardWatch: BoardWatch | 'loading' | null = null;
  #simulateCount = 0;
  #isStopped = false;

  constructor(room: TaughtRoom, labWatch: LabWatch, liveLeader: () => NodeId | null, onChange: () => void) {
    this.#room = room;
    this.#labWatch = labWatch;
    this.#liveLeader = liveLeader;
    this.#onChange = onChange;
    const { hasProjector } = room;
    this.state = newLead({ seed: randomHex(16), catalogue: CATALOGUE, hasProjector, ...this.#readClocks() });
  }

  /** Work that is still under way comes to nothing. */
  stop(): void {
    this.#isStopped = true;
  }

  dispatch(event: LeadEvent): void {
    if (this.#isStopped) return;
    const observation = {
      ...this.#readClocks(),
      room: this.#room.observer.roomState,
      presence: classPresence(this.#room, this.#liveLeader()),
      labs: this.#labWatch.labs,
      votes: this.#labWatch.votes,
      openLab: this.#labWatch.openLab,
      board: this.#boardReports(),
    };
    const { state, effects } = update(update(this.state, { type: 'observed', observation }).state, event);
    this.state = state;
    for (const effect of effects) this.#carryOut(effect);
    // What ‘Next’ offers after a write depends on the reports of the new activity or round.
    if (effects.some(({ type }) => type === 'write')) this.dispatch({ type: 'refresh' });
    else this.#onChange();
  }

  /** If the students can't join, the lead sees by itself that nobody is joining any more. */
  simulate(changes: Partial<SimulatedSettings>): void {
    const number = ++this.#simulateCount;
    this.simulatedProblem = null;
    this.#room.simulatedStudents.set(changes).catch((error: unknown) => {
      // A later call may have sent away students who were still joining.
      if (number === this.#simulateCount) this.simulatedProblem = messageOf(error);
    });
  }

  #readClocks() {
    return { now: this.#room.observer.roomConnection.timers.now(), wallClockMs: Date.now() };
  }

  #carryOut(effect: LeadEffect): void {
    const { writer, commands } = this.#room;
    switch (effect.type) {
      case 'write':
        return writer.write(effect.change);
      case 'load':
        return void this.#labWatch
          .load(effect.lab)
          .then(() => null, messageOf)
          .then((problem) => this.dispatch({ type: 'loaded', lab: effect.lab, problem }));
      case 'order': {
        const { key, order } = effect;
        return void commands
          .sendLabOrder(order)
          .then((refusal) => key !== null && this.dispatch({ type: 'ordered', key, refusal }));
      }
      case 'simulate':
        return this.simulate({ count: effect.count });
      case 'conclude': {
        const classLab = openClassLabOf(this.state);
        return void (classLab
          ? this.#concludeClassLab(classLab.lab, classLab.activity.classRound)
          : this.#conclude(effect.round, effect.isEarly));
      }
    }
  }

  async #conclude(round: number, isEarly: boolean): Promise<void> {
    const players = teamLabOf(this.state.room.lesson)?.groups.flat() ?? [];
    // A teacher who ends a round early doesn't want to wait for any one player.
    const awaited = () => (isEarly ? [] : players.filter((id) => !this.state.attendance.absentSince.has(id)));
    await waitForLastReports(this.#room, awaited);
    const conclusion = await conclude(this.#room, this.#labWatch, round).catch(
      (error: unknown) => void reportError(error),
    );
    this.dispatch({ type: 'concluded', round, outcome: conclusion?.outcome ?? null });
    if (!conclusion?.repeatable) return;
    const { repeatable } = conclusion;
    // The class gets its result first, because extracting the round keeps this page busy for a moment.
    this.whatIfCheck = this.#room.writer
      .settled()
      .then(() => recordingOf(this.#room, repeatable))
      .then((recorded) => recorded !== null && this.dispatch({ type: 'recorded', round, recorded }))
      .catch(reportError);
  }

  async #concludeClassLab(play: ClassPlay, round: ClassRound): Promise<void> {
    const outcome = await this.#boardReports()
      ?.conclude(play, round)
      .catch((error: unknown) => void reportError(error));
    this.dispatch({ type: 'concluded', round: round.number, outcome: outcome ?? null });
  }

  #boardReports(): BoardWatch | null {
    const activity = classLabOf(this.#room.observer.roomState.lesson);
    if (activity === null) return null;
    const watch = this.#boardWatch;
    if (watch === null) void this.#loadBoardWatch();
    if (watch === null || watch === 'loading') return null;
    const [lab, round] = [this.#labWatch.labs.get(activity.lab), activity.classRound];
    if (lab?.kind === 'class' && round.wall) watch.workAhead(lab, round).catch(reportError);
    return watch;
  }

  async #loadBoardWatch(): Promise<void> {
    const { observer } = this.#room;
    this.#boardWatch = 'loading';
    const download = () => import('./start-board-watch.ts');
    const { startBoardWatch } = await retryDownload(observer.roomConnection.timers, URGENT_DOWNLOAD_RETRY_MS, download);
    this.#boardWatch = startBoardWatch(this.#room);
    this.dispatch({ type: 'refresh' });
  }
}
