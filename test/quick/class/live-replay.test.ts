import { resolveObjectURL } from 'node:buffer';
import { isDeepStrictEqual } from 'node:util';
import { expect, test } from 'vitest';
import type { LiveView } from '#src/lesson/observer/live/live-view.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { partitionsOf } from '#src/room/live/seating.ts';
import { add, type, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student, TeacherWindow } from '../../support/virtual/virtual-class.ts';

/** A recording of the live class. */

/** As plain data. A text's panel has all edits of its board, and its sides say which of them are shown. */
function drawnOf({ activity, says, panel, tones, held, standings }: LiveView): unknown {
  const shown = panel?.kind === 'texts' ? { ...panel, edits: null } : panel;
  // Each heartbeat begins a new timeout and may come another way. The report of that may not have reached the projector yet.
  const roles = [...standings].map(([id, standing]) => ({ id, ...standing, timeoutMs: null, via: null }));
  return structuredClone({ activity, partitions: partitionsOf(activity), says, panel: shown, tones, held, roles });
}

/** Exports the recording, and opens that file as the replay page does. */
async function replayOf(teacher: TeacherWindow) {
  const { page } = teacher;
  const link = { href: '', click() {} };
  Object.assign(page.document, { createElement: () => link });
  expect(await teacher.act(({ session }) => session.exportRecording())).toBeNull();
  const file = new File([await resolveObjectURL(link.href)!.text()], 'lesson.ndjson');
  const { problem, state } = await teacher.act(async () => {
    const session = new (page.run<typeof import('../../support/virtual/pages/replay.ts')>('replay').ReplaySession)();
    await session.open(file);
    return session;
  });
  if (problem !== null || state.status !== 'open') throw new Error(`The replay says: ${problem}`);
  return state.recording.activity!;
}

test('a replay shows what the projector showed at each moment, also on the way back', async () => {
  const room = await openClass();
  const { teacher, world } = room;
  await room.join(6);
  const openedAt = world.trueTime;
  const live = await VirtualLiveClass.open(room);
  const [[a1, , a3], [b1]] = live.rows as [[Student, Student, Student], [Student]];
  const moments: { readonly name: string; readonly at: Milliseconds; readonly drawn: unknown }[] = [];
  async function keep(name: string): Promise<void> {
    await room.pass(10_000);
    // A replay also has the reports that were on their way, so the moment must be one without any.
    let moment;
    do {
      moment = { name, at: world.trueTime, drawn: drawnOf(live.view) };
      await room.pass(500);
    } while (!isDeepStrictEqual(moment.drawn, drawnOf(live.view)));
    moments.push(moment);
  }
  await live.leaderAmong();
  await add(b1);
  await keep('gossip');
  await live.look('merge');
  await teacher.next('split');
  await live.isLinked();
  for (const student of [a1, a3]) await add(student);
  await keep('a split');
  await teacher.next('heal');
  await keep('a heal');
  await teacher.next('why');
  await teacher.next('why');
  await keep('‘Why?’');
  await teacher.order((orders) => orders.live({ why: null, paused: false }));
  await b1.act(({ session }) => session.unplug());
  await keep('a pulled plug');
  await live.change({ do: 'heal' });
  await live.begin('text');
  await type(a1, 0, 'One');
  await keep('a text');
  await type(a3, 3, ' more');
  await live.look('leader');
  await live.leaderAmong();
  await keep('a leader');
  await teacher.order(({ close }) => close());
  await room.pass(1_000);
  const closedAt = world.trueTime;

  const replay = await replayOf(teacher);

  expect(replay.labs).toMatchObject([{ title: 'The live class' }]);
  for (const { name, at, drawn } of [...moments, ...moments.toReversed()])
    expect.soft(drawnOf(replay.live!.viewAt(at)!), name).toEqual(drawn);
  expect([openedAt - 1, closedAt].map((at) => replay.live!.viewAt(at))).toEqual([null, null]);
});
