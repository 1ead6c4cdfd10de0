import { consoleEventOf } from '#src/node/trace/console-event.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { Intent } from '#src/protocols/list/moves.ts';
import type { BoardConsole } from '../board/board-console.ts';
import type { BoardCalls, StudentNode } from '../student-node.ts';

const DEFAULT_TRACE_LIMIT = 1_000;

/**
 * Makes `window.netsplit`, with which a student controls their node from the browser's console. docs/console.md
 * explains each call, and scripts rely on its names, so some fields are renamed here. All values are JSON. Times named
 * `…At` are milliseconds since 1970, without the node's clock faults.
 */
export function consoleOf(studentNode: StudentNode) {
  const { roomConnection, studentFaults } = studentNode;
  const self = () => describeSelf(studentNode);
  // It only returns a promise if the live class's code has to load first.
  const move = (kind: Intent['kind'], id?: string) =>
    studentNode.live?.list.move(kind, id) ?? studentNode.fetchLive().then(({ list }) => list.move(kind, id));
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
      add: () => move('on'),
      remove: () => move('off'),
      move: (id: string) => move('front', id),
      state: () => ({
        neighbours: studentNode.transport.neighbours(),
        vector: {},
        leader: null,
        term: 0,
        shared: [] as string[],
        replicas: { lww: null, yjs: null, automerge: null },
        ...studentNode.live?.state(),
      }),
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
