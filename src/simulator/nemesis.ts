import type { FaultNamed, NetworkFault } from '../node/network/fault.ts';
import { type LinkRule, partition } from '../node/network/link-rule.ts';
import type { Milliseconds } from '../node/vocabulary.ts';
import type { Cluster } from './cluster.ts';
import type { Swizzle, TimedFault } from './fault.ts';

/** Injects faults into a cluster, as in Jepsen. They may overlap: a node under two pauses runs when both have ended. */
export class Nemesis<Protocols> {
  private readonly cluster: Cluster<Protocols>;
  readonly dead = new Set<number>();
  private readonly pauses = new Map<number, number>();
  private readonly rules = new Set<readonly LinkRule[]>();
  private healed = false;

  constructor(cluster: Cluster<Protocols>, faults: readonly TimedFault[]) {
    this.cluster = cluster;
    for (const fault of faults) this.at(fault.at, () => this.inject(fault));
  }

  /** Ends all faults. Nodes that were killed stay dead. */
  heal(): void {
    this.healed = true;
    this.rules.clear();
    this.cluster.setRules([]);
    this.cluster.members.forEach((machine, index) => {
      machine.resume();
      machine.drift(0);
      if (!this.dead.has(index)) this.cluster.restart(index, true);
    });
  }

  private inject(fault: TimedFault): void {
    switch (fault.do) {
      case 'crash':
        return this.crash(fault.node, fault);
      case 'pause':
        return this.pause(fault.node, fault.ms);
      case 'links':
      case 'partition':
        return this.impose(fault, fault.forMs);
      case 'swizzle':
        return this.swizzle(fault);
      case 'jump':
        return this.cluster.members[fault.node]!.wall.jump(fault.byMs);
      case 'drift':
        this.cluster.members[fault.node]!.drift(fault.ppm);
        return this.after(fault.forMs, () => this.cluster.members[fault.node]!.drift(0));
    }
  }

  private crash(node: number, { forMs, keepDisk = true }: FaultNamed<'crash'>): void {
    this.cluster.members[node]!.crash();
    if (forMs === undefined) return void this.dead.add(node);
    this.after(forMs, () => {
      if (!this.dead.has(node)) this.cluster.restart(node, keepDisk);
    });
  }

  private pause(node: number, forMs: Milliseconds): void {
    this.pauses.set(node, (this.pauses.get(node) ?? 0) + 1);
    this.cluster.members[node]!.pause();
    this.after(forMs, () => {
      const left = this.pauses.get(node)! - 1;
      this.pauses.set(node, left);
      if (left === 0) this.cluster.members[node]!.resume();
    });
  }

  private swizzle({ nodes, back, stepMs }: Swizzle): void {
    nodes.forEach((node, index) => {
      const turn = nodes.length - index + back.indexOf(node);
      const groups = [[node], [...this.cluster.members.keys()].filter((other) => other !== node)];
      this.after(index * stepMs, () => this.impose({ do: 'partition', groups, style: 'blackhole' }, turn * stepMs));
    });
  }

  private rulesOf(fault: NetworkFault<number>): readonly LinkRule[] {
    const idOf = (index: number) => this.cluster.members[index]!.id;
    if (fault.do === 'links') return fault.rules.map((rule) => ({ ...rule, from: idOf(rule.from), to: idOf(rule.to) }));
    const groups = fault.groups.map((group) => group.map(idOf));
    return partition(groups, fault.style);
  }

  private impose(fault: NetworkFault<number>, forMs: Milliseconds): void {
    const rules = this.rulesOf(fault);
    this.rules.add(rules);
    this.cluster.setRules([...this.rules].flat());
    this.after(forMs, () => {
      this.rules.delete(rules);
      this.cluster.setRules([...this.rules].flat());
    });
  }

  private after(delay: Milliseconds, act: () => void): void {
    this.at(this.cluster.time.now() + delay, act);
  }

  /** `heal` cancels actions that haven't happened yet. */
  private at(time: Milliseconds, act: () => void): void {
    this.cluster.time.at(time, () => {
      if (!this.healed) act();
    });
  }
}
