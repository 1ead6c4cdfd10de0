import type { Host } from '#src/node/runtime/host.ts';
import { Node } from '#src/node/runtime/node.ts';
import type { Protocol } from '#src/node/runtime/protocol.ts';

/** Protocols keep their hosts to themselves. With one, a test can send, sign, or read the disk. */

const hostsByProtocol = new WeakMap<object, unknown>();
const hostsByNode = new WeakMap<Node, Map<string, unknown>>();

/** The virtual class calls this too, because it has a copy of the product. */
export function rememberHosts({ prototype }: typeof Node): void {
  const { add } = prototype;
  prototype.add = function (definition) {
    const create: typeof definition.create = (host) => {
      const protocol = definition.create(host);
      hostsByProtocol.set(protocol, host);
      hostsByNode.set(this, (hostsByNode.get(this) ?? new Map()).set(definition.name, host));
      return protocol;
    };
    return add.bind(this)({ ...definition, create });
  };
}
rememberHosts(Node);

export const hostOf = <Message>(protocol: Protocol<Message>) => hostsByProtocol.get(protocol) as Host<Message>;

export const hostNamed = (node: Node, protocol: string) => hostsByNode.get(node)!.get(protocol) as Host<unknown>;
