import type { NodeId } from '../../node/vocabulary.ts';
import type { StoreReply } from '../store/commands.ts';
import { type RaftContext, STATUS_TTL_MS } from './context.ts';
import { RECONFIGURE_AT_LENGTH } from './member.ts';
import { type RequestMessage, nodeIdIn, type RequestOf } from './messages.ts';
import type { Reconfiguration } from './reconfiguration.ts';

/** How many watches a leader keeps open. The limit stops a loop that somebody has typed into the console. */
const MAX_WATCHES = 4_096;

/** The leader stretches a lease by this factor, because its clock may be 5% fast and the owner's 5% slow. */
const LEASE_DRIFT_FACTOR = 1.125;

/**
 * What Raft's leader does with the requests of the store's clients. The store is a tree of paths, as in ZooKeeper. Each
 * request is in one of these states:
 *
 *     refused      this node doesn't take commands. The result is null, and the client retries elsewhere.
 *     proposed     it's in the log, and is answered when it has been applied.
 *     applied      a retry gets the same reply again, from the tree.
 *     watching     it's answered when its path changes. It never enters the log.
 *
 * Invariant: while a write is proposed, a retry doesn't add it to this leader's log again.
 */
export class ClientRequests {
  readonly #context: RaftContext;
  readonly #reconfiguration: Reconfiguration;
  /** The writes that this leader has proposed and not yet answered, by client and number. */
  readonly #pendingWrites = new Set<string>();
  /** The open watches, by node and path. Each callback handles its request again. */
  readonly #watches = new Map<string, () => void>();
  /** The sequence number of the last `expire` operation, by which the leader ends a lease. */
  #expiryCount = 0;

  constructor(context: RaftContext, reconfiguration: Reconfiguration) {
    this.#context = context;
    this.#reconfiguration = reconfiguration;
  }

  /** This node has begun or ceased to lead, so it no longer knows what will become of its proposals. */
  forgetProposals(): void {
    this.#pendingWrites.clear();
  }

  handle(from: NodeId, message: RequestMessage, request: RequestOf<'command'>): void {
    const context = this.#context;
    const { number, operation } = request;
    // A reply's `to` is the kind of request that it answers.
    const answer = (reply: StoreReply | null) =>
      context.rpc.answer(from, message, { to: 'command', reply, leader: context.leader });
    // The leader derives the client's name from the sender, so that no node can act as another.
    const client = `${from}.${message.incarnation}`;
    const claimsOtherOwner = operation.kind === 'create' && operation.owner !== null && operation.owner !== client;
    if (!this.#reconfiguration.takesCommands || claimsOtherOwner || operation.kind === 'expire') return answer(null);

    // A `look` is a read. If it names the version that the client already knows, it's a watch.
    if (operation.kind === 'look' && operation.known !== undefined) {
      const hasChanged = (context.tree.entryAt(operation.path)?.version ?? 0) !== operation.known;
      if (hasChanged) return answer({ ok: true, value: null });
      // A node that still watches keeps asking, so a silent one has lost interest.
      const isInterested = context.rpc.silentMs(from) < STATUS_TTL_MS * context.timeoutFactor;
      if (isInterested && this.#watches.size < MAX_WATCHES)
        this.#watches.set(`${from} ${operation.path}`, () => this.handle(from, message, request));
      return;
    }

    // The suffix keeps the sequence numbers of a node's calls apart from those of its expiries.
    const command = { client: `${client}.call`, number, operation };
    const earlierReply = context.tree.earlierReplyTo(command);
    if (earlierReply !== null) return answer(earlierReply);
    const key = `${client} ${number}`;
    if (this.#pendingWrites.has(key)) return;
    if (!this.#hasRoomInLog) return answer(null);
    if (operation.kind !== 'look') this.#pendingWrites.add(key);
    // `member` is this node's running Raft.
    context.member!.propose(command, (reply) => {
      this.#pendingWrites.delete(key);
      answer(reply);
    });
  }

  recheckWatches(): void {
    const requests = [...this.#watches.values()];
    this.#watches.clear();
    for (const handleAgain of requests) handleAgain();
  }

  /** An ephemeral path ends when its owner has restarted, or has been silent for longer than its lease. */
  expireLeases(): void {
    const context = this.#context;
    const { tree, rpc, host, slowMotion } = context;
    const { leadingSince } = this.#reconfiguration;
    for (const [owner, leaseMs] of tree.leasesByOwner()) {
      const id = nodeIdIn(owner);
      // An owner is written `id.incarnation`.
      const hasRestarted = (rpc.statusOf(id)?.incarnation ?? 0) > Number(owner.slice(id.length + 1));
      // Silence only counts since this node took over, because an earlier leader may have heard from the owner until
      // then. Leases are stretched by `slowMotion`, the factor by which the teacher has slowed Raft down.
      const measuredMs = Math.min(rpc.silentMs(id), host.monotonic() - leadingSince) / slowMotion;
      const silentMs = hasRestarted ? Number.MAX_SAFE_INTEGER : Math.floor(measuredMs / LEASE_DRIFT_FACTOR);
      if (silentMs < leaseMs || !this.#hasRoomInLog) continue;
      this.#expiryCount += 1;
      const client = `${host.self}.${host.incarnation}.expire`;
      context.member!.propose({ client, number: this.#expiryCount, operation: { kind: 'expire', owner, silentMs } });
    }
  }

  /** At `RECONFIGURE_AT_LENGTH` entries, the log takes no more commands, and the leader begins a new one. */
  get #hasRoomInLog(): boolean {
    return this.#reconfiguration.takesCommands && this.#context.member!.logLength < RECONFIGURE_AT_LENGTH;
  }
}
