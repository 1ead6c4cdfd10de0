import { type BoardAction, hasSeenEdit } from '../../protocols/merge/edit.ts';
import { hasSeenAll } from '../../node/clocks/vector-clock.ts';
import type { EngineFactory } from '../../protocols/merge/engines.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { TraceIndex } from '../../node/trace/trace-index.ts';
import { boardsOf } from './class-boards.ts';
import { isRunning, type ObservedNode } from './observed.ts';
import { MAX_ROOM_CAPACITY } from '../../node/room-size.ts';
import { NO_RESULT } from '../../room/activity/activity.ts';
import type { ClassRound } from '../../room/activity/class-round.ts';
import {
  type ClassPlay,
  type ClassSeen,
  type ClassStep,
  COMPARED_CRDTS,
  type ComparedCrdt,
  sideOf,
  type TimeFormat,
} from '../lab-kit/class-play.ts';
import type { BoardReports, RoundOutcome } from '../lead/state.ts';
import { classSeenIn, withEditsWhere } from './class-lab-board.ts';
import { checkedSlides } from './round-end.ts';
import { type Crdts, KeptReplays } from './kept-replays.ts';

/** The sides count as merged although this share of the awake nodes, or at least one, still lacks edits. */
const STRAGGLER_SHARE = 0.1;

/** What the teacher's page supplies: what it observes, its clock, and what only a browser can do. */
export interface BoardEnvironment {
  nodes(): readonly ObservedNode[];
  traceIndex(): TraceIndex;
  /** The name of a node that has left the room. */
  formerNameOf(id: NodeId): string | undefined;
  readonly timeOf: TimeFormat;
  /** What a simulated student adds when it's told to. Null if they write by themselves. */
  simulatedText(promptNumber: number): string | null;
  /** The real time, whatever the nodes' clocks have been set to. */
  trueTime(): Milliseconds;
  readonly engines: {
    /** Resolves once the engine has arrived, or failed to. One that has failed isn't downloaded again. */
    load(name: ComparedCrdt): Promise<void>;
    get(name: ComparedCrdt): EngineFactory | undefined;
  };
  /** Runs long work without freezing the page. */
  runInSlices<Result>(steps: Generator<void, Result>): Promise<Result>;
}

/** Reads the shared board for the lead of a class lab. It's only loaded for such a lab, as it needs the merge engines. */
export class BoardWatch implements BoardReports {
  readonly #page: BoardEnvironment;
  readonly #replays = new KeptReplays();
  /** The work that is using the replays, if any is. */
  #replaying: Promise<unknown> | null = null;
  /** The newest edit that `workAhead` has dealt with. */
  #workedUpTo: ClassSeen['edits'][number] | undefined;

  constructor(page: BoardEnvironment) {
    this.#page = page;
  }

  /** Gives the CRDTs the edits so far, so that little is left to do when the wall falls. */
  async workAhead(play: ClassPlay, round: ClassRound): Promise<void> {
    const newest = this.#boardOf(round).edits.at(-1);
    if (this.#replaying || (newest && newest === this.#workedUpTo)) return;
    this.#workedUpTo = newest;
    await this.#withReplays((crdts) =>
      this.#replays.merge(crdts, play.comparedEdits(round, this.#boardOf(round).edits)),
    );
  }

  /**
   * Whether nearly all awake nodes have got the edits that were due. Those are the ones that two nodes had `dueAgoMs` ago,
   * so neither one node's claim nor its later edits are waited for.
   */
  haveMerged(round: ClassRound, dueAgoMs: Milliseconds): boolean {
    const [board, awake] = [this.#boardOf(round), this.#awakeIds()];
    const due = board.dueAt(awake, this.#page.trueTime() - dueAgoMs);
    const stragglers = awake.filter((id) => !board.hasHeardFrom(id) || !hasSeenAll(board.claimOf(id), due));
    return stragglers.length <= Math.max(1, STRAGGLER_SHARE * awake.length);
  }

  /** Whether this page has fetched those edits. After a reload, it begins with none. */
  hasAllEdits(round: ClassRound, dueAgoMs: Milliseconds): boolean {
    const [board, awake] = [this.#boardOf(round), this.#awakeIds()];
    const isAnyHeard = awake.some((id) => board.hasHeardFrom(id));
    return isAnyHeard && hasSeenAll(board.log.edits.seen, board.dueAt(awake, this.#page.trueTime() - dueAgoMs));
  }

  /** Whether an awake node has a signed edit that nobody has witnessed, or hasn't been asked for its edits yet. */
  hasLoneEdits(round: ClassRound): boolean {
    const board = this.#boardOf(round);
    const { edits, witnessed } = board.log;
    const unwitnessed = [...edits.seen].filter(([key, count]) => count > (witnessed.get(key) ?? 0));
    return this.#awakeIds().some((id) => {
      if (!board.syncedNodes.has(id) && board.isAhead(id)) return true;
      const claim = board.claimOf(id);
      return unwitnessed.some(([key]) => (claim.get(key) ?? 0) > (witnessed.get(key) ?? 0));
    });
  }

  /** Whether any awake node may have an edit that wouldn't count yet. */
  mayLackEdits(round: ClassRound): boolean {
    const board = this.#boardOf(round);
    return this.hasLoneEdits(round) || this.#awakeIds().some((id) => !board.hasHeardFrom(id) || board.isAhead(id));
  }

  /** Merges the round's edits in each engine, and tells what each has kept. */
  async conclude(play: ClassPlay, round: ClassRound): Promise<RoundOutcome> {
    const [seen, nodes] = [this.countedIn(round), this.#page.nodes()];
    const facts = await this.#withReplays((crdts) => this.#analyse(play, round, seen, crdts));
    const cast = [...new Set(facts.authors)].slice(-MAX_ROOM_CAPACITY).map((id) => {
      const { name = this.#page.formerNameOf(id) ?? 'Somebody', face } = nodes.find((node) => node.id === id) ?? {};
      return { id, name, ...(face && { face }) };
    });
    return {
      ...NO_RESULT,
      result: facts.summary,
      outcome: facts.outcome,
      slides: checkedSlides(play.tell(facts, this.#page.timeOf)),
      cast,
      own: Object.fromEntries(nodes.map(({ id }) => [id, play.tellOne(facts, id)])),
      isDisturbed: false,
    };
  }

  editsFor(round: ClassRound, step: ClassStep, id: NodeId, promptNumber: number): BoardAction[] {
    const [nodes, board, text] = [this.#page.nodes(), this.#boardOf(round), this.#page.simulatedText(promptNumber)];
    if (text === null || !board.hasHeardFrom(id) || !this.#awakeIds().includes(id)) return [];
    const versionVector = board.claimOf(id);
    const edits = board.edits.filter((edit) => hasSeenEdit(versionVector, edit));
    const { add, buttons = [] } = step.offers(round, { id, edits, isPlugged: true, classSize: nodes.length });
    // One of each side is enough to press the buttons.
    const pressesButtons =
      nodes.find((node) => node.isSimulated && isRunning(node) && sideOf(round, node.id) === sideOf(round, id))?.id ===
      id;
    return [add?.(text), ...(pressesButtons ? buttons.map(({ edit }) => edit) : [])].flatMap((edit) => edit ?? []);
  }

  /** In lists of their own: the observer's go on growing while the engines work. */
  countedIn(round: ClassRound): ClassSeen {
    const { log } = this.#boardOf(round);
    log.dropForked();
    while (log.catchUp());
    const seen = classSeenIn(this.#page.traceIndex(), round, this.#page.nodes());
    return withEditsWhere(seen, (edit) => seen.isCounted(edit));
  }

  *#analyse(play: ClassPlay, round: ClassRound, seen: ClassSeen, crdts: Crdts) {
    return yield* play.analyse(round, seen, yield* this.#replays.merge(crdts, play.comparedEdits(round, seen.edits)));
  }

  /** Runs one piece of work at a time. It goes without any library that can't be downloaded. */
  async #withReplays<Result>(work: (crdts: Crdts) => Generator<void, Result>): Promise<Result> {
    while (this.#replaying) await this.#replaying;
    const result = this.#loadCrdts().then((crdts) => this.#page.runInSlices(work(crdts)));
    this.#replaying = Promise.allSettled([result]).then(() => (this.#replaying = null));
    return result;
  }

  async #loadCrdts(): Promise<Crdts> {
    const { engines } = this.#page;
    await Promise.all(COMPARED_CRDTS.map((name) => engines.load(name)));
    return new Map(COMPARED_CRDTS.flatMap((name) => (engines.get(name) ? [[name, engines.get(name)!]] : [])));
  }

  #boardOf({ edition }: ClassRound) {
    return boardsOf(this.#page.traceIndex()).edition(edition);
  }

  #awakeIds(): NodeId[] {
    return this.#page.nodes().flatMap((node) => (isRunning(node) ? node.id : []));
  }
}
