import { expect, test } from 'vitest';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { addNodeProtocols, applyOptions, type NodeProtocols } from '#src/protocols/node-protocols.ts';
import { Cluster } from '#src/simulator/cluster.ts';

/** By then, all clocks are synced, and the partial views of a large class are full. */
const SETTLED_MS = 40_000;
const LOOKED_FOR_MS = 20_000;

/** On a phone, every message drains the battery. */
const MAX_A_SECOND = 12;

test.each([12, 30])(
  'in a quiet class of %i nodes each sends at most 12 messages a second, of all protocols together',
  (nodes) => {
    const { members, time } = classOf(nodes);
    const sent = () =>
      members
        .flatMap(({ node }) => Object.values(node.metrics()))
        .reduce((sum, { messagesSent }) => sum + messagesSent, 0);
    time.runFor(SETTLED_MS);
    const before = sent();
    time.runFor(LOOKED_FOR_MS);
    const each = (sent() - before) / nodes / (LOOKED_FOR_MS / 1_000);
    expect(each).toBeGreaterThan(1);
    expect(each).toBeLessThan(MAX_A_SECOND);
  },
);

/** Nodes that run the same protocols as a tab that nobody has touched yet. */
function classOf(nodes: number) {
  return new Cluster<NodeProtocols>({
    nodes,
    seed: 1,
    delay: () => 5,
    protocols: (node, _incarnation, _index, links) => {
      const program = addNodeProtocols(node, links);
      applyOptions(program, DEFAULT_OPTIONS);
      return program;
    },
  });
}
