// What the teacher's page reads and calls: turns an `Observer` into snapshots, and passes the teacher's actions on to
// it.

import { site } from '../../route.ts';
import { roundWithShownNames } from '#src/room/hidden-text.ts';
import type { Hiding } from '#src/room/hiding.ts';
import type { NetworkChange } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { Refusal, Settings } from '#src/node/wire/signaling-messages.ts';
import type { ClassmateSettings } from '../simulated/settings.ts';
import type { Leads } from './leads.ts';
import type { Direction, Move } from './moves.ts';
import { openTeacherConsole } from './console-teacher.ts';
import type { Observer } from '../observer/observer.ts';
import { TaughtRoom } from './taught-room.ts';
import { fieldReport } from './field-report.ts';
import { Publisher } from '../publishing/publisher.ts';
import { FETCH_AGAIN_MS, retryDownload } from '../loading/fetch-again.ts';
import { relayPlaceOf } from '../connection/relay-place.ts';
import { type ClassSnapshot, classSnapshotOf } from '../observer/class-view.svelte.ts';
import type { LessonActions } from '#src/lesson/observer/lesson-view.ts';
import type { PlanActions } from './plan/plan-view.ts';
import type { RecordingView } from '../observer/recording.ts';
import type { SceneActions, TeacherActions, TeacherSnapshot } from './teacher-snapshot.ts';

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));

const NO_RECORDING: RecordingView = { events: 0, bytes: 0, since: null, dropped: 0, problem: null };

export class TeacherSession implements TeacherActions {
  snapshot: TeacherSnapshot;
  classSnapshot: ClassSnapshot;

  readonly lesson: LessonActions = {
    open: (name, settings) => this.#withLeads(({ lesson }) => lesson.open(name, settings)),
    endRound: () => this.#withLeads(({ lesson }) => lesson.endRound()),
    back: () => this.#withLeads(({ lesson }) => lesson.back()),
    unfold: (by) => this.#withLeads(({ lesson }) => lesson.unfold(by)),
    playCodeOf: (id) => this.#withLeads(({ lesson }) => lesson.playCodeOf(id)),
    close: () => this.#withLeads(({ lesson }) => lesson.close()),
  };

  readonly scene: SceneActions = {
    open: () => this.#withLeads(({ scene }) => scene.open()),
    setTask: (task) => this.#withLeads(({ scene }) => scene.setTask(task)),
    restart: () => this.#withLeads(({ scene }) => scene.restart()),
    showFreeBoard: () => this.#withLeads(({ scene }) => scene.showFreeBoard()),
  };

  readonly plan: PlanActions = {
    use: (plan) => this.#withLeads((leads) => leads.plan.use(plan)),
    revise: (plan) => this.#withLeads((leads) => leads.plan.revise(plan)),
    goTo: (index) => this.#withLeads((leads) => leads.goToStep(index)),
  };

  /** The objects that run labs and plans. They're loaded separately, because they bring all labs with them. */
  #leads: Leads | null = null;
  #code: RoomCode;
  #key: string;
  #room: TaughtRoom;
  #observer: Observer;
  #publisher = new Publisher(() => {
    this.snapshot = this.#takeSnapshot();
    this.classSnapshot = classSnapshotOf(this.#observer, this.snapshot);
  });

  constructor(code: RoomCode, key: string, { keepsRecords = true, hasProjector = true } = {}) {
    this.#code = code;
    this.#key = key;
    this.#room = new TaughtRoom({ code, key, keepsRecords, hasProjector, changed: () => this.#publisher.soon() });
    this.#observer = this.#room.observer;
    const first = this.#takeSnapshot();
    this.snapshot = $state.raw(first);
    this.classSnapshot = $state.raw(classSnapshotOf(this.#observer, first));
  }

  start(): void {
    this.#room.start();
    this.#publisher.start();
    openTeacherConsole(this.#room, this.#loadLeadsInTheEnd());
  }

  stop(): void {
    this.#publisher.stop();
    this.#leads?.stop();
    this.#room.stop();
  }

  /** The snapshot is new when it resolves. Otherwise the next press would be for the old position, and be dropped. */
  async move(direction: Direction, seen: Move): Promise<string | null> {
    const problem = await this.#withLeads((leads) => leads.move(direction, seen));
    this.#publisher.publishNow();
    return problem;
  }

  readonly setRoom = (settings: Settings) => this.#redrawAfter(this.#room.commands.changeRoom(settings));
  readonly classmates = (changes: Partial<ClassmateSettings>) =>
    this.#redrawAfter(this.#room.classmates.set(changes).then(() => null, messageOf));
  readonly change = (change: NetworkChange) => this.#refusalText(this.#room.commands.changeNetwork(change));
  readonly hide = (hiding: Hiding) => this.#refusalText(this.#room.commands.hide(hiding));
  readonly act = (act: NodeOrder) => this.#refusalText(this.#room.commands.act(act));
  readonly undo = () => this.#refusalText(this.#room.commands.undo());
  readonly remove = (ids: readonly NodeId[]) => this.#room.commands.remove(ids);
  readonly end = () => this.#room.commands.end();
  readonly teachUrl = () => new URL(site.teacher(this.#code, this.#key), this.snapshot.joinUrls[0]).href;
  readonly exportRecording = () => this.#observer.exportRecording();
  readonly fieldReport = () => fieldReport(this.#room.fieldNotes());
  readonly retry = () => void this.#observer.roomConnection.enter();

  /** If the server goes just after this page has loaded, the page must still get its lesson back with the server. */
  async #loadLeadsInTheEnd(): Promise<Leads> {
    await retryDownload(this.#observer.roomConnection.timers, FETCH_AGAIN_MS, () => import('./leads.ts'));
    return this.#loadLeads();
  }

  async #loadLeads(): Promise<Leads> {
    const { Leads } = await import('./leads.ts');
    if (this.#leads === null) {
      this.#leads = new Leads(this.#room, () => this.#publisher.soon());
      this.#leads.start();
    }
    this.#publisher.soon();
    return this.#leads;
  }

  #withLeads(act: (leads: Leads) => Promise<void>): Promise<string | null> {
    return this.#redrawAfter(
      this.#loadLeads()
        .then(act)
        .then(() => null, messageOf),
    );
  }

  async #refusalText(refusal: Promise<Refusal | null>): Promise<string | null> {
    return (await this.#redrawAfter(refusal))?.message ?? null;
  }

  /**
   * Redraws as soon as an action is done. Otherwise a switch would still show the old state, and the next click would
   * repeat the same change.
   */
  async #redrawAfter<Answer>(done: Promise<Answer>): Promise<Answer> {
    const answer = await done;
    this.#publisher.publishNextFrame();
    return answer;
  }

  #takeSnapshot(): TeacherSnapshot {
    const { roomConnection } = this.#observer;
    const ice = roomConnection.admission?.ice;
    const observed = this.#observer.observed();
    const { hidden } = roomConnection.roomState.choices;
    const lesson = this.#leads?.lesson.view() ?? null;
    const rounds = this.#leads?.lesson.rounds ?? [];
    return {
      phase: roomConnection.phase,
      server: roomConnection.server,
      room: roomConnection.roomInfo,
      code: this.#code,
      joinUrls: roomConnection.admission?.joinUrls ?? [new URL(site.student(this.#code), location.href).href],
      classmates: this.#room.classmates.settings,
      lesson: lesson && roundWithShownNames(hidden, lesson),
      plan: this.#leads?.planView() ?? null,
      rounds: hidden.names.length === 0 ? rounds : rounds.map((round) => roundWithShownNames(hidden, round)),
      storageProblems: this.#leads?.storageProblems() ?? [],
      ...observed,
      network: this.#observer.network,
      unlinked: this.#room.unlinked.ids,
      beliefs: this.#observer.beliefs(observed.nodes),
      canUndo: this.#room.commands.canUndo,
      withoutStun: ice !== undefined && ice.stunPort === null && ice.servers.length === 0,
      relayPlace: relayPlaceOf(ice),
      recording: this.#observer.recording?.view() ?? NO_RECORDING,
    };
  }
}
