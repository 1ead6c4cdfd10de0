import * as v from 'valibot';
import { runToEnd } from '#client/platform/time/slices.ts';
import { bagOf, type Offers, offersFor } from '#src/lesson/board-scene/edits.ts';
import { judgeDispute, judgeList } from '#src/lesson/board-scene/judge.ts';
import { ownResultPartsOf } from '#src/lesson/board-scene/own-result.ts';
import { type LiveClass, pictureOf, type Wording } from '#src/lesson/board-scene/picture.ts';
import { actToJudge, DEFAULT_TASK, forward, newScene, sideOf } from '#src/lesson/board-scene/steps.ts';
import { type BoardAction, type Edit, editIdOf, hasSeenEdit } from '#src/protocols/merge/edit.ts';
import { boardSceneSchema } from '#src/room/board-scene-schema.ts';
import { type BoardScene, SCENE_CRDTS } from '#src/room/board-scene.ts';
import { type Board, boardProtocolOf } from '#src/protocols/board/board.ts';
import { WatchedBoards } from '#src/protocols/board/watched.ts';
import { copyEdits } from './copy-edits.ts';
import { EVERY_ENGINE } from './every-engine.ts';
import { RankedClass } from '../simulated/ranked-class.ts';

const CRDTS = new Map(SCENE_CRDTS.map((name) => [name, EVERY_ENGINE[name]]));

/** Real boards in virtual time, taken through the scene. The teacher only knows the signed edits, and their times. */
export class SceneClass extends RankedClass<Board> {
  scene: BoardScene = newScene(0, DEFAULT_TASK);
  /** Every edit that was made, in the order of making, with the true facts about it. */
  readonly made = new Map<Edit, { readonly at: number; readonly wasUnplugged: boolean }>();
  readonly wording: Wording = {
    nameOf: (id) => `Student${this.rankOf(id)}`,
    textOf: ({ text }) => text,
    timeOf: (wallClockMs) => `t${Math.round(wallClockMs)}`,
  };
  readonly #watched = new WatchedBoards();
  readonly #unplugged = new Set<number>();
  readonly #skewsMs = new Map<number, number>();

  constructor(nodes: number, seed = 1) {
    super({ nodes, seed, protocols: (node) => node.add(boardProtocolOf([EVERY_ENGINE.lww, EVERY_ENGINE.crdt])) });
    this.runFor(400);
  }

  editsOf(rank: number): Edit[] {
    return this.machine(rank).protocols.records.map(({ edit }) => edit);
  }

  offers(rank: number): Offers {
    const student = { id: this.id(rank), edits: this.editsOf(rank), classSize: this.ranks.length };
    return offersFor(this.scene, { ...student, isPlugged: !this.#unplugged.has(rank) });
  }

  write(rank: number, actions: readonly BoardAction[] | null | undefined): void {
    for (const action of actions ?? []) {
      this.step(rank, (board) => board.edit(action));
      this.made.set(this.editsOf(rank).at(-1)!, { at: this.time.now(), wasUnplugged: this.#unplugged.has(rank) });
      this.#watched.add(this.annotations('edit', rank).at(-1)!);
    }
    copyEdits([this.machine(rank).protocols], this.#watched);
  }

  setPlug(rank: number, isIn: boolean): void {
    this.#unplugged[isIn ? 'delete' : 'add'](rank);
    this.#applyFaults();
  }

  setSkew(rank: number, ms: number): void {
    this.#skewsMs.set(rank, ms);
    this.#applyFaults();
  }

  next(): void {
    const cast = { nodes: this.ranks.map((rank) => this.id(rank)), disputable: bagOf(this.live().edits)[0] ?? null };
    this.scene = forward(this.scene, cast);
    const act = actToJudge(this.scene);
    if (act !== null) this.#unplugged.clear();
    this.#applyFaults();
    if (act === null) return;
    while (this.ranks.some((rank) => this.editsOf(rank).length < this.made.size)) this.runFor(500);
    const outcome: object =
      act === 'dispute'
        ? runToEnd(judgeDispute(this.scene.disputed!.text, this.live(), CRDTS))
        : runToEnd(judgeList(this.scene, act, this.live(), CRDTS));
    // As the server checks it.
    this.scene = v.parse(boardSceneSchema, { ...this.scene, outcomes: { ...this.scene.outcomes, [act]: outcome } });
  }

  live(): LiveClass {
    // An edit that follows another at once is only signed a moment later.
    for (const { protocols } of this.cluster.members) copyEdits([protocols], this.#watched);
    const board = this.#watched.edition(0);
    const away = new Set([...this.made].flatMap(([edit, { wasUnplugged }]) => (wasUnplugged ? editIdOf(edit) : [])));
    const plugged = this.ranks.filter((rank) => !this.#unplugged.has(rank));
    return {
      edits: board.edits,
      records: board.log.signed.edits.records,
      awake: this.ranks.map((rank) => this.id(rank)),
      madeAt: (edit) => board.madeAt(edit),
      wasUnplugged: (edit) => away.has(editIdOf(edit)),
      isCounted: () => true,
      hasArrived: (edit) => plugged.some((rank) => hasSeenEdit(this.machine(rank).protocols.seen, edit)),
    };
  }

  picture() {
    return pictureOf(this.scene, this.live(), this.wording);
  }

  ownResult(rank: number): string {
    const parts = ownResultPartsOf(this.scene, this.id(rank), this.editsOf(rank), this.wording);
    return parts.flatMap(({ headline, why }) => [headline, why].filter(Boolean)).join(' ');
  }

  #applyFaults(): void {
    const { wall } = this.scene;
    const blue = this.ranks.filter((rank) => sideOf(this.scene, this.id(rank)) === 'blue');
    const isCut = (a: number, b: number) =>
      this.#unplugged.has(a) || this.#unplugged.has(b) || (wall !== null && blue.includes(a) !== blue.includes(b));
    const rules = this.ranks.flatMap((a) =>
      this.ranks.flatMap((b) => (a !== b && isCut(a, b) ? { from: this.id(a), to: this.id(b), cut: true } : [])),
    );
    this.cluster.setRules(rules);
    for (const rank of this.ranks)
      this.machine(rank).wallClock.setOffset(
        (this.#skewsMs.get(rank) ?? 0) + (wall && blue.includes(rank) ? wall.blueAheadMs : 0),
      );
  }
}
