import { CATALOGUE } from '#src/course/catalogue.ts';
import { update } from '#src/lesson/lead/lead.ts';
import { type BoardReports, type LeadEffect, type LeadEvent, type LeadState, newLead } from '#src/lesson/lead/state.ts';
import type { SceneWatch } from '#src/lesson/observer/scene-watch.ts';
import { labOf } from '#src/room/lesson.ts';
import { randomHex } from '../../../platform/random.ts';
import { retryDownload, URGENT_DOWNLOAD_RETRY_MS } from '../../loading/retry-download.ts';
import type { SimulatedSettings } from '../../simulated/settings.ts';
import { THINGS } from '../../simulated/words.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { classPresence } from './class-presence.ts';
import type { LabWatch } from './lab-watch.ts';
import { conclude, findExample, recordingOf, waitForLastReports } from './round-results.ts';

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
  readonly #onChange: () => void;
  /** Follows the students' edits of the board. It's downloaded when a scene first opens. */
  #sceneWatch: SceneWatch | 'loading' | null = null;
  #simulateCount = 0;
  #isStopped = false;

  constructor(room: TaughtRoom, labWatch: LabWatch, onChange: () => void) {
    this.#room = room;
    this.#labWatch = labWatch;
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
      presence: classPresence(this.#room),
      labs: this.#labWatch.labs,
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
    const { writer, commands, observer } = this.#room;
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
      case 'conclude':
        return void this.#conclude(effect.round, effect.isEarly);
      case 'find example':
        return void findExample(this.#room, labOf(observer.roomState.lesson)!, effect.outcome).then((example) =>
          this.dispatch({ type: 'example found', round: effect.round, example }),
        );
      case 'judge':
        return void (this.#sceneWatch as SceneWatch)
          .judge(effect.scene, effect.act)
          .catch((error: unknown) => void reportError(error))
          .then((outcomes) =>
            this.dispatch({ type: 'judged', activityId: effect.activityId, outcomes: outcomes ?? null }),
          );
    }
  }

  async #conclude(round: number, isEarly: boolean): Promise<void> {
    const players = labOf(this.state.room.lesson)?.groups.flat() ?? [];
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

  #boardReports(): BoardReports | null {
    const { activity } = this.#room.observer.roomState.lesson;
    if (activity?.kind !== 'scene') return null;
    const watch = this.#sceneWatch;
    if (watch === null) void this.#loadSceneWatch();
    if (watch === null || watch === 'loading') return null;
    // From the first split on, the CRDT libraries will be needed.
    if (activity.step > 0) void watch.loadLibraries();
    return {
      sceneClassOf: (scene) => watch.sceneClassOf(scene),
      haveMerged: (scene, dueAgoMs) => watch.haveMerged(scene, dueAgoMs),
      hasAllEdits: (scene, dueAgoMs) => watch.hasAllEdits(scene, dueAgoMs),
      hasLoneEdits: (scene) => watch.hasLoneEdits(scene),
      // Simulated students that are `alive` write by themselves.
      editsFor: (scene, id, promptNumber) =>
        this.#room.simulatedSettings.alive ? [] : watch.editsFor(scene, id, THINGS[promptNumber % THINGS.length]!),
    };
  }

  async #loadSceneWatch(): Promise<void> {
    const { observer } = this.#room;
    this.#sceneWatch = 'loading';
    const download = () => import('./start-scene-watch.ts');
    const { startSceneWatch } = await retryDownload(observer.roomConnection.timers, URGENT_DOWNLOAD_RETRY_MS, download);
    this.#sceneWatch = startSceneWatch(observer);
    this.dispatch({ type: 'refresh' });
  }
}

const messageOf = (error: unknown): string => (error instanceof Error ? error.message : String(error));
