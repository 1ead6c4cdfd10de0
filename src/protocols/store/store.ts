import type { Cancel, Host } from '../../node/runtime/host.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Protocol } from '../../node/runtime/protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { RaftMember } from '../raft/member.ts';
import { StoreClient } from './client.ts';
import { clientName } from './commands.ts';
import { messageSchema, type StoreMessage } from './messages.ts';
import { Rpc } from './rpc.ts';
import { StoreServer } from './server.ts';
import { Tree } from './tree.ts';

export interface StoreOptions {
  /** Messages of other rounds are ignored. */
  readonly round: number;
  /** This node is one of them. They need links to each other, and never change. */
  readonly members: readonly NodeId[];
  /** Multiplies all timeouts, because the groups of a large class share one network. */
  readonly slowdown: () => number;
  /** Whether this node may have been a member before, with a disk that it has lost. */
  readonly hasAmnesia: boolean;
}

/**
 * One node's part in the store of a fixed group:
 *
 *     client ──request──► the leader's server ──► Raft's log ──► every member's tree
 *
 * A member with amnesia abstains for good: it has forgotten its votes and its log, so it's only a client from then on.
 */
export class Store implements Protocol<StoreMessage> {
  readonly client: StoreClient;
  readonly raft: RaftMember;
  /** This node's own copy. It may be behind. */
  readonly tree = new Tree();
  /** Whether this node is only a client. Its `raft` doesn't run then, and its `tree` stays empty. */
  readonly abstains: boolean;
  readonly #host: Host<StoreMessage>;
  readonly #options: StoreOptions;
  readonly #rpc: Rpc;
  readonly #server: StoreServer;
  readonly #timers = new Set<Cancel>();
  #isStopped = false;

  constructor(nodeHost: Host<StoreMessage>, options: StoreOptions) {
    const { round, members, slowdown } = options;
    const host = this.#stoppable(nodeHost);
    const rpc = new Rpc(host, round);
    this.#host = host;
    this.#options = options;
    this.abstains = options.hasAmnesia;
    this.#rpc = rpc;
    this.raft = new RaftMember({
      host,
      members,
      slowdown,
      ask: (to, type, request, onReply) => rpc.call<'vote' | 'append'>(to, type, request, onReply),
      stateMachine: { apply: (command) => this.#server.apply(command), digest: () => this.tree.digest },
      onLeadershipChange: (leads) => this.#server.onLeadershipChange(leads),
    });
    this.#server = new StoreServer(host, this.raft, this.tree);
    this.client = new StoreClient({ host, rpc, members, slowdown, knownLeader: () => this.raft.recentLeader });
  }

  start(): void {
    if (this.abstains) this.#host.record('abstains', {});
    else this.raft.start();
  }

  /** Afterwards it has no timers, sends nothing and calls nobody back. What it has stored stays. */
  stop(): void {
    this.#isStopped = true;
    for (const cancel of this.#timers) cancel();
  }

  receive(from: NodeId, message: StoreMessage): void {
    const { round, members } = this.#options;
    if (this.#isStopped || message.round !== round || !members.includes(from)) return;
    this.#server.heardFrom(from, message.incarnation);
    const reply = (body: object) => this.#rpc.reply(from, message, body);
    switch (message.type) {
      case 'vote':
        return this.abstains ? undefined : this.raft.onRequestVote(from, message.body, reply);
      case 'append':
        // The leader must still hear from this node, or its leases would expire.
        if (this.abstains) return this.#rpc.sendKeepAlive(from);
        return this.raft.onAppendEntries(from, message.body, reply);
      case 'request':
        // The client's name comes from the sender, so that no node can act as another.
        return this.#server.handle(clientName(from, message.incarnation), message.body, (storeReply) =>
          reply({ reply: storeReply, leader: this.raft.recentLeader }),
        );
      case 'keep-alive':
        return;
      default:
        return this.#rpc.receiveReply(from, message);
    }
  }

  /** A host whose timers and messages end with `stop`, and that can send to its own node. */
  #stoppable(host: Host<StoreMessage>): Host<StoreMessage> {
    return {
      ...host,
      after: (delayMs, callback) => {
        if (this.#isStopped) return () => {};
        const cancel = () => {
          this.#timers.delete(cancel);
          cancelTimer();
        };
        const cancelTimer = host.after(delayMs, () => {
          this.#timers.delete(cancel);
          callback();
        });
        this.#timers.add(cancel);
        return cancel;
      },
      send: (to, message) => {
        if (this.#isStopped) return;
        // Like any other message, one to this node itself waits until the pending writes are on disk.
        if (to === host.self) host.disk.whenDurable(() => this.receive(to, message));
        else host.send(to, message);
      },
    };
  }
}

export const STORE_PROTOCOL = { name: 'raft', version: 1, lane: 'stream', schema: messageSchema } as const;

/** A store that lasts as long as its nodes, as in a simulation. A tab has one for each round: see `round-stores.ts`. */
export function addStore(node: Node, members: readonly NodeId[]): Store {
  const options = { round: 0, members, slowdown: () => 1, hasAmnesia: node.hasAmnesia };
  return node.add({ ...STORE_PROTOCOL, create: (host) => new Store(host, options) });
}
