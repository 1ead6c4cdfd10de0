import * as v from 'valibot';
import { expect, test } from 'vitest';
import { MAX_TITLE_LENGTH, roomChangeSchema } from '#src/room/room-schemas.ts';
import { type RoomChange, INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import { nodeOrderSchema } from '#src/node/network/node-condition.ts';
import { whatIsWrong } from '#src/room/bad-change.ts';
import { titleOfChange } from '#src/room/titles/titles.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../support/node-ids.ts';
import { rule } from '../../../support/relative-error.ts';

const [otter, heron, wren] = [1, 2, 3].map(testNodeId) as [NodeId, NodeId, NodeId];
const titleOf = (change: Extract<RoomChange, { do: 'partition' }>) => titleOfChange(change, INITIAL_ROOM_STATE);
const ids = (count: number, from = 1) => Array.from({ length: count }, (_, i) => testNodeId(from + i));

test('a partition has the sizes of its groups', () => {
  const partitions: [NodeId[][], 'cut' | 'blackhole'][] = [
    [[ids(5), [], ids(3, 6)], 'cut'],
    [[ids(5), ids(3, 6)], 'blackhole'],
    [[ids(5), ids(4, 5)], 'cut'],
    [[ids(8)], 'cut'],
    [ids(60).map((id) => [id]), 'cut'],
  ];
  expect(partitions.map(([groups, style]) => titleOf({ do: 'partition', groups, style }))).toMatchInlineSnapshot(`
    [
      "splits 5 | 3",
      "splits 5 | 3 silently",
      "splits 5 | 4 with a bridge",
      "joins 8 nodes again",
      "splits 60 nodes into 60 groups",
    ]
  `);
});

test('a title that is too long is cut between words, and never within a mention of a node', () => {
  const title = `@${otter} `.repeat(16).trim();
  const undo = { do: 'restore' } as Extract<RoomChange, { do: 'restore' }>;
  const clipped = titleOfChange(undo, { ...INITIAL_ROOM_STATE, title });
  expect(clipped.length).toBeLessThanOrEqual(MAX_TITLE_LENGTH);
  expect(clipped.split(' ').at(-1)).toBe(`@${otter}…`);
});

const SECOND = { do: 'links', rules: [{ from: otter, to: heron }] };
const second = (more: object) => ({ ...SECOND, rules: [...SECOND.rules, rule(more)] });

test('the sentence names the field, and the place of its rule or group', () => {
  const mistakes: [v.GenericSchema, object][] = [
    [roomChangeSchema, second({ latencyMs: -1 })],
    [roomChangeSchema, second({ latency: 5 })],
    [roomChangeSchema, second({ from: 'Otter' })],
    [roomChangeSchema, { do: 'partition', groups: [[otter], ['x']], style: 'cut' }],
    [nodeOrderSchema, { id: wren, do: 'pause', ms: 0 }],
  ];
  const issues = mistakes.map(([schema, said]) => v.safeParse(schema, said, { abortEarly: true }).issues![0]);
  expect(issues.map((issue) => whatIsWrong(issue))).toMatchInlineSnapshot(`
    [
      "rule 2: latencyMs must be a number from 0 to 60000",
      "rule 2: there is no field 'latency'",
      "rule 2: from is not a node id",
      "group 2: not a node id",
      "pauseMs must be a number from 1 to 600000",
    ]
  `);
});

test('the sentence doesn’t quote a student’s code', () => {
  const change = { do: 'lesson', since: 0, code: { by: otter, changed: { 'Rude words': 1 } } };
  const [issue] = v.safeParse(roomChangeSchema, change, { abortEarly: true }).issues!;
  expect(whatIsWrong(issue)).toMatchInlineSnapshot(`"changed is not a lab’s files"`);
});
