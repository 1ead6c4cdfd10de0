import { bagOf, hasWrittenIn, offersFor } from '../board-scene/edits.ts';
import { judgeDispute, judgeList } from '../board-scene/judge.ts';
import { type Act, type Cast, sideOf, STEPS } from '../board-scene/steps.ts';
import { type BoardAction, knows, sizeOf } from '../../protocols/merge/edit.ts';
import type { EngineFactory } from '../../protocols/merge/engines.ts';
import { type BoardScene, SCENE_CRDTS, type SceneCrdt } from '../../room/board-scene.ts';
import { type Hidden, isHidden } from '../../room/hidden.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import { boardsOf, liveClassOf } from './class-boards.ts';
import { isRunning, type ObservedNode } from './observed.ts';

/** The sides count as met once this share of the awake nodes has everything, so one slow phone holds nobody up. */
const MET_SHARE = 0.9;

/** What the teacher's page supplies: what it observes, its clock, and what only a browser can do. */
export interface SceneEnvironment {
  nodes(): readonly ObservedNode[];
  traceIndex(): TraceIndex;
  hidden(): Hidden;
  trueTime(): Milliseconds;
  readonly engines: {
    /** Resolves once the engine has arrived, or failed to. One that has failed isn't downloaded again. */
    load(name: SceneCrdt): Promise<void>;
    get(name: SceneCrdt): EngineFactory | undefined;
  };
  /** Runs long work without freezing the page. */
  runInSlices<Result>(steps: Generator<void, Result>): Promise<Result>;
}

/** What the scene's lead needs to know of the board. It's loaded with the first scene, because it brings the engines. */
export class SceneWatch {
  readonly #page: SceneEnvironment;

  constructor(page: SceneEnvironment) {
    this.#page = page;
  }

  /** Resolves when the libraries have arrived, or failed to. A result goes without those that are missing. */
  loadLibraries(): Promise<unknown> {
    return Promise.all(SCENE_CRDTS.map((name) => this.#page.engines.load(name)));
  }

  cast(scene: BoardScene): Cast {
    const hidden = this.#page.hidden();
    const bag = bagOf(this.#live(scene).edits);
    return {
      nodes: this.#page.nodes().map(({ id }) => id),
      disputable: bag.find(({ by, text }) => !isHidden(hidden, by, text)) ?? bag[0] ?? null,
    };
  }

  hasWritten(scene: BoardScene): boolean {
    return hasWrittenIn(scene, STEPS[scene.reached]!.act, this.#live(scene).edits);
  }

  /** Whether the nodes have got each other's edits. What only a sleeper has isn't waited for. */
  haveMet(scene: BoardScene): boolean {
    const { edits, awake } = this.#live(scene);
    const [board, now] = [this.#boardOf(scene), this.#page.trueTime()];
    const seenByAny = board.seenBy(awake, now);
    const due = edits.filter((edit) => knows(seenByAny, edit));
    const hasAll = (id: NodeId) => {
      const seen = board.seenBy([id], now);
      return due.every((edit) => knows(seen, edit));
    };
    return awake.filter(hasAll).length >= MET_SHARE * awake.length;
  }

  /** Whether this page has been told of every edit that the awake nodes have. */
  isInformed(scene: BoardScene): boolean {
    const { edits, awake } = this.#live(scene);
    const board = this.#boardOf(scene);
    const theirs = sizeOf(board.seenBy(awake, this.#page.trueTime()));
    return awake.some((id) => board.hasHeardFrom(id)) && edits.length >= theirs;
  }

  async judge(scene: BoardScene, act: Exclude<Act, 'together'>): Promise<BoardScene['outcomes']> {
    const live = this.#live(scene);
    // The observer's list of edits goes on growing while the engines work.
    const evidence = { ...live, edits: [...live.edits] };
    await this.loadLibraries();
    const { engines } = this.#page;
    const crdts = new Map(SCENE_CRDTS.flatMap((name) => (engines.get(name) ? [[name, engines.get(name)!]] : [])));
    return act === 'dispute'
      ? { dispute: await this.#page.runInSlices(judgeDispute(scene.disputed!.text, evidence, crdts)) }
      : { [act]: await this.#page.runInSlices(judgeList(scene, act, evidence, crdts)) };
  }

  /**
   * What a simulated student would write now. Empty if that's nothing, or if its board isn't there yet.
   *
   * @param thing what it adds, if the step is for adding to the list
   */
  editsFor(scene: BoardScene, id: NodeId, thing: string): BoardAction[] {
    const nodes = this.#page.nodes();
    const board = this.#boardOf(scene);
    if (!board.hasHeardFrom(id) || !nodes.some((node) => node.id === id && isRunning(node))) return [];
    if (scene.wall !== null && sideOf(scene, id) === null) return [];
    const seen = board.seenBy([id], this.#page.trueTime());
    const edits = this.#live(scene).edits.filter((edit) => knows(seen, edit));
    const { add, disagree, lead } = offersFor(scene, { id, edits, isPlugged: true, classSize: nodes.length });
    // A real student's turn is never taken: if one is on this side, being captain is left to them.
    const hasPeople = nodes.some((node) => !node.isClassmate && sideOf(scene, node.id) === sideOf(scene, id));
    return [add?.(thing), disagree, hasPeople ? null : lead].flatMap((actions) => actions ?? []);
  }

  #boardOf({ edition }: BoardScene) {
    return boardsOf(this.#page.traceIndex()).edition(edition);
  }

  #live({ edition }: BoardScene) {
    return liveClassOf(this.#page.traceIndex(), edition, this.#page.nodes(), this.#page.trueTime());
  }
}
