import type { Node } from '#src/node/runtime/node.ts';
import { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Board } from '#src/protocols/board/board.ts';
import {
  appending,
  isThingName,
  LIST_ENGINES,
  type ListEngine,
  MAX_THINGS_PER_AUTHOR,
  replicaOf,
  type ReplicaSummary,
  summaryOf,
  type ListThing,
  THING_NAMES,
  type ThingName,
  thingNameOf,
  thingsIn,
} from '#src/protocols/board/shared-list.ts';
import { type EditId, editIdOf, EditRefused } from '#src/protocols/merge/edit.ts';
import { replicaKeyOf, vectorByNode } from '#src/node/replica.ts';
import type { NodeOptions } from '#src/room/protocol-options.ts';
import { coalesced } from '../../../platform/time/coalesced.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import type { RoomConnection } from '../../connection/room-connection.ts';
import { MAX_PENDING_EDITS, type TabBoard } from '../board/tab-board.ts';

/** What a phone shows of the list. */
export interface OwnListView {
  /** The thing that this node has got last, and the neighbour that has sent it. That's null for its own. */
  readonly latest: (ListThing & { readonly from: NodeId | null }) | null;
  /** This student's latest thing, if last write wins has lost it. */
  readonly ownLoss: ListThing | null;
  /** How many things of each node this one has. */
  readonly vector: { readonly [id: NodeId]: number };
  /** In place of a replica, there may be the reason why this phone has none. */
  readonly replicas: { readonly [Engine in ListEngine]: ReplicaSummary | MissingReplica };
  readonly offers: readonly ThingName[];
  /** The things that wait for the engines. */
  readonly pending: readonly ThingName[];
  /** Why the latest tap has added nothing. */
  readonly problem: string | null;
}

export type MissingReplica = 'loading' | 'not fetched' | 'cannot run' | 'on the projector';

export interface ListTab {
  readonly roomConnection: RoomConnection;
  readonly node: Node | null;
  readonly choices: NodeOptions;
  changed(change: 'now'): void;
}

const OFFER_COUNT = 4;

/** A row of a phone has room for this many, the pending ones included. */
const MAX_SHOWN_THINGS = MAX_PENDING_EDITS + 1;

/** A lone thing is drawn as it arrives. In a busy class, drawing each would cost more than merging it, and nobody could read it. */
const MIN_REDRAW_GAP_MS: Milliseconds = 1_000;

/** Adds the student's things to the live class's list on the board, and reads the replicas. */
export class OwnList {
  readonly offers: ThingName[];
  readonly #tab: ListTab;
  readonly #tabBoard: TabBoard;
  /** The things that aren't on offer. A thing that is added changes places with the first of them. */
  readonly #spareThings: ThingName[];
  #problem: string | null = null;

  constructor(tab: ListTab, tabBoard: TabBoard) {
    const { mesh, timers } = tab.roomConnection;
    this.#tab = tab;
    this.#tabBoard = tabBoard;
    this.#spareThings = [...shuffled(THING_NAMES, new Random(mesh.self).next)];
    this.offers = this.#spareThings.splice(0, OFFER_COUNT);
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
    tabBoard.onChange = () => void (tab.choices.live && redrawSoon());
  }

  /** Adds a thing, now or as soon as the engines are there, and returns its id. Throws an `EditRefused` if it can't. */
  add(name: string = this.offers[0]!): EditId {
    const board = this.#board;
    if (!this.#tab.choices.live) throw new EditRefused('The live class isn’t on.');
    if (this.#tab.choices.live.shares === 'text') throw new EditRefused('The class shares a text now, and no list.');
    if (board === null) throw new EditRefused('This node isn’t running, so it can’t add anything.');
    if (!isThingName(name)) throw new EditRefused(`A thing is one of ${THING_NAMES.join(', ')}.`);
    const number = (board.seen.get(replicaKeyOf(board.self)) ?? 0) + this.#pending.length + 1;
    if (number > MAX_THINGS_PER_AUTHOR) throw new EditRefused('You’ve added all that you can. Ask for a new list.');
    this.#tabBoard.write(appending(name), (reason) => (this.#problem = reason));
    const slot = this.offers.indexOf(name);
    if (slot >= 0) {
      this.#spareThings.push(name);
      this.offers[slot] = this.#spareThings.shift()!;
    }
    this.#tab.changed('now');
    return editIdOf({ author: board.self, number });
  }

  /** Like `add`, for a page: the view says what has gone wrong. */
  tap(name: string): void {
    this.#problem = null;
    try {
      this.add(name);
    } catch (error) {
      if (!(error instanceof EditRefused)) throw error;
      this.#problem = error.message;
    }
    this.#tab.changed('now');
  }

  /** For the console. A replica is null unless this node runs its engine. */
  state() {
    const replica = (name: ListEngine) => {
      const engine = this.#engineOf(name);
      return engine && [...replicaOf(engine)];
    };
    return {
      vector: vectorByNode(this.#board?.seen ?? new Map()),
      replicas: { lww: replica('lww'), yjs: replica('yjs'), automerge: replica('automerge') },
    };
  }

  view(): OwnListView {
    const board = this.#board;
    const things = thingsIn(board?.records ?? []);
    const [newest, arrival] = [things.at(-1), board?.telemetry.latestArrival];
    const [own, lww] = [things.findLast(({ by }) => by === board!.self.node), this.#engineOf('lww')];
    const shownCount = MAX_SHOWN_THINGS - this.#pending.length;
    const replicas = LIST_ENGINES.map((name) => {
      const engine = this.#engineOf(name);
      return [name, engine ? summaryOf(things, name, replicaOf(engine), shownCount) : this.#whyMissing(name)];
    });
    return {
      latest: newest ? { ...newest, from: arrival?.node === newest.by ? arrival.from : null } : null,
      ownLoss: own && lww && !replicaOf(lww).has(own.id) ? own : null,
      vector: vectorByNode(board?.seen ?? new Map()),
      replicas: Object.fromEntries(replicas) as OwnListView['replicas'],
      offers: [...this.offers],
      pending: this.#pending,
      problem: this.#problem,
    };
  }

  /** Null while the node is down, or still has an earlier list. */
  get #board(): Board | null {
    const board = this.#tabBoard.running;
    const { live, boardEdition } = this.#tab.choices;
    return live && board?.edition === boardEdition ? board : null;
  }

  get #pending(): ThingName[] {
    return this.#tabBoard.pending.flatMap((action) => thingNameOf(action) ?? []);
  }

  #engineOf(name: ListEngine) {
    return this.#board?.engine(name)?.engine ?? null;
  }

  #whyMissing(name: ListEngine): MissingReplica {
    if (name === 'automerge' && !this.#tab.choices.live?.phonesRunAutomerge) return 'on the projector';
    const failure = this.#tabBoard.failureOf(name);
    if (failure === null) return 'loading';
    return failure.isFinal ? 'cannot run' : 'not fetched';
  }
}
