import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { listKey, MAX_EDITS_PER_AUTHOR } from '#src/lesson/board-scene/edits.ts';
import { MAX_CONSOLE_EDITS } from '#src/lesson/board-scene/judge.ts';
import { pictureOf } from '#src/lesson/board-scene/picture.ts';
import { CLOCK_AHEAD_MS, forward, newScene, nextLabel, STEPS } from '#src/lesson/board-scene/steps.ts';
import { withLatecomers } from '#src/lesson/board-scene/steps.ts';
import { MAX_POSITION } from '#src/protocols/merge/edit.ts';
import { boardSceneSchema, SCENE_STEP_COUNT } from '#src/room/board-scene-schema.ts';
import { type BoardScene, MAX_THING_LENGTH } from '#src/room/board-scene.ts';
import { faultsOf } from '#src/room/faults.ts';
import { NO_LESSON } from '#src/room/lesson.ts';
import { INITIAL_ROOM_STATE, type RoomState } from '#src/room/room-state.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { SceneClass } from '../../../../support/merge/scene-class.ts';

const [a, b, c, d, e] = [1, 2, 3, 4, 5].map(testNodeId) as [NodeId, NodeId, NodeId, NodeId, NodeId];
const BEGUN: BoardScene = newScene(0, 'Add one.');
const SPLIT = forward(BEGUN, { nodes: [a, b, c], disputable: null });

const stateWith = (scene: BoardScene): RoomState => ({
  ...INITIAL_ROOM_STATE,
  lesson: { ...NO_LESSON, activity: { ...scene, kind: 'scene', id: 1 } },
});
const cutsOf = (self: NodeId, state = stateWith(SPLIT)) =>
  faultsOf(state, self).rules.flatMap(({ from, to }) => (from === self ? to : []));

/** A class of four in which everybody has added a thing in the first two steps. */
function splitClass(): SceneClass {
  const mesh = new SceneClass(4);
  for (const step of ['before', 'apart']) {
    if (step === 'apart') mesh.next();
    for (const rank of mesh.ranks) {
      mesh.write(rank, mesh.offers(rank).add!(`${step} ${rank}`));
      mesh.runFor(2_000);
    }
  }
  return mesh;
}

test('the server allows exactly the steps that there are', () => expect(STEPS).toHaveLength(SCENE_STEP_COUNT));

describe('SCENE-1 the wall', () => {
  test('keeps each side from the other, and a latecomer from both until it has a side', () => {
    expect([a, b, c, d].map((id) => cutsOf(id))).toEqual([[b], [a, c], [b], [a, c, b]]);
    const seated = withLatecomers(SPLIT, [a, b, c, d, e]);
    expect(seated.sides).toEqual({ blue: [a, c, e], pink: [b, d] });
    expect(withLatecomers(seated, [a, d])).toBe(seated);
  });

  test('sets only the blue side’s clocks ahead, and keeps a node’s other faults', () => {
    const scene = { ...SPLIT, wall: { blueAheadMs: CLOCK_AHEAD_MS } };
    const state = { ...stateWith(scene), conditions: [{ id: a, slowMs: 5 }] };
    expect([a, b].map((id) => faultsOf(state, id).conditions)).toEqual([
      [{ id: a, slowMs: 5, wallOffsetMs: CLOCK_AHEAD_MS }],
      [{ id: b }],
    ]);
  });

  test('parts the class anew if one side has left', () => {
    const healed = { ...SPLIT, step: 0, wall: null };
    expect(forward(healed, { nodes: [a, c], disputable: null }).sides).toEqual({ blue: [a], pink: [c] });
  });
});

test('SCENE-2 a healed act is shown as it was, whatever is written later', () => {
  const mesh = splitClass();
  const apart = mesh.picture().lists.map(({ chips }) => chips);
  for (const _step of ['predict', 'heal']) mesh.next();
  const result = mesh.picture();
  mesh.write(0, [{ do: 'insert', key: listKey('split'), position: MAX_POSITION, item: 'late' }]);
  expect(mesh.ownResult(0)).toMatchInlineSnapshot(
    `"Your ‘apart 0’ is gone. Student3 saved the pink list 6 seconds later, and it lacked yours because you had been cut off from each other. The rule ‘last write wins’ kept only that list. Your ‘late’ came too late to be counted."`,
  );

  expect(mesh.picture()).toEqual(result);
  // The projector looks back at the split.
  mesh.scene = { ...mesh.scene, step: 1 };
  expect(mesh.picture().lists.map(({ chips }) => chips)).toEqual(apart);
  expect(mesh.picture()).toMatchObject({ headline: expect.stringContaining('were split'), why: null });
});

test('a page offers a few things, and one more to a student who is unplugged', () => {
  const mesh = new SceneClass(9);
  mesh.write(0, mesh.offers(0).add!('tent'));
  expect(mesh.offers(0).add).toBeNull();
  mesh.setPlug(0, false);
  mesh.write(0, mesh.offers(0).add!('map'));
  expect(mesh.offers(0).add).toBeNull();
});

test('SCENE-5 a console can’t flood the picture, nor make an outcome that the server refuses', () => {
  const mesh = splitClass();
  for (let nth = 0; nth < 50; nth++)
    mesh.write(0, [{ do: 'insert', key: listKey('split'), position: 0, item: 'x'.repeat(1_000) }]);
  mesh.write(0, [{ do: 'drop', key: listKey('split'), position: 0 }]);
  for (const _step of ['predict', 'heal']) mesh.next();
  const own = mesh.scene.outcomes.split!.things.filter(({ by }) => by === mesh.id(0));
  expect([own.length, Math.max(...own.map(({ text }) => text.length))]).toEqual([
    MAX_EDITS_PER_AUTHOR,
    MAX_THING_LENGTH,
  ]);
  expect(v.is(boardSceneSchema, mesh.scene)).toBe(true);
});

describe('before the split', () => {
  test('nothing is compared, even if all write at once', () => {
    const mesh = new SceneClass(6);
    for (const rank of mesh.ranks) mesh.write(rank, mesh.offers(rank).add!(`thing ${rank}`));
    mesh.runFor(2_000);
    expect(mesh.picture()).toMatchObject({ lists: [{}], away: [], footnotes: [] });
    expect(mesh.picture().lists[0]!.status).toMatchInlineSnapshot(`"6 of 6 have written"`);
  });

  test('each student who wrote while unplugged has a row, with its fate once they’re back', () => {
    const mesh = new SceneClass(6);
    for (const rank of [1, 2, 3, 4, 5]) {
      mesh.setPlug(rank, false);
      mesh.write(rank, mesh.offers(rank).add!(`thing ${rank}`));
      mesh.runFor(2_000);
    }
    for (const rank of [4, 1, 2, 3]) mesh.setPlug(rank, true);
    mesh.runFor(3_000);
    const { away, footnotes } = mesh.picture();
    expect(away.map(({ name, chips, fate }) => `${name}, ${chips[0]!.displayText}: ${fate}`)).toMatchInlineSnapshot(`
      [
        "Student1, thing 1: Last write wins lost it. The CRDT kept it.",
        "Student2, thing 2: Last write wins lost it. The CRDT kept it.",
        "Student3, thing 3: Last write wins lost it. The CRDT kept it.",
        "Student4, thing 4: Last write wins kept it. The CRDT kept it.",
        "Student5, thing 5: Still unplugged.",
      ]
    `);
    expect(footnotes).toMatchInlineSnapshot(`
      [
        "This is the CRDT’s list. Last write wins only has 1 of its 4 things.",
      ]
    `);
  });
});

test('SCENE-10 before the split, too, last write wins is said to have what the phones have', () => {
  const mesh = new SceneClass(3);
  mesh.setPlug(1, false);
  mesh.write(1, mesh.offers(1).add!('tent'));
  mesh.setPlug(1, true);
  mesh.runFor(3_000);
  const fateIn = (live = mesh.live()) => pictureOf(mesh.scene, live, mesh.wording)!.away[0]!.fate;
  expect(fateIn()).toMatch('Last write wins kept it.');
  // This student has seen the tent, but writes over an empty list.
  const { engine } = mesh.machine(0).protocols.engine('lww')!;
  Object.assign(engine['inner'], { currentVersions: new Map() });
  mesh.write(0, mesh.offers(0).add!('map'));
  mesh.runFor(500);
  expect(mesh.machine(2).protocols.engine('lww')!.engine.value().list.get(listKey('together'))).toEqual(['map']);
  expect(fateIn()).toMatch('Last write wins lost it.');
  // An edit that was signed for the projector alone changes nothing.
  expect(fateIn({ ...mesh.live(), hasArrived: ({ author }) => author.node !== mesh.id(0) })).toMatch(
    'Last write wins kept it.',
  );
  const flood = { do: 'insert', key: listKey('together'), position: 0, item: 'x' } as const;
  mesh.write(0, Array(MAX_EDITS_PER_AUTHOR + MAX_CONSOLE_EDITS).fill(flood));
  mesh.runFor(500);
  expect(fateIn()).toBe('Plugged in again.');
});

test('SCENE-10 a thing that a console has removed is neither said to be kept, nor lost in the merge', () => {
  const mesh = new SceneClass(2);
  mesh.setPlug(1, false);
  mesh.write(1, mesh.offers(1).add!('tent'));
  mesh.setPlug(1, true);
  mesh.runFor(3_000);
  mesh.write(0, [{ do: 'drop', key: listKey('together'), position: 0 }]);
  mesh.runFor(500);
  expect(mesh.picture()).toMatchObject({ away: [{ outcome: 'unjudged', fate: 'Plugged in again.' }], footnotes: [] });
});

test('a class that has written nothing gets to the end, without anything to disagree about', () => {
  const mesh = new SceneClass(2);
  const headlines = [];
  while (nextLabel(mesh.scene) !== null) {
    mesh.next();
    headlines.push(mesh.picture().headline);
  }
  expect(headlines).toHaveLength(7);
  expect(headlines.at(-1)).toMatchInlineSnapshot(`"Nobody wrote while you were split."`);
});

test('SCENE-10 no classmate is said to have saved last if a console did', () => {
  const mesh = splitClass();
  mesh.write(0, [{ do: 'insert', key: listKey('split'), position: 0, item: 'tent' }]);
  mesh.write(0, [{ do: 'drop', key: listKey('split'), position: 0 }]);
  for (const _step of ['predict', 'heal']) mesh.next();
  expect(mesh.picture().lists.map(({ detail }) => detail)).toEqual([null, null]);
});
