import { RaftInvariants } from '../../protocols/raft/invariants.ts';
import { DEFAULT_CHOICES } from '../../room/choices.ts';
import { addRaftStore, type RaftStore } from '../../protocols/store/client.ts';
import type { TraceEvent } from '../../node/trace/event.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import type { Run, Trial } from './trial.ts';
import { CALM_FROM } from './world.ts';

const PUTS_EVERY_MS: Milliseconds = 1_000;

/**
 * Safety: nobody else leads a configuration in the same term, and no two logs differ. Liveness: in the end one leads, and all
 * know it.
 */
export function raftTrial(): Trial<RaftStore> {
  const invariants = new RaftInvariants();
  const leaders = new Map<string, unknown>();
  const isContradicted = (event: TraceEvent) => {
    if (event.type !== 'note' || event.kind !== 'role' || event.detail['leader'] === null) return false;
    const { configuration, term, leader } = event.detail;
    const before = leaders.get(`${configuration} ${term}`) ?? leader;
    leaders.set(`${configuration} ${term}`, before);
    return before !== leader;
  };
  const keepWriting = (run: Run<RaftStore>, index: number, incarnation: number) => {
    const { time, members } = run.cluster;
    const member = members[index]!;
    if (member.incarnation !== incarnation || time.now() > CALM_FROM) return;
    member.node.dispatch(() => member.protocols.kv.put('key', index, () => {}));
    time.after(PUTS_EVERY_MS, () => keepWriting(run, index, incarnation));
  };
  return {
    nodes: 3,
    mayStop: 1,
    // Failed elections have lengthened the timeouts by the time that delays become bounded: up to about ten seconds.
    withinMs: 20_000,
    add: (node) => addRaftStore(node),
    begins: (run, index) => {
      const { members } = run.cluster;
      const { node, protocols, incarnation } = members[index]!;
      const by = { id: members[0]!.id, incarnation: 1 };
      const election = { algorithm: 'raft', epoch: 1, by } as const;
      node.dispatch(() => protocols.elections.use({ ...DEFAULT_CHOICES, election }));
      if (index === 1) keepWriting(run, index, incarnation);
    },
    breaks: (event) => isContradicted(event) || invariants.add(event).length > 0,
    isDone: ({ cluster: { members }, left }) => {
      const held = left.map((index) => members[index]!.protocols.elections.state());
      const [first] = held;
      const leads = left.some((index) => members[index]!.id === first?.leader);
      return leads && held.every(({ leader }) => leader === first?.leader);
    },
  };
}
