import type { Milliseconds } from '#src/vocabulary.ts';
import type { Cancel } from '#src/runtime/host.ts';
import type { Change } from './student-node.ts';
import type { PeerView, Phase, ServerView } from '../snapshots.ts';

/**
 * Drawing the whole page costs as much as opening several links. So a tab first shows only its name and its number of
 * links, until they're open and nobody else is joining, or somebody touches the page.
 */

const LOOK_EVERY_MS: Milliseconds = 300;

/** Whenever a text changes, the browser has to paint. */
const PROGRESS_EVERY_MS: Milliseconds = 1_000;

/**
 * If nobody new appears for this long, everybody is there. With less, some pages are drawn while the next tab is still
 * loading, which costs a crowded machine half a second.
 */
const STILL_MS: Milliseconds = 500;

/** On a slow machine, the next tab may need half as long again as this one did before it appears. */
const NEXT_TAB_SHARE = 3 / 2;
const NEXT_TAB_AT_MOST_MS: Milliseconds = 1_000;

/** If joining took very long, a dozen tabs on this machine are probably joining too. They need more time. */
const CROWD_SHARE = 1 / 2;

/** If no link has made progress for this long, find out which one is stuck, and why. */
const STUCK_MS: Milliseconds = 2_500;

/** The limit for a class that never stops changing. */
const LONGEST_MS: Milliseconds = 10_000;

interface Arriving {
  readonly roomConnection: { readonly phase: Phase; readonly server: ServerView };
  peers(): readonly Pick<PeerView, 'link'>[];
  subscribe(listener: (what: Change) => void): Cancel;
}

interface Arrival {
  readonly progress: (open: number, of: number) => void;
  /** Resolves once somebody wants to use the page. */
  readonly touched: Promise<unknown>;
  /** Called once, when no link is connecting any more. */
  readonly linked: () => void;
}

/** Waits until there's time to draw the whole page. */
export function arrive(studentNode: Arriving, { progress, touched, linked }: Arrival): Promise<void> {
  const startedAt = performance.now();
  const latestAt = startedAt + LONGEST_MS;
  let progressAt = startedAt;
  let isLinked = false;
  let isTouched = false;
  let hasArrived = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  return new Promise((resolve) => {
    const changes = watchChanges(studentNode, () => {
      if (mustExplain(studentNode)) look();
    });
    const look = (): void => {
      if (hasArrived) return;
      clearTimeout(timer);
      const now = performance.now();
      const changedAt = changes.lastAt();
      const links = studentNode.peers().map(({ link }) => link);
      const isReady = links.every((link) => link !== 'connecting');
      const stillAt = changedAt + (isReady ? stillMs(changedAt - startedAt) : STUCK_MS);
      const inside = studentNode.roomConnection.phase.at === 'inside';
      if (inside && isReady && !isLinked) {
        isLinked = true;
        linked();
        progressAt = -Infinity;
      }
      const isWanted = inside && (now >= stillAt || (isReady && isTouched));
      if (mustExplain(studentNode) || isWanted || now >= latestAt) {
        changes.stop();
        hasArrived = true;
        return resolve();
      }
      if (links.length > 0 && now - progressAt >= PROGRESS_EVERY_MS) {
        progressAt = now;
        progress(links.filter((link) => link === 'open').length, links.length);
      }
      const dueAt = Math.min(latestAt, now < stillAt ? stillAt : Infinity);
      timer = setTimeout(look, Math.min(LOOK_EVERY_MS, Math.ceil(dueAt - now)));
    };
    look();
    void touched.then(() => {
      isTouched = true;
      look();
    });
  });
}

function stillMs(joiningTookMs: Milliseconds): Milliseconds {
  const nextTabMs = Math.min(NEXT_TAB_AT_MOST_MS, joiningTookMs * NEXT_TAB_SHARE);
  return Math.max(STILL_MS, nextTabMs, joiningTookMs * CROWD_SHARE);
}

/** If nothing but broadcasts has arrived for this long, everybody has joined. */
const SETTLED_AFTER_MS: Milliseconds = 3_000;

const SETTLED_AT_LATEST_MS: Milliseconds = 60_000;

/** Waits until there's time to load what isn't needed yet. */
export async function settled(studentNode: Pick<Arriving, 'subscribe'>): Promise<void> {
  const latest = performance.now() + SETTLED_AT_LATEST_MS;
  const changes = watchChanges(studentNode);
  for (;;) {
    const until = Math.min(latest, changes.lastAt() + SETTLED_AFTER_MS) - performance.now();
    if (until <= 0) break;
    await new Promise((resolve) => setTimeout(resolve, until));
  }
  changes.stop();
}

/** Broadcasts don't count, because a class may send them all the time. */
function watchChanges(studentNode: Pick<Arriving, 'subscribe'>, changed = () => {}) {
  let changedAt = performance.now();
  const stop = studentNode.subscribe((what) => {
    if (what === 'deliveries') return;
    changedAt = performance.now();
    changed();
  });
  return { lastAt: () => changedAt, stop };
}

/** If this tab can't join its room, only the whole page can say why. */
function mustExplain({ roomConnection: { phase, server } }: Arriving): boolean {
  return phase.at === 'entering' ? server === 'gone' : phase.at !== 'inside';
}

export function linkedTo(open: number, of: number): string {
  if (open < of) return `Linked to ${open} of ${of} others`;
  return of === 1 ? 'Linked to one other' : `Linked to all ${of} others`;
}
