import type { Hidden } from '#src/room/hidden.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId, RoomCode } from '#src/node/vocabulary.ts';
import { trueTime } from '../../platform/time/true-time.ts';
import { Observer } from './observer.ts';
import { Publisher } from '../publishing/publisher.ts';
import { liveScene, type Observed, type Scene } from '#src/lesson/observer/class-moment.ts';
import type { JoinPhase, ServerView } from '../connection/room-connection.ts';
import type { LinkQueue } from '#src/lesson/observer/observed.ts';

/** Moving messages are drawn this late: events arrive every 200 ms, and both ends must have reported a message. */
const ANIMATION_DELAY_MS: Milliseconds = 600;

export const liveAnimationTime = (): Milliseconds => trueTime() - ANIMATION_DELAY_MS;

export interface ClassSnapshot {
  readonly scene: Scene;
  readonly traceIndex: TraceIndex;
  /** `TraceIndex.changes` when it was drawn. */
  readonly version: number;
  /** Null in a recording, because events don't include queues. */
  readonly queues: readonly LinkQueue[] | null;
  /** Names a node that has left. A recording needs none, because its scenes have all nodes. */
  readonly formerNameOf?: (id: NodeId) => string | undefined;
}

export function classSnapshotOf(observer: Observer, observed: Observed): ClassSnapshot {
  const { traceIndex } = observer.collector;
  return {
    scene: liveScene(observed, observer.network, traceIndex, trueTime()),
    traceIndex,
    version: traceIndex.changes,
    queues: observer.queues(),
    formerNameOf: observer.formerNameOf,
  };
}

export interface GodViewSnapshot extends ClassSnapshot {
  readonly phase: JoinPhase;
  readonly server: ServerView;
  readonly hidden: Hidden;
}

/** Lets a student watch the whole class, through an observer in this tab that has its own links to all nodes. */
export class GodView {
  snapshot: GodViewSnapshot;

  #observer: Observer;
  #publisher = new Publisher(() => {
    this.snapshot = this.#takeSnapshot();
  });

  constructor(room: RoomCode, name: string) {
    this.#observer = new Observer({ room, name, changed: () => this.#publisher.soon() });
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

  retry(): void {
    void this.#observer.roomConnection.enter();
  }

  #takeSnapshot(): GodViewSnapshot {
    const { phase, server, roomState } = this.#observer.roomConnection;
    const { hidden } = roomState.choices;
    return { phase, server, hidden, ...classSnapshotOf(this.#observer, this.#observer.observed()) };
  }
}
