import type { ConsensusProtocols } from '#src/protocols/consensus.ts';
import type { KvOutcome } from '#src/protocols/store/commands.ts';
import type { ElectionState } from '#src/protocols/raft/notes.ts';
import type { AcquireOptions, AcquireOutcome, ReleaseOutcome, WriteOutcome } from '#src/protocols/store/lock.ts';
import type { CreateOptions } from '#src/protocols/store/client.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { BoardConsole } from '../board/board-console.ts';
import type { BoardCalls, StudentNode } from '../student-node.ts';

/** What `election.state()` returns until this tab takes part in an election. */
const NOBODY_ELECTED: ElectionState = { algorithm: null, role: 'follower', leader: null, term: 0 };

const TRACE_LIMIT = 1_000;

/**
 * `window.netsplit` on a student's page: see docs/console.md. All values are JSON. Times named `…At` are milliseconds since
 * 1970, without the node's clock faults.
 */
export function consoleOf(studentNode: StudentNode) {
  const { roomConnection, studentFaults } = studentNode;
  const self = () => selfOf(studentNode);
  /** Calls the store or a lock, which are loaded together with the elections. */
  const callConsensus = async <End = KvOutcome>(
    act: (consensus: ConsensusProtocols, onEnd: (end: End) => void) => void,
  ) => {
    const consensus = await studentNode.consensus();
    return consensus.call<End>((onEnd) => act(consensus, onEnd));
  };
  return {
    help,
    self,
    peers: () =>
      studentNode.peers().map(({ id, name, link, path, rttMs, verdict }) => ({
        id,
        name,
        link,
        path,
        rttMs,
        verdict,
      })),
    members: () =>
      studentNode.members().map(({ id, state, verdict, incarnation, refutations, reason, suspectedBy }) => ({
        id,
        state,
        verdict,
        life: incarnation,
        refutation: refutations,
        reason,
        suspectedBy,
      })),
    unplug: (id?: NodeId) =>
      id === undefined ? studentNode.setPlugged(false) : studentFaults.unplug(id).then(throwIfRefused),
    plug: () => studentNode.setPlugged(true),
    cut: (id: NodeId) => throwIfRefused(studentFaults.setCut(id, true)),
    mend: (id: NodeId) => throwIfRefused(studentFaults.setCut(id, false)),
    pause: (ms: Milliseconds) => studentNode.pause(ms),
    crash: () => studentNode.crash(),
    restart: async ({ keepDisk = true }: { keepDisk?: boolean } = {}) => {
      await studentNode.restart(keepDisk);
      return self();
    },
    disk: () => studentNode.lifecycle.disk,
    broadcast: (payload: Json) => studentNode.broadcast(payload),
    delivered: () => [...studentNode.deliveries],
    board: boardOf(studentNode),
    election: {
      use: async (algorithm: string) => (await studentNode.consensus()).elect(algorithm),
      state: () => studentNode.loadedConsensus?.elections.state() ?? NOBODY_ELECTED,
    },
    kv: {
      put: (key: string, value: Json) => callConsensus(({ kv }, onEnd) => kv.put(key, value, onEnd)),
      get: (key: string) => callConsensus(({ kv }, onEnd) => kv.get(key, onEnd)),
      cas: (key: string, from: Json, to: Json) => callConsensus(({ kv }, onEnd) => kv.cas(key, from, to, onEnd)),
      delete: (key: string) => callConsensus(({ kv }, onEnd) => kv.delete(key, onEnd)),
    },
    tree: {
      create: (path: string, value: Json = null, options: CreateOptions = {}) =>
        callConsensus(({ kv }, onEnd) => kv.tree.create(path, value, options, onEnd)),
      get: (path: string) => callConsensus(({ kv }, onEnd) => kv.tree.get(path, onEnd)),
      set: (path: string, value: Json) => callConsensus(({ kv }, onEnd) => kv.tree.set(path, value, onEnd)),
      delete: (path: string) => callConsensus(({ kv }, onEnd) => kv.tree.remove(path, false, onEnd)),
      children: (path: string) => callConsensus(({ kv }, onEnd) => kv.tree.children(path, onEnd)),
      watch: (path: string) => callConsensus(({ kv }, onEnd) => kv.tree.changed(path, onEnd)),
    },
    lock: {
      acquire: (name: string, options: AcquireOptions = {}) =>
        callConsensus<AcquireOutcome>(({ lock }, onEnd) => lock.acquire(name, options, onEnd)),
      write: (name: string, token: number, value: Json) =>
        callConsensus<WriteOutcome>(({ lock }, onEnd) => lock.write(name, token, value, onEnd)),
      release: (name: string, token: number) =>
        callConsensus<ReleaseOutcome>(({ lock }, onEnd) => lock.release(name, token, onEnd)),
      state: async (name: string) => (await studentNode.consensus()).lock.state(name),
    },
    lab: {
      state: () => studentNode.lesson?.state() ?? null,
      answer: (text: string) => studentNode.lesson?.answer(text) ?? false,
      choose: (question: string, value: Json) => studentNode.lesson?.decide(question, value) ?? false,
    },
    apps: async () => (await import('../../../apps/apps.ts')).appsOf(studentNode),
    clocks: () => studentNode.node?.clocks() ?? null,
    offsets: () => studentNode.lifecycle.protocols?.timeSync.views() ?? [],
    trace: ({ since = 0, limit = TRACE_LIMIT }: { since?: number; limit?: number } = {}) =>
      studentNode.recorder.since(since, limit).events,
    metrics: () => studentNode.node?.metrics() ?? {},
    network: () => ({
      version: studentNode.transport.version,
      links: studentNode.peers().map(({ id }) => ({
        id,
        queuedBytes: studentNode.transport.queuedBytes(id),
        ...studentNode.transport.counts(id),
      })),
    }),
    signals: () => ({ ...roomConnection.mesh.counters }),
  };
}

export function selfOf(studentNode: StudentNode) {
  const { self, roomInfo } = studentNode.roomConnection;
  const { id, name, incarnation } = self;
  return { id, name, room: roomInfo?.code ?? null, incarnation, state: studentNode.state() };
}

function throwIfRefused(sentence: string | null): void {
  if (sentence !== null) throw new Error(sentence);
}

export async function help(topic?: string): Promise<void> {
  const { helpOn } = await import('./console-help.ts');
  // eslint-disable-next-line no-console -- reason: help is called from the console
  console.info(helpOn(topic));
}

/** The methods of `BoardConsole`, which is loaded later. */
const BOARD_CALLS = 'set increment add remove type erase insert drop move engines state conflicts ledger costs';
type BoardCall = keyof BoardConsole;
type MaybeAsync<Call extends BoardCall> = (
  ...args: Parameters<BoardConsole[Call]>
) => ReturnType<BoardConsole[Call]> | Promise<ReturnType<BoardConsole[Call]>>;

/** The first call in a tab may have to load the board, and returns a promise then. */
function boardOf(studentNode: StudentNode) {
  const calls: BoardCalls = {};
  for (const name of BOARD_CALLS.split(' ')) calls[name] = (...args) => studentNode.callBoard(name, args);
  return calls as { readonly [Call in BoardCall]: MaybeAsync<Call> };
}

export type NetsplitConsole = ReturnType<typeof consoleOf>;

export function openConsole(studentNode: StudentNode): void {
  window.netsplit = consoleOf(studentNode);
}
