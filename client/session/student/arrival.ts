import type { Milliseconds } from '#src/node/vocabulary.ts';
import type { Cancel } from '#src/node/runtime/host.ts';
import type { NodeChange } from './student-node.ts';
import type { PeerView } from './snapshot/peer-view.ts';
import type { JoinPhase, ServerStatus } from '../connection/room-connection.ts';

/**
 * Decides when a student's tab that has just joined draws its whole page. Drawing costs as much as opening several
 * links. So a tab first shows only its name and its number of links, until those are open and either nobody else is
 * joining or somebody touches the page.
 */

const POLL_EVERY_MS: Milliseconds = 300;

/** The progress text changes at most this often, because each change makes the browser paint. */
const PROGRESS_EVERY_MS: Milliseconds = 1_000;

/**
 * If nothing changes for this long, everybody is assumed to have joined. With less, some pages are drawn while the next
 * tab is still loading, which costs half a second on a machine with many tabs.
 */
const MIN_QUIET_MS: Milliseconds = 500;

/** If somebody opens tab after tab on a slow machine, the next may take 1.5 times as long as this one took to join. */
const NEXT_TAB_FACTOR = 3 / 2;
const MAX_NEXT_TAB_MS: Milliseconds = 1_000;

/** If joining was very slow, many tabs on this machine are probably joining, so this one waits half that time. */
const CROWDED_MACHINE_FACTOR = 1 / 2;

/** If no link has made progress for this long, the page is drawn, because it shows which link is stuck and why. */
const STUCK_MS: Milliseconds = 2_500;

/** The page is drawn after this long at the latest, even if the class never stops changing. */
const MAX_WAIT_MS: Milliseconds = 10_000;

interface ArrivingNode {
  readonly roomConnection: { readonly phase: JoinPhase; readonly server: ServerStatus };
  peers(): readonly Pick<PeerView, 'link'>[];
  subscribe(listener: (change: NodeChange) => void): Cancel;
}

interface ArrivalHooks {
  readonly onProgress: (openCount: number, peerCount: number) => void;
  /** Resolves once somebody wants to use the page. */
  readonly whenTouched: Promise<unknown>;
  /** Called once, when no link is connecting any more. */
  readonly onLinked: () => void;
}

export function whenReadyToDraw(
  studentNode: ArrivingNode,
  { onProgress, whenTouched, onLinked }: ArrivalHooks,
): Promise<void> {
  const startedAt = performance.now();
  const deadline = startedAt + MAX_WAIT_MS;
  let progressShownAt = startedAt;
  let hasReportedLinked = false;
  let isTouched = false;
  let isDone = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  return new Promise((resolve) => {
    const changes = watchChanges(studentNode, () => {
      if (cannotJoin(studentNode)) check();
    });
    const check = (): void => {
      if (isDone) return;
      clearTimeout(timer);
      const now = performance.now();
      const changedAt = changes.lastAt();
      const links = studentNode.peers().map(({ link }) => link);
      const areLinksSettled = links.every((link) => link !== 'connecting');
      const quietAt = changedAt + (areLinksSettled ? quietMs(changedAt - startedAt) : STUCK_MS);
      const isInRoom = studentNode.roomConnection.phase.status === 'inside';
      if (isInRoom && areLinksSettled && !hasReportedLinked) {
        hasReportedLinked = true;
        onLinked();
        progressShownAt = -Infinity;
      }
      const shouldDraw = isInRoom && (now >= quietAt || (areLinksSettled && isTouched));
      if (cannotJoin(studentNode) || shouldDraw || now >= deadline) {
        changes.stop();
        isDone = true;
        return resolve();
      }
      if (links.length > 0 && now - progressShownAt >= PROGRESS_EVERY_MS) {
        progressShownAt = now;
        onProgress(links.filter((link) => link === 'open').length, links.length);
      }
      const dueAt = Math.min(deadline, now < quietAt ? quietAt : Infinity);
      timer = setTimeout(check, Math.min(POLL_EVERY_MS, Math.ceil(dueAt - now)));
    };
    check();
    void whenTouched.then(() => {
      isTouched = true;
      check();
    });
  });
}

/** How long nothing may change before the page is drawn, once no link is connecting. */
function quietMs(joinDurationMs: Milliseconds): Milliseconds {
  const nextTabMs = Math.min(MAX_NEXT_TAB_MS, joinDurationMs * NEXT_TAB_FACTOR);
  return Math.max(MIN_QUIET_MS, nextTabMs, joinDurationMs * CROWDED_MACHINE_FACTOR);
}

/** If nothing but broadcasts has arrived for this long, everybody has joined. */
const SETTLED_AFTER_MS: Milliseconds = 3_000;

const SETTLED_AT_LATEST_MS: Milliseconds = 60_000;

/** Waits until there's time to load what isn't needed yet. */
export async function whenSettled(studentNode: Pick<ArrivingNode, 'subscribe'>): Promise<void> {
  const deadline = performance.now() + SETTLED_AT_LATEST_MS;
  const changes = watchChanges(studentNode);
  for (;;) {
    const remainingMs = Math.min(deadline, changes.lastAt() + SETTLED_AFTER_MS) - performance.now();
    if (remainingMs <= 0) break;
    await new Promise((resolve) => setTimeout(resolve, remainingMs));
  }
  changes.stop();
}

/** Tracks when the node last changed. */
function watchChanges(studentNode: Pick<ArrivingNode, 'subscribe'>, onChange = () => {}) {
  let changedAt = performance.now();
  const stop = studentNode.subscribe(() => {
    changedAt = performance.now();
    onChange();
  });
  return { lastAt: () => changedAt, stop };
}

/** Whether this tab can't join its room. Then the whole page is needed at once, to say why. */
function cannotJoin({ roomConnection: { phase, server } }: ArrivingNode): boolean {
  return phase.status === 'entering' ? server === 'gone' : phase.status !== 'inside';
}

/** This is shown below ‘This tab is a node’ if the code of the whole page couldn't be downloaded. */
export const PAGE_MISSING_TEXT =
  'Its page could not be fetched. It follows when the server answers again; if not, reload it then.';

export function linkCountText(openCount: number, peerCount: number): string {
  if (openCount < peerCount) return `Linked to ${openCount} of ${peerCount} others`;
  return peerCount === 1 ? 'Linked to one other' : `Linked to all ${peerCount} others`;
}
