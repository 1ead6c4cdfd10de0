import { expect, test } from 'vitest';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { brokenProperties } from '#src/lesson/lab-kit/property.ts';
import { PUZZLES, puzzlesOf } from '#src/course/puzzles.ts';
import { detailOfReport, parseReport } from '#src/lesson/lab-kit/report.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';
import { SIMULATED_LABS } from '../../../../support/simulated/lab-variants.ts';

const shop = await courseLab('did-it-arrive');

const CLASS = { nodes: 7, reportLossShare: 0 };

test('a list gets through an annotation as it was when it was reported', () => {
  const ticketsSold = [0, 2];
  const detail = detailOfReport({ ticketsSold, attemptCount: 1 });
  ticketsSold.push(1);
  expect(parseReport({ ...detail, round: 1 }, shop)).toEqual({ ticketsSold: [0, 2], attemptCount: 1 });
});

test.each([
  ['items of the wrong type', '["two"]'],
  ['no JSON', '[1,'],
  ['too many items', JSON.stringify(Array(3_000).fill(1))],
])('LAB-12 a list with %s is no report', (_what, json) => {
  expect(parseReport({ 'ticketsSold:json': json }, shop)).toBeNull();
});

test('a reply knows its request, even after a timer, and a report knows the reply', () => {
  const { groups, seenOf } = playRound(shop, defaultSettings(shop), 1, { ...CLASS, keepsTrace: true });
  const { messages, reports } = seenOf([groups[0]!]).historyOf(groups[0]!);
  const tickets = messages.filter(({ type }) => type === 'ticket');
  const requests = messages.filter(({ type }) => type === 'buy');
  expect(tickets.length).toBeGreaterThan(new Set(tickets.map(({ to }) => to)).size);
  expect(tickets.map(({ cause }) => [cause?.type, cause?.from])).toEqual(tickets.map(({ to }) => ['buy', to]));
  expect(new Set(tickets.map(({ cause }) => cause)).size).toBe(tickets.length);
  expect(requests.filter(({ cause }) => cause !== null)).toEqual([]);
  expect(tickets).toContain(reports.find(({ reported }) => reported['hasTicket'])!.cause);
});

test.each([
  [false, 1],
  [true, 0],
])('with a shop that recognises repeats: %s, a round breaks %i of its properties', (remembers, count) => {
  const settings = { ...defaultSettings(shop), remembers };
  const { groups } = playRound(shop, settings, 1, CLASS);
  const broken = brokenProperties(shop, settings, groups).map(({ name }) => name);
  expect(broken).toHaveLength(count);
  expect(broken).toMatchSnapshot();
});

test.each(SIMULATED_LABS)('$name names each property once, and its puzzles break one that exists', async (lab) => {
  const puzzles = await Promise.all(puzzlesOf(lab.name).map(async (each) => (await PUZZLES.get(each)!.load()).default));
  for (const puzzle of [undefined, ...puzzles]) {
    const names = lab.properties({ ...defaultSettings(lab), ...puzzle?.settings }).map((property) => property.name);
    expect(names).toEqual([
      ...new Set([...names, ...(puzzle && 'propertyToBreak' in puzzle ? [puzzle.propertyToBreak] : [])]),
    ]);
  }
});
