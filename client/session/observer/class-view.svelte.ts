import type { StudentRoomState } from '#src/room/room-state.ts';
import type { Hidden } from '#src/room/hidden.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import { Observer } from './observer.ts';
import { Publisher } from '../publishing/publisher.ts';
import { liveMoment, type ObservedMesh, type ClassMoment } from '#src/lesson/observer/class-moment.ts';
import type { JoinPhase } from '../connection/room-connection.ts';
import type { LinkQueue } from '#src/lesson/observer/observed.ts';

/**
 * Snapshots of the whole class, for the views that draw it. They come from an `Observer`, which is linked to every node
 * and collects the nodes' trace events.
 */

export interface ClassSnapshot {
  /** The nodes and links, as they are at this moment. */
  readonly classMoment: ClassMoment;
  readonly traceIndex: TraceIndex;
  /** `traceIndex.changeCount` at the snapshot. The index is changed in place, so only this number shows a change. */
  readonly version: number;
  /** The bytes that wait to be sent on each link. Null in a replay, because events don't include queues. */
  readonly queues: readonly LinkQueue[] | null;
  /** Looks up the name of a node that has left. A replay doesn't need it: its `classMoment` includes such nodes. */
  readonly formerNameOf?: (id: NodeId) => string | undefined;
}

export function classSnapshotOf<State extends StudentRoomState>(
  observer: Observer<State>,
  observed: ObservedMesh,
): ClassSnapshot {
  const { traceIndex } = observer.collector;
  return {
    classMoment: liveMoment(observed, observer.roomState, trueTime()),
    traceIndex,
    version: traceIndex.changeCount,
    queues: observer.queues(),
    formerNameOf: observer.formerNameOf,
  };
}

export interface WholeClassSnapshot extends ClassSnapshot {
  /** How far the observer has got in joining the room. */
  readonly phase: JoinPhase;
  /** The students' names and texts that the teacher has hidden from the class. */
  readonly hidden: Hidden;
}

/** Lets a student watch the whole class, through an observer in this tab that has its own links to all nodes. */
export class WholeClassView {
  snapshot: WholeClassSnapshot;

  #observer: Observer<StudentRoomState>;
  #publisher = new Publisher(() => {
    this.snapshot = this.#takeSnapshot();
  });

  constructor(room: RoomCode, name: string) {
    this.#observer = new Observer<StudentRoomState>({ room, name, onChange: () => this.#publisher.publishSoon() });
    this.snapshot = $state.raw(this.#takeSnapshot());
  }

  start(): void {
    this.#observer.roomConnection.start();
    this.#publisher.start();
  }

  stop(): void {
    this.#publisher.stop();
    this.#observer.roomConnection.stop();
  }

  /** Tries to join the room again. */
  retry(): void {
    void this.#observer.roomConnection.join();
  }

  #takeSnapshot(): WholeClassSnapshot {
    const { phase, roomState } = this.#observer.roomConnection;
    const { hidden } = roomState.choices;
    return { phase, hidden, ...classSnapshotOf(this.#observer, this.#observer.observed()) };
  }
}
