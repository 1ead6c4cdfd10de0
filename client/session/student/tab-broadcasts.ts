import * as v from 'valibot';
import type { Node } from '#src/node/runtime/node.ts';
import type { Json, Milliseconds } from '#src/node/vocabulary.ts';
import { broadcasts, type Broadcasts, type Delivery } from '#src/protocols/gossip/broadcasts.ts';
import { causalEditSchema } from '#src/protocols/gossip/messages.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import type { RoomConnection } from '../connection/room-connection.ts';

/** How many broadcasts `netsplit.delivered()` lists. A lesson has far fewer. */
const MAX_DELIVERIES = 1_000;

const knownSchema = v.pipe(v.string(), v.parseJson(), causalEditSchema.entries.causes);

/** Its times are by the device's real clock, not by the node's own, which the teacher may have skewed. */
export interface SentBroadcast {
  readonly id: string;
  readonly sentAt: Milliseconds;
}

interface DeliveredBroadcast extends Delivery {
  readonly receivedAt: Milliseconds;
}

interface BroadcastTab {
  readonly roomConnection: Pick<RoomConnection, 'mesh' | 'code' | 'identityHolder'>;
}

/** The console's `broadcast` and `delivered`, through all incarnations of a tab's node. Each begins with none. */
export class TabBroadcasts {
  readonly #tab: BroadcastTab;
  #running: { readonly node: Node; readonly protocol: Broadcasts } | null = null;
  #deliveries: DeliveredBroadcast[] = [];

  constructor(tab: BroadcastTab) {
    this.#tab = tab;
  }

  /** Adds the protocol to a node, which may already be running. */
  addTo(node: Node): void {
    const protocol = node.extend(() => node.add(broadcasts));
    const stored = v.safeParse(knownSchema, this.#tab.roomConnection.identityHolder.storage.getItem(this.#storageKey));
    if (stored.success) protocol.known = stored.output;
    protocol.onDeliver = (delivery) => {
      this.#deliveries.push({ ...delivery, receivedAt: trueTime() });
      if (this.#deliveries.length > MAX_DELIVERIES) this.#deliveries.shift();
    };
    node.onEnd(() => (this.#deliveries = []));
    this.#running = { node, protocol };
    this.banRemoved();
  }

  /** The node must be running. */
  send(payload: Json): SentBroadcast {
    const { node, protocol } = this.#running!;
    const sentAt = trueTime();
    const id = node.step(() => protocol.broadcast(payload));
    this.#tab.roomConnection.identityHolder.storage.setItem(this.#storageKey, JSON.stringify(protocol.known));
    return { id, sentAt };
  }

  delivered() {
    return this.#deliveries.map(({ json, ...rest }) => ({ ...rest, payload: JSON.parse(json) as Json }));
  }

  /** Frees the broadcasts of removed students. A new incarnation must know them too, or it would fetch them again. */
  banRemoved(): void {
    const { banned } = this.#tab.roomConnection.mesh;
    const running = this.#running;
    running?.node.dispatch(() => running.protocol.ban(banned));
    this.#deliveries = this.#deliveries.filter(({ from }) => !banned.has(from));
  }

  get #storageKey(): string {
    const { code, mesh } = this.#tab.roomConnection;
    return `netsplit.vector.${code}.${mesh.self}`;
  }
}
