import { counted } from '#src/lesson/lab-kit/wording.ts';
import { vectorByNode } from '#src/node/replica.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Board } from '#src/protocols/board/board.ts';
import type { LoggedEdit } from '#src/protocols/board/log.ts';
import type { MarkedList } from '#src/protocols/list/marks.ts';
import { actionOf, type Intent, type Move, MOVE_EVERY_MS, moveOf } from '#src/protocols/list/moves.ts';
import { SharedList } from '#src/protocols/list/shared-list.ts';
import {
  isSharedThing,
  type OwnThingName,
  ownThingName,
  SHARED_THINGS,
  type ThingId,
} from '#src/protocols/list/things.ts';
import { EditRefused } from '#src/protocols/merge/edit.ts';
import { LIST_ENGINES, type ListEngine } from '#src/room/live/live-class.ts';
import type { NodeOptions } from '#src/room/protocol-options.ts';
import { coalesced, inSteps } from '../../../platform/time/coalesced.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import type { RoomConnection } from '../../connection/room-connection.ts';
import type { TabBoard } from '../board/tab-board.ts';

/** What a phone shows of the list. */
export interface OwnListView {
  /** Null until the student has a seat. */
  readonly thing: { readonly name: OwnThingName; readonly isOn: boolean } | null;
  /** How many edits of each node this one has, in the order in which it has first got any. */
  readonly vector: { readonly [id: NodeId]: number };
  /** In place of a list, there may be the reason why this phone has none. */
  readonly lists: { readonly [Engine in ListEngine]: MarkedList | MissingList };
  /** When the student may make their next move, by `trueTime`. */
  readonly nextMoveAt: Milliseconds;
  /** A move waits for the engines. */
  readonly isPending: boolean;
  /** Why a tap has just done nothing. */
  readonly problem: string | null;
}

export type MissingList = 'loading' | 'catching up' | 'not fetched' | 'cannot run' | 'not in a hall';

export interface ListTab {
  readonly roomConnection: RoomConnection;
  readonly node: Node | null;
  readonly choices: NodeOptions;
  changed(change: 'now'): void;
}

/** A lone move is drawn as it arrives. In a busy class, drawing each would cost more than merging it, and nobody could read it. */
const MIN_REDRAW_GAP_MS: Milliseconds = 1_000;

/** The reason for a refusal takes the place of the phone's sentence for this long. */
const PROBLEM_MS: Milliseconds = 4_000;

/** Makes the student's moves on the live class's list, and reads this node's three replicas of it. */
export class OwnList {
  readonly #tab: ListTab;
  readonly #tabBoard: TabBoard;
  #sharedList: SharedList | null = null;
  /** The student's latest move, and the edition of the board that it's meant for. */
  #latest: { readonly intent: Intent; readonly edition: number; readonly at: Milliseconds; isPending: boolean } | null =
    null;
  #problem: string | null = null;
  #cancelProblem: Cancel = () => {};
  readonly #catchUpSoon: () => void;

  constructor(tab: ListTab, tabBoard: TabBoard) {
    const { timers } = tab.roomConnection;
    this.#tab = tab;
    this.#tabBoard = tabBoard;
    let drawnAt: Milliseconds = -Infinity;
    const redrawSoon = coalesced(
      timers,
      () => Math.max(0, drawnAt + MIN_REDRAW_GAP_MS - trueTime()),
      () => {
        drawnAt = trueTime();
        tab.changed('now');
        return false;
      },
    );
    this.#catchUpSoon = inSteps(timers, () => {
      if (this.#list?.catchUp() === false) return true;
      this.#makePendingMove();
      redrawSoon();
      return false;
    });
    tabBoard.onChange = () => {
      if (this.#list?.isFarBehind() || this.#latestOnThisList?.isPending) this.#catchUpSoon();
      if (tab.choices.live) redrawSoon();
    };
    // This code may have arrived last, and a quiet class changes nothing.
    this.#catchUpSoon();
  }

  /** Null until the student has a seat. It's on if their last move has put it on, whatever the engines have made of that. */
  get thing(): OwnListView['thing'] {
    const number = this.#tab.choices.live?.seats.find(({ id }) => id === this.#tab.roomConnection.mesh.self)?.thing;
    if (number === undefined) return null;
    const [board, latest] = [this.#board, this.#latestOnThisList];
    const last = latest?.isPending && latest.intent.kind !== 'front' ? latest.intent : board && lastOwnMoveIn(board);
    return { name: ownThingName(number), isOn: last?.kind === 'on' };
  }

  get nextMoveAt(): Milliseconds {
    return (this.#latestOnThisList?.at ?? -Infinity) + MOVE_EVERY_MS;
  }

  /**
   * Makes a move, now or as soon as the engines are ready, and returns its thing's id. Throws an `EditRefused` if it can't.
   *
   * @param shared the thing to move to the front
   */
  move(kind: Intent['kind'], shared?: string): ThingId {
    const intent = this.#checkedIntent(kind, shared);
    const waitMs = this.nextMoveAt - trueTime();
    if (waitMs > 0)
      throw new EditRefused(
        `A phone makes one move in five seconds. Wait ${counted(Math.ceil(waitMs / 1_000), 'second')}.`,
      );
    if (this.#latestOnThisList?.isPending) throw new EditRefused('Your last move is still waiting for the engines.');
    const list = this.#readyList;
    if (list) this.#write(list, intent);
    else this.#catchUpSoon();
    this.#latest = { intent, edition: this.#tab.choices.boardEdition, at: trueTime(), isPending: !list };
    this.#tab.changed('now');
    return intent.kind === 'front' ? intent.name : this.#tab.roomConnection.mesh.self;
  }

  /** Like `move`, for a page: the view says what has gone wrong. */
  tap(kind: Intent['kind'], shared?: string): void {
    this.#noteProblem(() => this.move(kind, shared));
    this.#tab.changed('now');
  }

  /** For the console. A replica is null unless this node runs its engine, and that has caught up. */
  state() {
    const lists = this.#lists();
    const replica = (name: ListEngine) => {
      const list = lists[name];
      return typeof list === 'string' ? null : list.present.map(({ thing }) => thing);
    };
    return {
      vector: vectorByNode(this.#board?.seen ?? new Map()),
      shared: [...SHARED_THINGS],
      replicas: { lww: replica('lww'), yjs: replica('yjs'), automerge: replica('automerge') },
    };
  }

  view(): OwnListView {
    return {
      thing: this.thing,
      vector: vectorByNode(this.#board?.seen ?? new Map()),
      lists: this.#lists(),
      nextMoveAt: this.nextMoveAt,
      isPending: this.#latestOnThisList?.isPending ?? false,
      problem: this.#problem,
    };
  }

  #checkedIntent(kind: Intent['kind'], shared?: string): Intent {
    const [{ live }, { thing }] = [this.#tab.choices, this];
    if (!live) throw new EditRefused('The live class isn’t on.');
    if (live.shares === 'text') throw new EditRefused('The class shares a text now, and no list.');
    if (live.paused) throw new EditRefused('Your teacher has stopped all moves. Look at the projector.');
    if (this.#board === null) throw new EditRefused('This node isn’t running, so it can’t make a move.');
    if (kind === 'front') {
      if (!live.mayMove) throw new EditRefused('Moving to the front is for the second round.');
      if (!isSharedThing(shared)) throw new EditRefused(`Only these move to the front: ${SHARED_THINGS.join(', ')}.`);
      return { kind, name: shared };
    }
    if (thing === null) throw new EditRefused('You have no seat yet. Try again in a moment.');
    if (thing.isOn === (kind === 'on')) throw new EditRefused(`Your ${thing.name} is ${kind} the list already.`);
    return { kind, name: thing.name };
  }

  #write(list: SharedList, intent: Intent): void {
    this.#tab.node!.step(() => this.#board!.edit(actionOf(intent), undefined, (edit) => list.write(edit)));
  }

  #makePendingMove(): void {
    const latest = this.#latestOnThisList;
    const list = latest?.isPending && this.#readyList;
    if (!latest?.isPending || !list) return;
    latest.isPending = false;
    this.#noteProblem(() => this.#write(list, this.#checkedIntent(latest.intent.kind, latest.intent.name)));
  }

  #noteProblem(act: () => unknown): void {
    this.#problem = null;
    this.#cancelProblem();
    try {
      act();
    } catch (error) {
      if (!(error instanceof EditRefused)) throw error;
      this.#problem = error.message;
      this.#cancelProblem = this.#tab.roomConnection.timers.after(PROBLEM_MS, () => {
        this.#problem = null;
        this.#tab.changed('now');
      });
    }
  }

  #lists(): OwnListView['lists'] {
    const [list, board] = [this.#list, this.#board];
    const hasCaughtUp = list !== null && list.catchUpIfNear();
    const lists = LIST_ENGINES.map((name) => [
      name,
      (hasCaughtUp && list.listAt(name, board!.seen)) || this.#whyMissing(name),
    ]);
    return Object.fromEntries(lists) as OwnListView['lists'];
  }

  #whyMissing(name: ListEngine): MissingList {
    if (name === 'lww') return 'catching up';
    if (name === 'automerge' && !this.#tab.choices.live?.phonesRunAutomerge) return 'not in a hall';
    if (this.#sharedList?.stoppedLibraries.has(name)) return 'cannot run';
    if (this.#tabBoard.listOf(name)) return 'catching up';
    const failure = this.#tabBoard.failureOf(name);
    if (failure === null) return 'loading';
    return failure.isFinal ? 'cannot run' : 'not fetched';
  }

  get #latestOnThisList() {
    return this.#latest?.edition === this.#tab.choices.boardEdition ? this.#latest : null;
  }

  /** Null while the node is down, or still has an earlier list. */
  get #board(): Board | null {
    const board = this.#tabBoard.running;
    const { live, boardEdition } = this.#tab.choices;
    return live && board?.edition === boardEdition ? board : null;
  }

  /** A board has a new log after a restart, a wipe or a fork, and the engines then begin anew. */
  get #list(): SharedList | null {
    const board = this.#tab.choices.live?.shares === 'list' && this.#board?.isLoading === false ? this.#board : null;
    if (this.#sharedList?.records !== board?.records) {
      this.#sharedList?.dispose();
      this.#sharedList = board && new SharedList(board.records, board.self);
    }
    this.#sharedList?.useLibraries((name) => this.#tabBoard.listOf(name));
    return this.#sharedList;
  }

  /** Null unless every library has arrived or failed, and has all edits. A move would be missing from any other. */
  get #readyList(): SharedList | null {
    const list = this.#tabBoard.current && this.#list;
    return list?.catchUpIfNear() ? list : null;
  }
}

function lastOwnMoveIn({ records, self }: Board): Move | null {
  const isOwn = ({ edit }: LoggedEdit) => edit.author.node === self.node && moveOf(edit)?.thing === self.node;
  const record = records.findLast(isOwn);
  return record ? moveOf(record.edit) : null;
}
