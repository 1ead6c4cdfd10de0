import { AppChannels } from '#client/apps/app-channels.ts';
import { channels } from '#src/protocols/channels/channels.ts';
import { partition } from '#src/node/network/link-rule.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Nodes in memory, each with its apps' channels. Time only passes when `pass` is called. */
export function meshOfApps(nodes: number) {
  const apps = Array.from({ length: nodes }, () => new AppChannels());
  const cluster = new Cluster({
    nodes,
    seed: 1,
    protocols: (node, _incarnation, index) => apps[index]!.attach(node.add(channels)),
  });
  const pass = (ms: Milliseconds = 200) => cluster.time.runFor(ms);

  /** Replaces all rules by a wall between these groups, each written like '012'. */
  function split(style: 'cut' | 'blackhole', ...groups: readonly string[]): void {
    const ids = groups.map((group) => [...group].map((node) => cluster.members[Number(node)]!.id));
    cluster.setRules(partition(ids, style));
  }

  return { cluster, channels: apps, pass, split };
}
