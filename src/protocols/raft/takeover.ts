import type { RoomChoices } from '../../room/choices.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Bootstrap } from './bootstrap.ts';
import { type RaftContext, FOUNDERS_TURN_MS, STUCK_MS } from './context.ts';
import { majorityOf } from './roles.ts';

/** After a removal, the class has this long to elect a leader in the usual way. Then one node founds a configuration. */
const REPAIR_AFTER_MS: Milliseconds = 6_000;

/** After this long, a class without a leader is no longer blamed on the removed node. */
const REPAIR_FOR_MS: Milliseconds = 30_000;

/** The time after the teacher has removed a node, which may have left the members unable to elect anybody. */
interface Repair {
  /** The nodes that are still in the room, this one included. */
  readonly roster: readonly NodeId[];
  readonly beganAt: Milliseconds;
  /** When this node last heard a leader, or founded a configuration. Entering one that nobody leads doesn't count. */
  ledAt: Milliseconds;
}

/**
 * What happens when people want this node to lead.
 *
 *     idle ── ‘Re-elect’ ──┬─ there's a leader ─► asking the leader ── it names this node, or is gone ──► idle
 *                          └─ there's none ─────► about to found ── still none, so this node founds one ──► idle
 *
 * Invariant: only a person's action leads to `about to found`, because the other members may only be cut off. Removing a
 * node counts as one (CONFIG-12).
 */
export class Takeover {
  state: 'idle' | 'asking the leader' | 'about to found' = 'idle';
  /** The room's latest choice of a leader. */
  order: RoomChoices['election'] = null;
  private readonly context: RaftContext;
  private readonly bootstrap: Bootstrap;
  /** The epoch of the last order that this node has acted on. */
  private handledOrder = 0;
  private repair: Repair | null = null;

  constructor(context: RaftContext, bootstrap: Bootstrap) {
    this.context = context;
    this.bootstrap = bootstrap;
  }

  request(): void {
    this.state = this.context.leader === null ? 'about to found' : 'asking the leader';
    this.advance();
  }

  advance(): void {
    const { context, order } = this;
    const { host, leader } = context;
    if (order !== null && order.epoch !== this.handledOrder) {
      this.handledOrder = order.epoch;
      if (order.by.id === host.self && order.by.incarnation === host.incarnation) return this.request();
    }
    if (this.state === 'idle') return;
    if (leader !== null) {
      // The question tells the leader, which then names this node in a stop sign.
      this.state = 'asking the leader';
      context.askWho(leader);
    } else if (this.state === 'asking the leader') {
      // This node has lost the leader, but a majority may still have one.
      this.state = 'idle';
    } else if (context.configuration === null && context.founders() !== null) this.bootstrap.start();
    else if (context.leaderlessMs >= STUCK_MS) context.found();
  }

  /** @param others the other nodes that are still in the room, whether or not this one can reach them */
  afterRemoval(others: readonly NodeId[]): void {
    const { host } = this.context;
    const now = host.monotonic();
    this.repair = { roster: [host.self, ...others], beganAt: now, ledAt: now };
  }

  /** Whether a node was removed, and nobody has led for a while since. */
  get expectsRepair(): boolean {
    return this.repair !== null && this.repairMsSince(this.repair.ledAt) >= STUCK_MS;
  }

  repairIfLeaderless(): void {
    const { repair, context } = this;
    if (repair === null) return;
    if (this.repairMsSince(repair.beganAt) > REPAIR_FOR_MS) {
      this.repair = null;
      return;
    }
    const { host, members } = context;
    const isHere = (id: NodeId) => id === host.self || context.isAlive(id);
    const here = repair.roster.filter(isHere);
    // In a split class, the other side may have a leader, or the newest writes.
    const mayBeSplit =
      here.length < majorityOf(repair.roster.length) || members.some((id) => repair.roster.includes(id) && !isHere(id));
    if (context.configuration === null || context.leader !== null || mayBeSplit) repair.ledAt = host.monotonic();
    // Nodes take turns. Members go first, because they have the newest copies.
    const inOrder = here.sort((a, b) => Number(members.includes(b)) - Number(members.includes(a)) || (a < b ? -1 : 1));
    if (this.repairMsSince(repair.ledAt) < REPAIR_AFTER_MS + inOrder.indexOf(host.self) * FOUNDERS_TURN_MS) return;
    repair.ledAt = host.monotonic();
    context.found();
  }

  /**
   * The time since `moment`, scaled by the class's slowdown. The configuration's slowdown isn't used, because the removed node
   * may have chosen it.
   */
  private repairMsSince(moment: Milliseconds): Milliseconds {
    const { context } = this;
    return (context.host.monotonic() - moment) / (context.slowMotion * context.slowdown());
  }
}
