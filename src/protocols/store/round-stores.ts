import type { Host } from '../../node/runtime/host.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Protocol } from '../../node/runtime/protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { StoreClient } from './client.ts';
import type { StoreMessage } from './messages.ts';
import { Store, STORE_PROTOCOL, type StoreOptions } from './store.ts';

/** The key of the round that all other keys on the disk belong to. */
const ROUND_KEY = 'round';

/**
 * Gives each round of a lab an empty store, whose members are the node's group in that round.
 *
 * Invariant: only one round's store runs, and the disk only has that round's state.
 */
export class RoundStores implements Protocol<StoreMessage> {
  readonly #host: Host<StoreMessage>;
  readonly #slowdown: StoreOptions['slowdown'];
  #store: Store | null = null;
  /** A node with amnesia may have played the round that is on when it starts. It can't have played a later one. */
  #hasAmnesia: boolean;
  /** Null between rounds, and undefined until the node has heard from the room. */
  #round: number | null | undefined;

  constructor(host: Host<StoreMessage>, slowdown: StoreOptions['slowdown'], hasAmnesia: boolean) {
    this.#host = host;
    this.#slowdown = slowdown;
    this.#hasAmnesia = hasAmnesia;
  }

  start(): void {}

  receive(from: NodeId, message: StoreMessage): void {
    this.#store?.receive(from, message);
  }

  /** Starts this round's store, unless it runs already. After a restart, it goes on from the disk. */
  open(round: number, members: readonly NodeId[]): StoreClient {
    this.closeAllBut(round);
    if (this.#store === null) {
      this.#host.disk.put(ROUND_KEY, round);
      this.#store = new Store(this.#host, { round, members, slowdown: this.#slowdown, hasAmnesia: this.#hasAmnesia });
      this.#store.start();
    }
    return this.#store.client;
  }

  /** Stops the store of any other round, and deletes what it has stored, also in an earlier incarnation. */
  closeAllBut(round: number | null): void {
    const { disk } = this.#host;
    if (this.#round !== undefined && this.#round !== round) this.#hasAmnesia = false;
    this.#round = round;
    if (disk.get(ROUND_KEY) === round) return;
    this.#store?.stop();
    this.#store = null;
    for (const key of disk.keys()) disk.delete(key);
  }
}

export const addRoundStores = (node: Node, slowdown: StoreOptions['slowdown']): RoundStores =>
  node.add({ ...STORE_PROTOCOL, create: (host) => new RoundStores(host, slowdown, node.hasAmnesia) });
