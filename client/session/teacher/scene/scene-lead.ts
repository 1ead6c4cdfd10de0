import { actToJudge, backward, DEFAULT_TASK, forward, isOver, newScene } from '#src/lesson/board-scene/steps.ts';
import { sideOf, splitInto, stepOf, withLatecomers } from '#src/lesson/board-scene/steps.ts';
import { sidesOf } from '#src/node/network/connected-components.ts';
import type { BoardScene } from '#src/room/board-scene.ts';
import { shownScene } from '#src/room/shown-scene.ts';
import type { SomeOptions } from '#src/room/protocol-options.ts';
import type { RoomChange } from '#src/room/room-state.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { rulesOf } from '#src/lesson/observer/class-moment.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { THINGS } from '../../simulated/words.ts';
import type { SceneWatch } from '#src/lesson/observer/scene-watch.ts';

/**
 * The scene is a guided exercise on the board, the class's shared document. Students add short texts (‘things’) to a
 * list, are split into a blue and a pink side by a partition (the `wall`), and see what is left when the sides are
 * merged. Each such split is an act, and to judge it is to work out what the merge has kept. `reached` is the furthest
 * step so far. `src/lesson/board-scene/README.md` has the rules.
 */

const TICK_MS: Milliseconds = 400;

/** How long healed sides get to exchange their edits. The outcome doesn't depend on that, so it's then shown anyway. */
const CONVERGE_TIMEOUT_MS: Milliseconds = 6_000;

/** How long a page that has just been reloaded waits to receive all edits. Their authors may have left. */
const ALL_EDITS_TIMEOUT_MS: Milliseconds = 15_000;

/**
 * How many simulated students of each side are told to add a thing in one step. One is enough in the act `dispute`,
 * where one side removes a thing and the other adds it again.
 */
const MAX_PROMPTED_PER_SIDE = 3;

/**
 * Takes a class through the scene. All of the scene's state is in the room's state, so a reloaded page or a second one
 * can go on with it.
 */
export class SceneLead {
  readonly #room: TaughtRoom;
  readonly #onChange: () => void;
  /** Whether simulated students who do nothing by themselves are told to write, so that there's something to merge. */
  readonly #shouldPrompt: () => boolean;
  /** Follows the students' edits, and works out each act's outcome. It's downloaded on first use. */
  #sceneWatch: Promise<SceneWatch> | null = null;
  /** Changes of the scene are made one after the other, because each builds on the last. */
  readonly #queue = new TaskQueue();
  #cancelTick: Cancel | null = null;
  #isStopped = false;
  /** The simulated students that have been told to write in the current step. */
  #prompted = { stepKey: '', ids: new Set<NodeId>() };
  #nextThingIndex = 0;

  constructor(room: TaughtRoom, onChange: () => void, shouldPrompt: () => boolean) {
    this.#room = room;
    this.#onChange = onChange;
    this.#shouldPrompt = shouldPrompt;
  }

  start(): void {
    this.#cancelTick = this.#timers.after(TICK_MS, () => {
      const hasWork = this.currentScene !== null && this.#room.observer.roomConnection.signaling.connected;
      // What fails here is simply tried again with the next tick.
      const work = hasWork ? this.#enqueue((scene, watch) => this.#onTick(scene, watch)).catch(() => {}) : null;
      void Promise.resolve(work).then(() => this.#isStopped || this.start());
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelTick?.();
  }

  get currentScene(): BoardScene | null {
    return shownScene(this.#options);
  }

  /**
   * Shows the scene where it was left, so that looking at something else loses nothing. It only begins again, on a new
   * board (a higher `edition`), for another task or another class.
   * @param restartsIfOver whether a scene that is over begins again, too
   */
  async open({
    task,
    restartsIfOver = false,
  }: { readonly task?: string; readonly restartsIfOver?: boolean } = {}): Promise<void> {
    const { boardScene: previous, boardEdition } = this.#options;
    const isOnCurrentBoard = previous?.edition === boardEdition;
    const showBoard = { watching: 'board', exercise: null } as const;
    if (isOnCurrentBoard && (task ?? previous.task) === previous.task && !(restartsIfOver && isOver(previous))) {
      const isSameClass =
        previous.reached === 0 || this.#room.observer.nodes().some(({ id }) => sideOf(previous, id) !== null);
      if (isSameClass) return this.#write({ ...previous, isShown: true }, showBoard);
    }
    return this.#begin(boardEdition + Number(isOnCurrentBoard), task ?? previous?.task ?? DEFAULT_TASK, showBoard);
  }

  /** Resolves once the next step is shown, with its outcome. */
  next(): Promise<void> {
    return this.#enqueue(async (scene, watch) => {
      if (isOver(scene) && actToJudge(scene) === null) return;
      await this.#goTo(scene, forward(scene, watch.sceneClassOf(scene)));
      await this.#writeDueOutcome(watch);
    });
  }

  back(): Promise<void> {
    return this.#enqueue((scene, watch) => this.#goTo(scene, backward(scene, watch.hasWritten(scene))));
  }

  setTask(task: string): Promise<void> {
    return this.#enqueue((scene) => this.#write({ ...scene, task }));
  }

  restart(): Promise<void> {
    return this.#enqueue(async ({ edition, task }) => {
      await this.#changeRoom({ do: 'heal' });
      await this.#begin(edition + 1, task);
    });
  }

  /** Hides the scene, so that the class can edit the board freely. */
  showFreeBoard(): Promise<void> {
    return this.#enqueue((scene) => this.#write({ ...scene, isShown: false }));
  }

  /** The options that the teacher has set for the room. They include the scene. */
  get #options() {
    return this.#room.observer.roomState.choices;
  }

  get #timers() {
    return this.#room.observer.roomConnection.timers;
  }

  #enqueue(change: (scene: BoardScene, watch: SceneWatch) => Promise<void>): Promise<void> {
    return this.#queue.add(async () => {
      const watch = await this.#loadWatch();
      if (this.currentScene) await change(this.currentScene, watch);
    });
  }

  #loadWatch(): Promise<SceneWatch> {
    return (this.#sceneWatch ??= import('./start-scene-watch.ts').then(
      ({ startSceneWatch }) => startSceneWatch(this.#room.observer),
      () => {
        this.#sceneWatch = null;
        throw new Error('The board’s steps couldn’t be loaded. Try again when the server is back.');
      },
    ));
  }

  /** When the scene's partition ends, the teacher's own link faults are healed too, and unplugged nodes reconnect. */
  async #goTo(from: BoardScene, to: BoardScene): Promise<void> {
    if (from.wall !== null && to.wall === null) await this.#changeRoom({ do: 'heal' });
    if (to !== from) await this.#write(to);
  }

  /** Does what needs no button. A partition that the teacher makes before the first split counts as that split. */
  async #onTick(scene: BoardScene, watch: SceneWatch): Promise<void> {
    const { observer } = this.#room;
    const nodes = observer.nodes().map(({ id }) => id);
    // From the first split on, the CRDT libraries will be needed.
    if (scene.reached > 0) void watch.loadLibraries();
    if (scene.reached === 0 && observer.roomState.rules.length > 0) {
      const rules = rulesOf(observer.roomState);
      const [blue, pink, third] = sidesOf(nodes, (a, b) => rules.isCut(a, b));
      if (blue && pink && !third) return this.#write(splitInto(scene, [blue, pink]));
    }
    const withAllNodes = withLatecomers(scene, nodes);
    if (withAllNodes !== scene) return this.#write(withAllNodes);
    await this.#writeDueOutcome(watch);
    await this.#promptOneStudent(scene, watch);
  }

  /** If an act has been healed but not judged, waits for the sides to exchange their edits, and writes its outcome. */
  async #writeDueOutcome(watch: SceneWatch): Promise<void> {
    const healedScene = this.currentScene;
    const act = healedScene && actToJudge(healedScene);
    if (!act) return;
    const startedAt = this.#timers.now();
    const shouldWait = (isDone: boolean, timeoutMs: Milliseconds) =>
      !isDone && this.#timers.now() < startedAt + timeoutMs;
    do await new Promise<void>((resolve) => this.#timers.after(TICK_MS, resolve));
    while (
      shouldWait(watch.haveMerged(healedScene), CONVERGE_TIMEOUT_MS) ||
      shouldWait(watch.hasAllEdits(healedScene), ALL_EDITS_TIMEOUT_MS)
    );
    const outcomes = await watch.judge(healedScene, act);
    // Another teacher's page may have been quicker.
    const latest = this.#options.boardScene;
    if (latest?.edition === healedScene.edition && actToJudge(latest) === act)
      await this.#write({ ...latest, outcomes: { ...latest.outcomes, ...outcomes } });
  }

  /** Tells only one simulated student to edit in each tick, so that their writes don't collide. */
  async #promptOneStudent(scene: BoardScene, watch: SceneWatch): Promise<void> {
    const { observer, simulatedStudents, commands } = this.#room;
    const doStudentsWriteUnprompted = simulatedStudents.settings.alive;
    if (!this.#shouldPrompt() || doStudentsWriteUnprompted) return;
    const stepKey = `${scene.edition} ${stepOf(scene).name}`;
    if (this.#prompted.stepKey !== stepKey) this.#prompted = { stepKey, ids: new Set() };
    const { ids } = this.#prompted;
    const promptsPerSide = stepOf(scene).act === 'dispute' ? 1 : MAX_PROMPTED_PER_SIDE;
    const isSideFullyPrompted = (id: NodeId) =>
      [...ids].filter((other) => sideOf(scene, other) === sideOf(scene, id)).length >= promptsPerSide;
    for (const { id, isSimulated } of observer.nodes()) {
      const actions =
        isSimulated && !ids.has(id) && !isSideFullyPrompted(id)
          ? watch.editsFor(scene, id, THINGS[this.#nextThingIndex % THINGS.length]!)
          : [];
      if (actions.length === 0) continue;
      ids.add(id);
      this.#nextThingIndex += 1;
      await commands.sendLabOrder({ do: 'edit', id, actions });
      return;
    }
  }

  #begin(edition: number, task: string, otherOptions: SomeOptions = {}): Promise<void> {
    return this.#write(newScene(edition, task), { ...otherOptions, boardEdition: edition });
  }

  /**
   * Puts the scene into the room's state. `turn` is its version number, and the server only accepts the next one.
   * @param scene derived from the room's latest scene, or a new one without a `turn`
   */
  async #write(
    scene: Omit<BoardScene, 'turn'> & { readonly turn?: number },
    otherOptions: SomeOptions = {},
  ): Promise<void> {
    const turn = (scene.turn ?? this.#options.boardScene?.turn ?? 0) + 1;
    await this.#changeRoom({ do: 'choose', choices: { ...otherOptions, boardScene: { ...scene, turn } } });
  }

  async #changeRoom(change: RoomChange): Promise<void> {
    const refusal = await this.#room.commands.changeRoom(change);
    this.#onChange();
    if (refusal) throw new Error(`${refusal.code}: ${refusal.message}`);
  }
}
