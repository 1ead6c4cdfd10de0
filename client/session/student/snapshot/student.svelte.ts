import type { Intent } from '#src/protocols/list/moves.ts';
// What a student's page reads and calls: turns a `StudentNode` into snapshots, and passes the student's actions on to
// it. `student-snapshot.ts` describes each field and action.

import type { Cancel } from '#src/node/runtime/host.ts';
import { shownName } from '#src/room/hidden.ts';
import { cleanName, problemWithName } from '#src/room/identity/names.ts';
import { mayPull } from '#src/room/plugs/pulled-plugs.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { BAD_NAME_TEXT, NAME_TAKEN_TEXT } from '#src/node/wire/refusal-texts.ts';
import { randomUnit } from '../../../platform/random.ts';
import { otherClocks, type OtherClockView } from './other-clocks.ts';
import { MAX_GAP_MS, NODE_TIME_SHARE, Publisher, REFRESH_EVERY_MS } from '../../publishing/publisher.ts';
import { relayPlaceOf } from '../../connection/relay-place.ts';
import type { ClocksView, ImposedFaultsView, StudentActions, StudentSnapshot } from './student-snapshot.ts';
import type { PeerView } from './peer-view.ts';
import type { NodeChange, StudentNode } from '../student-node.ts';

const CLOCKS_EVERY_MS: Milliseconds = 1_000;

/**
 * A page that nobody has touched for this long is idle, and stops redrawing its clocks every second. That leaves more
 * time for opening links while a class joins.
 */
const IDLE_AFTER_MS: Milliseconds = 15_000;

/** A page redraws once more this long after a change, when the round trips of new links have been measured. */
const FOLLOW_UP_REDRAW_MS: Milliseconds = 15_000;

const MINUTE_MS: Milliseconds = 60_000;

/** Spreads the redraws of one machine's idle pages, whose clocks all show the next minute at once. */
const JITTER_MS: Milliseconds = 3_000;

const INPUT_EVENTS = ['pointermove', 'pointerdown', 'keydown', 'wheel', 'focus'] as const;

/** A link that has opened is drawn this much later, together with what soon follows, such as other new links. */
const NEW_LINK_DRAW_DELAY_MS: Milliseconds = 500;

export class StudentSession implements StudentActions {
  snapshot: StudentSnapshot;
  /** Kept apart from the snapshot, because clocks change when nothing else does. */
  #clocks: ClockViews;

  #studentNode: StudentNode;
  /** Throttles redraws. Its callback does one redraw. */
  #publisher = new Publisher(
    () => {
      this.snapshot = this.#takeSnapshot();
      this.#wasRedrawPeriodic = !this.#hasChanged;
      this.#hasChanged = false;
      // Updated in the same frame, so that the clocks don't need one of their own.
      this.#updateClocks();
    },
    { maxTimeShare: NODE_TIME_SHARE, staleInMs: () => this.#staleInMs() },
  );
  /** Whether the node has changed since the last drawing. */
  #hasChanged = false;
  /** Whether the node hadn't changed before the last redraw. */
  #wasRedrawPeriodic = false;
  /** How many links were opening at the last change. */
  #openingLinkCount = 0;
  #touchedAt: Milliseconds = -Infinity;
  #clockTimer: ReturnType<typeof setTimeout> | undefined;
  #unsubscribe: Cancel | null = null;

  constructor(studentNode: StudentNode) {
    this.#studentNode = studentNode;
    this.#clocks = $state.raw(this.#readClocks([], /* isIdle */ true));
    this.snapshot = $state.raw(this.#takeSnapshot());
  }

  start(): void {
    this.#unsubscribe = this.#studentNode.subscribe((change) => this.#onChange(change));
    this.#publisher.start();
    this.#updateClocks();
    for (const eventType of INPUT_EVENTS) addEventListener(eventType, this.#onTouch, { passive: true });
  }

  stop(): void {
    this.#unsubscribe?.();
    clearTimeout(this.#clockTimer);
    for (const eventType of INPUT_EVENTS) removeEventListener(eventType, this.#onTouch);
    this.#publisher.stop();
  }

  rename(typedName: string): string | null {
    const name = cleanName(typedName);
    const others = this.#studentNode.peers().map((peer) => peer.name);
    const problem = problemWithName(name, others);
    if (problem) return problem === 'bad-name' ? BAD_NAME_TEXT : NAME_TAKEN_TEXT;
    this.#studentNode.rename(name);
    this.#drawAtOnce();
    return null;
  }

  unplug(): void {
    this.#studentNode.setPlugged(false);
    this.#drawAtOnce();
  }

  plug(): void {
    this.#studentNode.setPlugged(true);
    this.#drawAtOnce();
  }

  setCut(id: NodeId, isCut: boolean): string | null {
    const refusal = this.#studentNode.studentFaults.setCut(id, isCut);
    this.#drawAtOnce();
    return refusal;
  }

  unplugClassmate(id: NodeId): Promise<string | null> {
    return this.#studentNode.studentFaults.unplug(id);
  }

  moveThing(kind: Intent['kind'], shared?: string): void {
    this.#studentNode.live?.list.tap(kind, shared);
  }

  answer(text: string): void {
    this.#studentNode.activity?.answer(text);
    this.#drawAtOnce();
  }

  async fetchRecorded(): Promise<void> {
    await this.#studentNode.activity?.fetchRecorded();
  }

  decide(question: string, value: Json): void {
    this.#studentNode.activity?.decide(question, value);
    this.#drawAtOnce();
  }

  restart(keepDisk: boolean): void {
    void this.#studentNode.restart(keepDisk);
  }

  retry(): void {
    void this.#studentNode.roomConnection.join();
  }

  startAnew(): void {
    this.#studentNode.roomConnection.startAnew();
  }

  #drawAtOnce(): void {
    this.#hasChanged = true;
    this.#publisher.publishNextFrame();
  }

  #onChange(change: NodeChange): void {
    if (change === 'now') return this.#drawAtOnce();
    this.#hasChanged = true;

    // Drawing takes time from a link that is opening, so the page waits as long as it may, or until the link is open.
    const previousCount = this.#openingLinkCount;
    this.#openingLinkCount = this.#studentNode.roomConnection.mesh.openingLinkCount;
    if (this.#openingLinkCount > previousCount) this.#publisher.reschedule(MAX_GAP_MS);
    else if (this.#openingLinkCount < previousCount) this.#publisher.reschedule(NEW_LINK_DRAW_DELAY_MS);
    else this.#publisher.publishSoon();
  }

  #takeSnapshot(): StudentSnapshot {
    const studentNode = this.#studentNode;
    const { roomConnection } = studentNode;
    const { self, admission } = roomConnection;
    // The getters below have a `this` of their own.
    const session = this;
    const ice = admission?.ice;
    const peers = studentNode.peers();
    const { disk } = studentNode.lifecycle;
    const { roomState } = studentNode.roomConnection;
    const openActivity = roomState.lesson.activity;
    return {
      phase: roomConnection.phase,
      server: roomConnection.server,
      room: roomConnection.roomInfo,
      self: {
        id: self.id,
        name: studentNode.nameOf(self.id),
        face: self.face,
        plugged: self.plugged,
        state: studentNode.state(),
        pausedForMs: studentNode.pausedForMs(),
      },
      imposedFaults: imposedFaultsOf(studentNode),
      mayUnplug: mayPull(roomState),
      peers,
      isPartial: studentNode.isPartial,
      get clocks() {
        return session.#clocks.own;
      },
      get otherClocks() {
        return session.#clocks.others;
      },
      relayPlace: relayPlaceOf(ice),
      activity: studentNode.activity?.view() ?? null,
      live: studentNode.live?.view() ?? null,
      exercise: openActivity?.kind === 'exercise' ? openActivity.exercise : null,
      hidden: studentNode.choices.hidden,
      diskProblem: disk.trouble ?? null,
    };
  }

  /** Whether something on the page changes by itself, such as a timer. */
  #isAnimating(): boolean {
    const { self, peers, phase } = this.snapshot;
    return (
      phase.status !== 'inside' ||
      self.state !== 'joined' ||
      peers.some(({ verdict, link }) => verdict === 'suspect' || link === 'connecting')
    );
  }

  /**
   * How long until the page must be redrawn without a change. An idle page only does so when the minute changes, and
   * then also shows the latest round trips.
   */
  #staleInMs(): Milliseconds {
    if (this.#isAnimating()) return REFRESH_EVERY_MS;
    const nextMinuteMs = MINUTE_MS - (this.#clocks.own.wallClockMs % MINUTE_MS);
    const staleMs = this.#wasRedrawPeriodic ? nextMinuteMs : Math.min(nextMinuteMs, FOLLOW_UP_REDRAW_MS);
    return staleMs + JITTER_MS * randomUnit();
  }

  #onTouch = (): void => {
    this.#touchedAt = performance.now();
    if (this.#clocks.own.isIdle) this.#updateClocks();
  };

  /** On an idle page, the clocks are only read when the rest is redrawn. */
  #updateClocks(): void {
    const isIdle = performance.now() - this.#touchedAt >= IDLE_AFTER_MS;
    if (!document.hidden) this.#clocks = this.#readClocks(this.snapshot.peers, isIdle);
    clearTimeout(this.#clockTimer);
    if (!isIdle) this.#clockTimer = setTimeout(() => this.#updateClocks(), CLOCKS_EVERY_MS);
  }

  #readClocks(peers: readonly PeerView[], isIdle: boolean): ClockViews {
    const { lifecycle, node } = this.#studentNode;
    return {
      own: { wallClockMs: node?.clocks().wallClockMs ?? lifecycle.wallClock.now(), isIdle },
      others: otherClocks(peers, lifecycle.protocols?.timeSync ?? null),
    };
  }
}

interface ClockViews {
  readonly own: ClocksView;
  readonly others: readonly OtherClockView[];
}

/** `condition` has the teacher's lasting faults. `pull` is set while a classmate has this node unplugged. */
function imposedFaultsOf({ teacherOrders, studentFaults: { pull }, choices }: StudentNode): ImposedFaultsView {
  const { condition, stoppedByTeacher, jumpedMs } = teacherOrders;
  // If both the teacher and a classmate have pulled the plug, only the teacher is named: that pull lasts longer.
  const unpluggedBy = condition.unplugged || !pull ? null : shownName(choices.hidden, pull.by, pull.byName);
  const unplugged = condition.unplugged === true || unpluggedBy !== null;
  const { wallOffsetMs = 0, driftPpm = 0, slowMs = 0 } = condition;
  const { sendOmission = 0, receiveOmission = 0 } = condition;
  const clockAheadMs = wallOffsetMs + jumpedMs;
  return { unplugged, unpluggedBy, stoppedByTeacher, clockAheadMs, driftPpm, slowMs, sendOmission, receiveOmission };
}
