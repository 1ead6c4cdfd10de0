import { configurationNameOf } from '../../room/versioned-choice.ts';
import type { Cancel, Detail, Host } from '../../node/runtime/host.ts';
import { MIN_WAIT_MS } from '../../node/trace/election-notes.ts';
import type { Incarnation, Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { ElectionMessage, ConfigurationId } from './messages.ts';
import type { RaftRole } from './roles.ts';

export interface ElectionState {
  /** Null while the class has no configuration. */
  readonly algorithm: 'raft' | null;
  readonly role: RaftRole;
  readonly leader: NodeId | null;
  readonly term: number;
}

export interface ElectionPicture extends Omit<ElectionState, 'algorithm'> {
  /** The node that this one has voted for in this term. */
  readonly votedFor: NodeId | null;
  /** How much of its election timeout is left, also as a share from 1 to 0. Null while no such timeout runs. */
  readonly timer: { readonly leftMs: Milliseconds; readonly share: number } | null;
}

interface NoteContext {
  readonly configuration: ConfigurationId | null;
  readonly diskIncarnation: Incarnation;
  readonly state: ElectionState;
}

/** Records a node's Raft events for observers, each with its configuration. */
export class RaftNotes {
  private readonly host: Host<ElectionMessage>;
  private readonly context: () => NoteContext;
  private readonly listeners = new Set<() => void>();
  private lastRole = '';
  /** The current election timeout: its whole length (0 for none), and when it ends. */
  private wait = { ofMs: 0, endsAt: 0 };

  constructor(host: Host<ElectionMessage>, context: () => NoteContext) {
    this.host = host;
    this.context = context;
  }

  /** Records the event once the step is durable, since nobody should see what a crash could undo. */
  add(kind: string, detail: Detail): void {
    const { configuration, diskIncarnation } = this.context();
    const member = { configuration: configurationNameOf(configuration!), diskIncarnation };
    this.host.disk.whenDurable(() => this.host.record(kind, { ...member, ...detail }));
  }

  /**
   * Notes the election timeout that has begun, or 0 for none. Short ones aren't recorded: nobody could watch them run
   * down.
   */
  setElectionTimeout(ofMs: Milliseconds): void {
    if (Math.max(ofMs, this.wait.ofMs) >= MIN_WAIT_MS) this.add('waits', { leftMs: ofMs, ofMs });
    this.wait = { ofMs, endsAt: this.host.monotonic() + ofMs };
  }

  get timer(): ElectionPicture['timer'] {
    const { ofMs, endsAt } = this.wait;
    const leftMs = Math.max(0, endsAt - this.host.monotonic());
    return ofMs === 0 ? null : { leftMs, share: leftMs / ofMs };
  }

  roleMayHaveChanged(): void {
    const { configuration, state } = this.context();
    if (configuration === null) return;
    const role = JSON.stringify([configurationNameOf(configuration), state]);
    if (role === this.lastRole) return;
    this.lastRole = role;
    this.add('role', { ...state });
    for (const listener of this.listeners) listener();
  }

  onChange(listener: () => void): Cancel {
    this.listeners.add(listener);
    return () => this.listeners.delete(listener);
  }
}
