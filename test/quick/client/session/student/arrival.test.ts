import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import { whenReadyToDraw } from '#client/session/student/arrival.ts';
import type { JoinPhase, ServerStatus } from '#client/session/connection/room-connection.ts';
import type { NodeChange } from '#client/session/student/student-node.ts';
import type { PeerView } from '#client/session/student/snapshot/peer-view.ts';

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** A tab that has joined its room and waits for its links. */
function tab(...links: PeerView['link'][]) {
  const roomConnection = { phase: { status: 'inside' } as JoinPhase, server: 'connected' as ServerStatus };
  const told: string[] = [];
  const listeners = new Set<(what: NodeChange) => void>();
  let hasArrived = false;
  let touch = () => {};
  const whenTouched = new Promise<void>((resolve) => (touch = resolve));
  const studentNode = {
    roomConnection,
    peers: () => links.map((link) => ({ link })),
    subscribe: (listener: (what: NodeChange) => void) => {
      listeners.add(listener);
      return () => listeners.delete(listener);
    },
  };
  const onProgress = (open: number, of: number) => void told.push(`${open}/${of}`);
  const onLinked = vi.fn<() => void>();
  void whenReadyToDraw(studentNode, { onProgress, onLinked, whenTouched }).then(() => (hasArrived = true));
  /** Reports a change, then lets time pass. @returns whether the page may follow */
  const after = async (ms: number, changed: NodeChange | null = 'all') => {
    if (changed) for (const listener of listeners) listener(changed);
    await vi.advanceTimersByTimeAsync(ms);
    return hasArrived;
  };
  return { links, roomConnection, told, linked: onLinked, touch, after };
}

test('the page follows when all links stand and nobody else turns up, or when one is stuck', async () => {
  const { links, after } = tab('connecting');
  expect(await after(400)).toBe(false);
  links[0] = 'open';
  expect(await after(200)).toBe(false);
  links.push('open');
  // Joining took 600 ms, so somebody else may need half as long again.
  expect(await after(800)).toBe(false);
  expect(await after(200, null)).toBe(true);
  const stuck = tab('open', 'connecting');
  expect([await stuck.after(2_400), await stuck.after(200, null)]).toEqual([false, true]);
});

test('somebody who touches the page sees it as soon as its links are open', async () => {
  const { links, touch, after } = tab('connecting');
  await after(800);
  touch();
  expect(await after(200)).toBe(false);
  links[0] = 'open';
  expect(await after(100)).toBe(true);
});

test('a machine on which links took long holds the page up', async () => {
  const slow = tab('connecting');
  await slow.after(2_000);
  expect(slow.linked).not.toHaveBeenCalled();
  slow.links[0] = 'open';
  expect([await slow.after(900), await slow.after(200, null)]).toEqual([false, true]);
  expect(slow.linked).toHaveBeenCalledOnce();
});

test('while links climb it waits, but not for ever, and says now and then how many are open', async () => {
  const { after, told } = tab('open', 'connecting');
  for (let step = 0; step < 4; step++) expect(await after(2_000)).toBe(false);
  expect(new Set(told)).toEqual(new Set(['1/2']));
  expect(told.length).toBeLessThanOrEqual(8);
  expect(await after(2_000)).toBe(true);
});

test('why a tab is not in its room is said at once', async () => {
  const { roomConnection, after } = tab();
  roomConnection.phase = { status: 'entering' };
  expect(await after(2_000)).toBe(false);
  roomConnection.server = 'gone';
  expect(await after(100)).toBe(true);
});
