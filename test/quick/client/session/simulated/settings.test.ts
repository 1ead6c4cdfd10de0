import { expect, onTestFinished, test, vi } from 'vitest';
import {
  checkedSettings,
  loadSimulatedSettings,
  NO_SIMULATED_STUDENTS,
  saveSimulatedSettings,
} from '#client/session/simulated/settings.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';
import { TEST_ROOM } from '../../../../support/node-ids.ts';

test.each([{ count: 0 }, { count: 100, alive: true, habits: true, seed: 'Monday' }, { count: 12, webrtc: true }])(
  '%j is accepted',
  (changes) => expect(checkedSettings({ ...NO_SIMULATED_STUDENTS, ...changes })).toMatchObject(changes),
);

test.each([
  { count: 101 },
  { count: -1 },
  { count: 1.5 },
  { count: '6' },
  { count: 13, webrtc: true },
  { alive: 'yes' },
  { seed: null },
  { habit: true },
])('%j is refused, with the reason', (changes) => {
  const check = () => checkedSettings({ ...NO_SIMULATED_STUDENTS, ...changes });
  expect(check).toThrow(RangeError);
  expect(check).toThrowErrorMatchingSnapshot();
});

test('a reloaded page finds the settings of its own room, unless they’re damaged', () => {
  let stored: string | null = null;
  vi.stubGlobal('sessionStorage', {
    getItem: () => stored,
    setItem: (_key: string, value: string) => (stored = value),
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  expect(loadSimulatedSettings(TEST_ROOM)).toBeNull();
  saveSimulatedSettings(TEST_ROOM, { count: 28, alive: true });
  expect(loadSimulatedSettings(TEST_ROOM)).toEqual({ ...NO_SIMULATED_STUDENTS, count: 28, alive: true });
  expect(loadSimulatedSettings('XXXXXX' as RoomCode)).toBeNull();
  saveSimulatedSettings(TEST_ROOM, { count: 1_000 });
  expect(loadSimulatedSettings(TEST_ROOM)).toBeNull();
});
