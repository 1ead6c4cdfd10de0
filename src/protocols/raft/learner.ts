import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { isSame } from './configuration.ts';
import { type RaftContext, SHORT_SILENCE_MS, STUCK_MS } from './context.ts';
import type { AnswerTo, Configuration } from './messages.ts';

/**
 * Follows one configuration from outside: it knows what others have said about the leader, and applies the committed
 * entries that they send. Raft's dissertation calls such a node a non-voting member.
 *
 *     lost ── a node of this configuration names its leader ──► following ── nobody has for a second ──► lost
 *
 * Invariant: the tree has the configuration's first state, plus exactly the first `applied` entries of its log. A member
 * also asks who leads, but gets its entries from Raft.
 */
export class Learner {
  lastKnownLeader: NodeId | null = null;
  term: number;
  applied = 0;
  private readonly context: RaftContext;
  private readonly configuration: Configuration;
  private heardAt: Milliseconds;

  constructor(context: RaftContext, configuration: Configuration) {
    this.context = context;
    this.configuration = configuration;
    this.term = configuration.term;
    this.heardAt = context.host.monotonic();
  }

  get silentMs(): Milliseconds {
    return this.context.host.monotonic() - this.heardAt;
  }

  get state(): 'following' | 'lost' {
    const isRecent = this.silentMs / this.context.slowness < SHORT_SILENCE_MS;
    return this.lastKnownLeader !== null && isRecent ? 'following' : 'lost';
  }

  /** Whether that node has named a leader of this configuration, for a term that isn't over. */
  isCredible(from: NodeId, { leader, term }: AnswerTo<'who'>): boolean {
    const { questions, members, slowness } = this.context;
    if (!isSame(questions.statusOf(from)!.configuration, this.configuration)) return false;
    if (leader === null || !members.includes(leader)) return false;
    // If the leader of a higher term has gone silent, that term may have been a lie.
    return term >= this.term || this.silentMs >= STUCK_MS * slowness;
  }

  /**
   * Takes the leader, the term and the new entries from an answer to `who`.
   * @param appliedWhenAsked the answer has the entries after this one
   */
  take({ leader, term, commands }: AnswerTo<'who'>, appliedWhenAsked: number): void {
    const { host, notes, tree } = this.context;
    this.lastKnownLeader = leader;
    this.term = term;
    this.heardAt = host.monotonic();
    notes.roleMayHaveChanged();
    // Another answer may have brought the same entries in the meantime.
    if (this.context.member !== null || appliedWhenAsked !== this.applied || commands.length === 0) return;
    for (const command of commands) if (command !== null) tree.apply(command);
    this.applied += commands.length;
    notes.add('snapshot', { index: this.configuration.entriesBefore + this.applied, term });
  }
}
