import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { isSameConfiguration } from './configuration.ts';
import { type RaftContext, SHORT_SILENCE_MS, STALLED_ELECTION_MS } from './context.ts';
import type { ReplyTo, Configuration } from './messages.ts';

/**
 * A learner, which Raft's dissertation calls a non-voting member. It follows one configuration (a fixed set of members,
 * with a log) by polling: each reply to its `who` request names the leader, and brings newly committed commands.
 *
 *     lost ── a node of this configuration names its leader ──► following ── a second of silence ──► lost
 *
 * Invariant: the state machine (`tree`) has the configuration's first state, plus exactly the first `lastApplied`
 * entries of its log. A voting node (`context.member` isn't null) has a `Learner` too, but only to learn who leads.
 */
export class Learner {
  lastKnownLeader: NodeId | null = null;
  term: number;
  lastApplied = 0;
  readonly #context: RaftContext;
  readonly #configuration: Configuration;
  #leaderNewsAt: Milliseconds;

  constructor(context: RaftContext, configuration: Configuration) {
    this.#context = context;
    this.#configuration = configuration;
    this.term = configuration.term;
    this.#leaderNewsAt = context.host.monotonic();
  }

  get silentMs(): Milliseconds {
    return this.#context.host.monotonic() - this.#leaderNewsAt;
  }

  get state(): 'following' | 'lost' {
    const isRecent = this.silentMs / this.#context.timeoutFactor < SHORT_SILENCE_MS;
    return this.lastKnownLeader !== null && isRecent ? 'following' : 'lost';
  }

  /** A credible reply comes from this configuration, and names a member as the leader of a current term. */
  isCredible(from: NodeId, { leader, term }: ReplyTo<'who'>): boolean {
    const { rpc, members, timeoutFactor } = this.#context;
    if (!isSameConfiguration(rpc.statusOf(from)!.configuration, this.#configuration)) return false;
    if (leader === null || !members.includes(leader)) return false;
    // An older term is accepted after a long silence, because a Byzantine node may have invented the higher one.
    return term >= this.term || this.silentMs >= STALLED_ELECTION_MS * timeoutFactor;
  }

  /** @param appliedWhenAsked the reply has the entries after this index */
  accept({ leader, term, commands }: ReplyTo<'who'>, appliedWhenAsked: number): void {
    const { host, annotations, tree } = this.#context;
    this.lastKnownLeader = leader;
    this.term = term;
    this.#leaderNewsAt = host.monotonic();
    annotations.roleMayHaveChanged();
    // Another answer may have brought the same entries in the meantime.
    if (this.#context.member !== null || appliedWhenAsked !== this.lastApplied || commands.length === 0) return;
    // Null stands for a log entry that is no command.
    for (const command of commands) if (command !== null) tree.apply(command);
    this.lastApplied += commands.length;
    // A learner keeps no log, so the trace shows its state as a snapshot. Its index counts earlier logs' entries too.
    annotations.add('snapshot', { index: this.#configuration.entriesBefore + this.lastApplied, term });
  }
}
