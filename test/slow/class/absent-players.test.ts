import { describe, expect, test, vi } from 'vitest';
import { MAX_START_OVERS } from '#src/lesson/lead/playing.ts';
import { MAX_ARRIVING_MS } from '#src/lesson/lead/presence.ts';
import { WAIT_FOR_ARRIVALS_MS } from '#src/lesson/lead/starting.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import { heldRound, hideRunningPage } from '../../support/virtual/held-round.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { VirtualClass } from '../../support/virtual/virtual-class.ts';

/** One example for each way in which a lab goes on without somebody. The monkey has them all at once, by chance. */

const TEN_SECONDS = 10_000;

describe('a round goes on within ten seconds if a player falls asleep', () => {
  test('with a default choice, if the node still runs, which also takes the script’s orders', async () => {
    const { room, teacher, players, round, letPlay } = await heldRound('how-long', 7);
    await letPlay(players.slice(1));
    await hideRunningPage(players[0]!);
    await room.until('all moves', () => teacher.shows.activity!.chooserIds.length === 0, TEN_SECONDS);
    expect(await teacher.reaches('result')).toMatchObject({ round, dropoutNames: [] });
  });

  test('without the node, if the others can do without it', async () => {
    const { room, teacher, players, round, activity } = await heldRound('rumours', 7);
    const last = players.at(-1)!;
    last.sleep();
    await room.until('a round without it', () => activity().gone.includes(last.id), TEN_SECONDS);
    expect(await teacher.playWithoutWaiting()).toMatchObject({ round, dropoutNames: [last.name] });
  });

  test('from the start with a simulated student, if it had a special role', async () => {
    const { room, teacher, players, round, activity } = await heldRound('did-it-arrive', 9);
    players[0]!.sleep();
    await room.until('a new start', () => activity().phase === 'answers', TEN_SECONDS);
    await room.until('the next round', () => activity().number > round);
    const simulatedIds = teacher.shows.nodes.flatMap(({ id, isSimulated }) => (isSimulated ? id : []));
    expect(simulatedIds).toEqual([activity().groups[0]![0]]);
  });

  // One needs everybody, and the other compares a group of three with one of four.
  test.for(['where-is-my-post', 'traitors'])('from the start, if %s would miss its point', async (lab) => {
    const { room, teacher, players, round, activity } = await heldRound(lab, 7);
    const last = players.at(-1)!;
    last.sleep();
    await room.until('a new start', () => activity().phase === 'answers', TEN_SECONDS);
    await room.until('the next round', () => teacher.shows.activity!.round > round);
    expect(teacher.shows.activity).toMatchObject({ phase: 'play', startedOverWithout: [last.name], dropoutNames: [] });
    expect(activity().groups.flat()).not.toContain(last.id);
  });

  test('unless it wakes up in time', async () => {
    const { room, players, round, activity } = await heldRound('rumours', 7);
    players[0]!.sleep();
    await room.pass(8_000);
    players[0]!.wake();
    await room.pass(TEN_SECONDS);
    expect(activity()).toMatchObject({ number: round, phase: 'play', gone: [] });
  });

  test('and a group that had finished keeps its result', async () => {
    const { room, teacher, groups, activity, letPlay } = await heldRound('same-steps', 9);
    await letPlay(groups[0]!);
    await room.until('a group that is through', () => teacher.shows.activity!.cards[0]!.isDone);
    for (const [student] of groups.slice(0, 2)) student!.sleep();
    await room.pass(TEN_SECONDS + 1_000);
    expect(activity().gone).toEqual(activity().groups[1]!.toSorted());
  });

  test('but after a few new starts in a row, it does with those who are left', async () => {
    const { room, players, round, activity } = await heldRound('where-is-my-post', 7);
    for (const student of players.slice(0, MAX_START_OVERS)) {
      const { number } = activity();
      student.sleep();
      await room.until('a new start', () => activity().number > number);
    }
    const last = players.at(-1)!;
    last.sleep();
    await room.pass(TEN_SECONDS);
    expect(activity()).toMatchObject({ number: round + MAX_START_OVERS, phase: 'play', gone: [last.id] });
  });
});

test('a reloaded page waits longer for a sleeper, to whom it can’t link, but not for ever', async () => {
  const { room, teacher, players, activity } = await heldRound('rumours', 7);
  const last = players.at(-1)!;
  last.sleep();
  await teacher.reload();
  await room.pass(TEN_SECONDS + 2_000);
  expect(activity().gone).toEqual([]);
  await room.until('a round without it', () => activity().gone.includes(last.id), MAX_ARRIVING_MS - TEN_SECONDS);
});

test('sleepers count for the question, and their stand-ins watch once they are awake, and leave with the lab', async () => {
  const room = await openClass();
  const { teacher } = room;
  const students = await room.join(9);
  const sleepers = students.slice(0, 3);
  for (const student of sleepers) student.sleep();
  await teacher.startLab('rumours');
  expect([(await teacher.reaches('play')).players.flat().length, teacher.shows.nodes.length]).toEqual([9, 12]);

  for (const student of sleepers) student.wake();
  await room.until('all awake', () => sleepers.every((student) => teacher.stateOf(student) === 'joined'));
  await teacher.startLab('rumours');
  expect(new Set((await teacher.reaches('play')).players.flat())).toEqual(new Set(students.map(({ id }) => id)));

  await teacher.order(({ close }) => close());
  await room.until('a class without stand-ins', () => teacher.shows.nodes.length === 9, TEN_SECONDS);
});

describe('‘Play’ waits for a student who is joining', () => {
  /** The server lists the latecomer, whose page hangs before it has a link. */
  async function playWhileOneJoins() {
    const room = await openClass();
    const { teacher } = room;
    await room.join(7);
    await teacher.order(({ open }) => open('did-it-arrive'));
    await teacher.next('answers');
    await teacher.offers('play');
    const late = room.scan();
    while (teacher.content.netsplit.teacher.observe().nodes.length < 8) await room.pass(1);
    late.page.freeze();
    await teacher.press('PageDown');
    return { room, teacher, late };
  }

  test('who then plays', async () => {
    const { room, teacher, late } = await playWhileOneJoins();
    await room.pass(3_000);
    late.page.thaw();
    expect((await teacher.reaches('play')).players.flat()).toContain(late.id);
  });

  test('but only briefly, if no link ever opens', async () => {
    const { room, teacher } = await playWhileOneJoins();
    await room.until('the round', () => teacher.shows.activity!.phase === 'play', WAIT_FOR_ARRIVALS_MS + 1_000);
  });
});

describe('LEAD-8 a node gets the order that it is owed once, if the leading page', () => {
  const FATES: { readonly [fate: string]: (room: VirtualClass) => Promise<unknown> } = {
    'is reloaded': ({ teacher }) => teacher.reload(),
    'is closed, and another takes the lead': async ({ windows: [teacher, other] }) => {
      await teacher!.close();
      await other!.order(({ lead }) => lead());
    },
    'waits long for the server’s answers': async (room) => {
      room.teacher.line.hold();
      await room.pass(3_000);
      room.teacher.line.deliverHeld();
    },
  };

  test.for(Object.keys(FATES))('%s', async (fate) => {
    const room = await openClass();
    const students = await room.join(7);
    await room.openWindow({ isOnOtherComputer: true }).isInside();
    const spies = students.map(({ content }) => vi.spyOn(content.node.teacherOrders, 'carryOut'));
    const orders = () => spies.flatMap(({ mock }) => mock.calls.flat());
    const activity = () => teamLabOf(room.server.roomState.lesson)!;
    await room.teacher.startLab('did-it-arrive', { falls: true });
    // The server has the step in which a node crashes, and the page doesn't know that yet.
    while (activity().step < 2) await room.pass(1);
    expect(orders()).toEqual([]);

    await FATES[fate]!(room);

    await room.until('the order', () => orders().length > 0, TEN_SECONDS);
    await room.until('the result', () => activity().phase === 'result');
    expect(orders()).toMatchObject([{ do: 'crash' }]);
  });
});
