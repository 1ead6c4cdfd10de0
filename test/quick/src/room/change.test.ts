import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import type { LinkRule } from '#src/node/network/link-rule.ts';
import { applyChange } from '#src/room/change.ts';
import { roomChangeSchema, roomStateSchema } from '#src/room/room-schemas.ts';
import {
  MAX_ROOM_STATE_CHARACTERS,
  INITIAL_ROOM_STATE,
  type RoomChange,
  type RoomState,
} from '#src/room/room-state.ts';
import type { NodeCondition } from '#src/node/network/node-condition.ts';
import { DEFAULT_OPTIONS, type SomeOptions } from '#src/room/protocol-options.ts';
import { canonicalRules, MAX_RULES } from '#src/node/network/link-rule.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { BLANK_LAB } from '#src/room/activity/activity.ts';
import { teacherRulesOf } from '#src/room/class-faults.ts';
import { NO_LESSON } from '#src/room/lesson.ts';
import { testNodeId } from '../../../support/node-ids.ts';
import { rule } from '../../../support/relative-error.ts';

const IDS = [1, 2, 3, 4, 5].map(testNodeId);
const [a, b, c, d, e] = IDS as [NodeId, NodeId, NodeId, NodeId, NodeId];
const STRANGER = testNodeId(9);

type Class = ReadonlyMap<NodeId, string>;
const classOf = (ids: readonly NodeId[]): Class => new Map(ids.map((id) => [id, 'Otter']));
const CLASS = classOf(IDS);
const without = (...gone: NodeId[]) => classOf(IDS.filter((id) => !gone.includes(id)));

function changed(before: RoomState, change: RoomChange, nodes = CLASS): RoomState {
  const outcome = applyChange(before, change, nodes, before.version + 1_000);
  if (!outcome.ok) throw new Error(`${outcome.code}: ${outcome.message}`);
  return outcome.roomState;
}

function refusal(before: RoomState, change: RoomChange, nodes = CLASS) {
  const outcome = applyChange(before, change, nodes, 0);
  return outcome.ok ? null : { code: outcome.code, message: outcome.message };
}

const links = (...rules: LinkRule[]): RoomChange => ({ do: 'links', rules });
const node = (condition: NodeCondition): RoomChange => ({ do: 'node', condition });
const choose = (choices: SomeOptions): RoomChange => ({ do: 'choose', choices });
const cut = (...groups: NodeId[][]): RoomChange => ({ do: 'partition', groups, style: 'cut' });
const restore = (editedIn: number, before: RoomState): RoomChange => {
  const { rules, wall, conditions, choices } = before;
  return { do: 'restore', editedIn, rules, wall, conditions, choices };
};

describe('whatever is changed', () => {
  const id = fc.constantFrom(...IDS);
  const someRule = fc
    .tuple(id, id, fc.constantFrom({}, { cut: true }, { loss: 0.2 }, { cut: false, latencyMs: 50 }))
    .filter(([from, to]) => from !== to)
    .map(([from, to, faults]): LinkRule => ({ from, to, ...faults }));
  const someChange: fc.Arbitrary<RoomChange> = fc.oneof(
    fc.array(someRule, { minLength: 1, maxLength: 8 }).map((rules) => links(...rules)),
    fc.array(fc.array(id), { minLength: 1, maxLength: 4 }).map((groups) => cut(...groups)),
    fc.constant<RoomChange>({ do: 'heal' }),
    fc.tuple(id, fc.constantFrom(0, 20)).map(([of, slowMs]) => node({ id: of, slowMs })),
  );
  /** Any state that a lesson could lead to. */
  const someDocument = fc
    .array(someChange, { maxLength: 6 })
    .map((all) => all.reduce((before, next) => changed(before, next), INITIAL_ROOM_STATE));

  test('NET-1 there is a next version, or none if nothing is another then', async () => {
    await fc.assert(
      fc.property(someDocument, someChange, (before, change) => {
        const written = JSON.stringify(before);
        const after = changed(before, change);
        const laid = ({ rules, wall, conditions }: RoomState) => JSON.stringify([rules, wall, conditions]);
        const isHealing = change.do === 'heal';
        if (laid(after) === laid(before) && !isHealing) expect(after).toBe(before);
        else expect(after.version).toBe(before.version + 1);
        expect(after.heals).toBe(before.heals + (isHealing ? 1 : 0));
        expect(JSON.stringify(before)).toBe(written);
        const again = changed(after, change);
        // Students may have cut links since, so tabs hear of each healing. It leaves the teacher nothing to undo.
        if (isHealing) expect([laid(again), again.editedIn]).toEqual([laid(after), after.editedIn]);
        else expect(again, 'said twice').toBe(after);
      }),
    );
  });

  test('it can be taken back, if nothing has happened since', async () => {
    await fc.assert(
      fc.property(someDocument, someChange, (before, change) => {
        const after = changed(before, change);
        const back = changed(after, restore(after.editedIn, before));
        expect([back.rules, back.wall, back.conditions]).toEqual([before.rules, before.wall, before.conditions]);
      }),
    );
    const after = changed(INITIAL_ROOM_STATE, links(rule({ cut: true })));
    for (const version of [0, 2])
      expect(refusal(after, restore(version, INITIAL_ROOM_STATE))!.code).toBe('changed-meanwhile');
  });

  test('it can be taken back while a lab goes on, and the lab stays where it is', () => {
    const walled = changed(INITIAL_ROOM_STATE, links(rule({ cut: true })));
    const activity = { ...BLANK_LAB, lab: 'two-kings' };
    const later = changed(walled, { do: 'lesson', lesson: { ...NO_LESSON, activity } });
    expect(later.version).toBe(2);
    const back = changed(later, restore(later.editedIn, INITIAL_ROOM_STATE));
    expect([back.rules, back.lesson.activity]).toEqual([[], activity]);
  });

  test('a state has one writing, which passes its schema', async () => {
    await fc.assert(
      fc.property(someDocument, (roomState) => {
        expect(v.parse(roomStateSchema, roomState)).toEqual(roomState);
        const again = { ...roomState, rules: roomState.rules.toReversed() };
        expect(changed(again, choose({ inTeams: true })).rules).toEqual(roomState.rules);
      }),
    );
  });
});

describe('links and nodes', () => {
  test('links keeps all that is said of a direction, in place of what was said, and clears it by nothing', () => {
    const two = [rule({ loss: 0.5 }), rule({ loss: 0.5 })];
    const first = changed(INITIAL_ROOM_STATE, links(...two, rule({ cut: true }, 2, 1)));
    expect(first.rules).toEqual([...two, rule({ cut: true }, 2, 1)]);
    const second = changed(first, links(rule({}), rule({ loss: 0 }, 3, 1)));
    expect(second.rules).toEqual([rule({ cut: true }, 2, 1)]);
  });

  test('partition closes and opens links among the nodes it names, and leaves all else', () => {
    const rules = [rule({ cut: true, loss: 0.1 }), rule({ blackhole: true }, 1, 5)];
    const before = changed(INITIAL_ROOM_STATE, links(...rules));
    const split = changed(before, cut([a, b], [c]));
    expect(canonicalRules(teacherRulesOf(split))).toEqual([
      rule({ loss: 0.1 }),
      rule({ cut: true }, 1, 3),
      rule({ blackhole: true }, 1, 5),
      rule({ cut: true }, 2, 3),
      rule({ cut: true }, 3, 1),
      rule({ cut: true }, 3, 2),
    ]);
  });

  test('node replaces the fields it names, 0 and false clear theirs; heal clears rules alone', () => {
    const said = (before: RoomState, condition: NodeCondition) => changed(before, node(condition));
    const first = said(INITIAL_ROOM_STATE, { id: b, slowMs: 20, unplugged: true });
    const second = said(first, { id: a, wallOffsetMs: -5 });
    const third = said(second, { id: b, unplugged: false, driftPpm: 9 });
    const all = [
      { id: a, wallOffsetMs: -5 },
      { id: b, driftPpm: 9, slowMs: 20 },
    ];
    expect(third.conditions).toEqual(all);
    const cutOff = changed(third, links(rule({ cut: true })));
    expect(changed(cutOff, { do: 'heal' })).toMatchObject({ rules: [], conditions: all });
    expect(said(third, { id: a, wallOffsetMs: 0 }).conditions).toEqual(all.slice(1));
  });

  test.each<[string, RoomChange]>([
    ['links', links(rule({ cut: true }), rule({ cut: true }, 1, 9))],
    ['partition', cut([a], [b, STRANGER])],
    ['node', node({ id: STRANGER, slowMs: 5 })],
  ])('%s for a node without a seat is refused with its id', (_what, change) => {
    const { code, message } = refusal(INITIAL_ROOM_STATE, change)!;
    expect([code, message]).toEqual(['unknown-node', expect.stringContaining(STRANGER)]);
  });

  test('what was said of a node that has left goes with the next change', () => {
    const rules = links(rule({ cut: true }, 1, 5), rule({ loss: 0.1 }, 1, 2));
    const before = changed(changed(INITIAL_ROOM_STATE, rules), node({ id: e, slowMs: 3 }));
    const after = changed(before, node({ id: d, slowMs: 3 }), without(e));
    expect(after.rules).toEqual([rule({ loss: 0.1 }, 1, 2)]);
    expect(after.conditions).toEqual([{ id: d, slowMs: 3 }]);
    expect(changed(after, restore(after.version, before), without(e)).rules).toEqual(after.rules);
  });

  test('a class of 60 takes a rich rule for every direction and a partition besides; more is refused', () => {
    const all = Array.from({ length: 60 }, (_, i) => testNodeId(i));
    const full = classOf(all);
    const everywhere = (faults: object) =>
      all.flatMap((from) => all.flatMap((to) => (from === to ? [] : [{ from, to, ...faults }])));
    const rich = { latencyMs: 200, jitterMs: 50, loss: 0.2, lossBurst: 4, bytesPerSecond: 50_000 };
    const halves = cut(all.slice(0, 30), all.slice(30));
    const slowed = changed(INITIAL_ROOM_STATE, links(...everywhere(rich)), full);
    const split = changed(slowed, halves, full);
    expect(teacherRulesOf(split)).toHaveLength(60 * 59 + 2 * 30 * 30);
    expect(v.is(roomChangeSchema, restore(split.version, slowed))).toBe(true);

    const tooMany = Array.from({ length: 20 }, (_, i) => everywhere({ loss: i / 20 })).flat();
    expect(tooMany.length).toBeGreaterThan(MAX_RULES);
    expect(refusal(INITIAL_ROOM_STATE, links(...tooMany), full)!.code).toBe('too-many-rules');
    const long = { latencyMs: 200.123456789, jitterMs: 50.123456789, loss: 0.123456789 };
    const longer = everywhere({ ...long, duplicate: 0.123456789, corrupt: 0.123456789 });
    expect(2 * JSON.stringify(longer).length).toBeGreaterThan(MAX_ROOM_STATE_CHARACTERS);
    expect(refusal(INITIAL_ROOM_STATE, links(...longer, ...longer), full)!.code).toBe('too-many-rules');
  });
});

describe('choices', () => {
  test('what is named is chosen, all else stays, and taken back the old ones hold again', () => {
    const laid = changed(INITIAL_ROOM_STATE, links(rule({ loss: 0.1 })));
    const after = changed(laid, choose({ inTeams: true }));
    expect(after.choices).toEqual({ ...DEFAULT_OPTIONS, inTeams: true });
    expect(after.rules).toEqual(laid.rules);
    expect(changed(after, choose({ inTeams: true }))).toBe(after);
    expect(changed(after, restore(2, laid)).choices).toEqual(DEFAULT_OPTIONS);
  });

  test('taking back a change of the network leaves hidden what was hidden since', () => {
    const split = changed(INITIAL_ROOM_STATE, { do: 'partition', groups: [[a], [b]], style: 'cut' });
    const hidden = { authors: [a], names: [], words: [] };
    const hiding = changed(split, { do: 'choose', choices: { hidden } });
    const undone = changed(hiding, restore(split.editedIn, INITIAL_ROOM_STATE));
    expect(undone).toMatchObject({ wall: null, choices: { hidden } });
  });
});

test('a state with an unknown or a missing choice is refused, and so is a change with an unknown one', () => {
  const { hidden: _hidden, ...fewer } = DEFAULT_OPTIONS;
  const states = [DEFAULT_OPTIONS, { ...DEFAULT_OPTIONS, unknown: 3 }, fewer].map((choices) => ({
    ...INITIAL_ROOM_STATE,
    choices,
  }));
  expect(states.map((state) => v.is(roomStateSchema, state))).toEqual([true, false, false]);
  expect(v.is(roomChangeSchema, { do: 'choose', choices: { unknown: null } })).toBe(false);
});
