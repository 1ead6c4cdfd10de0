import { expect, test } from 'vitest';
import { Absences, GONE_AFTER_MS } from '#client/session/teacher/lesson/absences.ts';
import type { NodeId } from '#src/vocabulary.ts';

test('LAB-5 who reloads is waited for, and who stays away has left', () => {
  const [a, b] = ['a', 'b'] as NodeId[] as [NodeId, NodeId];
  const absences = new Absences();
  const gone = (here: readonly NodeId[], now: number) =>
    absences.gone(
      [a, b],
      here.map((id) => ({ id, present: true, watched: true })),
      true,
      now,
    );
  expect(gone([a], 0)).toEqual([]);
  expect(gone([a, b], GONE_AFTER_MS)).toEqual([]);
  expect(gone([a], GONE_AFTER_MS)).toEqual([]);
  expect(gone([a], 2 * GONE_AFTER_MS)).toEqual([b]);
});

test('LAB-5 a round doesn’t wait for a tab that has died without a goodbye, though the room still lists it', () => {
  const id = 'a' as NodeId;
  const isGone = (present: boolean, watched: boolean, isServerThere = true) => {
    const absences = new Absences();
    absences.gone([id], [{ id, present, watched }], isServerThere, 0);
    return absences.gone([id], [{ id, present, watched }], isServerThere, GONE_AFTER_MS).length === 1;
  };
  expect(isGone(false, false)).toBe(true);
  // It may have lost one of its connections, and still play.
  expect([isGone(true, false), isGone(false, true)]).toEqual([false, false]);
  // The server has died, so it can't say that the tab has, too.
  expect(isGone(true, false, false)).toBe(true);
});
