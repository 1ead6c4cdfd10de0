import type { Node } from '#src/node/runtime/node.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import type { Prepare } from '../tabs/classroom.ts';

/**
 * After a few false signatures, a node ignores their sender for half a minute. A patient liar would wait that out. A
 * test that has thousands of lies to try can't, so its victims don't hold them against it, and every lie arrives.
 */

/** For all protocols that are added to this node from now on. */
export function forgive(node: Node, isForgiven: (id: NodeId) => boolean): void {
  const add = node.add.bind(node);
  node.add = (definition) =>
    add({
      ...definition,
      create: (host) => definition.create({ ...host, blame: (id, reason) => isForgiven(id) || host.blame(id, reason) }),
    });
}

/** The same for a real tab. Its node keeps its protocols in a Map, which is the only way to reach them. */
export const forgiveAll: Prepare = (page) =>
  page.addInitScript(`{
    const { set } = Map.prototype;
    Map.prototype.set = function (name, hosted) {
      if (hosted?.counters && hosted.protocol?.host) hosted.protocol.host.blame = () => {};
      return set.call(this, name, hosted);
    };
  }`);
