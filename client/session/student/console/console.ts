import type { ConsensusProtocols } from '#src/protocols/consensus.ts';
import type { KvOutcome } from '#src/protocols/store/commands.ts';
import type { ElectionState } from '#src/protocols/raft/annotations.ts';
import type { AcquireOptions, AcquireOutcome, ReleaseOutcome, FencedWriteOutcome } from '#src/protocols/store/lock.ts';
import type { CreateOptions } from '#src/protocols/store/client.ts';
import { consoleEventOf } from '#src/node/trace/console-event.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { BoardConsole } from '../board/board-console.ts';
import type { BoardCalls, StudentNode } from '../student-node.ts';

/** What `election.state()` returns until this tab takes part in an election. */
const NOBODY_ELECTED: ElectionState = { algorithm: null, role: 'follower', leader: null, term: 0 };

const DEFAULT_TRACE_LIMIT = 1_000;

/**
 * Makes `window.netsplit`, with which a student controls their node from the browser's console. docs/console.md
 * explains each call, and scripts rely on its names, so some fields are renamed here. All values are JSON. Times named
 * `…At` are milliseconds since 1970, without the node's clock faults.
 */
export function consoleOf(studentNode: StudentNode) {
  const { roomConnection, studentFaults } = studentNode;
  const self = () => describeSelf(studentNode);
  /** Calls the Raft-replicated store or a lock in it, after downloading their code if necessary. */
  const callConsensus = async <Result = KvOutcome>(
    operation: (consensus: ConsensusProtocols, onEnd: (end: Result) => void) => void,
  ) => {
    const consensus = await studentNode.consensus();
    return consensus.call<Result>((onEnd) => operation(consensus, onEnd));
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
    // What the membership protocol (SWIM) knows. A verdict is 'alive', 'suspect' or 'dead'.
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
    // Takes this node off the network or, with an id, a classmate's. `cut` and `mend` act on a single link.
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
    delivered: () => studentNode.broadcasts?.delivered() ?? [],
    // The document that the whole class edits.
    board: boardConsoleOf(studentNode),
    live: {
      // It only returns a promise if the live class's code has to load first.
      add: (thing?: string) =>
        studentNode.live?.list.add(thing) ?? studentNode.fetchLive().then(({ list }) => list.add(thing)),
      state: () => ({
        neighbours: studentNode.transport.neighbours(),
        vector: {},
        leader: null,
        term: 0,
        replicas: { lww: null, yjs: null, automerge: null },
        ...studentNode.live?.state(),
      }),
    },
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
    // A ZooKeeper-like tree in the replicated store.
    tree: {
      create: (path: string, value: Json = null, options: CreateOptions = {}) =>
        callConsensus(({ kv }, onEnd) => kv.tree.create(path, value, options, onEnd)),
      get: (path: string) => callConsensus(({ kv }, onEnd) => kv.tree.get(path, onEnd)),
      set: (path: string, value: Json) => callConsensus(({ kv }, onEnd) => kv.tree.set(path, value, onEnd)),
      delete: (path: string) => callConsensus(({ kv }, onEnd) => kv.tree.remove(path, /* deep */ false, onEnd)),
      children: (path: string) => callConsensus(({ kv }, onEnd) => kv.tree.children(path, onEnd)),
      watch: (path: string) => callConsensus(({ kv }, onEnd) => kv.tree.watchOnce(path, onEnd)),
    },
    lock: {
      acquire: (name: string, options: AcquireOptions = {}) =>
        callConsensus<AcquireOutcome>(({ lock }, onEnd) => lock.acquire(name, options, onEnd)),
      write: (name: string, token: number, value: Json) =>
        callConsensus<FencedWriteOutcome>(({ lock }, onEnd) => lock.write(name, token, value, onEnd)),
      release: (name: string, token: number) =>
        callConsensus<ReleaseOutcome>(({ lock }, onEnd) => lock.release(name, token, onEnd)),
      state: async (name: string) => (await studentNode.consensus()).lock.state(name),
    },
    // The open lab: `answer` predicts its outcome, and `choose` makes a decision that it asks of the student.
    lab: {
      state: () => studentNode.activity?.state() ?? null,
      answer: (text: string) => studentNode.activity?.answer(text) ?? false,
      choose: (question: string, value: Json) => studentNode.activity?.decide(question, value) ?? false,
    },
    clocks: () => {
      if (!studentNode.node) return null;
      const { wallClockMs, ...others } = studentNode.node.clocks();
      return { wall: wallClockMs, ...others };
    },
    // The estimated offsets of the neighbours' clocks.
    offsets: () =>
      (studentNode.lifecycle.protocols?.timeSync.views() ?? []).map(({ wallClock, monotonic, ...others }) => ({
        ...others,
        wall: wallClock,
        monotonic,
      })),
    trace: ({ since = 0, limit = DEFAULT_TRACE_LIMIT }: { since?: number; limit?: number } = {}) =>
      studentNode.recorder.since(since, limit).events.map(consoleEventOf),
    metrics: () => studentNode.node?.metrics() ?? {},
    network: () => ({
      version: studentNode.transport.version,
      links: studentNode.peers().map(({ id }) => ({
        id,
        queuedBytes: studentNode.transport.queuedBytes(id),
        ...studentNode.transport.counts(id),
      })),
    }),
    // Counts of WebRTC signals that were dropped or forwarded.
    signals: () => ({ ...roomConnection.mesh.counters }),
  };
}

export function describeSelf(studentNode: StudentNode) {
  const { self, roomInfo } = studentNode.roomConnection;
  const { id, name, incarnation } = self;
  return { id, name, room: roomInfo?.code ?? null, incarnation, state: studentNode.state() };
}

function throwIfRefused(refusal: string | null): void {
  if (refusal !== null) throw new Error(refusal);
}

export async function help(topic?: string): Promise<void> {
  const { helpText } = await import('./console-help.ts');
  // eslint-disable-next-line no-console -- reason: help is called from the console
  console.info(helpText(topic));
}

/** The methods of `BoardConsole`, which is loaded later. */
const BOARD_CALLS = 'set increment add remove type erase insert drop move engines state conflicts ledger costs';
type BoardCall = keyof BoardConsole;
type MaybeAsync<Call extends BoardCall> = (
  ...args: Parameters<BoardConsole[Call]>
) => ReturnType<BoardConsole[Call]> | Promise<ReturnType<BoardConsole[Call]>>;

/** The first call in a tab may have to load the board, and returns a promise then. */
function boardConsoleOf(studentNode: StudentNode) {
  const calls: BoardCalls = {};
  for (const name of BOARD_CALLS.split(' ')) calls[name] = (...args) => studentNode.callBoard(name, args);
  return calls as { readonly [Call in BoardCall]: MaybeAsync<Call> };
}

export type NetsplitConsole = ReturnType<typeof consoleOf>;

export function openConsole(studentNode: StudentNode): void {
  window.netsplit = consoleOf(studentNode);
}
