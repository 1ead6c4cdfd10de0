import { describe, expect, test } from 'vitest';
import { electionCommentary } from '#client/pages/teacher/service-views/leader/election-commentary.ts';
import { classElectorate } from '#client/pages/teacher/service-views/leader/electorate.ts';
import { latestSpread } from '#src/protocols/epidemic/spread.ts';
import { causalRelation, writtenNotesOf } from '#src/protocols/notes/history.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student, VirtualClass } from '../../support/virtual/virtual-class.ts';

/** Gossip, clocks and the election as free play. `slow/browser/watching.test.ts` has the buttons. */

async function threeWhoWatch(watching: 'gossip' | 'clocks' | 'leader') {
  const room = await openClass();
  const [ada, ben, cem] = await room.join(3, { playsAlong: false });
  await room.isFullMesh();
  await room.teacher.choose({ do: 'open', item: { watch: watching } });
  await room.until('the phones', () => room.students.every(({ shows }) => shows.watching === watching));
  return { room, ada, ben, cem };
}

async function startRumour(student: Student, text: string): Promise<void> {
  await student.room.until('the code for rumours', () => student.shows.isReadyForRumours);
  expect(await student.act(({ session }) => session.startRumour(text, 'now'))).toBeNull();
}

/** Waits until the projector knows of this many who have heard the rumour. */
function knowersOn(room: VirtualClass, count: number) {
  return room.until(`${count} who know the rumour`, () => {
    const { classMoment, traceIndex } = room.teacher.classSnapshot;
    const incarnations = new Map(classMoment.nodes.map(({ id, incarnation }) => [id, incarnation]));
    const spread = latestSpread(traceIndex.annotationsOf('epidemic'), {
      at: classMoment.at,
      edition: null,
      incarnations,
    });
    return spread?.informed.length === count && spread.informed;
  });
}

/** @returns the note's vector at its reader, with an entry for each student */
async function passNote(writer: Student, reader: Student, text: string): Promise<number[]> {
  expect(await writer.act(({ session }) => session.sendNote(text, reader.id))).toBeNull();
  const { room } = reader;
  const { vector } = await room.until(text, () => reader.shows.deliveries.find(({ payload }) => payload === text));
  return room.students.map(({ id }) => vector[id] ?? 0);
}

const notesOn = (room: VirtualClass) =>
  writtenNotesOf(room.teacher.classSnapshot.traceIndex.annotationsOf('notes'), null);

function electionOn(room: VirtualClass) {
  const { classMoment, traceIndex } = room.teacher.classSnapshot;
  return electionCommentary(classElectorate(traceIndex, traceIndex.nodes()), traceIndex, classMoment);
}

describe('gossip', () => {
  test('a rumour misses a student who is unplugged, and the projector knows from whom they catch up', async () => {
    const { room, ada, ben, cem } = await threeWhoWatch('gossip');
    await cem.act(({ session }) => session.unplug());
    await startRumour(ada, 'No exam');
    await room.pass(10_000);
    expect(await knowersOn(room, 2)).toMatchObject([{ id: ada.id }, { id: ben.id, from: ada.id, hops: 1 }]);
    expect([ben.shows.rumour?.rumour.text, cem.shows.rumour]).toEqual(['No exam', null]);

    await cem.act(({ session }) => session.plug());
    const { from, wasPulled } = await room.until('the rumour', () => cem.shows.rumour);
    expect(wasPulled).toBe(true);
    expect((await knowersOn(room, 3)).at(-1)).toMatchObject({ id: cem.id, from, wasPulled: true });
  });

  test('a student cuts a link, and a rumour takes the way round', async () => {
    const { room, ada, ben, cem } = await threeWhoWatch('gossip');
    await ada.act(({ session }) => session.setCut(cem.id, true));
    await startRumour(ada, 'Free cake');
    expect(await room.until('the rumour', () => cem.shows.rumour)).toMatchObject({ from: ben.id, hops: 2 });
    expect((await knowersOn(room, 3)).map(({ hops }) => hops)).toEqual([0, 1, 2]);
  });
});

describe('clocks', () => {
  test('notes carry small vectors, which go on counting after a reload, until the teacher sets them back', async () => {
    const { room, ada, ben, cem } = await threeWhoWatch('clocks');
    expect(await passNote(ada, ben, 'Lunch?')).toEqual([1, 0, 0]);
    expect(await passNote(ben, ada, 'Yes!')).toEqual([1, 1, 0]);
    await ada.reload();
    await room.isFullMesh();
    expect(await passNote(ada, ben, 'At noon')).toEqual([2, 1, 0]);
    expect(await passNote(cem, ben, 'Tea?')).toEqual([0, 0, 1]);

    await room.until('all notes on the projector', () => notesOn(room).length === 4);
    const [lunch, ...later] = notesOn(room);
    const relations = later.map(({ vector }) => causalRelation(lunch!.vector, vector));
    expect(relations).toEqual(['before', 'before', 'concurrent']);

    await room.teacher.order(({ choose }) => choose({ notesEdition: 1 }));
    await room.pass(1_000);
    expect(await passNote(ben, cem, 'Again')).toEqual([0, 1, 0]);
  });
});

describe('the election', () => {
  test('the stopwatch runs from the moment when the leader pulls its plug until another one leads', async () => {
    const { room } = await threeWhoWatch('leader');
    const first = await room.elect();
    await room.until('the votes', () => electionOn(room).tallies[0]?.voterCount === 3);
    expect(electionOn(room)).toMatchObject({ stopwatch: null, tallies: [{ id: first.id, neededCount: 2 }] });

    await room.pass(5_000);
    const pulledAt = room.world.trueTime;
    await first.act(({ session }) => session.unplug());
    const next = await room.leaderAmong(room.students.filter((student) => student !== first));
    const agreedAt = room.world.trueTime;
    await room.until('a stopwatch that has stopped', () => electionOn(room).stopwatch?.stoppedAt);
    const { startedAt, stoppedAt, caption } = electionOn(room).stopwatch!;
    expect(Math.abs(startedAt - pulledAt)).toBeLessThan(100);
    expect(Math.abs(stoppedAt! - agreedAt)).toBeLessThan(500);
    expect(caption).toMatch(new RegExp(`${first.name}.*${next.name}`));
  });

  test('CONFIG-12 if nobody can be elected after a student’s Raft, going back to ours brings a leader', async () => {
    const room = await openClass();
    const [ada, ben, ...others] = await room.join(5, { playsAlong: false });
    await room.isFullMesh();
    await room.elect();
    await room.pass(10_000);
    // There is no sandbox here. The majority leaves instead, which is as bad as what a wrong Raft can do.
    for (const { page } of room.students) page.stallDownloads(/sandbox/);
    await room.teacher.order(({ choose }) => choose({ raft: { by: 'Anna', code: '' } }));
    await Promise.all(others.map((student) => student.close()));
    await room.pass(10_000);
    expect([ada, ben].map(({ shows }) => shows.election!.role)).not.toContain('leader');

    await room.teacher.order(({ choose }) => choose({ raft: null }));
    await room.leaderAmong([ada, ben]);
  });

  test('a leader that sleeps hasn’t crashed', async () => {
    const { room } = await threeWhoWatch('leader');
    const leader = await room.elect();
    // A page that freezes takes the reports with it that it hasn't sent yet.
    await room.until('the votes', () => electionOn(room).tallies[0]?.voterCount === 3);
    // To add voters, a leader steps down and is elected again. That must be over, and reported.
    await room.pass(5_000);
    leader.page.freeze();
    await room.until('a sleeper', () => room.teacher.stateOf(leader) === 'asleep');
    await room.until('a stopwatch that has stopped', () => electionOn(room).stopwatch?.stoppedAt);
    const { caption } = electionOn(room).stopwatch!;
    const withoutNames = room.students.reduce((text, { name }) => text.replace(name, 'NAME'), caption);
    expect(withoutNames).toMatchInlineSnapshot(`"passed without a leader: NAME fell asleep, then NAME took over"`);
  });
});

test('where each node has two neighbours, a rumour and a note go over several hops, and a leader is elected', async () => {
  const room = await openClass();
  await room.teacher.order(({ choose }) => choose({ fullMeshUpTo: 2, activeView: 2, watching: 'gossip' }));
  const [student] = await room.join(8, { playsAlong: false });
  await room.pass(10_000);
  await startRumour(student, 'Snow day');
  expect(Math.max(...(await knowersOn(room, 8)).map(({ hops }) => hops))).toBeGreaterThanOrEqual(3);

  const stranger = room.students.find(({ id }) => id !== student.id && !student.openLinks.includes(id))!;
  expect(await passNote(student, stranger, 'Hello')).toEqual([1, 0, 0, 0, 0, 0, 0, 0]);
  await room.until('the note on the projector', () => notesOn(room)[0]?.readers.has(stranger.id));
  await room.elect();
});
