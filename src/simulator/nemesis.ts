import type { FaultNamed, NetworkFault } from '../node/network/fault.ts';
import { type LinkRule, partition } from '../node/network/link-rule.ts';
import type { Milliseconds } from '../node/vocabulary.ts';
import type { Cluster } from './cluster.ts';
import type { Swizzle, TimedFault } from './fault.ts';

/** Injects faults into a cluster, as in Jepsen. They may overlap: a node under two pauses runs when both have ended. */
export class Nemesis<Protocols> {
  readonly #cluster: Cluster<Protocols>;
  /** The indexes of the nodes that never restart. */
  readonly crashedForGood = new Set<number>();
  /** How many pauses hold each node, by the node's index. */
  readonly #pauseCounts = new Map<number, number>();
  /** The link rules of each network fault that is in force. */
  readonly #activeRules = new Set<readonly LinkRule[]>();
  #isHealed = false;

  constructor(cluster: Cluster<Protocols>, faults: readonly TimedFault[]) {
    this.#cluster = cluster;
    for (const fault of faults) this.#at(fault.at, () => this.#inject(fault));
  }

  /** Ends all faults. Nodes that crashed for good stay down. */
  heal(): void {
    this.#isHealed = true;
    this.#activeRules.clear();
    this.#cluster.setRules([]);
    this.#cluster.members.forEach((machine, index) => {
      machine.resume();
      machine.drift(0);
      if (!this.crashedForGood.has(index)) this.#cluster.restart(index, /* keepDisk */ true);
    });
  }

  #inject(fault: TimedFault): void {
    switch (fault.do) {
      case 'crash':
        return this.#crash(fault.node, fault);
      case 'pause':
        return this.#pause(fault.node, fault.ms);
      case 'links':
      case 'partition':
        return this.#applyNetworkFault(fault, fault.forMs);
      case 'swizzle':
        return this.#swizzle(fault);
      case 'jump':
        return this.#cluster.members[fault.node]!.wallClock.jump(fault.byMs);
      case 'drift':
        this.#cluster.members[fault.node]!.drift(fault.ppm);
        return this.#after(fault.forMs, () => this.#cluster.members[fault.node]!.drift(0));
    }
  }

  /** Without `forMs`, the node never restarts. */
  #crash(node: number, { forMs, keepDisk = true }: FaultNamed<'crash'>): void {
    this.#cluster.members[node]!.crash();
    if (forMs === undefined) return void this.crashedForGood.add(node);
    this.#after(forMs, () => {
      if (!this.crashedForGood.has(node)) this.#cluster.restart(node, keepDisk);
    });
  }

  #pause(node: number, forMs: Milliseconds): void {
    this.#pauseCounts.set(node, (this.#pauseCounts.get(node) ?? 0) + 1);
    this.#cluster.members[node]!.pause();
    this.#after(forMs, () => {
      const remainingPauses = this.#pauseCounts.get(node)! - 1;
      this.#pauseCounts.set(node, remainingPauses);
      if (remainingPauses === 0) this.#cluster.members[node]!.resume();
    });
  }

  /** Isolates `nodes` one after the other, and then reconnects them in the order of `back`. */
  #swizzle({ nodes, back, stepMs }: Swizzle): void {
    nodes.forEach((node, index) => {
      const isolatedSteps = nodes.length - index + back.indexOf(node);
      const groups = [[node], [...this.#cluster.members.keys()].filter((other) => other !== node)];
      this.#after(index * stepMs, () =>
        this.#applyNetworkFault({ do: 'partition', groups, style: 'blackhole' }, isolatedSteps * stepMs),
      );
    });
  }

  #linkRulesFor(fault: NetworkFault<number>): readonly LinkRule[] {
    const idOf = (index: number) => this.#cluster.members[index]!.id;
    if (fault.do === 'links') return fault.rules.map((rule) => ({ ...rule, from: idOf(rule.from), to: idOf(rule.to) }));
    const groups = fault.groups.map((group) => group.map(idOf));
    return partition(groups, fault.style);
  }

  #applyNetworkFault(fault: NetworkFault<number>, forMs: Milliseconds): void {
    const rules = this.#linkRulesFor(fault);
    this.#activeRules.add(rules);
    this.#cluster.setRules([...this.#activeRules].flat());
    this.#after(forMs, () => {
      this.#activeRules.delete(rules);
      this.#cluster.setRules([...this.#activeRules].flat());
    });
  }

  #after(delayMs: Milliseconds, action: () => void): void {
    this.#at(this.#cluster.time.now() + delayMs, action);
  }

  /** Schedules an action, which is skipped if `heal` has been called by then. */
  #at(time: Milliseconds, action: () => void): void {
    this.#cluster.time.at(time, () => {
      if (!this.#isHealed) action();
    });
  }
}
