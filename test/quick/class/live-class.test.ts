import { expect, test } from 'vitest';
import type { ElectionPanel } from '#src/lesson/observer/live/live-view.ts';
import { liveOf } from '#src/room/lesson.ts';
import { MAX_ARRIVING_MS } from '#src/lesson/lead/presence.ts';
import { signedText } from '#src/node/runtime/environment.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { toBase64 } from '#src/node/wire/base64.ts';
import { SHARED_THINGS } from '#src/protocols/list/things.ts';
import { signedTextOf } from '#src/protocols/raft/grid/grid-raft.ts';
import { GRID_RAFT } from '#src/protocols/raft/grid/standing.ts';
import { partitionsOf } from '#src/room/live/seating.ts';
import { testNodeId } from '../../support/node-ids.ts';
import { add, holdAutomerge, stateOf, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { HostileStudent } from '../../support/virtual/monkey/hostile/hostile-student.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';

/** The live class, with six students in two rows. `slow/class/live-monkey.test.ts` has random and larger classes. */

const ONE_MISSING = 'Concurrent edits left last write wins with 1 missing. Yjs and Automerge got all of it right.';

/** A1 has the cake, A3 the rocket, and B3 the flower. */
async function sixInTwoRows() {
  const room = await openClass();
  await room.join(6);
  const live = await VirtualLiveClass.open(room);
  const [[a1, a2, a3], [b1, b2, b3]] = live.rows as [[Student, Student, Student], [Student, Student, Student]];
  const sizes = () => partitionsOf(live.view.activity).map(({ length }) => length);
  return { room, teacher: room.teacher, live, sizes, a1, a2, a3, b1, b2, b3 };
}

test('LIVE-2 a thing takes a hop’s time for each link, until the live class is closed', async () => {
  const { room, teacher, live, a1, b3 } = await sixInTwoRows();
  await teacher.order((orders) => orders.live({ hopMs: 1_000 }));
  await expect(teacher.order((orders) => orders.live({ hopMs: -1 }))).rejects.toThrow('bad-rule: hopMs');
  const addedAt = room.world.now;
  const cake = await add(a1);
  await live.says('A1’s cake spreads by gossip: each node that gets it passes it on to its neighbours.');
  await room.until('the far corner', () => stateOf(b3).replicas.yjs!.includes(cake));
  expect(Math.floor((room.world.now - addedAt) / 1_000)).toBe(3);
  expect(stateOf(b3).vector).toEqual({ [a1.id]: 1 });
  await live.says('A1’s cake reached all 6 nodes, in 3 hops at most. No server carried it.');

  await teacher.order(({ close }) => close());
  await room.pass(500);
  expect(stateOf(a1).neighbours).toHaveLength(5);
  const { id } = await a1.act(({ netsplit }) => netsplit.broadcast('hello'));
  await room.until('a quick broadcast', () => b3.content.netsplit.delivered().some((each) => each.id === id), 500);
});

test('the clicker splits and heals, and each lens names the partition as the cause', async () => {
  const { room, teacher, live, a1, a3 } = await sixInTwoRows();
  await teacher.next('split');
  await live.isLinked();
  const cake = await add(a1);
  await live.says('A1’s cake has reached 4 of 6 nodes. It waits for 2 nodes behind a partition.');
  expect(live.view.waiting).toHaveLength(2);
  await room.pass(2_000);
  const rocket = await add(a3);
  await live.look('clocks');
  await live.says('A1’s cake and A3’s rocket are concurrent: they came from two sides of a partition.');
  await live.look('merge');
  await live.says('The class is in 2 partitions. Each still accepts writes, so the replicas of the list diverge.');

  await teacher.next('heal');
  await live.converges([cake, rocket]);
  await live.says(ONE_MISSING);
  expect(live.view.conflict).toEqual({
    loser: a1.id,
    winner: a3.id,
    cause: 'partition',
    partitions: [expect.objectContaining({ length: 4 }), expect.objectContaining({ length: 2 })],
  });
  expect(stateOf(a1).replicas.lww).toEqual([...SHARED_THINGS, rocket]);
  await room.until('the loss on its phone', () => JSON.stringify(a1.shows.live!.lists.lww).includes('"missing"'));

  // A later partition has cost nothing, so the picture keeps to the one that has.
  await live.change({ do: 'plug', id: a1.id, isIn: false });
  await live.change({ do: 'heal' });
  expect(live.view.conflict!.partitions.map(({ length }) => length)).toEqual([4, 2]);
  const whys = ['why', 'why', 'why'] as const;
  for (const kind of [...whys, 'round', 'split', 'heal', ...whys, 'lens', 'split', 'heal', 'step'] as const)
    await teacher.next(kind);
  expect(teacher.shows.live).toBeNull();
});

test('a loss is blamed on concurrency, unless a partition or a clock has decided it', async () => {
  const { room, teacher, live, a1, a3, b3 } = await sixInTwoRows();
  await live.look('clocks');
  await live.converges([await add(b3)]);
  await room.pass(5_000);
  await live.change({ do: 'set', settings: { hopMs: 2_000 } });
  await add(a1);
  await live.says('B3’s flower happened before A1’s cake: A1 had seen it. So all nodes get them in this order.');
  await b3.act(({ netsplit }) => netsplit.live.remove());
  await room.pass(2_000);
  expect(live.sentence).toBe('A1’s cake and B3’s removal are concurrent: neither author had seen the other’s edit.');
  await live.look('merge');
  await live.says(ONE_MISSING);
  expect(live.view.conflict!.cause).toBe('concurrency');

  // These two would have been concurrent without the wall, too.
  await live.begin('list');
  await live.change({ do: 'split' });
  await add(a1);
  await room.pass(2_000);
  await add(a3);
  await live.change({ do: 'heal' });
  await live.says(ONE_MISSING);
  expect(live.view.conflict).toMatchObject({ cause: 'concurrency', partitions: [] });

  await live.begin('list');
  await teacher.order(({ node }) => node(a1.id, { wallOffsetMs: 60_000 }));
  await room.pass(500);
  await live.converges([await add(a1)]);
  await live.says('Last write wins has the right things on its list. Yjs and Automerge got all of it right, too.');
  await add(b3);
  await live.says('A wrong clock left last write wins with 1 missing. Yjs and Automerge got all of it right.');
});

test('LIST-3 a phone refuses a move that isn’t allowed, and says why', async () => {
  const { room, teacher, live, a1 } = await sixInTwoRows();
  const refusal = (move: (live: Student['content']['netsplit']['live']) => unknown) =>
    expect(a1.act(({ netsplit }) => move(netsplit.live))).rejects;
  await refusal(({ remove }) => remove()).toThrow('Your cake is off the list already.');
  await refusal(({ move }) => move('pizza')).toThrow('second round');
  expect(await add(a1)).toBe(a1.id);
  await room.pass(4_900);
  await refusal(({ remove }) => remove()).toThrow('Wait 1 second.');
  await teacher.order((orders) => orders.live({ mayMove: true }));
  await room.pass(500);
  await refusal(({ move }) => move(a1.id)).toThrow('Only these move to the front');

  await teacher.press('s');
  await room.pass(500);
  await refusal(({ move }) => move('guitar')).toThrow('Look at the projector');
  await teacher.press('s');
  await room.pass(500);
  await live.move(a1, ({ move }) => move('guitar'));
  expect(stateOf(a1).replicas.automerge).toEqual(['guitar', 'pizza', 'umbrella', a1.id]);
  await teacher.next('split');
  await teacher.next('heal');
  await room.pass(5_000);
  await refusal(({ remove }) => remove()).toThrow('Look at the projector');
});

test('no node’s reports keep a lens from going on to a newer edit', async () => {
  const room = await openClass();
  const hostile = new HostileStudent(room.scan({ playsAlong: false }));
  const [ada, ben] = await room.join(3, { playsAlong: false });
  await hostile.student.isInside();
  const live = await VirtualLiveClass.open(room);
  await live.converges([await add(ada)]);
  const arrival = hostile.annotations.get('got')!;
  hostile.repeat(20, 2_000, () => hostile.record(arrival));
  await room.pass(3_000);
  await add(ben);
  await room.pass(8_000);
  expect(live.view.panel).toMatchObject({ thing: { by: ben.id } });
});

test('a person who joins simulated students gets a seat in their middle', async () => {
  const room = await openClass();
  await room.teacher.order(({ classmates }) => classmates(9));
  await room.teacher.order(({ open }) => open('live'));
  const [person] = await room.join(1);
  const seats = await room.until('a tenth seat', () => {
    const rows = room.teacher.content.netsplit.teacher.live()!.seats;
    return rows.flat().length === 10 && rows;
  });
  expect(seats[1]![1]).toBe(person.id);
});

test('LIVE-3 a sleeper and a leaver are bridged, but their plugs and cuts only after a heal', async () => {
  const { room, live, sizes, a1, a2, a3, b1, b2, b3 } = await sixInTwoRows();
  a2.sleep();
  b2.sleep();
  await live.isLinked();
  await live.converges([await add(a1)], [a1, a3, b1, b3]);
  for (const student of [a2, b2]) student.wake();
  await live.isLinked();

  await a2.act(({ session }) => session.unplug());
  await b2.act(({ session }) => session.setCut(b3.id, true));
  await live.isLinked();
  a2.sleep();
  await b2.close();
  await room.pass(2 * MAX_ARRIVING_MS);
  expect(sizes()).toEqual([2, 2]);
  await live.change({ do: 'heal' });
  await live.isLinked();
  expect(live.view.activity.seats.filter(({ isDown }) => isDown)).toEqual([]);
  await live.converges([await add(b1)], [a1, a3, b1, b3]);
});

test('a healed cut isn’t drawn again while its nodes’ next reports are on their way', async () => {
  const { room, teacher, live, b2, b3 } = await sixInTwoRows();
  await b2.act(({ session }) => session.setCut(b3.id, true));
  await live.isLinked();
  const { heals } = room.server.roomState;
  await teacher.act(({ session }) => void session.press({ do: 'change live class', change: { do: 'heal' } }));
  await room.until('the heal', () => room.server.roomState.heals > heals);
  const cuts = () => liveOf(room.server.roomState.lesson)!.otherCuts;
  expect(await room.world.within(1_000, () => cuts().length > 0)).toBeNull();
});

test('PRESS-1 two quick clicks in the picture both count, although the first has changed what ‘Next’ does', async () => {
  const { room, teacher, live, a2, b2 } = await sixInTwoRows();
  await teacher.act(({ session }) => {
    for (const { id } of [a2, b2])
      void session.press({ do: 'change live class', change: { do: 'plug', id, isIn: false } });
  });
  await room.pass(500);
  expect(live.view.activity.unplugged).toEqual([a2.id, b2.id]);
});

test('seats stay through reloads, and a newcomer gets a leaver’s', async () => {
  const { room, teacher, live, a1, a2 } = await sixInTwoRows();
  const seats = () => teacher.content.netsplit.teacher.live()!.seats.flat();
  const before = seats();
  const cake = await add(a1);
  await a1.reload();
  await teacher.reload();
  await room.until('the lesson', () => teacher.shows.live);
  await live.converges([cake]);
  expect(seats()).toEqual(before);

  await a2.close();
  await room.pass(MAX_ARRIVING_MS + 2_000);
  const [newcomer] = await room.join(1);
  await live.converges([cake], [newcomer, a1]);
  expect(seats()).toEqual(before.with(1, newcomer.id));
  // The leaver's bike might still be on the list.
  expect(newcomer.shows.live!.thing!.name).toBe('apple');
});

test('a newcomer doesn’t get a seat that the teacher has unplugged, which would mend that fault', async () => {
  const { room, live, a2 } = await sixInTwoRows();
  const { id } = a2;
  await a2.close();
  await live.change({ do: 'plug', id, isIn: false });
  await room.pass(MAX_ARRIVING_MS + 2_000);
  await room.join(1);
  await room.until('a seventh seat', () => live.view.activity.seats.length === 7, 5_000);
  expect(live.placeOf(id)).toBe('A2');
});

test('without the server, the teacher still starts the live class, splits it and heals it', async () => {
  const room = await openClass();
  await room.join(6);
  await room.pass(15_000);
  await room.killServer();
  const [{ teacher }, live] = [room, await VirtualLiveClass.open(room)];
  const [[a1, , a3]] = live.rows as [[Student, Student, Student]];
  await live.look('merge');
  await teacher.next('split');
  await live.isLinked();
  const things = [await add(a1), await add(a3)];
  await room.pass(5_000);
  expect(stateOf(a1).replicas.yjs).toEqual([...SHARED_THINGS, things[0]]);
  await teacher.next('heal');
  await live.converges(things);
  await live.says(ONE_MISSING);
});

test('a tap waits for Automerge, and a phone that can’t get it goes on without, until it can', async () => {
  const room = await openClass();
  const [ada, ben] = await room.join(2);
  const live = await VirtualLiveClass.open(room);
  await live.look('merge');
  const late = room.scan();
  const automerge = holdAutomerge(late);
  await room.until('a list without Automerge', () => late.isLoaded && stateOf(late).replicas.yjs);
  await room.until('its seat', () => late.shows.live?.thing);
  const key = await add(late);
  await room.pass(3_000);
  expect(late.shows.live).toMatchObject({ isPending: true, lists: { automerge: 'loading' } });
  expect(stateOf(ada).replicas.yjs).toEqual(SHARED_THINGS);

  await automerge.fail();
  await room.until('the key', () => stateOf(ada).replicas.yjs!.includes(key));
  await live.says('Last write wins has the right things on its list. Yjs got all of it right, too.');
  expect(live.view.panel).toMatchObject({ replicas: [{}, {}, { list: { absent: [{ mark: 'not given' }] } }] });
  const secondTry = holdAutomerge(late);
  await room.until('the second try', () => late.shows.live!.lists.automerge === 'loading');
  await live.move(late, ({ remove }) => remove());
  await room.until('no key', () => !stateOf(ada).replicas.yjs!.includes(key));
  await secondTry.finish();
  await room.until('Automerge', () => stateOf(late).replicas.automerge);
  await live.converges([await live.move(late, ({ add }) => add())], [ada, ben, late]);
});

test('GRID-1 a partition is one for Raft: the larger side elects, and the old leader is drawn until it hears', async () => {
  const { room, teacher, live } = await sixInTwoRows();
  await live.look('leader');
  const old = await live.leaderAmong();
  const [oldPlace, { term }] = [live.placeOf(old.id), stateOf(old)];
  await live.says(`${oldPlace} leads in term ${term}. Its heartbeats reach 6 of 6 voters, and a quorum is 4.`);

  await teacher.next('split');
  await live.isLinked();
  const side = partitionsOf(live.view.activity)[0]!.map((id) => live.studentOf(id));
  expect(side).not.toContain(old);
  const [next] = (live.view.panel as ElectionPanel).timeouts.map(({ id }) => live.placeOf(id));
  expect(live.sentence).toBe(
    `A partition has cut off ${oldPlace}, the leader. ${next}’s election timeout runs out next.`,
  );
  await live.says(`${next} timed out, and asks for votes in term ${term! + 1}. It has 1, and needs a quorum of 4.`);
  const leader = await live.leaderAmong(side);
  const now = `${live.placeOf(leader.id)} has a quorum, and leads in term ${stateOf(leader).term}.`;
  await live.says(`${now} ${oldPlace} hasn’t heard of that term, and believes it still leads.`);
  // The last follower's report may still be on its way.
  await room.pass(1_000);
  expect(live.view.panel).toMatchObject({ camps: [{ count: 4, voterCount: 6 }, { role: 'old leader' }] });
  await teacher.next('heal');
  expect(await live.leaderAmong()).toBe(leader);
  await live.says(
    `${oldPlace} has heard of a higher term, so it has stepped down. It follows ${live.placeOf(leader.id)}, the leader of term ${term! + 1}.`,
  );
});

test('GRID-2 sleepers stop voting and start again, so they don’t stop the larger side, and the lens says why the term rises', async () => {
  const { room, live } = await sixInTwoRows();
  await live.look('leader');
  const leader = await live.leaderAmong();
  const [place, term] = [live.placeOf(leader.id), stateOf(leader).term!];
  const leads = (changeCount: number) => `${place} leads in term ${term + changeCount}. Its heartbeats reach`;
  // The sleeper in the leader's column is bridged, so the leader's plug won't part the others.
  const column = live.placeOf(leader.id)[1];
  const isBelowOrAbove = ({ id }: Student) => live.placeOf(id)[1] === column;
  const others = room.students.filter((student) => student !== leader);
  const [ada, ben] = [others.find(isBelowOrAbove)!, others.find((student) => !isBelowOrAbove(student))!];
  for (const student of [ada, ben]) student.sleep();
  await live.says(
    `${place} has changed the voters, and asks for votes in term ${term + 1}. It has 1, and needs a quorum of 3.`,
  );
  await live.says(`${leads(1)} 4 of 4 voters, and a quorum is 3.`);
  expect(live.view.panel).toMatchObject({ note: 'voters changed' });
  await room.pass(30_000);
  ben.wake();
  await room.until('a node without a vote', () => (live.view.panel as ElectionPanel).note === 'not added');
  await live.says(`${leads(2)} 5 of 5 voters, and a quorum is 3.`);
  ben.sleep();
  await live.says(`${leads(3)} 4 of 4 voters, and a quorum is 3.`);

  await leader.act(({ session }) => session.unplug());
  await live.leaderAmong(others.filter(({ isHidden }) => !isHidden));
  expect(live.view.panel).toMatchObject({ electorate: { voterCount: 4, quorum: 3 } });
});

test('GRID-3 if most voters fall asleep at once, the lens says so, and the teacher starts afresh', async () => {
  const { live, a1, a2, a3, b1, b2, b3 } = await sixInTwoRows();
  await live.look('leader');
  await live.leaderAmong();
  for (const student of [a2, a3, b2, b3]) student.sleep();
  await live.says('Nobody can be elected: 2 of the 6 voters are awake, and a quorum is 4.');
  await live.change({ do: 'new election' });
  const leader = await live.leaderAmong([a1, b1]);
  for (const student of [a2, a3, b2, b3]) student.wake();
  await live.says(
    `${live.placeOf(leader.id)} leads in term ${stateOf(leader).term! + 1}. Its heartbeats reach 6 of 6 voters, and a quorum is 4.`,
  );
});

test('a liar can only announce voters among whom it is, and its removal mends that', async () => {
  const room = await openClass();
  const hostile = new HostileStudent(room.scan());
  const honest = await room.join(3);
  const { student: mallory } = hostile;
  await mallory.isInside();
  const live = await VirtualLiveClass.open(room);
  await live.look('leader');
  await live.leaderAmong();
  const announce = (to: NodeId, voters: NodeId[]) =>
    mallory.act(({ node: { node, choices, roomConnection } }) => {
      const unsigned = { lineage: choices.live!.election.lineage, epoch: 100, voters, proposer: null };
      const text = signedText(roomConnection.code, GRID_RAFT, signedTextOf(unsigned));
      const proposer = { id: mallory.id, proof: toBase64(roomConnection.identityHolder.sign(text)) };
      const liar = hostile.liars.find(({ definition }) => definition.name === GRID_RAFT)!;
      node!.step(() => liar.send(to, { type: 'configuration', configuration: { ...unsigned, proposer } }));
    });
  const [one, other] = stateOf(mallory).neighbours as [NodeId, NodeId];

  await announce(one, []);
  await room.pass(5_000);
  expect(live.view.panel).toMatchObject({ electorate: { voterCount: 4 } });
  await announce(other, [mallory.id, testNodeId(1), testNodeId(2)]);
  await live.says('Nobody can be elected: 1 of the 3 voters is awake, and a quorum is 2.');
  expect(live.view.markedVoters).toEqual([mallory.id]);

  await room.teacher.act(({ session }) => session.removeNodes([mallory.id]));
  // This press comes before the lead has looked at the class again.
  await live.change({ do: 'heal' });
  expect(live.view.activity.election.firstVoters).not.toContain(mallory.id);
  await live.leaderAmong(honest);
  await room.until('three voters', () => live.sentence.endsWith('3 of 3 voters, and a quorum is 2.'));
});
