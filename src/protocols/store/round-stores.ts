import type { Host } from '../../node/runtime/host.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Protocol } from '../../node/runtime/protocol.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import type { StoreClient } from './client.ts';
import type { StoreMessage } from './messages.ts';
import { Store, STORE_PROTOCOL, type StoreOptions } from './store.ts';

/** The key of the round that the store's keys on the disk belong to. */
const ROUND_KEY = 'round';

/**
 * A node with amnesia may have played the first round that it hears of, but no later one. It stores this key once that
 * round is over.
 */
const RECOVERED_KEY = 'recovered';

/**
 * Gives each round of a lab an empty store, whose members are the node's group in that round.
 *
 * Invariant: only one round's store runs, and the disk only has that round's state.
 */
export class RoundStores implements Protocol<StoreMessage> {
  readonly #host: Host<StoreMessage>;
  readonly #slowdown: StoreOptions['slowdown'];
  #store: Store | null = null;
  readonly #node: Pick<Node, 'hasAmnesia' | 'hasDisk'>;
  /** Null between rounds, and undefined until the node has heard from the room. */
  #round: number | null | undefined;
  #endedRound: number | null = null;

  constructor(
    host: Host<StoreMessage>,
    slowdown: StoreOptions['slowdown'],
    node: Pick<Node, 'hasAmnesia' | 'hasDisk'>,
  ) {
    this.#host = host;
    this.#slowdown = slowdown;
    this.#node = node;
  }

  start(): void {}

  receive(from: NodeId, message: StoreMessage): void {
    this.#store?.receive(from, message);
  }

  /** Starts this round's store, unless it runs already. After a restart, it goes on from the disk. */
  open(round: number, members: readonly NodeId[]): StoreClient {
    this.closeAllBut(round);
    if (this.#store !== null) return this.#store.client;
    const hasAmnesia = this.#node.hasAmnesia && this.#host.disk.get(RECOVERED_KEY) === undefined;
    const store = new Store(this.#host, { round, members, slowdown: this.#slowdown, hasAmnesia });
    // A page that reloads during the result starts the round's player again.
    if (round === this.#endedRound) store.stop();
    else {
      this.#host.disk.put(ROUND_KEY, round);
      this.#store = store;
      store.start();
    }
    return store.client;
  }

  /** The round has its result. From now on, its players' calls get no answer. */
  end(round: number): void {
    this.#endedRound = round;
    this.closeAllBut(null);
  }

  /** Stops the store of any other round, and deletes what it has stored, also in an earlier incarnation. */
  closeAllBut(round: number | null): void {
    const { disk } = this.#host;
    const before = this.#round === undefined ? disk.get(ROUND_KEY) : this.#round;
    // A node without a disk never recovers: its old disk may come back, and would hide what it has forgotten since.
    const { hasAmnesia, hasDisk } = this.#node;
    if (hasAmnesia && hasDisk && before !== undefined && before !== round) disk.put(RECOVERED_KEY, true);
    this.#round = round;
    if (disk.get(ROUND_KEY) === round) return;
    this.#store?.stop();
    this.#store = null;
    for (const key of disk.keys()) if (key !== RECOVERED_KEY) disk.delete(key);
  }
}

export const addRoundStores = (node: Node, slowdown: StoreOptions['slowdown']): RoundStores =>
  node.add({ ...STORE_PROTOCOL, create: (host) => new RoundStores(host, slowdown, node) });
