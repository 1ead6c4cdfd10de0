import type { Host } from '#src/node/runtime/host.ts';
import type { Node } from '#src/node/runtime/node.ts';

/** The hosts of all protocols that are added to this node from now on, by name. With one, a test can send or read the disk. */
export function hostsOf(node: Node): ReadonlyMap<string, Host<unknown>> {
  const hosts = new Map<string, Host<unknown>>();
  const add = node.add.bind(node);
  node.add = (definition) =>
    add({
      ...definition,
      create(host) {
        hosts.set(definition.name, host as Host<unknown>);
        return definition.create(host);
      },
    });
  return hosts;
}
