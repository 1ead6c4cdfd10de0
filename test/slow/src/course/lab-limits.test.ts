import * as v from 'valibot';
import { expect, test } from 'vitest';
import { mending } from '#src/course/labs/mend-the-typo/mending.ts';
import { booking } from '#src/course/labs/the-last-seat/booking.ts';
import { account, MIN_VISITS } from '#src/course/labs/two-cash-machines/account.ts';
import { ElectionMember } from '#src/course/labs/two-kings/member.ts';
import { detailOfReport, MAX_FIELD_LENGTH, parseReport, type ReportedFields } from '#src/lesson/lab-kit/report.ts';
import type { LabTree } from '#src/lesson/lab-kit/round-tree.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { testNodeId } from '../../../support/node-ids.ts';
import { courseLab } from '../../../support/simulated/course-lab.ts';

const twoKings = await courseLab('two-kings');

/** Some lies take many messages, or come by the board or the store, so no single extreme message shows them. */

const [FIRST, SELF] = [testNodeId(1), testNodeId(2)];

/** As much of a lab's host as these tests need. `reported` has the newest value of each field. */
function stubHost(fields: object) {
  const [time, reported] = [new VirtualTime(), {} as ReportedFields];
  const host = {
    self: SELF,
    group: [FIRST, SELF],
    monotonic: time.now,
    after: time.after.bind(time),
    persist() {},
    choose() {},
    report: (more: object) => Object.assign(reported, more),
    ...fields,
  };
  return { host: host as never, time, reported };
}

const boardWith = (shopping: readonly string[]) => ({
  records: [],
  engine: () => ({ engine: { value: () => ({ list: new Map([['shopping', shopping]]), counter: new Map() }) } }),
});

test('LAB-29 mend-the-typo can report the top of a list with overlong items', () => {
  const { host, reported } = stubHost({
    settings: { task: 'add to a list' },
    persisted: { setupEditId: '' },
    board: boardWith(Array(3).fill('\0'.repeat(MAX_FIELD_LENGTH))),
  });
  mending.create(host).start!();
  expect(parseReport(detailOfReport(reported), mending)?.['listTop']).toHaveLength(3);
});

test('LAB-29 two-kings can report its terms, however often it was made to lead', () => {
  const { host, reported } = stubHost({ persisted: { term: Number.MAX_SAFE_INTEGER } });
  const member = new ElectionMember(host);
  for (let i = 0; i < 1_000; i++) member.follow(i % 2 === 0 ? SELF : null, 1, () => {});
  expect(parseReport(detailOfReport(reported), twoKings)).toHaveProperty('ledTerms');
});

test('LAB-29 a cash machine only has to remember a few visits of each customer', () => {
  const schema = v.object(account.messages['withdraw']!.body);
  const visits = [-1, 0, 0.5, MIN_VISITS - 1, MIN_VISITS + 1];
  expect(visits.filter((visit) => v.is(schema, { visit }))).toEqual([0, MIN_VISITS - 1]);
});

test('the last seat goes to a player, whatever names somebody has put into the store', () => {
  const tree: Partial<LabTree> = {
    create: (name, _options, onEnd) => onEnd(name),
    look: (_name, onEnd) => onEnd(['an insult-0', `${testNodeId(9)}-1`, `${FIRST}-2`, `${SELF}-3`], 1),
  };
  const persisted = { setupEditId: '', mayWrite: true, hasTriedBooking: true };
  const { host, time, reported } = stubHost({ tree, persisted, board: boardWith([]) });
  booking.create(host).start!();
  time.runFor(5_000);
  expect(reported['owner']).toBe(FIRST);
});
