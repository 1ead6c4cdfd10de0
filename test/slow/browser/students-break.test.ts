import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { HostileTab } from '../../support/attacks/hostile-tab.ts';
import { Classroom, fullMesh, idsOf, openLinks, type Student } from '../../support/tabs/classroom.ts';
import { press, showNetwork } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher, waitForRoomState } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { BOARD, ROOM, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { words } from '../../support/tabs/parts.ts';

const PHONE = { width: 390, height: 844 };

/** Waits until a line of status names this student. */
const says = (page: Page, name: string) =>
  words(page.getByRole('status'), name).filter({ visible: true }).first().waitFor();
const nameOf = async (student: Student) => (await student.call('self')).name;
const idOf = async (student: Student) => (await student.call('self')).id;

async function linkIs(state: string, at: Student, to: Student): Promise<void> {
  await at.until(
    `a link that is ${state}`,
    (net, [id, wanted]) => net.peers().find((peer) => peer.id === id)?.link === wanted,
    [await idOf(to), state],
  );
}

/** The controls are wired, and a hostile tab gets nowhere. `quick/class/plugs.test.ts` has what happens, and when. */
describe('students break the network', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let all: Student[];
  let ada: Student;
  let ben: Student;
  let cem: Student;
  let hostile: HostileTab;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    all = await classroom.join(3, undefined, (page) => page.setViewportSize(PHONE));
    [ada, ben, cem] = all as [Student, Student, Student];
    await fullMesh(all);
    await teacher.watches(3);
    await showNetwork(projector);
  });
  afterAll(() => classroom?.close());

  const faultyLinks = (page: Page) => page.getByRole('group', { name: TEACHER.faultyLinks });

  const pulledFace = async (page: Page, victim: Student, by: Student) =>
    page.getByRole('button', { name: TEACHER.nodeInState(await nameOf(victim), `unplugged by ${await nameOf(by)}`) });

  async function pullPlug({ page }: Student, victim: Student): Promise<void> {
    await page.getByRole('combobox', { name: STUDENT.whosePlug }).selectOption(await idOf(victim));
    await press(page, STUDENT.pullPlug);
  }

  step('with the teacher’s leave, a student pulls a classmate’s plug', async () => {
    expect(await ada.page.getByRole('button', { name: STUDENT.pullPlug }).count()).toBe(0);
    await projector.getByRole('switch', { name: TEACHER.mayUnplug }).click();
    await pullPlug(ada, cem);
    await says(ada.page, await nameOf(cem));
    await cem.is('unplugged');
    await says(cem.page, await nameOf(ada));
    const pulled = await pulledFace(projector, cem, ada);
    await pulled.waitFor();
    await teacher.order('heal');
    await fullMesh(all);
    await pulled.waitFor({ state: 'detached' });
    await pullPlug(ben, cem);
    await words(ben.page.locator('.alarm'), await nameOf(cem)).waitFor();
  });

  step('the teacher sees a student’s cut, and ‘Heal all’ undoes cuts and plugs at once', async () => {
    await ben.call('cut', await idOf(cem));
    await linkIs('cut', cem, ben);
    // Among three, one cut leaves two sides, and the third student on both.
    await words(projector.getByRole('group', { name: TEACHER.bridges }), await nameOf(ada)).waitFor();
    await cem.page.getByRole('switch', { name: STUDENT.plug }).click();
    await pullPlug(ben, ada);
    await says(ada.page, await nameOf(ben));
    await press(projector, TEACHER.healAll);
    await until(async () => (await teacher.observe()).heals === 2, { what: 'the healed network' });
    const healed = await teacher.observe();
    expect(healed.pulls).toEqual([]);
    await waitForRoomState(all, healed.version);
    for (const student of all) expect((await student.call('self')).state).not.toBe('unplugged');
    await fullMesh(all);
  });

  step('a hostile tab unplugs nobody over its links, and cuts no link but its own', async () => {
    await waitForRoomState(all, (await teacher.order('choose', { studentsMayUnplug: false })).version);
    hostile = await HostileTab.join(classroom);
    await fullMesh([...all, hostile.student]);
    const [victim, other] = (await idsOf([ada, ben])) as [NodeId, NodeId];
    const { version } = await ada.call('network');
    const roomState = {
      ...INITIAL_ROOM_STATE,
      version: version + 1,
      choices: { ...INITIAL_ROOM_STATE.choices, studentsMayUnplug: true },
      conditions: [{ id: victim, unplugged: true }],
      pulls: [{ id: victim, by: hostile.id, byName: 'Mallory', at: Date.now() }],
    };
    const member = { id: victim, name: 'Ada', role: 'node', incarnation: 9, plugged: false, present: true };
    for (const to of [victim, other]) {
      await hostile.manage(to, { type: 'teach', body: { roomState } });
      await hostile.manage(to, { type: 'unplug', id: victim });
      await hostile.manage(to, { type: 'roster', members: [member] });
    }
    // Messages on a link keep their order, so this one shows that the others have been handled.
    for (const [at, to, from] of [
      [ada, victim, other],
      [ben, other, victim],
    ] as const) {
      await hostile.manage(to, { type: 'introduced', from, nonce: 'zzzz', signal: { type: 'cut' }, proof: null });
      await at.until('a forged cut that was noticed', (net) => net.signals().forgedSignals === 1);
    }
    expect([(await ada.call('self')).state, (await ada.call('network')).version]).toEqual(['joined', version]);
    expect([await openLinks(ada), await openLinks(ben)].map(({ length }) => length)).toEqual([3, 3]);

    const observer = (await projector.evaluate('netsplit.self().id')) as NodeId;
    await hostile.manage(observer, { type: 'bye', reason: 'cut' });
    await hostile.student.call('cut', victim);
    await linkIs('cut', ada, hostile.student);
    await teacher.watches(4);
  });

  step(
    'a student only sees the whole class while the teacher allows it, and their node still knows only its side',
    async () => {
      const nodes = [...all, hostile.student];
      const toggle = ada.page.getByRole('switch', { name: STUDENT.seeEverything });
      const allow = (checked: boolean) => projector.getByRole('switch', { name: ROOM.godView, checked });
      await teacher.order('heal');
      expect(await toggle.count()).toBe(0);
      await press(projector, TEACHER.classPanel);
      await allow(false).click();
      await toggle.click();

      const ids = await idsOf(nodes);
      const { version } = await teacher.order('partition', [ids.slice(0, 2), ids.slice(2)], { style: 'cut' });
      await waitForRoomState(nodes, version);
      const picture = ada.page.getByRole('group', { name: STUDENT.fromAbove });
      for (const node of nodes) await picture.getByLabel(TEACHER.node(await nameOf(node))).waitFor();
      // The wall comes from cuts between other nodes. This node wasn't told of those rules.
      await expect.poll(() => picture.getByRole('group', { name: BOARD.anySide }).count(), { timeout: 60_000 }).toBe(2);
      expect((await ada.call('peers')).map(({ link }) => link).sort()).toEqual(['cut', 'cut', 'open']);
      // The view from above isn't a node, so the class hasn't grown.
      expect((await teacher.observe()).nodes).toHaveLength(4);

      await teacher.order('heal');
      await allow(true).click();
      await toggle.waitFor({ state: 'hidden' });
      await fullMesh(nodes);
    },
  );

  step('a replay shows a cut, and who pulled a plug', async () => {
    await teacher.order('choose', { studentsMayUnplug: true });
    await cem.call('cut', hostile.id);
    // Everybody else would have to wait, because of the pulls of earlier steps.
    await cem.call('unplug', await idOf(ben));
    const hasOrder = `netsplit.trace({ limit: 100000 }).some((event) => event.node === '${await idOf(ben)}' && event.under?.node.unpluggedBy)`;
    await until(() => projector.evaluate(hasOrder), { what: 'the pull in the recording' });
    const replay = await classroom.replay(projector);
    await (await pulledFace(replay, ben, cem)).waitFor();
    await faultyLinks(replay).waitFor();
    await replay.context().close();
  });
});

describe('in a lecture, where each node has a few neighbours', () => {
  let classroom: Classroom;
  const step = orderedSteps();
  afterAll(() => classroom?.close());

  step('a student cuts a neighbour’s link and pulls a stranger’s plug, and ‘Heal all’ undoes both', async () => {
    classroom = await Classroom.open();
    const teacher = await Teacher.of(classroom);
    await teacher.order('choose', { fullMeshUpTo: 2, activeView: 2, inTeams: true, studentsMayUnplug: true });
    const others = await teacher.classmates(7);
    const student = (await classroom.join(1, undefined, (page) => page.setViewportSize(PHONE)))[0]!;
    await teacher.watches(8);
    await showNetwork(teacher.page);
    const ids = await idsOf(others);
    const [neighbour, stranger] = await student.until('two neighbours in a ring', (net) => {
      const [open, closed] = ['open', 'closed'].map((state) => net.peers().filter(({ link }) => link === state));
      return open!.length === 2 && closed!.length === 5 && ([open![0]!, closed![0]!] as const);
    });
    const [linked, far] = [neighbour, stranger].map(({ id }) => others[ids.indexOf(id)]!) as [Student, Student];

    await student.call('cut', neighbour.id);
    await linkIs('cut', linked, student);
    await teacher.page.getByRole('group', { name: TEACHER.faultyLinks }).waitFor();
    await linked.hasDelivered((await student.call('broadcast', 'Round the ring')).id);
    await student.page.getByRole('combobox', { name: STUDENT.whosePlug }).selectOption(stranger.id);
    await press(student.page, STUDENT.pullPlug);
    await far.is('unplugged');

    await press(teacher.page, TEACHER.healAll);
    // A pull also ends by itself, but later.
    await until(async () => (await teacher.observe()).heals === 1, { what: 'the healed network' });
    expect((await teacher.observe()).pulls).toEqual([]);
    await far.is('joined');
    await linkIs('open', linked, student);
  });
});
