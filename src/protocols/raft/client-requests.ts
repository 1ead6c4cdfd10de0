import type { NodeId } from '../../node/vocabulary.ts';
import type { Reply } from '../store/commands.ts';
import { type RaftContext, FRESH_MS } from './context.ts';
import { LONG_LOG } from './member.ts';
import { type Ask, nodeOf, type QuestionOf } from './messages.ts';
import type { Reconfiguration } from './reconfiguration.ts';

/** How many watches a leader keeps open. It stops a loop that somebody has typed into the console. */
const MAX_WATCHES = 4_096;

/** The leader waits this many leases before it ends one, because its clock may be 5% fast and the owner's 5% slow. */
const LEASES_TO_WAIT = 1.125;

/**
 * What the leader does with requests of the store's clients. Each is in one of these states:
 *
 *     refused      this node doesn't take commands. The reply is null, and the client retries elsewhere.
 *     proposed     it's in the log, and is answered when it has been applied.
 *     applied      a retry gets the same reply again, from the tree.
 *     watching     it's answered when its path changes. It never enters the log.
 *
 * Invariant: while a write is proposed, a retry doesn't add it to this leader's log again.
 */
export class ClientRequests {
  private readonly context: RaftContext;
  private readonly reconfiguration: Reconfiguration;
  /** The writes that this leader has proposed and not yet answered, by client and number. */
  private readonly proposed = new Set<string>();
  /** The open watches, by node and path. Each callback handles its request again. */
  private readonly watching = new Map<string, () => void>();
  private expiryCount = 0;

  constructor(context: RaftContext, reconfiguration: Reconfiguration) {
    this.context = context;
    this.reconfiguration = reconfiguration;
  }

  /** This node has begun or ceased to lead, so it no longer knows what will become of its proposals. */
  forgetProposals(): void {
    this.proposed.clear();
  }

  handle(from: NodeId, ask: Ask, request: QuestionOf<'command'>): void {
    const { context } = this;
    const { number, operation } = request;
    const answer = (reply: Reply | null) =>
      context.questions.answer(from, ask, { to: 'command', reply, leader: context.leader });
    // The leader names the client itself, so that no node can act as another.
    const client = `${from}.${ask.incarnation}`;
    const isForAnother = operation.kind === 'create' && operation.owner !== null && operation.owner !== client;
    if (!this.reconfiguration.takesCommands || isForAnother || operation.kind === 'expire') return answer(null);

    if (operation.kind === 'look' && operation.known !== undefined) {
      const hasChanged = (context.tree.at(operation.path)?.version ?? 0) !== operation.known;
      if (hasChanged) return answer({ ok: true, value: null });
      // A node that still watches keeps asking, so a silent one has lost interest.
      const isInterested = context.questions.silentMs(from) < FRESH_MS * context.slowness;
      if (isInterested && this.watching.size < MAX_WATCHES)
        this.watching.set(`${from} ${operation.path}`, () => this.handle(from, ask, request));
      return;
    }

    const command = { client: `${client}.call`, number, operation };
    const earlierReply = context.tree.replyTo(command);
    if (earlierReply !== null) return answer(earlierReply);
    const key = `${client} ${number}`;
    if (this.proposed.has(key)) return;
    if (!this.hasRoomInLog) return answer(null);
    if (operation.kind !== 'look') this.proposed.add(key);
    context.member!.propose(command, (reply) => {
      this.proposed.delete(key);
      answer(reply);
    });
  }

  recheckWatches(): void {
    const requests = [...this.watching.values()];
    this.watching.clear();
    for (const handleAgain of requests) handleAgain();
  }

  /** An ephemeral path ends when its owner has restarted, or has been silent for longer than its lease. */
  expireLeases(): void {
    const { context } = this;
    const { tree, questions, host, slowMotion } = context;
    const { leadingSince } = this.reconfiguration;
    for (const [owner, leaseMs] of tree.owners()) {
      const id = nodeOf(owner);
      const hasRestarted = (questions.statusOf(id)?.incarnation ?? 0) > Number(owner.slice(id.length + 1));
      // An earlier leader may have heard from it until this one took over.
      const measuredMs = Math.min(questions.silentMs(id), host.monotonic() - leadingSince) / slowMotion;
      const silentMs = hasRestarted ? Number.MAX_SAFE_INTEGER : Math.floor(measuredMs / LEASES_TO_WAIT);
      if (silentMs < leaseMs || !this.hasRoomInLog) continue;
      this.expiryCount += 1;
      const client = `${host.self}.${host.incarnation}.expire`;
      context.member!.propose({ client, number: this.expiryCount, operation: { kind: 'expire', owner, silentMs } });
    }
  }

  private get hasRoomInLog(): boolean {
    return this.reconfiguration.takesCommands && this.context.member!.length < LONG_LOG;
  }
}
