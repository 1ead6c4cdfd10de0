import type { Operation } from '../checkers/history.ts';
import type { CellAction } from '../checkers/models.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { KvOutcome } from '../../protocols/store/commands.ts';
import { addRaftStore, type RaftStore } from '../../protocols/store/client.ts';
import type { Incarnation, NodeId } from '../../node/vocabulary.ts';
import type { Random } from '../../node/runtime/random.ts';
import type { ScenarioRun } from './scenario.ts';

export type RaftRun = ScenarioRun<RaftScenarioNode, CellAction>;

/** The keys that clients use. There are few, so that clients compete. */
const KEYS = ['x', 'y', 'z'];

/** A missing key is null in the store, but an empty text in the model. */
const NOTHING = '';

/** No two commands write the same value, so a read shows which one it saw. */
export function drawAction(random: Random, seen: ReadonlyMap<string, string>, value: string): CellAction {
  const key = KEYS[random.below(KEYS.length)]!;
  const draw = random.next();
  if (draw < 0.4) return { kind: 'read', key };
  if (draw < 0.6) return { kind: 'write', key, value };
  if (draw < 0.7) return { kind: 'delete', key };
  return { kind: 'cas', key, from: seen.get(key) ?? NOTHING, to: value };
}

/**
 * Sends a command from a node's client, and adds it to the history. The outcome stays unknown until the client gets
 * one, or for good if its node crashes first.
 */
export function ask(
  { history, cluster }: RaftRun,
  index: number,
  action: CellAction,
  onEnd: (outcome: KvOutcome) => void,
): void {
  const { protocols: member } = cluster.members[index]!;
  const process = `${member.clientName}.${member.gaveUp}`;
  const asked = { process, action, calledAt: cluster.time.now() };
  const open: Operation<CellAction> = { ...asked, outcome: 'unknown', returnedAt: Infinity };
  history.push(open);
  member.isWaiting = true;
  put(member, action, (outcome) => {
    member.isWaiting = false;
    const position = history.indexOf(open);
    const ended = endOf(action, outcome);
    if (ended === 'never was') history.splice(position, 1);
    else if (ended === null) member.gaveUp += 1;
    else history[position] = { ...asked, ...ended, returnedAt: cluster.time.now() };
    if (ended !== null && ended !== 'never was') learn(member, ended);
    onEnd(outcome);
  });
}

function put({ kv }: RaftScenarioNode, action: CellAction, onEnd: (outcome: KvOutcome) => void): void {
  const { key } = action;
  switch (action.kind) {
    case 'read':
      return kv.get(key, onEnd);
    case 'write':
      return kv.put(key, action.value, onEnd);
    case 'cas':
      return kv.cas(key, action.from === NOTHING ? null : action.from, action.to, onEnd);
    case 'delete':
      return kv.delete(key, onEnd);
    case 'append':
      throw new Error('the store appends nothing');
  }
}

type Ended = Pick<Operation<CellAction>, 'action' | 'outcome'>;

/** Null if nobody knows the outcome. A command that no leader accepted had no effect, so it's left out. */
function endOf(action: CellAction, outcome: KvOutcome): Ended | 'never was' | null {
  if ('unknown' in outcome) return null;
  if (!outcome.ok) return outcome.reason === 'no-match' ? { action, outcome: 'fail' } : 'never was';
  if (action.kind !== 'read') return { action, outcome: 'ok' };
  return { action: { ...action, value: (outcome.value ?? NOTHING) as string }, outcome: 'ok' };
}

function learn({ seen }: RaftScenarioNode, { action, outcome }: Ended): void {
  if (outcome !== 'ok') return;
  if (action.kind === 'read' || action.kind === 'write') seen.set(action.key, action.value!);
  if (action.kind === 'cas') seen.set(action.key, action.to!);
  if (action.kind === 'delete') seen.set(action.key, NOTHING);
}

/** A node that takes part in Raft, and its only client, which sends one command at a time. */
export interface RaftScenarioNode extends RaftStore {
  /** The client's name in the history. It gets a new one after a command whose outcome stays unknown. */
  readonly clientName: string;
  /** How many of this client's commands have ended with an unknown outcome. */
  gaveUp: number;
  isWaiting: boolean;
  /** Nodes that its failure detector has declared dead, rightly or not. */
  readonly declaredDead: Set<NodeId>;
  /** The last value of each key that the client knows, for its next compare-and-set. */
  readonly seen: Map<string, string>;
}

export function raftMember(node: Node, incarnation: Incarnation, index: number): RaftScenarioNode {
  const raftStore = addRaftStore(node);
  const declaredDead = new Set<NodeId>();
  raftStore.elections.isDead = (id) => declaredDead.has(id);
  return {
    ...raftStore,
    declaredDead,
    clientName: `${index}.${incarnation}`,
    gaveUp: 0,
    isWaiting: false,
    seen: new Map(),
  };
}

interface Electing {
  readonly members: readonly {
    readonly node: Node;
    readonly protocols: Pick<RaftStore, 'elections'>;
  }[];
}

/** Founds the first configuration, unless one exists already. */
export function createGroupIfNone({ members }: Electing, index: number): void {
  if (members.some(({ protocols }) => protocols.elections.configuration !== null)) return;
  const { node, protocols } = members[index]!;
  node.step(() => protocols.elections.found());
}
