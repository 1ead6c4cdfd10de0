import { expect, test } from 'vitest';
import type { Host } from '#src/node/runtime/host.ts';
import type { RaftReply, RaftWireMessage, RelayMessage, RaftRequest } from '#src/protocols/raft/messages.ts';
import { Rpc } from '#src/protocols/raft/rpc.ts';
import { simulatedSigner } from '#src/simulator/signer.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [self, member, far, other] = [0, 1, 2, 3].map(testNodeId) as [NodeId, NodeId, NodeId, NodeId];
const WHO: RaftRequest = { what: 'who', applied: 0, wants: 'to know' };
const SIGNS = { configuration: null, diskIncarnation: 1, incarnation: 1, mayStop: false };

type Node = ReturnType<typeof rpcNode>;

/** Of a node whose only neighbour is a member of its configuration. */
function rpcNode(id: NodeId) {
  const sent: RelayMessage[] = [];
  const heard: [NodeId, number][] = [];
  const host = {
    self: id,
    incarnation: 1,
    neighbours: () => [member],
    random: () => 0,
    monotonic: () => 0,
    after: () => () => {},
    send: (_to: NodeId, message: RelayMessage) => sent.push(message),
    ...simulatedSigner(id),
  } as unknown as Host<RaftWireMessage>;
  const rpc = new Rpc(
    host,
    () => SIGNS,
    (from, message) => {
      if ('number' in message) heard.push([from, message.number]);
      rpc.noteMessage(from, message);
    },
    (each) => each === member,
  );
  return { rpc, sent, heard };
}

test('a member passes on what was said, word for word, once, and to the right node', () => {
  const [asks, here, elsewhere] = [far, self, other].map(rpcNode) as [Node, Node, Node];
  for (let i = 0; i < 3; i++) asks.rpc.ask(self, WHO, () => {});
  const [first, second, third] = asks.sent as [RelayMessage, RelayMessage, RelayMessage];
  const numbers = () => here.heard.map(([from, number]) => [from, number - here.heard[0]![1]]);

  // One overtakes another on its way. Then they come again.
  for (const passed of [first, third, second, third, first]) here.rpc.receiveRelayed(member, passed);
  expect(numbers()).toEqual([
    [far, 0],
    [far, 2],
    [far, 1],
  ]);

  const changed = first.json.replace('false', 'true').replace(/"number":\d+/, '"number":99999999');
  for (const lie of [
    { ...first, json: changed },
    { ...first, json: changed, from: other },
    { ...first, json: '{' },
  ])
    here.rpc.receiveRelayed(member, lie);
  elsewhere.rpc.receiveRelayed(member, { ...first, to: other });
  here.rpc.receiveRelayed(other, asks.sent[0]!);
  expect(here.heard).toHaveLength(3);
  expect(elsewhere.heard).toEqual([]);
});

test('an answer that is passed on must come from whoever was asked, and only counts once', () => {
  const [asks, answers, liar] = [far, self, other].map(rpcNode) as [Node, Node, Node];
  const leaders: (NodeId | null)[] = [];
  asks.rpc.ask(self, WHO, ({ leader }) => leaders.push(leader));
  answers.rpc.receiveRelayed(member, asks.sent[0]!);
  const question = { number: answers.heard[0]![1] };
  const leads = (leader: NodeId): RaftReply => ({ to: 'who', leader, term: 1, leads: true, commands: [] });
  liar.rpc.answer(far, question, leads(other));
  answers.rpc.answer(far, question, leads(self));
  for (const passed of [...liar.sent, ...answers.sent, ...answers.sent]) asks.rpc.receiveRelayed(member, passed);
  expect(leaders).toEqual([self]);
  expect(asks.rpc.statusOf(other)).toBeUndefined();
});
