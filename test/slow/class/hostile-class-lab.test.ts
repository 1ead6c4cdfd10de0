import { describe, expect, test } from 'vitest';
import { encodeBody } from '#src/node/wire/frame.ts';
import type { Board } from '#src/protocols/board/board.ts';
import { editIdOf } from '#src/protocols/merge/edit.ts';
import { signedBatch } from '../../support/merge/signed-batch.ts';
import { testNodeId } from '../../support/node-ids.ts';
import { tries } from '../../support/tries.ts';
import { boardOf } from '../../support/virtual/board-cost.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';
import { fieldKey, sideOf } from '#src/lesson/lab-kit/class-play.ts';
import { LONE_EDITS_TIMEOUT_MS } from '#src/lesson/lead/class-play.ts';
import { classLabOf } from '#src/room/lesson.ts';
import { fatesOn } from '../../support/merge/listed-things.ts';
import { hostOf } from '../../support/simulated/hosts.ts';

/** One student lies to the teacher's page during ‘One list, two sides’. */

/** Its round is the room's first. */
const LIST = fieldKey({ number: 1 }, 'apart');
const TENT = { do: 'insert', key: LIST, position: 99, item: 'tent' } as const;

/** Links open again, boards sync, and nodes report that. The lead would wait for six seconds. */
const USUAL_HEAL_MS = 3_000;

/** Mallory's side has written first, so last write wins is going to throw its list away. */
async function splitClass(beforeWall: (liar: Board) => void = () => {}) {
  const room = await openClass();
  const { teacher } = room;
  const [mallory, ...honest] = (await room.join(tries(7, 28), { playsAlong: false })) as [Student, ...Student[]];
  await teacher.order(({ plan }) => plan({ title: 'A plan', steps: [{ watch: 'board' }] }));
  await teacher.next('step');
  await room.until('all boards', () => room.students.every(({ content }) => content.node.board));
  await mallory.act(() => beforeWall(boardOf(mallory)));
  await room.pass(1_000);
  await teacher.startRound();
  await room.pass(3_000);
  const round = classLabOf(room.server.roomState.lesson)!.classRound;
  const near = honest.filter(({ id }) => sideOf(round, id) === sideOf(round, mallory.id)).slice(0, 2);
  const far = honest.filter(({ id }) => sideOf(round, id) !== sideOf(round, mallory.id)).slice(0, 2);
  for (const [nth, student] of [...near, ...far].entries()) {
    await student.act(({ netsplit }) => netsplit.board.insert(LIST, 99, `thing ${nth}`));
    await room.pass(2_000);
  }
  await teacher.next('class step');

  /** Also checks that the class is told what an honest phone has. */
  async function heal() {
    await teacher.offers('class step');
    const startedAt = room.world.now;
    await teacher.next('class step');
    const slides = await room.until('the result', () => room.server.roomState.result?.slides);
    const things = fatesOn(slides);
    const tookMs = room.world.now - startedAt;
    await room.pass(3_000);
    const kept = things.flatMap(({ text, fate }) => (fate === 'kept' ? text : []));
    expect(kept.sort()).toEqual(boardOf(near[0]!).engine('lww')!.engine.value().list.get(LIST)!.toSorted());
    return { tookMs, slides, fates: [...near, ...far].map(({ id }) => things.find(({ by }) => by === id)?.fate) };
  }
  return { room, teacher, mallory, liar: boardOf(mallory), near, far, heal };
}

const USUAL_FATES = ['lost', 'lost', 'kept', 'kept'];

describe('SIDES-10 in one-list-two-sides, the class is told what became of the honest edits', () => {
  test('if a student only reports an edit, and claims to have seen through the wall', async () => {
    const { mallory, liar, near, far, heal } = await splitClass();
    const seen = JSON.stringify([...near, ...far].map(({ id }) => [id, 1, 50]));
    const { edition } = liar;
    const edit = {
      edition,
      incarnation: 1,
      number: 1,
      wallClockMs: 1e14,
      agoMs: 0,
      action: JSON.stringify(TENT),
      seen,
    };
    await mallory.act(() => hostOf(liar).record('edit', edit));
    expect((await heal()).fates).toEqual(USUAL_FATES);
  });

  test('if a student signs the last write for the teacher’s page alone', async () => {
    const { mallory, liar, heal } = await splitClass();
    hostOf(liar).send = () => {};
    await mallory.act(() => void liar.edit(TENT));
    const { fates, tookMs } = await heal();
    expect(fates).toEqual(USUAL_FATES);
    expect(tookMs).toBeLessThan(USUAL_HEAL_MS + LONE_EDITS_TIMEOUT_MS);
  });

  test.each([
    ['far', USUAL_FATES],
    ['near', USUAL_FATES.toReversed()],
  ] as const)('if a student signs that they saw both lists, and writes over the %s one', async (side, fates) => {
    const { mallory, liar, heal, ...sides } = await splitClass();
    const writers = [...sides.near, ...sides.far];
    const over = [editIdOf({ author: boardOf(sides[side][1]!).self, number: 1 })];
    const batch = signedBatch(liar, [
      {
        action: TENT,
        wallClockMs: 1e14,
        causes: writers.map((writer) => ({ ...boardOf(writer).self, count: 1 })),
        effects: [{ engine: 'lww', operation: encodeBody({ over, at: null }), wasVisible: true, removedSpans: [] }],
      },
    ]);
    const push = () => {
      for (const id of hostOf(liar).neighbours())
        hostOf(liar).send(id, { type: 'push', edition: liar.edition, batches: [batch] });
      mallory.page.after(100, push);
    };
    mallory.page.after(0, push);
    expect((await heal()).fates).toEqual(fates);
  });

  test('if a student has begun the list before the wall, and then saves last', async () => {
    const { mallory, liar, heal } = await splitClass((board) => board.edit({ ...TENT, item: 'early' }));
    await mallory.act(() => void liar.edit(TENT));
    expect((await heal()).fates).toEqual(USUAL_FATES.toReversed());
  });

  test('if a student drops a thing from the console, and nobody else is said to have saved last', async () => {
    const { teacher, mallory, liar, heal } = await splitClass();
    await mallory.act(() => void liar.edit({ do: 'drop', key: LIST, position: 0 }));
    expect((await heal()).slides[0]!.says).toEqual([expect.stringContaining('from a console')]);
    expect(teacher.shows.activity!.result).toContain('kept 1 of 4 things');
  });

  test('if the last thing is added at the moment of the heal', async () => {
    const { teacher, near, heal } = await splitClass();
    await teacher.offers('class step');
    await near[0]!.act(({ netsplit }) => void netsplit.board.insert(LIST, 99, 'just in time'));
    const { fates, tookMs } = await heal();
    expect(fates).toEqual(USUAL_FATES.toReversed());
    expect(tookMs).toBeLessThan(2_000);
  });

  test('if the last writer has left, and the projector was reloaded', async () => {
    const { room, teacher, far, heal } = await splitClass();
    const { id, name } = far[1]!;
    await far[1]!.close();
    await teacher.reload();
    expect((await heal()).fates).toEqual(USUAL_FATES);
    const stranger = room.openWindow({ isOnOtherComputer: true });
    await room.pass(5_000);
    expect(stranger.classSnapshot.formerNameOf!(id)).toBe(name);
  });

  test('if the last writer was unplugged until the heal', async () => {
    const { room, mallory, liar, heal } = await splitClass();
    await mallory.act(({ netsplit }) => netsplit.unplug());
    await room.pass(1_000);
    await mallory.act(() => void liar.edit(TENT));
    expect(fatesOn((await heal()).slides)).toContainEqual({ by: mallory.id, text: 'tent', fate: 'kept' });
  });
});

test('a heal doesn’t wait for a student who claims to have other edits than everybody else', async () => {
  const { mallory, liar, near, heal } = await splitClass();
  const seen = JSON.stringify([testNodeId(1), mallory.id, near[0]!.id].map((id) => [id, 1, 99_999]));
  liar.telemetry.recordSeenEdits = () => hostOf(liar).record('has', { edition: liar.edition, seen, forkCount: 0 });
  await mallory.act(() => liar.telemetry.recordSeenEdits());
  expect((await heal()).tookMs).toBeLessThan(USUAL_HEAL_MS);
});

test('large reports of edits add nothing to the board, and a removal frees them', async () => {
  const { room, teacher, mallory, liar } = await splitClass();
  const seen = JSON.stringify(Array.from({ length: 1_000 }, (_, nth) => [testNodeId(nth), 1, 1]));
  const detail = {
    edition: liar.edition,
    incarnation: 1,
    wallClockMs: 0,
    agoMs: 0,
    action: JSON.stringify(TENT),
    seen,
  };
  await mallory.act(() => {
    for (let number = 50; number > 0; number--)
      for (const kind of ['edit', 'has']) hostOf(liar).record(kind, { ...detail, number, forkCount: 0 });
  });
  hostOf(liar).send = () => {};
  await mallory.act(() => void liar.edit(TENT));
  await room.pass(2_000);
  const { traceIndex } = teacher.classSnapshot;
  const keptBytes = () => JSON.stringify(traceIndex.annotationsOf('board').filter(({ node }) => node === id)).length;
  const { id } = mallory;
  const bytesBefore = keptBytes();
  const board = teacher.content.boards.edition(liar.edition);
  const editCountBefore = board.edits.length;
  await teacher.act(({ session }) => session.removeNodes([id]));
  await room.pass(500);
  expect(keptBytes() / bytesBefore).toBeLessThan(0.2);
  expect([editCountBefore, board.edits.length]).toEqual([5, 4]);
});

test('a reloaded page has an earlier board, also after one of its authors is removed', async () => {
  const { room, teacher, liar, near } = await splitClass();
  const { edition } = liar;
  await teacher.order(({ choose }) => choose({ boardEdition: edition + 1 }));
  await room.pass(3_000);
  await teacher.reload();
  await room.pass(1_000);
  await teacher.act(({ session }) => session.removeNodes([near[0]!.id]));
  await room.pass(500);
  expect([liar.records.length, teacher.content.boards.edition(edition).edits.length]).toEqual([0, 4]);
});
