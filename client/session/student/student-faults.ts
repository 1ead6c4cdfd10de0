import type { StudentRoomState } from '#src/room/room-state.ts';
import { isTeamLabOpen, LAB_IS_OPEN_TEXT, type Pull, PULL_MS } from '#src/room/plugs/pulled-plugs.ts';
import { mention } from '#src/room/titles/node-titles.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { ActiveFaults } from '#src/node/trace/event.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { RoomConnection } from '../connection/room-connection.ts';

/** The parts of `StudentNode` that these faults act on. */
interface FaultedTab {
  readonly roomConnection: RoomConnection;
  /** `record` writes a fault into the node's trace, whoever made it. */
  readonly teacherOrders: { record(title: string): void };
  readonly nameOf: (id: NodeId) => string;
  /** Takes the node off the network or puts it back, according to all who may have pulled its plug. */
  updatePlug(): void;
}

/** The server ends a pull after `PULL_MS`, at most a second late. Without a server, the tab does so after this long. */
const PULL_FALLBACK_MS: Milliseconds = PULL_MS + 3_000;

const NO_SUCH_CLASSMATE = 'No classmate has this id. netsplit.peers() lists them.';

/**
 * The faults that students, not the teacher, have made at this node. Its own student can cut and mend single links, or
 * pull its plug, which closes its links to all other nodes. A classmate can also pull its plug for a while: that's a
 * `Pull`. While a lab (an experiment for the whole class) is open, there are no cuts and no pulls.
 */
export class StudentFaults {
  /** Whether this node's own student has left the plug in. */
  isOwnPlugIn = true;
  /** Null unless a classmate has pulled this node's plug. */
  pull: Pull | null = null;

  readonly #tab: FaultedTab;
  /** How often the teacher has pressed ‘Heal all’. Whenever this count rises, students' faults are undone. */
  #healCount = 0;
  #isTeamLabOpen = false;
  /** When the latest pull began. It distinguishes a new pull from one that this tab has already ended. */
  #pulledAt: Milliseconds | null = null;
  #cancelPullTimer: Cancel | null = null;

  constructor(tab: FaultedTab) {
    this.#tab = tab;
  }

  /** While the teacher or a classmate has unplugged the node, plugging it in only takes effect afterwards. */
  setOwnPlug(isIn: boolean): void {
    if (isIn === this.isOwnPlugIn) return;
    this.isOwnPlugIn = isIn;
    this.#tab.updatePlug();
    this.#record(isIn ? ' plugs in again' : ' unplugs');
  }

  /** Cuts or mends one of this node's own links. Returns null, or a sentence that says why not. */
  setCut(id: NodeId, isCut: boolean): string | null {
    const { roomConnection, nameOf } = this.#tab;
    const { mesh } = roomConnection;
    if (mesh.member(id)?.role !== 'node') return NO_SUCH_CLASSMATE;
    if (isCut && this.#isTeamLabOpen) return LAB_IS_OPEN_TEXT;
    if (mesh.ownCuts.has(id) !== isCut) {
      mesh.setCut(id, isCut);
      this.#record(` ${isCut ? 'cuts' : 'mends'} its link to ${mention(id)}`);
      return null;
    }
    const cutBy = isCut ? null : mesh.cutBy(id);
    return cutBy && `${cutBy === 'teacher' ? 'Your teacher' : nameOf(id)} has cut this link, so you can’t mend it.`;
  }

  /** Asks the server to pull a classmate's plug. Returns null, or a sentence that says why not. */
  async unplug(id: NodeId): Promise<string | null> {
    const { signaling, mesh } = this.#tab.roomConnection;
    if (mesh.member(id)?.role !== 'node') return NO_SUCH_CLASSMATE;
    if (!signaling.connected) return 'Only the server can pull a classmate’s plug, and it’s away.';
    const answer = await signaling.request('unplug', { id });
    return answer.ok ? null : answer.refusal.message;
  }

  applyRoomState(roomState: StudentRoomState): void {
    const { heals, pulls } = roomState;
    const { mesh, timers } = this.#tab.roomConnection;
    const hasNewHeal = heals > this.#healCount;
    this.#healCount = heals;
    this.#isTeamLabOpen = isTeamLabOpen(roomState);

    const pull = pulls.find(({ id }) => id === mesh.self);
    if (pull?.at !== this.#pulledAt) {
      this.#cancelPullTimer?.();
      this.#cancelPullTimer = pull ? timers.after(PULL_FALLBACK_MS, () => this.#endPull()) : null;
      this.pull = pull ?? null;
      this.#pulledAt = pull?.at ?? this.#pulledAt;
    }
    if (hasNewHeal) this.isOwnPlugIn = true;
    this.#tab.updatePlug();
    if (hasNewHeal) mesh.mendAll();
  }

  /** Adds the students' faults to the teacher's, for the node's trace. Replays need it: the server hears of no cut. */
  addTo({ links, node }: ActiveFaults): ActiveFaults {
    const cuts = [...this.#tab.roomConnection.mesh.ownCuts].map((to) => ({ to, rule: { cut: true } }));
    const withOwnPlug = this.isOwnPlugIn ? node : { ...node, unplugged: true };
    return {
      links: [...links, ...cuts],
      node: this.pull ? { ...node, unplugged: true, unpluggedBy: this.pull.byName } : withOwnPlug,
    };
  }

  #endPull(): void {
    this.pull = null;
    this.#tab.updatePlug();
    this.#record('’s plug goes back in');
  }

  /** Records a title that begins with this node. */
  #record(restOfTitle: string): void {
    this.#tab.teacherOrders.record(mention(this.#tab.roomConnection.mesh.self) + restOfTitle);
  }
}
