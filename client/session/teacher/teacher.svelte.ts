// What the teacher's page reads and calls. It turns a `TaughtRoom` into reactive snapshots, and passes the teacher's
// actions on to that room or to its `Leads`, which run the activity (a lab or a question), the scene (a guided exercise
// on the class's shared document) and the lesson's plan. `teacher-snapshot.ts` describes each field and action.

import { site } from '../../route.ts';
import { roundWithShownNames } from '#src/room/hidden-text.ts';
import type { HiddenChange } from '#src/room/hiding.ts';
import type { RoomChange } from '#src/room/room-state.ts';
import type { NodeOrder } from '#src/node/network/node-condition.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { Refusal, SettingsUpdate } from '#src/node/wire/signaling-messages.ts';
import type { SimulatedSettings } from '../simulated/settings.ts';
import type { Leads } from './leads.ts';
import type { MoveDirection, Move } from './moves.ts';
import { openTeacherConsole } from './console-teacher.ts';
import type { Observer } from '../observer/observer.ts';
import { TaughtRoom } from './taught-room.ts';
import { fieldReport } from './field-report.ts';
import { Publisher } from '../publishing/publisher.ts';
import { DOWNLOAD_RETRY_MS, retryDownload } from '../loading/retry-download.ts';
import { relayPlaceOf } from '../connection/relay-place.ts';
import { type ClassSnapshot, classSnapshotOf } from '../observer/class-view.svelte.ts';
import type { ActivityActions } from '#src/lesson/observer/activity-view.ts';
import type { PlanActions } from './plan/plan-view.ts';
import type { RecordingView } from '../observer/recording.ts';
import type { SceneActions, TeacherActions, TeacherSnapshot } from './teacher-snapshot.ts';

const messageOf = (error: unknown) => (error instanceof Error ? error.message : String(error));

const NO_RECORDING: RecordingView = { events: 0, bytes: 0, since: null, dropped: 0, problem: null };

export class TeacherSession implements TeacherActions {
  snapshot: TeacherSnapshot;
  /** The nodes, links and trace events, for the views that draw the class. */
  classSnapshot: ClassSnapshot;

  readonly activity: ActivityActions = {
    open: (name, settings) => this.#withLeads(({ activity }) => activity.open(name, settings)),
    endRound: () => this.#withLeads(({ activity }) => activity.endRound()),
    back: () => this.#withLeads(({ activity }) => activity.back()),
    // Goes on or back among the steps in which a result is explained.
    unfold: (stepOffset) => this.#withLeads(({ activity }) => activity.unfold(stepOffset)),
    playCodeOf: (id) => this.#withLeads(({ activity }) => activity.playCodeOf(id)),
    close: () => this.#withLeads(({ activity }) => activity.close()),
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
    goTo: (index) => this.#withLeads((leads) => leads.goToItem(index)),
  };

  /** The leads are downloaded separately, because they bring all labs with them. */
  #leads: Leads | null = null;
  #code: RoomCode;
  #teacherKey: string;
  #room: TaughtRoom;
  #observer: Observer;
  /** Throttles redraws, and takes new snapshots for each one. */
  #publisher = new Publisher(() => {
    this.snapshot = this.#takeSnapshot();
    this.classSnapshot = classSnapshotOf(this.#observer, this.snapshot);
  });

  constructor(code: RoomCode, key: string, { usesBrowserStorage = true, hasProjector = true } = {}) {
    this.#code = code;
    this.#teacherKey = key;
    this.#room = new TaughtRoom({
      code,
      key,
      usesBrowserStorage,
      hasProjector,
      onChange: () => this.#publisher.publishSoon(),
    });
    this.#observer = this.#room.observer;
    const firstSnapshot = this.#takeSnapshot();
    this.snapshot = $state.raw(firstSnapshot);
    this.classSnapshot = $state.raw(classSnapshotOf(this.#observer, firstSnapshot));
  }

  start(): void {
    this.#room.start();
    this.#publisher.start();
    openTeacherConsole(this.#room, this.#loadLeadsWithRetry());
  }

  stop(): void {
    this.#publisher.stop();
    this.#leads?.stop();
    this.#room.stop();
  }

  /**
   * Carries out a press of ‘Next’ or ‘Back’. It publishes a new snapshot before it resolves, or the button would still
   * stand for the old move, and the next press would be ignored.
   */
  async move(direction: MoveDirection, offered: Move): Promise<string | null> {
    const problem = await this.#withLeads((leads) => leads.move(direction, offered));
    this.#publisher.publishNow();
    return problem;
  }

  readonly changeSettings = (settings: SettingsUpdate) =>
    this.#redrawAfter(this.#room.commands.changeSettings(settings));
  readonly setSimulated = (changes: Partial<SimulatedSettings>) =>
    this.#redrawAfter(this.#room.simulatedStudents.set(changes).then(() => null, messageOf));
  readonly change = (change: RoomChange) => this.#refusalText(this.#room.commands.changeRoom(change));
  readonly changeHidden = (hiding: HiddenChange) => this.#refusalText(this.#room.commands.changeHidden(hiding));
  readonly act = (order: NodeOrder) => this.#refusalText(this.#room.commands.sendTeacherOrder(order));
  readonly undo = () => this.#refusalText(this.#room.commands.undo());
  readonly removeNodes = (ids: readonly NodeId[]) => this.#room.commands.removeNodes(ids);
  readonly endRoom = () => this.#room.commands.endRoom();
  readonly teachUrl = () => new URL(site.teacher(this.#code, this.#teacherKey), this.snapshot.joinUrls[0]).href;
  readonly exportRecording = () => this.#observer.exportRecording();
  readonly fieldReport = () => fieldReport(this.#room.fieldData());
  readonly retry = () => void this.#observer.roomConnection.join();

  /**
   * Retries the download until it works. If the server goes down just after this page has loaded, the page must still
   * be able to lead the class once the server is back.
   */
  async #loadLeadsWithRetry(): Promise<Leads> {
    await retryDownload(this.#observer.roomConnection.timers, DOWNLOAD_RETRY_MS, () => import('./leads.ts'));
    return this.#loadLeads();
  }

  async #loadLeads(): Promise<Leads> {
    const { Leads } = await import('./leads.ts');
    if (this.#leads === null) {
      this.#leads = new Leads(this.#room, () => this.#publisher.publishSoon());
      this.#leads.start();
    }
    this.#publisher.publishSoon();
    return this.#leads;
  }

  #withLeads(action: (leads: Leads) => Promise<void>): Promise<string | null> {
    return this.#redrawAfter(
      this.#loadLeads()
        .then(action)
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
    const iceSettings = roomConnection.admission?.ice;
    const observed = this.#observer.observed();
    const { hidden } = roomConnection.roomState.choices;
    const activity = this.#leads?.activity.view() ?? null;
    const rounds = this.#leads?.activity.rounds ?? [];
    return {
      phase: roomConnection.phase,
      server: roomConnection.server,
      room: roomConnection.roomInfo,
      code: this.#code,
      joinUrls: roomConnection.admission?.joinUrls ?? [new URL(site.student(this.#code), location.href).href],
      simulatedSettings: this.#room.simulatedStudents.settings,
      activity: activity && roundWithShownNames(hidden, activity),
      plan: this.#leads?.planView() ?? null,
      rounds: hidden.names.length === 0 ? rounds : rounds.map((round) => roundWithShownNames(hidden, round)),
      storageProblems: this.#leads?.storageProblems() ?? [],
      ...observed,
      roomState: this.#observer.roomState,
      unlinked: this.#room.unlinked.ids,
      beliefs: this.#observer.beliefs(observed.nodes),
      canUndo: this.#room.commands.canUndo,
      withoutStun: iceSettings !== undefined && iceSettings.stunPort === null && iceSettings.servers.length === 0,
      relayPlace: relayPlaceOf(iceSettings),
      recording: this.#observer.recording?.view() ?? NO_RECORDING,
    };
  }
}
