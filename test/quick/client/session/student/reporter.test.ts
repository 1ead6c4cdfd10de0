import { expect, test } from 'vitest';
import { Reporter } from '#client/session/student/reporting/reporter.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';

test('a node reports soon after a change, then regularly, and not at all once nobody gets it', () => {
  const time = new VirtualTime();
  const reports: number[] = [];
  let isWatched = true;
  const report = () => {
    reports.push(time.now());
    return isWatched;
  };
  const reporter = new Reporter(time, report, () => 1);
  time.runFor(10_000);
  expect(reports).toEqual([]);
  reporter.changed();
  time.runFor(5_000);
  expect(reports).toEqual([10_200, 12_200, 14_200]);
  isWatched = false;
  time.runFor(60_000);
  expect(reports.slice(3)).toEqual([16_200]);
  reporter.changed();
  time.runFor(60_000);
  expect(reports.slice(4)).toEqual([75_200]);
});
