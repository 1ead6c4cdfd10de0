import { simulation as simulationOf } from '#src/simulator/scenarios/campaign.ts';
import { ValueStorage, addStorage, type StorageMessage, storeScenario } from '#src/simulator/scenarios/store.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

/**
 * A storage with a bug: after a pause it thinks that the disk is slow, and keeps new values in memory. Only a
 * pause and a later crash of the same node reveal it.
 */
class LazyStorage extends ValueStorage {
  readonly #memory = new Set<number>();
  #isLazy = false;

  override start(): void {
    // A node only notices a pause when one of its timers is late.
    const tick = () => void this.host.after(100, tick);
    tick();
  }

  resumed(): void {
    this.#isLazy = true;
  }

  override receive(from: NodeId, message: StorageMessage): void {
    if (!this.#isLazy || message.type === 'kept') return super.receive(from, message);
    this.#memory.add(message.value);
    this.host.send(from, { type: 'kept', value: message.value });
  }

  override has(value: number): boolean {
    return this.#memory.has(value) || super.has(value);
  }
}

/** For `npm run sim -- --scenario-file`. */
export const simulation = simulationOf({
  ...storeScenario,
  name: 'planted-bug',
  protocols: (node) => addStorage(node, LazyStorage),
});
