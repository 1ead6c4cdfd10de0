import type { Operation } from '../checkers/history.ts';
import type { CellAction } from '../checkers/models.ts';
import type { Node } from '../../node/runtime/node.ts';
import type { Outcome, StoreOperation } from '../../protocols/store/commands.ts';
import { entryIn } from '../../protocols/store/client.ts';
import { addStore, type Store } from '../../protocols/store/store.ts';
import type { Incarnation, NodeId } from '../../node/vocabulary.ts';
import type { Random } from '../../node/runtime/random.ts';
import type { ScenarioRun } from './scenario.ts';

/**
 * The clients in the simulation tests of the key-value store on Raft. They record what they asked and got in a history,
 * for the linearizability checker. A `CellAction` is a read, a write, a delete or a compare-and-set of one key.
 */

export type RaftScenarioRun = ScenarioRun<RaftScenarioNode, CellAction>;

/** There are few keys, so that clients compete. */
const KEYS = ['x', 'y', 'z'];

/** A missing key is null in the store, but an empty text in the checker's model. */
const MISSING_VALUE = '';

/**
 * Draws a command: 40% reads, 20% writes, 10% deletes, and 30% compare-and-sets.
 *
 * @param value must be unique, so that a read shows which write it saw
 */
export function drawAction(random: Random, lastValues: ReadonlyMap<string, string>, value: string): CellAction {
  const key = KEYS[random.below(KEYS.length)]!;
  const draw = random.next();
  if (draw < 0.4) return { kind: 'read', key };
  if (draw < 0.6) return { kind: 'write', key, value };
  if (draw < 0.7) return { kind: 'delete', key };
  return { kind: 'cas', key, from: lastValues.get(key) ?? MISSING_VALUE, to: value };
}

/**
 * Sends a command from a node's client, and adds it to the history. The outcome stays unknown until the client gets
 * one, or for good if its node crashes first.
 */
export function sendAndRecord(
  { history, cluster }: RaftScenarioRun,
  index: number,
  action: CellAction,
  onEnd: (outcome: Outcome) => void,
): void {
  const { protocols: client } = cluster.members[index]!;
  const process = `${client.clientName}.${client.unknownOutcomeCount}`;
  const call = { process, action, calledAt: cluster.time.now() };
  const pending: Operation<CellAction> = { ...call, outcome: 'unknown', returnedAt: Infinity };
  history.push(pending);
  client.isWaiting = true;
  client.store.client.execute(operationOf(action), (outcome) => {
    client.isWaiting = false;
    const historyIndex = history.indexOf(pending);
    const completion = toCompletion(action, outcome);
    if (completion === 'no effect') history.splice(historyIndex, 1);
    else if (completion === null) client.unknownOutcomeCount += 1;
    else history[historyIndex] = { ...call, ...completion, returnedAt: cluster.time.now() };
    if (completion !== null && completion !== 'no effect') rememberValue(client, completion);
    onEnd(outcome);
  });
}

function operationOf(action: CellAction): StoreOperation {
  const path = `/${action.key}`;
  switch (action.kind) {
    case 'read':
      return { kind: 'read', path };
    case 'write':
      return { kind: 'put', path, value: action.value };
    case 'cas':
      return { kind: 'put', path, value: action.to, from: action.from === MISSING_VALUE ? null : action.from };
    case 'delete':
      return { kind: 'put', path, value: null };
    case 'append':
      throw new Error('the store appends nothing');
  }
}

type Completion = Pick<Operation<CellAction>, 'action' | 'outcome'>;

/**
 * Translates the store's outcome for the history. Null if it's unknown. 'no-match' means that a compare-and-set saw
 * another value. A command that no leader accepted had 'no effect', and is left out of the history.
 */
function toCompletion(action: CellAction, outcome: Outcome): Completion | 'no effect' | null {
  if ('unknown' in outcome) return null;
  if (!outcome.ok) return outcome.reason === 'no-match' ? { action, outcome: 'fail' } : 'no effect';
  if (action.kind !== 'read') return { action, outcome: 'ok' };
  return { action: { ...action, value: (entryIn(outcome)?.value ?? MISSING_VALUE) as string }, outcome: 'ok' };
}

function rememberValue({ lastValues }: RaftScenarioNode, { action, outcome }: Completion): void {
  if (outcome !== 'ok') return;
  if (action.kind === 'read' || action.kind === 'write') lastValues.set(action.key, action.value!);
  if (action.kind === 'cas') lastValues.set(action.key, action.to!);
  if (action.kind === 'delete') lastValues.set(action.key, MISSING_VALUE);
}

/** A node that takes part in Raft, and its only client, which sends one command at a time. */
export interface RaftScenarioNode {
  readonly store: Store;
  /**
   * With `unknownOutcomeCount`, this makes the client's process name in the history. As in Jepsen, a client gets a new
   * one after a command whose outcome stays unknown.
   */
  readonly clientName: string;
  unknownOutcomeCount: number;
  /** Whether a command of this client hasn't ended yet. */
  isWaiting: boolean;
  /** The last value of each key that the client knows, for its next compare-and-set. */
  readonly lastValues: Map<string, string>;
}

export function addRaftClient(
  node: Node,
  incarnation: Incarnation,
  index: number,
  ids: readonly NodeId[],
): RaftScenarioNode {
  return {
    store: addStore(node, ids),
    clientName: `${index}.${incarnation}`,
    unknownOutcomeCount: 0,
    isWaiting: false,
    lastValues: new Map(),
  };
}
