import type { NodeOptions } from '#src/room/protocol-options.ts';
import type { NodeProtocols } from '#src/protocols/node-protocols.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { BoardTab, TabBoard } from './board/tab-board.ts';
import { DOWNLOAD_RETRY_MS, retryDownload } from '../loading/retry-download.ts';
import type { TabLive } from './live/tab-live.ts';
import type { NodeLifecycle } from './node-lifecycle.ts';
import type { ActivityTab, TabActivity } from './tab-activity.ts';
import type { TabBroadcasts } from './tab-broadcasts.ts';
import type { TabStores } from './tab-stores.ts';
import { votedOf } from '#src/room/lesson.ts';

/** The parts of `StudentNode` that these protocols need. Its `changed` asks for a redraw, at once with 'now'. */
interface ProtocolTab extends ActivityTab, Pick<BoardTab, 'choices' | 'activity'> {
  readonly lifecycle: Pick<NodeLifecycle<NodeProtocols>, 'node'>;
}

/**
 * The protocols that a tab only downloads when they're needed, to keep its first download small: the document that the
 * class shares (`board`), the store of a lab's round (`stores`), the open lab or question (`activity`), and the live class
 * (`live`). `choices` are the options that the teacher has set for the room.
 */
export class OptionalProtocols {
  readonly broadcasts: LazyProtocol<TabBroadcasts>;
  readonly board: LazyProtocol<TabBoard>;
  readonly stores: LazyProtocol<TabStores>;
  readonly activity: LazyProtocol<TabActivity>;
  readonly live: LazyProtocol<TabLive>;
  #tab: ProtocolTab;

  constructor(tab: ProtocolTab) {
    this.#tab = tab;
    this.broadcasts = new LazyProtocol(
      tab,
      async () => {
        await tab.roomConnection.whenAdmitted;
        return new (await import('./tab-broadcasts.ts')).TabBroadcasts(tab);
      },
      (broadcasts, node) => broadcasts.addTo(node),
    );
    this.board = new LazyProtocol(
      tab,
      async () => {
        // A board signs its edits, and a tab can only sign once the server has admitted it.
        await tab.roomConnection.whenAdmitted;
        return new (await import('./board/tab-board.ts')).TabBoard(tab);
      },
      (board, node) => board.addTo(node),
    );
    this.stores = new LazyProtocol(
      tab,
      async () => new (await import('./tab-stores.ts')).TabStores(tab),
      (stores, node) => stores.addTo(node),
    );
    this.activity = new LazyProtocol(
      tab,
      async () => {
        const { TabActivity } = await import('./tab-activity.ts');
        const activity = new TabActivity(tab);
        activity.apply();
        return activity;
      },
      (activity) => activity.onNodeStart(),
    );
    this.live = new LazyProtocol(
      tab,
      async () => {
        const [{ TabLive }, tabBoard] = await Promise.all([
          import('./live/tab-live.ts'),
          this.board.fetch(),
          tab.roomConnection.identityHolder.loadMacs(),
        ]);
        return new TabLive(tab, tabBoard);
      },
      (live, node) => live.addTo(node),
    );
  }

  /** A new incarnation starts with everything that has been loaded. */
  addTo(node: Node): void {
    const { broadcasts, board, stores, activity, live } = this;
    for (const protocol of [broadcasts, board, stores, activity, live]) protocol.addTo(node);
  }

  /** Loads a protocol that neighbours are using, or that the node's disk has data of. */
  loadMissing(protocol: string): void {
    if (protocol === 'broadcast') this.broadcasts.loadInBackground();
    if (protocol === 'board') this.board.loadInBackground();
    if (protocol === 'raft') this.stores.loadInBackground();
  }

  /** Loads the protocols that the room's options need, and applies the options to those that are running. */
  applyOptions(choices: NodeOptions): void {
    const { live } = choices;
    const voted = votedOf(this.#tab.roomConnection.roomState.lesson);
    if (live) this.live.loadInBackground();
    this.live.loaded?.applyOptions();
    if (voted?.kind === 'class lab') {
      this.board.loadInBackground();
      // A class lab goes in steps that the class waits for, so each is drawn at once.
      this.#tab.changed('now');
    }
    // The board is updated before the activity, whose round may need the board to be wiped first.
    this.board.loaded?.applyOptions();
    if (voted) this.activity.loadInBackground();
    this.activity.loaded?.apply();
    this.stores.loaded?.closeEndedRound();
    // The board is updated again, because opening or closing a lab changes the merge engines that it must run.
    this.board.loaded?.applyOptions();
  }
}

/** A protocol whose code is downloaded on first use. Later incarnations of the node start with it. */
class LazyProtocol<Loaded> {
  /** What `load` has returned. Null until then. */
  loaded: Loaded | null = null;
  /** Only downloads the code. Callers use `fetch`. */
  readonly load: () => Promise<Loaded>;
  /** Adds the protocol to a node, which may already be running. */
  readonly add: (loaded: Loaded, node: Node) => void;
  readonly #tab: ProtocolTab;
  #fetching: Promise<Loaded> | null = null;
  #isRetrying = false;

  constructor(tab: ProtocolTab, load: LazyProtocol<Loaded>['load'], add: LazyProtocol<Loaded>['add']) {
    this.#tab = tab;
    this.load = load;
    this.add = add;
  }

  /** Loads the protocol, and adds it to the node. Rejects if the download fails, and the next call retries. */
  fetch(): Promise<Loaded> {
    return (this.#fetching ??= this.#fetch());
  }

  /** Retries until the protocol is loaded. */
  loadInBackground(): void {
    if (this.#isRetrying) return;
    this.#isRetrying = true;
    void retryDownload(this.#tab.roomConnection.timers, DOWNLOAD_RETRY_MS, () => this.fetch());
  }

  addTo(node: Node): void {
    if (this.loaded) this.add(this.loaded, node);
  }

  async #fetch(): Promise<Loaded> {
    try {
      this.loaded = await this.load();
      const { node } = this.#tab.lifecycle;
      if (node) this.addTo(node);
      return this.loaded;
    } catch (error) {
      this.#fetching = null;
      throw error;
    } finally {
      this.#tab.changed();
    }
  }
}
