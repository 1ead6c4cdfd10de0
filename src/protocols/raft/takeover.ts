import type { ProtocolOptions } from '../../room/protocol-options.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Bootstrap } from './bootstrap.ts';
import { type RaftContext, FOUNDERS_TURN_MS, STALLED_ELECTION_MS } from './context.ts';
import { majorityOf } from './roles.ts';

/** After a node was removed, the class has this long to elect a leader. Then one node starts Raft anew. */
const REPAIR_AFTER_MS: Milliseconds = 6_000;

/** This long after a removal, the repair ends: a missing leader then has another cause. */
const REPAIR_WINDOW_MS: Milliseconds = 30_000;

/** The time after the teacher has removed a node, which may have left the members unable to elect anybody. */
interface Repair {
  /** The nodes that are still in the room, this one included. */
  readonly roomNodes: readonly NodeId[];
  readonly beganAt: Milliseconds;
  /**
   * When the wait for a leader last restarted: this node heard a leader, founded a configuration, or had to assume that
   * the class is split.
   */
  waitingSince: Milliseconds;
}

/**
 * Makes this node the leader when somebody asks it to take over, as in the console. If there is a leader, that one
 * transfers its leadership. Otherwise this node founds a configuration: it starts a new set of Raft members from its
 * own copy of the store, without a majority.
 *
 *     idle ─── a request ──┬─ there's a leader ─► asking the leader ── it names this node, or is gone ──► idle
 *                          └─ there's none ─────► about to found ── still none, so this node founds one ──► idle
 *
 * Invariant: a configuration is only replaced that way after a person's action, because the other members may only be
 * cut off. The teacher's removal of a node counts as such an action: see `repairIfLeaderless`.
 */
export class Takeover {
  state: 'idle' | 'asking the leader' | 'about to found' = 'idle';
  /** The latest request in the room: `by` is the node that is to lead, and `epoch` counts the requests. */
  lastReElect: ProtocolOptions['election'] = null;
  readonly #context: RaftContext;
  readonly #bootstrap: Bootstrap;
  /** The `epoch` of the last request that this node has acted on. */
  #handledEpoch = 0;
  #repair: Repair | null = null;

  constructor(context: RaftContext, bootstrap: Bootstrap) {
    this.#context = context;
    this.#bootstrap = bootstrap;
  }

  requestLeadership(): void {
    this.state = this.#context.leader === null ? 'about to found' : 'asking the leader';
    this.advance();
  }

  /** Takes the next step of the state machine. It's called periodically, and after each new request. */
  advance(): void {
    const { lastReElect } = this;
    const context = this.#context;
    const { host, leader } = context;
    if (lastReElect !== null && lastReElect.epoch !== this.#handledEpoch) {
      this.#handledEpoch = lastReElect.epoch;
      if (lastReElect.by.id === host.self && lastReElect.by.incarnation === host.incarnation)
        return this.requestLeadership();
    }
    if (this.state === 'idle') return;
    if (leader !== null) {
      // Asking also says that this node wants to lead, so the leader names it the next configuration's first leader.
      this.state = 'asking the leader';
      context.askWhoLeads(leader);
    } else if (this.state === 'asking the leader') {
      // This node has lost the leader, but a majority may still have one.
      this.state = 'idle';
    } else if (context.configuration === null && context.founders() !== null) {
      // In a large class, only a few nodes may found the first configuration, so this node asks for one.
      this.#bootstrap.start();
    } else if (context.leaderlessMs >= STALLED_ELECTION_MS) context.foundConfiguration();
  }

  /** @param others the other nodes that are still in the room, whether or not this one can reach them */
  afterRemoval(others: readonly NodeId[]): void {
    const { host } = this.#context;
    const now = host.monotonic();
    this.#repair = { roomNodes: [host.self, ...others], beganAt: now, waitingSince: now };
  }

  /** Whether a node was removed, and nobody has led for a while since. */
  get isLeaderlessAfterRemoval(): boolean {
    return this.#repair !== null && this.#scaledMsSince(this.#repair.waitingSince) >= STALLED_ELECTION_MS;
  }

  /** Founds a configuration if nobody has led since a removal, unless the class may be split. */
  repairIfLeaderless(): void {
    const repair = this.#repair;
    const context = this.#context;
    if (repair === null) return;
    if (this.#scaledMsSince(repair.beganAt) > REPAIR_WINDOW_MS) {
      this.#repair = null;
      return;
    }
    const { host, members } = context;
    const isReachable = (id: NodeId) => id === host.self || context.isAlive(id);
    const reachable = repair.roomNodes.filter(isReachable);
    // In a split class, the other side may have a leader, or the newest writes.
    const mayBeSplit =
      reachable.length < majorityOf(repair.roomNodes.length) ||
      members.some((id) => repair.roomNodes.includes(id) && !isReachable(id));
    if (context.configuration === null || context.leader !== null || mayBeSplit) repair.waitingSince = host.monotonic();
    // Nodes take turns. Members go first, because they have the newest copies.
    const foundingOrder = reachable.sort(
      (a, b) => Number(members.includes(b)) - Number(members.includes(a)) || (a < b ? -1 : 1),
    );
    if (
      this.#scaledMsSince(repair.waitingSince) <
      REPAIR_AFTER_MS + foundingOrder.indexOf(host.self) * FOUNDERS_TURN_MS
    )
      return;
    repair.waitingSince = host.monotonic();
    context.foundConfiguration();
  }

  /**
   * The time since `moment`, divided by the factors that stretch all timeouts: the teacher's slow motion, and the size
   * of the class. The configuration's own factor for that size isn't used, because the removed node may have chosen it.
   */
  #scaledMsSince(moment: Milliseconds): Milliseconds {
    const context = this.#context;
    return (context.host.monotonic() - moment) / (context.slowMotion * context.slowdownForClassSize());
  }
}
