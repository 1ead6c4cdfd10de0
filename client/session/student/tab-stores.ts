import type { Node } from '#src/node/runtime/node.ts';
import { addRoundStores, type RoundStores } from '#src/protocols/store/round-stores.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import type { ActivityTab } from './tab-activity.ts';

type StoresTab = Pick<ActivityTab, 'roomConnection' | 'node'>;

/** The stores of a tab's lab rounds, through all incarnations of its node. The lab's own protocol opens them. */
export class TabStores {
  readonly #tab: StoresTab;
  #running: { readonly node: Node; readonly stores: RoundStores } | null = null;

  constructor(tab: StoresTab) {
    this.#tab = tab;
  }

  /** Null while the node is down. */
  get current(): RoundStores | null {
    return this.#running?.node === this.#tab.node ? this.#running.stores : null;
  }

  /** Adds the protocol to a node, which may already be running. */
  addTo(node: Node): void {
    const { mesh, timers } = this.#tab.roomConnection;
    this.#running = { node, stores: node.extend(() => addRoundStores(node, () => mesh.slowdown)) };
    // A new node only takes steps once it has started.
    timers.after(0, () => this.closeEndedRound());
  }

  /** Call it when the room's state has changed. A round may also have ended while the node was down. */
  closeEndedRound(): void {
    const { roomState } = this.#tab.roomConnection;
    // A reloaded page begins with version 0, until it hears from the server.
    if (roomState.version === 0) return;
    const activity = teamLabOf(roomState.lesson);
    this.#tab.node?.dispatch(() => {
      if (activity?.phase === 'result') this.current?.end(activity.number);
      else this.current?.closeAllBut(activity?.number ?? null);
    });
  }
}
