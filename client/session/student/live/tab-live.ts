import type { Node } from '#src/node/runtime/node.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { type GridRaft, gridRaft } from '#src/protocols/raft/grid/grid-raft.ts';
import type { Standing } from '#src/protocols/raft/grid/standing.ts';
import type { LiveLink, Shared } from '#src/room/live/live-class.ts';
import type { TabBoard } from '../board/tab-board.ts';
import { RaftSwitch } from '../student-raft.ts';
import type { ActivityTab } from '../tab-activity.ts';
import { type ListTab, OwnList, type OwnListView } from './own-list.ts';

/** What a phone shows of the live class. It only has what its node knows. */
export interface OwnLiveView extends OwnListView {
  readonly shares: Shared;
  readonly mayMove: boolean;
  readonly paused: boolean;
  readonly links: readonly LiveLink[];
  /** Null while the node is down. */
  readonly election: Pick<Standing, 'role' | 'term' | 'leader' | 'votedFor'> | null;
}

type LiveTab = ListTab & Pick<ActivityTab, 'device'>;

/** A tab's part in the live class, through all incarnations of its node: the list, and the election. */
export class TabLive {
  readonly list: OwnList;
  readonly #tab: LiveTab;
  #running: { readonly node: Node; readonly raft: GridRaft; readonly raftSwitch: RaftSwitch } | null = null;

  constructor(tab: LiveTab, tabBoard: TabBoard) {
    this.#tab = tab;
    this.list = new OwnList(tab, tabBoard);
  }

  /** Adds the election to a node, which may already be running. */
  addTo(node: Node): void {
    const raft = node.extend(() => node.add(gridRaft));
    let drawn = '';
    raft.onChange = () => {
      // Most changes are heartbeats, which the page doesn't show.
      const election = JSON.stringify(this.#election);
      if (election !== drawn) this.#tab.changed('now');
      drawn = election;
    };
    this.#running?.raftSwitch.stop();
    const raftSwitch = new RaftSwitch(node, this.#tab.device, {
      useStudentRaft: (studentRaft) => raft.useRaft(studentRaft),
      useOwnRaft: () => raft.useRaft(),
      onFailed: (problem) => raft.useRaft(undefined, problem),
    });
    this.#running = { node, raft, raftSwitch };
    // A new node only takes steps once it has started.
    this.#tab.roomConnection.timers.after(0, () => this.applyOptions());
  }

  /** Call it when the room's state has changed. */
  applyOptions(): void {
    if (this.#running === null) return;
    const { node, raft, raftSwitch } = this.#running;
    const { live, raft: studentRaft } = this.#tab.choices;
    node.dispatch(() => {
      const { election = null, seats } = this.#tab.choices.live ?? {};
      raft.setElection(election, seats?.[0]?.state !== 'awake');
    });
    raftSwitch.choose((live && studentRaft?.code) ?? null);
  }

  /** Null unless the live class is on. */
  view(): OwnLiveView | null {
    const { live } = this.#tab.choices;
    if (!live) return null;
    const { shares, mayMove, paused, links } = live;
    return { ...this.list.view(), shares, mayMove, paused, links, election: this.#election };
  }

  get leader(): NodeId | null {
    return this.#election?.leader ?? null;
  }

  /** For the console. */
  state() {
    return { ...this.list.state(), leader: this.leader, term: this.#election?.term ?? 0 };
  }

  get #election(): OwnLiveView['election'] {
    const standing = this.#running?.node === this.#tab.node ? this.#running.raft.standing : null;
    return (
      standing && { role: standing.role, term: standing.term, leader: standing.leader, votedFor: standing.votedFor }
    );
  }
}
