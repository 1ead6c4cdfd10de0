import { expect, test } from 'vitest';
import { unpluggerOf } from '#client/views/stage/class-groups.ts';
import { LAB_IS_OPEN_TEXT, PULL_MS } from '#src/room/plugs/pulled-plugs.ts';
import { VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** Students cut their links and pull each other's plugs. `slow/browser/students-break.test.ts` has the buttons. */

async function threeWhoMayUnplug() {
  const room = await openClass();
  const [ada, ben, cem] = await room.join(3);
  await room.teacher.order(({ choose }) => choose({ studentsMayUnplug: true }));
  await room.isFullMesh();
  return { room, teacher: room.teacher, ada, ben, cem };
}

test('a pulled plug stays out over a reload, goes back in by itself, and can’t be pulled again so soon', async () => {
  const { room, teacher, ada, ben, cem } = await threeWhoMayUnplug();
  const pulledAt = room.world.now;
  expect(await ada.act(({ session }) => session.unplugClassmate(cem.id))).toBeNull();
  await cem.reload();
  await cem.act(({ session }) => session.plug());
  await room.until('who has done it', () => cem.shows.imposedFaults.unpluggedBy === ada.name);
  await room.isFullMesh();
  expect(room.world.now - pulledAt).toBeGreaterThan(PULL_MS);
  expect(room.world.now - pulledAt).toBeLessThan(PULL_MS + 5_000);
  await room.until('a projector without the pull', () => teacher.shows.roomState.pulls.length === 0);
  expect(await ben.act(({ session }) => session.unplugClassmate(cem.id))).toContain(cem.name);
});

test('if the server dies, a pulled plug still goes back in', async () => {
  const { room, teacher, ada, ben } = await threeWhoMayUnplug();
  await ada.act(({ session }) => session.unplugClassmate(ben.id));
  await room.until('a plug that is out', () => teacher.stateOf(ben) === 'unplugged');
  await room.killServer();
  await room.isFullMesh();
  const onStage = () => teacher.classSnapshot.classMoment.nodes.find(({ id }) => id === ben.id)!;
  await room.until('a projector without the pull', () => unpluggerOf(onStage()) === null);
});

test('opening a lab mends the students’ cuts, and refuses new ones until it’s closed', async () => {
  const { room, teacher, ada, ben, cem } = await threeWhoMayUnplug();
  const cut = () => ada.act(({ session }) => session.setCut(ben.id, true));
  expect(await cut()).toBeNull();
  await room.until('a cut at the other end', () => !ben.openLinks.includes(ada.id));
  await teacher.order(({ open }) => open('two-generals'));
  await room.until('the mended link', () => ben.openLinks.includes(ada.id));
  expect(await cut()).toBe(LAB_IS_OPEN_TEXT);
  expect(await cem.act(({ session }) => session.unplugClassmate(ben.id))).toBe(LAB_IS_OPEN_TEXT);
  await teacher.order(({ close }) => close());
  expect(await cut()).toBeNull();
});

test('the other end of a cut knows who did it, and can undo it neither by a tap nor by a reload', async () => {
  const { room, ada, ben } = await threeWhoMayUnplug();
  const linkToAda = () => ben.shows.peers.find(({ id }) => id === ada.id);
  await ada.act(({ session }) => session.setCut(ben.id, true));
  await room.until('the cut', () => linkToAda()?.cutBy === 'peer');
  expect(await ben.act(({ session }) => session.setCut(ada.id, false))).toContain(ada.name);
  await ben.reload();
  await room.pass(10_000);
  expect(linkToAda()).toMatchObject({ link: 'cut', cutBy: 'peer' });
  await ada.act(({ session }) => session.setCut(ben.id, false));
  await room.isFullMesh();
});

test('without the server, a student cuts and mends all the same, but pulls no plug', async () => {
  const { room, teacher, ada, ben, cem } = await threeWhoMayUnplug();
  // By then, phones have fetched the code for broadcasts.
  await room.pass(5_000);
  await room.killServer();
  expect(await ada.act(({ session }) => session.unplugClassmate(ben.id))).not.toBeNull();
  await ada.act(({ session }) => session.setCut(ben.id, true));
  await room.until('a cut on the projector', () => teacher.shows.links.some(({ fromA }) => fromA === 'cut'));
  await ada.act(({ netsplit }) => netsplit.broadcast('Round the corner'));
  await room.until('the broadcast', () => ben.content.netsplit.delivered().length === 1);
  expect([ada.openLinks, ben.openLinks]).toEqual([[cem.id], [cem.id]]);
  await ada.act(({ session }) => session.setCut(ben.id, false));
  await room.isFullMesh();
});

test('a student unplugs the leader, and the class elects another', async () => {
  const { room } = await threeWhoMayUnplug();
  await room.join(1);
  const live = await VirtualLiveClass.open(room);
  const leader = await live.leaderAmong();
  const others = room.students.filter((student) => student !== leader);
  const neighbour = others.find(({ id }) => leader.content.node.transport.neighbours().includes(id))!;
  expect(await neighbour.act(({ session }) => session.unplugClassmate(leader.id))).toBeNull();
  await live.leaderAmong(others);
  expect(leader.shows.self.state).toBe('unplugged');
});
