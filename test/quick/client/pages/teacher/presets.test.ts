import * as v from 'valibot';
import { expect, test } from 'vitest';
import { sendInOrder, type RoomActions, type ChangeOrOrder } from '#client/pages/teacher/network/network-changes.ts';
import { canApply, type PresetId, PRESETS, type PresetTarget } from '#client/pages/teacher/network/presets.ts';
import { roomChangeSchema } from '#src/room/room-schemas.ts';
import { nodeOrderSchema } from '#src/node/network/node-condition.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const allIds = Array.from({ length: 7 }, (_, i) => testNodeId(i));
const [a, b, c] = allIds as [(typeof allIds)[0], (typeof allIds)[0], (typeof allIds)[0]];
const ruleOf = () => ({ latencyMs: 200 });
const target = (change: Partial<PresetTarget>): PresetTarget => {
  return { allIds, selectedIds: [], direction: null, ruleOf, ...change };
};

test.each<[PresetId, Partial<PresetTarget>, string]>([
  ['clean-cut', {}, '0123 456'],
  ['bridge', { selectedIds: [b] }, '0231 4561'],
  ['minority', { selectedIds: [c] }, '20 13456'],
  ['minority', { selectedIds: [c, a] }, '20 13456'],
])('the preset %s splits the class as it says', (id, change, sides) => {
  const [step] = PRESETS.find((preset) => preset.id === id)!.changesFor(target(change));
  if (step?.do !== 'partition') throw new Error('no partition');
  const groups = step.groups.map((group) => group.map((each) => allIds.indexOf(each)).join(''));
  expect(groups.join(' ')).toBe(sides);
});

test('one way silences the way back alone, and keeps what lay upon it', () => {
  const oneWay = PRESETS.find(({ id }) => id === 'one-way')!;
  expect(oneWay.changesFor(target({ direction: { from: a, to: b } }))).toEqual([
    { do: 'links', rules: [{ from: b, to: a, latencyMs: 200, blackhole: true }] },
  ]);
});

test('presets ask for what they need, and for nothing that the server would refuse', () => {
  for (const preset of PRESETS) expect(canApply(preset, target({}))).toBe(preset.needs === 'nothing');
  const full = target({ selectedIds: [a, b], direction: { from: a, to: b } });
  for (const step of PRESETS.flatMap((preset) => preset.changesFor(full)))
    if (step.do === 'act') v.parse(nodeOrderSchema, step.act);
    else v.parse(roomChangeSchema, step);
});

test('steps end with the first that is refused, and give its sentence', async () => {
  const asked: string[] = [];
  const answer = (what: string, says: string | null) => () => {
    asked.push(what);
    return Promise.resolve(says);
  };
  const actions = { act: answer('act', null), change: answer('change', 'No.') };
  const steps: ChangeOrOrder[] = [
    { do: 'act', act: { do: 'crash', id: a } },
    { do: 'links', rules: [] },
  ];
  expect(await sendInOrder([...steps, ...steps], actions as unknown as RoomActions)).toBe('No.');
  expect(asked).toEqual(['act', 'change']);
});
