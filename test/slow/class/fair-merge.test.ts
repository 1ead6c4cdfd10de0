import * as automerge from '@automerge/automerge';
import { expect, test } from 'vitest';
import * as Y from 'yjs';
import { describeLivePanel } from '#client/pages/teacher/live/panel-marks.ts';
import type { ReplicasPanel, ShownCopy } from '#src/lesson/observer/live/live-view.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { LoggedEdit } from '#src/protocols/board/log.ts';
import type { MarkedList } from '#src/protocols/list/marks.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { enginesOf } from '#src/room/live/live-class.ts';
import { PLAYS_ALL } from '../../support/tries.ts';
import { bareYjs, expectedLists, hasSeen, writesOf } from '../../support/virtual/list-oracle.ts';
import { mayMove, stateOf, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** Both rounds of the list, by the clicker, beside an oracle. Each seed is a new list, with other taps. */

/** The class taps for this long before a split, and again during it. A hall makes as many moves in less time. */
const tappingMsOf = (size: number) => (size > 28 ? 5_000 : 20_000);

const CASES = PLAYS_ALL
  ? [6, 28, 150].flatMap((size) =>
      (['calm', 'eager'] as const).map((pace) => ({ size, pace, seeds: size > 28 ? 1 : 20 })),
    )
  : [{ size: 6, pace: 'eager' as const, seeds: 2 }];

const shapeOf = ({ present, absent }: MarkedList) => ({
  things: present.map(({ thing }) => thing),
  marks: present.map(({ mark }) => mark),
  missing: absent.map(({ thing, mark }) => (mark === 'missing' ? thing : mark)).sort(),
});

/** Returns how many things each engine has got wrong. */
function checkLists(live: VirtualLiveClass, records: readonly LoggedEdit[]) {
  const { view, sentence, room } = live;
  const expected = expectedLists(records);
  const panel = view.panel as ReplicasPanel;
  expect(panel).toMatchObject({ behindCount: 0, nodeCount: room.students.length });
  expect(panel.replicas.map(({ engine }) => engine)).toEqual(enginesOf(view.activity));
  const count = (engine: keyof typeof expected, mark: string) =>
    expected[engine].marks.filter((each) => each === mark).length;
  const countsOf = (engine: keyof typeof expected) => ({
    missing: expected[engine].missing.length,
    back: count(engine, 'back'),
    duplicate: count(engine, 'duplicate'),
  });
  for (const { engine, list, storedBytes } of panel.replicas) {
    const { storedBytes: bareBytes, ...shape } = expected[engine];
    expect(shapeOf(list!), engine).toEqual(shape);
    // The size depends a little on the order in which the updates have come.
    if (bareBytes) expect(storedBytes / bareBytes, engine).toBeCloseTo(1, 1);
    for (const student of room.students) {
      expect(stateOf(student).replicas[engine], engine).toEqual(shape.things);
      expect(shapeOf(student.content.node.live!.list.view().lists[engine] as MarkedList), engine).toEqual(shape);
    }
    const faults = Object.entries(countsOf(engine)).flatMap(([mark, n]) => (n > 0 ? `${n} ${mark}s?` : []));
    expect(describeLivePanel(view)).toMatch(
      new RegExp(`${ENGINE_WORDS[engine].name}: ${faults.join(', ') || 'all right'},`),
    );
  }
  const [lww, yjs] = [countsOf('lww'), countsOf('yjs')];
  expect((sentence.match(/\d+/g) ?? []).map(Number)).toEqual([lww.missing, lww.back, yjs.duplicate].filter(Boolean));
  expect(sentence).not.toContain('clock');
  expect([yjs.missing, yjs.back, lww.duplicate]).toEqual([0, 0, 0]);
  return { lww, yjs };
}

/** All that ‘Why?’ shows is in the bare libraries' updates. Returns the two authors, if there's a conflict. */
function checkWhy({ view: { panel } }: VirtualLiveClass, records: readonly LoggedEdit[]): string | undefined {
  if (panel?.kind === 'writes') {
    const writes = writesOf(records);
    const [later, earlier] = panel.writes.map(({ by, timeMs, things }) => {
      const write = writes.find(({ edit }) => edit.author.node === by && edit.wallClockMs === timeMs)!;
      expect(things).toHaveLength(write.things.length);
      return write;
    });
    expect(writes.indexOf(later!)).toBeGreaterThan(writes.indexOf(earlier!));
    expect([hasSeen(later!.edit, earlier!.edit), panel.isLatest]).toEqual([false, later === writes.at(-1)]);
    return panel.writes
      .map(({ by }) => by)
      .sort()
      .join();
  }
  if (panel?.kind !== 'copies') return undefined;
  const { library, insertions, isOrderedById, tombstoneCount } = panel;
  const yjsId = (id: Y.ID | null) => id && `${id.client}:${id.clock}`;
  const updates = records.flatMap(({ edit, effects }) => {
    const update = effects.find(({ engine }) => engine === library)!.operation!;
    if (library === 'yjs') {
      const { structs, ds } = Y.decodeUpdate(update);
      const deleted = [...ds.clients].flatMap(([client, ranges]) =>
        ranges.flatMap(({ clock, len }) => Array.from({ length: len }, (_, i) => `${client}:${clock + i}`)),
      );
      const item = structs[0] as Y.Item | undefined;
      return {
        edit,
        deleted,
        id: yjsId(item?.id ?? null),
        after: yjsId(item?.origin ?? null),
        before: yjsId(item?.rightOrigin ?? null),
      };
    }
    const { ops, startOp, actor } = automerge.decodeChange(update);
    const ids = ops.map((op) => (op as unknown as { elemId: string }).elemId);
    const after = ops.at(-1)!.action === 'del' ? undefined : ids.pop();
    return {
      edit,
      deleted: ids,
      id: after && `${startOp + ids.length}@${actor}`,
      after: after === '_head' ? null : after,
      before: null,
    };
  });
  const tombstones = new Set(updates.flatMap(({ deleted }) => deleted));
  expect(tombstoneCount).toBe(tombstones.size);
  const [first, second] = insertions.map(({ by, copy, after, before, replaced }) => {
    const update = updates.find(({ id }) => id === copy.id)!;
    expect([by, after?.id ?? null, before?.id ?? null]).toEqual([update.edit.author.node, update.after, update.before]);
    expect(replaced?.id).toBe(update.deleted[0]);
    for (const shown of [copy, after, before, replaced].filter((each): each is ShownCopy => each !== null))
      expect(shown.isTombstone).toBe(tombstones.has(shown.id));
    return update;
  });
  expect([hasSeen(first!.edit, second!.edit), hasSeen(second!.edit, first!.edit)]).toEqual([false, false]);
  expect(isOrderedById).toBe(first!.after === second!.after && first!.before === second!.before);
  const [one, other] = [first!.id!, second!.id!];
  if (library === 'yjs') {
    const order: string[] = [];
    for (let item = bareYjs(records).getArray('things')._start; item; item = item.right) order.push(yjsId(item.id)!);
    expect(order.filter((id) => id === one || id === other)).toEqual([one, other]);
    if (isOrderedById) expect(parseInt(one)).toBeLessThan(parseInt(other));
  } else if (isOrderedById) expect(parseInt(one) - parseInt(other) || Number(one > other)).toBeGreaterThan(0);
  return insertions
    .map(({ by }) => by)
    .sort()
    .join();
}

test.for(CASES)(
  'LIST-2 $size $pace students: every mark, count and id is the oracle’s, and each round shows its lesson',
  { timeout: 3_600_000 },
  async ({ size, pace, seeds }, { annotate }) => {
    const room = await openClass();
    const { teacher } = room;
    await room.join(size, { playsAlong: false, frameMs: 60_000 });
    const live = await VirtualLiveClass.open(room, size > 60 ? 'yjs' : 'automerge');
    const shown = { 'missing or back': 0, missing: 0, back: 0, duplicates: 0 };
    for (let seed = 0; seed < seeds; seed++) {
      await live.change({ do: 'set', settings: { lens: 'leader', mayMove: false, paused: false } });
      await live.look('merge');
      await live.begin('list');
      const stop = live.keepTapping(pace, new Random(`${room.world.seed} ${seed}`));
      for (const round of [1, 2]) {
        await room.pass(tappingMsOf(size));
        await teacher.next('split');
        await room.pass(tappingMsOf(size) / 2);
        // A small class does as the projector asks, or at least two in three of them.
        const random = new Random(`prompt ${seed}`);
        if (size < 28 && live.sentence.includes('Everybody: move the pizza'))
          for (const student of room.students.filter((each) => mayMove(each, room) && random.next() < 2 / 3))
            await student.act(({ session }) => session.moveThing('front', 'pizza'));
        await room.pass(tappingMsOf(size) / 2);
        await teacher.next('heal');
        await live.comesToRest();

        const { records } = room.students[0]!.content.node.board!;
        const { lww, yjs } = checkLists(live, records);
        if (round === 1) {
          expect(yjs.duplicate).toBe(0);
          shown['missing or back'] += Number(lww.missing + lww.back > 0);
          shown.missing += Number(lww.missing > 0);
          shown.back += Number(lww.back > 0);
        } else shown.duplicates += Number(yjs.duplicate > 0);
        const pairs = new Set<string | undefined>();
        for (const _engine of enginesOf(live.view.activity)) {
          await teacher.next('why');
          await room.pass(1_000);
          pairs.add(checkWhy(live, records));
        }
        expect(pairs.size).toBe(1);
        if (yjs.duplicate > 0) expect(live.sentence).toContain('has no move');
        if (round === 1) await teacher.next('round');
      }
      stop();
    }
    await annotate(`of ${seeds}: ${JSON.stringify(shown)}`);
    if (size >= 28 || !PLAYS_ALL)
      expect(Math.min(shown['missing or back'], shown.duplicates)).toBeGreaterThanOrEqual(0.95 * seeds);
  },
);

test('a phone that reloads in a quiet class gets its long list back, in whichever order its code arrives', async () => {
  const room = await openClass();
  const [student] = await room.join(4, { playsAlong: false, frameMs: 2_000 });
  const live = await VirtualLiveClass.open(room);
  const stop = live.keepTapping('relentless', new Random(1));
  await room.pass(300_000);
  stop();
  await live.comesToRest();
  for (let count = 0; count < 15; count++) {
    await student.reload();
    await room.until('its lists', () => student.shows.live?.lists.automerge instanceof Object);
  }
});
