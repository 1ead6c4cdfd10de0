import { expect, test } from 'vitest';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { addConsensus, type ConsensusProtocols } from '#src/protocols/consensus.ts';
import { addNodeProtocols, applyOptions } from '#src/protocols/node-protocols.ts';
import { MAX_MEMBERS } from '#src/protocols/raft/messages.ts';
import type { AcquireOutcome } from '#src/protocols/store/lock.ts';
import { isOk, type KvOutcome } from '#src/protocols/store/commands.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

const NODES = 32;

test('in a large class everybody reaches the store, though few are linked to its leader', () => {
  const cluster = new Cluster<ConsensusProtocols>({
    nodes: NODES,
    seed: 1,
    delay: () => 5,
    maxWriteMs: 5,
    protocols: (node, _incarnation, _index, links) => {
      const program = addNodeProtocols(node, links);
      program.consensus = addConsensus(node, program);
      applyOptions(program, DEFAULT_OPTIONS);
      return program.consensus;
    },
  });
  const { members, time } = cluster;
  const here = () => members.filter(({ isRunningOrPaused }) => isRunningOrPaused);
  const doneBy = <Outcome extends object>(act: (at: ConsensusProtocols, onEnd: (outcome: Outcome) => void) => void) => {
    const ended: Outcome[] = [];
    for (const { node, protocols } of here()) node.step(() => act(protocols, (outcome) => ended.push(outcome)));
    return ended;
  };
  const leaders = () => new Set(here().map(({ protocols }) => protocols.elections.state().leader));

  const until = (isSo: () => boolean) => {
    for (let ms = 0; ms < 20_000 && !isSo(); ms += 500) time.runFor(500);
    expect(isSo()).toBe(true);
  };
  /** Everybody follows the same leader, who isn't this one. */
  const agree = (old: NodeId | null) => leaders().size === 1 && !leaders().has(old);

  time.runFor(10_000);
  // A node that is no founder has to ask the founders for a configuration.
  const outsider = members.find(({ id, protocols }) => !protocols.elections.founders()!.includes(id))!;
  outsider.node.step(() => outsider.protocols.elections.elect());
  until(() => agree(null) && members[0]!.protocols.elections.members.length > MAX_MEMBERS / 2);
  expect(Math.max(...members.map(({ transport }) => transport.neighbours().length))).toBeLessThan(NODES - 1);

  const puts = doneBy<KvOutcome>(({ kv }, onEnd) => kv.put(`from ${kv.host.self}`, 1, onEnd));
  time.runFor(5_000);
  expect(puts.filter(isOk)).toHaveLength(NODES);

  // The leader's phone sleeps for a moment. That takes an election, but no new members, who would need new links.
  const [sleeper] = leaders();
  const voters = () => members.at(-1)!.protocols.elections.members;
  const before = voters();
  members.find(({ id }) => id === sleeper)!.pause();
  time.runFor(4_000);
  members.find(({ id }) => id === sleeper)!.resume();
  until(() => agree(sleeper!));
  expect(voters()).toEqual(before);

  // The leader's tab is closed.
  const [leader] = leaders();
  members.find(({ id }) => id === leader)!.crash();
  until(() => agree(leader!));
  const locks = doneBy<AcquireOutcome>(({ lock }, onEnd) =>
    lock.acquire(`of ${lock.host.self}`, { leaseMs: 2_000 }, onEnd),
  );
  time.runFor(5_000);
  expect(locks.filter(isOk)).toHaveLength(NODES - 1);
  // They keep it, since the leader hears of them all.
  const lost = here().filter(({ protocols: { lock } }) => lock.state(`of ${lock.host.self}`).held === null);
  expect(lost.map(({ id }) => id)).toEqual([]);
});
