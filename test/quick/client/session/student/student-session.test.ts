import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { MAX_GAP_MS } from '#client/session/publishing/publisher.ts';
import { StudentSession } from '#client/session/student/snapshot/student.svelte.ts';
import type { NodeChange, StudentNode } from '#client/session/student/student-node.ts';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';

const FRAME_MS = 16;

beforeEach(() => {
  vi.useFakeTimers({ now: 0 });
  vi.stubGlobal('requestAnimationFrame', (draw: () => void) => setTimeout(draw, FRAME_MS));
  vi.stubGlobal('cancelAnimationFrame', clearTimeout);
  vi.stubGlobal('addEventListener', () => {});
  vi.stubGlobal('removeEventListener', () => {});
  vi.stubGlobal('document', { hidden: false });
});

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

/** The page of a node that has joined its room. It was last drawn a second ago. */
function drawnPage() {
  const mesh = { openingLinkCount: 0 };
  let notify: (change: NodeChange) => void = () => {};
  const studentNode = {
    roomConnection: { mesh, self: { id: 'self' }, phase: { status: 'inside' }, roomState: INITIAL_ROOM_STATE },
    lifecycle: { disk: { state: 'ready' }, wallClock: { now: Date.now } },
    teacherOrders: { condition: {} },
    studentFaults: {},
    choices: DEFAULT_OPTIONS,
    peers: () => [],
    nameOf: () => 'Koala',
    state: () => 'joined',
    pausedForMs: () => null,
    subscribe(listener: typeof notify) {
      notify = listener;
      return () => {};
    },
  };
  const session = new StudentSession(studentNode as unknown as StudentNode);
  session.start();
  vi.advanceTimersByTime(1_000);
  return {
    change(openingLinks: number, change: NodeChange = 'all'): void {
      mesh.openingLinkCount = openingLinks;
      notify(change);
    },
    isDrawnWithin(ms: number): boolean {
      const before = session.snapshot;
      vi.advanceTimersByTime(ms);
      return session.snapshot !== before;
    },
  };
}

test('a change is drawn in the next frame, while no link is opening', () => {
  const page = drawnPage();
  page.change(0);
  expect(page.isDrawnWithin(FRAME_MS)).toBe(true);
});

test('a page isn’t drawn while a link is opening, but soon after it has opened', () => {
  const page = drawnPage();
  page.change(1);
  expect(page.isDrawnWithin(300)).toBe(false);
  page.change(1);
  expect(page.isDrawnWithin(300)).toBe(false);

  page.change(0);

  expect(page.isDrawnWithin(600)).toBe(true);
});

test('a link that never opens holds up the page for two seconds', () => {
  const page = drawnPage();
  page.change(1);
  expect([page.isDrawnWithin(MAX_GAP_MS), page.isDrawnWithin(FRAME_MS)]).toEqual([false, true]);
});

test('an urgent change doesn’t wait for a link', () => {
  const page = drawnPage();
  page.change(1);
  page.change(1, 'now');
  expect(page.isDrawnWithin(FRAME_MS)).toBe(true);
});
