import { configurationNameOf } from '../../room/founding.ts';
import type { Cancel, Detail, Host } from '../../node/runtime/host.ts';
import type { Incarnation, NodeId } from '../../node/vocabulary.ts';
import type { RaftWireMessage, ConfigurationId } from './messages.ts';
import type { RaftRole } from './roles.ts';

/** A node's role, and who it believes to be the leader. The console shows it. */
export interface ElectionState {
  /** Null until the class has set up Raft. */
  readonly algorithm: 'raft' | null;
  readonly role: RaftRole;
  readonly leader: NodeId | null;
  readonly term: number;
}

interface AnnotationContext {
  readonly configuration: ConfigurationId | null;
  /** The incarnation in which the node's disk was new. A node that has lost its disk counts as another member. */
  readonly diskIncarnation: Incarnation;
  readonly state: ElectionState;
}

/**
 * Records a node's Raft events in the trace, for the teacher's page and the invariant checks. Each event names the
 * configuration (the set of members, with its own log) in which it happened.
 */
export class RaftAnnotations {
  readonly #host: Host<RaftWireMessage>;
  readonly #context: () => AnnotationContext;
  readonly #listeners = new Set<() => void>();
  #lastStateJson = '';

  constructor(host: Host<RaftWireMessage>, context: () => AnnotationContext) {
    this.#host = host;
    this.#context = context;
  }

  /** Records an event once this node's pending writes are on disk, since nobody should see what a crash could undo. */
  add(kind: string, detail: Detail): void {
    const { configuration, diskIncarnation } = this.#context();
    const member = { configuration: configurationNameOf(configuration!), diskIncarnation };
    this.#host.disk.whenDurable(() => this.#host.record(kind, { ...member, ...detail }));
  }

  /** Records the node's state and calls the listeners, if the state or the configuration has changed. */
  roleMayHaveChanged(): void {
    const { configuration, state } = this.#context();
    if (configuration === null) return;
    const stateJson = JSON.stringify([configurationNameOf(configuration), state]);
    if (stateJson === this.#lastStateJson) return;
    this.#lastStateJson = stateJson;
    this.add('role', { ...state });
    for (const listener of this.#listeners) listener();
  }

  onChange(listener: () => void): Cancel {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }
}
