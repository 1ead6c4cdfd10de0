import { bagOf, offersFor } from '../board-scene/edits.ts';
import { judgeDispute, judgeList, type Evidence } from '../board-scene/judge.ts';
import { type SceneAct, type SceneClass, sideOf } from '../board-scene/steps.ts';
import { type BoardAction, hasSeenAll, hasSeenEdit } from '../../protocols/merge/edit.ts';
import type { EngineFactory } from '../../protocols/merge/engines.ts';
import { type BoardScene, SCENE_CRDTS, type SceneCrdt } from '../../room/board-scene.ts';
import { type Hidden, isHidden } from '../../room/hidden.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import { boardsOf } from './class-boards.ts';
import { liveClassOf } from './live-class.ts';
import { isRunning, type ObservedNode } from './observed.ts';

/** The sides count as merged although this share of the awake nodes, or at least one, still lacks edits. */
const STRAGGLER_SHARE = 0.1;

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
    const bag = bagOf(this.#evidenceOf(scene).edits);
    return {
      nodes: this.#page.nodes().map(({ id }) => id),
      disputable: bag.find(({ by, text }) => !isHidden(hidden, by, text)) ?? bag[0] ?? null,
    };
  }

  /**
   * Whether nearly all awake nodes have got the edits that were due. Those are the ones that two nodes had `dueAgoMs` ago,
   * so neither one node's claim nor its later edits are waited for.
   */
  haveMerged(scene: BoardScene, dueAgoMs: Milliseconds): boolean {
    const [board, awake] = [this.#boardOf(scene), this.#awakeIds()];
    const due = board.dueAt(awake, this.#page.trueTime() - dueAgoMs);
    const stragglers = awake.filter((id) => !board.hasHeardFrom(id) || !hasSeenAll(board.claimOf(id), due));
    return stragglers.length <= Math.max(1, STRAGGLER_SHARE * awake.length);
  }

  /** Whether this page has fetched those edits. After a reload, it begins with none. */
  hasAllEdits(scene: BoardScene, dueAgoMs: Milliseconds): boolean {
    const [board, awake] = [this.#boardOf(scene), this.#awakeIds()];
    const isAnyHeard = awake.some((id) => board.hasHeardFrom(id));
    return isAnyHeard && hasSeenAll(board.log.signed.edits.seen, board.dueAt(awake, this.#page.trueTime() - dueAgoMs));
  }

  /** Whether an awake node has a signed edit that nobody has witnessed, or hasn't been asked for its edits yet. */
  hasLoneEdits(scene: BoardScene): boolean {
    const board = this.#boardOf(scene);
    const { signed, witnessed } = board.log;
    const unwitnessed = [...signed.edits.seen].filter(([key, count]) => count > (witnessed.get(key) ?? 0));
    return this.#awakeIds().some((id) => {
      if (!board.syncedNodes.has(id) && board.isAhead(id)) return true;
      const claim = board.claimOf(id);
      return unwitnessed.some(([key]) => (claim.get(key) ?? 0) > (witnessed.get(key) ?? 0));
    });
  }

  /** Merges an act's edits in each engine, and returns what each has kept. */
  async judge(scene: BoardScene, act: Exclude<SceneAct, 'together'>): Promise<BoardScene['outcomes']> {
    const evidence = this.#evidenceOf(scene);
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
    const versionVector = board.claimOf(id);
    const edits = board.edits.filter((edit) => hasSeenEdit(versionVector, edit));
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

  #awakeIds(): NodeId[] {
    return this.#page.nodes().flatMap((node) => (isRunning(node) ? node.id : []));
  }

  /** The edits that count, in lists of their own: the observer's go on growing while the engines work. */
  #evidenceOf(scene: BoardScene): Evidence {
    this.#boardOf(scene).log.dropForked();
    const live = liveClassOf(this.#page.traceIndex(), scene, this.#page.nodes(), this.#page.trueTime());
    const records = live.records.filter(({ edit }) => live.isCounted(edit));
    return { ...live, records, edits: live.edits.filter((edit) => live.isCounted(edit)) };
  }
}
