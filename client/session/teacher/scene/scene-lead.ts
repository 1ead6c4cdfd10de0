import { actToJudge, backward, DEFAULT_TASK, forward, isOver, newScene } from '#src/lesson/board-scene/steps.ts';
import { sideOf, splitInto, stepOf, withLatecomers } from '#src/lesson/board-scene/steps.ts';
import { sidesOf } from '#src/node/network/parts.ts';
import type { BoardScene } from '#src/room/board-scene.ts';
import { shownScene } from '#src/room/shown-scene.ts';
import type { SomeChoices } from '#src/room/choices.ts';
import type { NetworkChange } from '#src/room/room-state.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { rulesOf } from '#src/lesson/observer/class-moment.ts';
import type { TaughtRoom } from '../taught-room.ts';
import { THINGS } from '../../simulated/words.ts';
import type { SceneWatch } from '#src/lesson/observer/scene-watch.ts';

const TICK_MS: Milliseconds = 400;

/** How long the sides get to meet. The outcome doesn't depend on it, so after this it's shown anyway. */
const MEET_WITHIN_MS: Milliseconds = 6_000;

/** How long a page that has just been reloaded waits to be told of all edits. Their authors may have left. */
const INFORMED_WITHIN_MS: Milliseconds = 15_000;

/** How many simulated students of each side are told to add a thing in one step. To disagree, one is enough. */
const MAX_PROMPTED = 3;

/**
 * Takes a class through the board's scene. The scene is all in the room's state, so a reloaded page or a second one goes
 * on with it. `src/lesson/board-scene/README.md` has the rules.
 */
export class SceneLead {
  readonly #room: TaughtRoom;
  readonly #changed: () => void;
  /** Whether simulated students who do nothing by themselves are told to write, so that there's something to merge. */
  readonly #prompts: () => boolean;
  #watch: Promise<SceneWatch> | null = null;
  /** Moves are made one after the other, because each depends on where the last has led. */
  readonly #moves = new TaskQueue();
  #cancelTick: Cancel | null = null;
  #isStopped = false;
  #prompted = { moment: '', ids: new Set<NodeId>() };
  #promptCount = 0;

  constructor(room: TaughtRoom, changed: () => void, prompts: () => boolean) {
    this.#room = room;
    this.#changed = changed;
    this.#prompts = prompts;
  }

  start(): void {
    this.#cancelTick = this.#timers.after(TICK_MS, () => {
      const hasWork = this.shown !== null && this.#room.observer.roomConnection.signaling.connected;
      // What fails here is simply tried again with the next tick.
      const work = hasWork ? this.#enqueue((scene, watch) => this.#keepUp(scene, watch)).catch(() => {}) : null;
      void Promise.resolve(work).then(() => this.#isStopped || this.start());
    });
  }

  stop(): void {
    this.#isStopped = true;
    this.#cancelTick?.();
  }

  get shown(): BoardScene | null {
    return shownScene(this.#choices);
  }

  /**
   * Goes on where the scene was left, so that looking at something else loses nothing. It only begins again, on a new
   * board, for another task or another class.
   *
   * @param repeats whether a scene that is over begins again, too
   */
  async open({ task, repeats = false }: { readonly task?: string; readonly repeats?: boolean } = {}): Promise<void> {
    const { boardScene: left, boardEdition } = this.#choices;
    const isOfThisBoard = left?.edition === boardEdition;
    const onPhones = { watching: 'board', exercise: null } as const;
    if (isOfThisBoard && (task ?? left.task) === left.task && !(repeats && isOver(left))) {
      const isSameClass = left.reached === 0 || this.#room.observer.nodes().some(({ id }) => sideOf(left, id) !== null);
      if (isSameClass) return this.#write({ ...left, isShown: true }, onPhones);
    }
    return this.#begin(boardEdition + Number(isOfThisBoard), task ?? left?.task ?? DEFAULT_TASK, onPhones);
  }

  /** Resolves once the next step is shown, with its outcome. */
  next(): Promise<void> {
    return this.#enqueue(async (scene, watch) => {
      if (isOver(scene) && actToJudge(scene) === null) return;
      await this.#move(scene, forward(scene, watch.cast(scene)));
      await this.#conclude(watch);
    });
  }

  back(): Promise<void> {
    return this.#enqueue((scene, watch) => this.#move(scene, backward(scene, watch.hasWritten(scene))));
  }

  setTask(task: string): Promise<void> {
    return this.#enqueue((scene) => this.#write({ ...scene, task }));
  }

  restart(): Promise<void> {
    return this.#enqueue(async ({ edition, task }) => {
      await this.#change({ do: 'heal' });
      await this.#begin(edition + 1, task);
    });
  }

  showFreeBoard(): Promise<void> {
    return this.#enqueue((scene) => this.#write({ ...scene, isShown: false }));
  }

  get #choices() {
    return this.#room.observer.network.choices;
  }

  get #timers() {
    return this.#room.observer.roomConnection.timers;
  }

  #enqueue(move: (scene: BoardScene, watch: SceneWatch) => Promise<void>): Promise<void> {
    return this.#moves.add(async () => {
      const watch = await this.#loadWatch();
      if (this.shown) await move(this.shown, watch);
    });
  }

  #loadWatch(): Promise<SceneWatch> {
    return (this.#watch ??= import('./start-scene-watch.ts').then(
      ({ startSceneWatch }) => startSceneWatch(this.#room.observer),
      () => {
        this.#watch = null;
        throw new Error('The board’s steps couldn’t be loaded. Try again when the server is back.');
      },
    ));
  }

  /** When the scene's wall comes down, so do the teacher's own, and students' plugs go back in. */
  async #move(from: BoardScene, to: BoardScene): Promise<void> {
    if (from.wall !== null && to.wall === null) await this.#change({ do: 'heal' });
    if (to !== from) await this.#write(to);
  }

  /** What the lead does without being asked. */
  async #keepUp(scene: BoardScene, watch: SceneWatch): Promise<void> {
    const { observer } = this.#room;
    const nodes = observer.nodes().map(({ id }) => id);
    if (scene.reached > 0) void watch.loadLibraries();
    if (scene.reached === 0 && observer.network.rules.length > 0) {
      const rules = rulesOf(observer.network);
      const [blue, pink, third] = sidesOf(nodes, (a, b) => rules.isCut(a, b));
      if (blue && pink && !third) return this.#write(splitInto(scene, [blue, pink]));
    }
    const seated = withLatecomers(scene, nodes);
    if (seated !== scene) return this.#write(seated);
    await this.#conclude(watch);
    await this.#promptOne(scene, watch);
  }

  /** Waits for the sides to meet, and writes what has become of their edits. Does nothing if that isn't due. */
  async #conclude(watch: SceneWatch): Promise<void> {
    const healed = this.shown;
    const act = healed && actToJudge(healed);
    if (!act) return;
    const since = this.#timers.now();
    const waitsFor = (isSo: boolean, withinMs: Milliseconds) => !isSo && this.#timers.now() < since + withinMs;
    do await new Promise<void>((resolve) => this.#timers.after(TICK_MS, resolve));
    while (waitsFor(watch.haveMet(healed), MEET_WITHIN_MS) || waitsFor(watch.isInformed(healed), INFORMED_WITHIN_MS));
    const outcomes = await watch.judge(healed, act);
    // Another teacher's page may have been quicker.
    const now = this.#choices.boardScene;
    if (now?.edition === healed.edition && actToJudge(now) === act)
      await this.#write({ ...now, outcomes: { ...now.outcomes, ...outcomes } });
  }

  /** One with each tick, so that their writes don't collide. */
  async #promptOne(scene: BoardScene, watch: SceneWatch): Promise<void> {
    const { observer, classmates, commands } = this.#room;
    if (!this.#prompts() || classmates.settings.alive) return;
    const moment = `${scene.edition} ${stepOf(scene).name}`;
    if (this.#prompted.moment !== moment) this.#prompted = { moment, ids: new Set() };
    const { ids } = this.#prompted;
    const wanted = stepOf(scene).act === 'dispute' ? 1 : MAX_PROMPTED;
    const hasEnough = (id: NodeId) =>
      [...ids].filter((other) => sideOf(scene, other) === sideOf(scene, id)).length >= wanted;
    for (const { id, isClassmate } of observer.nodes()) {
      const actions =
        isClassmate && !ids.has(id) && !hasEnough(id)
          ? watch.editsFor(scene, id, THINGS[this.#promptCount % THINGS.length]!)
          : [];
      if (actions.length === 0) continue;
      ids.add(id);
      this.#promptCount += 1;
      await commands.order({ do: 'edit', id, actions });
      return;
    }
  }

  #begin(edition: number, task: string, others: SomeChoices = {}): Promise<void> {
    return this.#write(newScene(edition, task), { ...others, boardEdition: edition });
  }

  /** @param scene made from the room's latest one, or a new one */
  async #write(scene: Omit<BoardScene, 'turn'> & { readonly turn?: number }, others: SomeChoices = {}): Promise<void> {
    const turn = (scene.turn ?? this.#choices.boardScene?.turn ?? 0) + 1;
    await this.#change({ do: 'choose', choices: { ...others, boardScene: { ...scene, turn } } });
  }

  async #change(change: NetworkChange): Promise<void> {
    const refusal = await this.#room.commands.changeNetwork(change);
    this.#changed();
    if (refusal) throw new Error(`${refusal.code}: ${refusal.message}`);
  }
}
