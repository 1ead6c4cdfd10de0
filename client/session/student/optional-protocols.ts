import type { NodeOptions } from '#src/room/protocol-options.ts';
import type { NodeProtocols } from '#src/protocols/node-protocols.ts';
import type { addConsensus } from '#src/protocols/consensus.ts';
import type { Node } from '#src/node/runtime/node.ts';
import type { ReconfigurableRaft } from '#src/protocols/raft/reconfigurable-raft.ts';
import type { BoardTab, TabBoard } from './board/tab-board.ts';
import { DOWNLOAD_RETRY_MS, retryDownload } from '../loading/retry-download.ts';
import type { TabLive } from './live/tab-live.ts';
import type { NodeLifecycle } from './node-lifecycle.ts';
import type { ActivityTab, TabActivity } from './tab-activity.ts';
import type { TabBroadcasts } from './tab-broadcasts.ts';
import { RaftSwitch } from './student-raft.ts';
import { votedOf } from '#src/room/lesson.ts';

/** The parts of `StudentNode` that these protocols need. Its `changed` asks for a redraw, at once with 'now'. */
interface ProtocolTab extends ActivityTab, Pick<BoardTab, 'choices' | 'activity'> {
  readonly lifecycle: Pick<NodeLifecycle<NodeProtocols>, 'node' | 'protocols'>;
}

/**
 * The protocols that a tab only downloads when they're needed, to keep its first download small: the document that the
 * class shares (`board`), Raft and its store (`elections`), the open lab or question (`activity`), and the live class
 * (`live`). `choices` are the options that the teacher has set for the room.
 */
export class OptionalProtocols {
  readonly broadcasts: LazyProtocol<TabBroadcasts>;
  readonly board: LazyProtocol<TabBoard>;
  readonly elections: LazyProtocol<typeof addConsensus>;
  readonly activity: LazyProtocol<TabActivity>;
  readonly live: LazyProtocol<TabLive>;
  #tab: ProtocolTab;
  #storeRaft: RaftSwitch | null = null;

  constructor(tab: ProtocolTab) {
    this.#tab = tab;
    const changed = () => tab.changed();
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
    this.elections = new LazyProtocol(
      tab,
      async () => {
        const { identityHolder } = tab.roomConnection;
        const [consensus] = await Promise.all([import('#src/protocols/consensus.ts'), identityHolder.loadMacs()]);
        return consensus.addConsensus;
      },
      (addToNode, node, protocols) => {
        const { elections, fencing } = (protocols.consensus = addToNode(node, protocols));
        elections.maySuspend = tab.device.mayBeSuspended;
        // Raft was loaded after the room's options had arrived, so it has to catch up.
        tab.lifecycle.node?.dispatch(() => elections.setOptions(tab.choices));
        for (const protocol of [elections, fencing]) protocol.onChange(changed);
        this.#storeRaft?.stop();
        this.#storeRaft = this.#raftSwitchOf(elections, node);
        this.#storeRaft.choose(tab.choices.raft?.code ?? null);
      },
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
  addTo(node: Node, protocols: NodeProtocols): void {
    this.broadcasts.addTo(node, protocols);
    const { board, elections, activity, live } = this;
    for (const protocol of [board, elections, activity, live]) protocol.addTo(node, protocols);
  }

  /** Loads a protocol that neighbours are using, or that the node's disk has data of. */
  loadMissing(protocol: string): void {
    if (protocol === 'broadcast') this.broadcasts.loadInBackground();
    if (protocol === 'board') this.board.loadInBackground();
    if (protocol === 'election') this.elections.loadInBackground();
  }

  /** Loads the protocols that the room's options need, and applies the options to those that are running. */
  applyOptions(choices: NodeOptions): void {
    const { election, raft, live } = choices;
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
    // The board is updated again, because opening or closing a lab changes the merge engines that it must run.
    this.board.loaded?.applyOptions();
    // In the live class, a student's Raft is meant for the grid's election, and not for the store.
    if (election !== null || (raft !== null && !live)) this.elections.loadInBackground();
    if (this.#storeRaft?.node === this.#tab.lifecycle.node) this.#storeRaft.choose(raft?.code ?? null);
  }

  #raftSwitchOf(elections: ReconfigurableRaft, node: Node): RaftSwitch {
    return new RaftSwitch(node, this.#tab.device, {
      useStudentRaft: (raft) => elections.useRaft(raft),
      useOwnRaft: () => {
        elections.useRaft();
        // A student's faulty Raft may have left the members unable to elect anybody. The remedy is the same as after
        // the teacher has removed a hostile node: if there's no leader, one node starts a new Raft configuration.
        const others = this.#tab.roomConnection.mesh.members().filter(({ role }) => role === 'node');
        elections.afterRemoval(others.map(({ id }) => id));
      },
      onFailed: (problem) => elections.abandonStudentRaft(problem),
    });
  }
}

/** A protocol whose code is downloaded on first use. Later incarnations of the node start with it. */
class LazyProtocol<Loaded> {
  /** What `load` has returned. Null until then. */
  loaded: Loaded | null = null;
  /** Only downloads the code. Callers use `fetch`. */
  readonly load: () => Promise<Loaded>;
  /** Adds the protocol to a node, which may already be running. */
  readonly add: (loaded: Loaded, node: Node, protocols: NodeProtocols) => void;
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

  addTo(node: Node, protocols: NodeProtocols): void {
    if (this.loaded) this.add(this.loaded, node, protocols);
  }

  async #fetch(): Promise<Loaded> {
    try {
      this.loaded = await this.load();
      const { node, protocols } = this.#tab.lifecycle;
      if (node && protocols) this.addTo(node, protocols);
      return this.loaded;
    } catch (error) {
      this.#fetching = null;
      throw error;
    } finally {
      this.#tab.changed();
    }
  }
}
