import { bagOf, offersFor } from '../board-scene/edits.ts';
import { judgeDispute, judgeList } from '../board-scene/judge.ts';
import { type SceneAct, type SceneClass, sideOf } from '../board-scene/steps.ts';
import { type BoardAction, hasSeenEdit } from '../../protocols/merge/edit.ts';
import type { EngineFactory } from '../../protocols/merge/engines.ts';
import { type BoardScene, SCENE_CRDTS, type SceneCrdt } from '../../room/board-scene.ts';
import { type Hidden, isHidden } from '../../room/hidden.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import { sumOf } from '../lab-kit/lab.ts';
import { boardsOf, liveClassOf } from './class-boards.ts';
import { isRunning, type ObservedNode } from './observed.ts';

/** The sides count as merged once this share of the awake nodes has every edit, so one slow phone holds nobody up. */
const MERGED_SHARE = 0.9;

/** What the teacher's page supplies: what it observes, its clock, and what only a browser can do. */
export interface SceneEnvironment {
  nodes(): readonly ObservedNode[];
  traceIndex(): TraceIndex;
  /** The students' words that the teacher has hidden, such as insults. */
  hidden(): Hidden;
  /** The real time, whatever the nodes' clocks have been set to. */
  trueTime(): Milliseconds;
  readonly engines: {
    /** Resolves once the engine has arrived, or failed to. One that has failed isn't downloaded again. */
    load(name: SceneCrdt): Promise<void>;
    get(name: SceneCrdt): EngineFactory | undefined;
  };
  /** Runs long work without freezing the page. */
  runInSlices<Result>(steps: Generator<void, Result>): Promise<Result>;
}

/**
 * Reads the shared board for the teacher's page, during the board's scene: a guided exercise in which two sides write
 * apart, and are merged. This class is only loaded when a scene opens, because it needs the merge engines.
 */
export class SceneWatch {
  readonly #page: SceneEnvironment;

  constructor(page: SceneEnvironment) {
    this.#page = page;
  }

  /** Resolves when the CRDT libraries have loaded, or failed to. A result goes without those that are missing. */
  loadLibraries(): Promise<unknown> {
    return Promise.all(SCENE_CRDTS.map((name) => this.#page.engines.load(name)));
  }

  /** What `forward` in `../board-scene/steps.ts` needs to know of the class. */
  sceneClassOf(scene: BoardScene): SceneClass {
    const hidden = this.#page.hidden();
    // The bag has the first few texts that students added. Later, one side removes one of them (the disputed one) while
    // the other adds it again.
    const bag = bagOf(this.#liveClassOf(scene).edits);
    return {
      nodes: this.#page.nodes().map(({ id }) => id),
      disputable: bag.find(({ by, text }) => !isHidden(hidden, by, text)) ?? bag[0] ?? null,
    };
  }

  /** Whether the nodes have got each other's edits. Edits that only a sleeping phone has aren't waited for. */
  haveMerged(scene: BoardScene): boolean {
    const { edits, awake } = this.#liveClassOf(scene);
    const [board, now] = [this.#boardOf(scene), this.#page.trueTime()];
    const seenByAny = board.seenBy(awake, now);
    const dueEdits = edits.filter((edit) => hasSeenEdit(seenByAny, edit));
    const hasAll = (id: NodeId) => {
      const versionVector = board.seenBy([id], now);
      return dueEdits.every((edit) => hasSeenEdit(versionVector, edit));
    };
    return awake.filter(hasAll).length >= MERGED_SHARE * awake.length;
  }

  /**
   * Whether this page has been told of every edit that the awake nodes have. Only an edit's author reports it, so after
   * a reload it's no use waiting for the edits of somebody who has left or is asleep.
   */
  hasAllEdits(scene: BoardScene): boolean {
    const { edits, awake } = this.#liveClassOf(scene);
    const board = this.#boardOf(scene);
    const seen = [...board.seenBy(awake, this.#page.trueTime())];
    // An author's key begins with the id of its node.
    const dueCount = sumOf(seen.flatMap(([author, count]) => (awake.some((id) => author.startsWith(id)) ? count : [])));
    const reportedCount = edits.filter(({ author }) => awake.includes(author.node)).length;
    return awake.some((id) => board.hasHeardFrom(id)) && reportedCount >= dueCount;
  }

  /** Merges an act's edits in each engine, and returns what each has kept. */
  async judge(scene: BoardScene, act: Exclude<SceneAct, 'together'>): Promise<BoardScene['outcomes']> {
    const liveClass = this.#liveClassOf(scene);
    // The observer's list of edits goes on growing while the engines work.
    const evidence = { ...liveClass, edits: [...liveClass.edits] };
    await this.loadLibraries();
    const { engines } = this.#page;
    const crdts = new Map(SCENE_CRDTS.flatMap((name) => (engines.get(name) ? [[name, engines.get(name)!]] : [])));
    return act === 'dispute'
      ? { dispute: await this.#page.runInSlices(judgeDispute(scene.disputed!.text, evidence, crdts)) }
      : { [act]: await this.#page.runInSlices(judgeList(scene, act, evidence, crdts)) };
  }

  /** What a simulated student would write now, if its board has loaded. `textToAdd` is its next item for the list. */
  editsFor(scene: BoardScene, id: NodeId, textToAdd: string): BoardAction[] {
    const nodes = this.#page.nodes();
    const board = this.#boardOf(scene);
    if (!board.hasHeardFrom(id) || !nodes.some((node) => node.id === id && isRunning(node))) return [];
    // While the class is split (`wall`), a node without a side doesn't write.
    if (scene.wall !== null && sideOf(scene, id) === null) return [];
    const versionVector = board.seenBy([id], this.#page.trueTime());
    const edits = this.#liveClassOf(scene).edits.filter((edit) => hasSeenEdit(versionVector, edit));
    // The edits behind the buttons that a real student's page would show now.
    const { add, disagree, becomeCaptain } = offersFor(scene, { id, edits, isPlugged: true, classSize: nodes.length });
    // The captain is a register that both sides write, to cause a conflict. A simulated student only writes it if its
    // side has no real student who could.
    const hasRealStudents = nodes.some((node) => !node.isSimulated && sideOf(scene, node.id) === sideOf(scene, id));
    return [add?.(textToAdd), disagree, hasRealStudents ? null : becomeCaptain].flatMap((actions) => actions ?? []);
  }

  #boardOf({ edition }: BoardScene) {
    return boardsOf(this.#page.traceIndex()).edition(edition);
  }

  #liveClassOf({ edition }: BoardScene) {
    return liveClassOf(this.#page.traceIndex(), edition, this.#page.nodes(), this.#page.trueTime());
  }
}
