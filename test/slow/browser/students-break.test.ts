import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { UNTOUCHED } from '#src/room/room-state.ts';
import { LAB_IS_OPEN_TEXT } from '#src/room/plugs/pulled-plugs.ts';
import { type NodeId, parseRoomCode } from '#src/vocabulary.ts';
import { HostileTab } from '../../support/attacks/hostile-tab.ts';
import { tab, verdict } from '../../support/server/signaling.ts';
import { Classroom, fullMesh, idsOf, openLinks, type Student } from '../../support/tabs/classroom.ts';
import { ElectingTabs } from '../../support/tabs/electing-tabs.ts';
import { press } from '../../support/tabs/press.ts';
import { story } from '../../support/story.ts';
import { Teacher, waitForNetwork } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

const PHONE = { width: 390, height: 844 };
const PATIENT = { timeout: 60_000 };

const seen = (page: Page, text: string) => page.getByText(text).filter({ visible: true }).first().waitFor();
const nameOf = async (student: Student) => (await student.call('self')).name;
const idOf = async (student: Student) => (await student.call('self')).id;

async function linkIs(state: string, at: Student, to: Student): Promise<void> {
  await at.until(
    `a link that is ${state}`,
    (net, [id, wanted]) => net.peers().find((peer) => peer.id === id)?.link === wanted,
    [await idOf(to), state],
  );
}

describe('students break the network', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let all: Student[];
  let ada: Student;
  let ben: Student;
  let cem: Student;
  let hostile: HostileTab;
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    all = await classroom.join(3, undefined, (page) => page.setViewportSize(PHONE));
    [ada, ben, cem] = all as [Student, Student, Student];
    await fullMesh(all);
    await teacher.watches(3);
    for (const { page } of all) await press(page, 'Mesh');
  });
  afterAll(() => classroom?.close());

  const scissors = (page: Page) => page.locator('.picture > svg .link-scissors');

  async function tap(verb: 'Cut' | 'Mend', at: Student, to: Student): Promise<void> {
    await press(at.page, `${verb} the link to ${await nameOf(to)}`);
  }

  async function isCut(one: Student, other: Student): Promise<void> {
    await Promise.all([linkIs('cut', one, other), linkIs('cut', other, one)]);
  }

  /** Ada says something, and Ben gets it although nothing but the link to Cem is open at either end. */
  async function takesTheWayRound(text: string): Promise<void> {
    await press(ada.page, 'Say');
    await ada.page.getByRole('textbox').fill(text);
    await ada.page.locator('form button').click();
    await press(ada.page, 'Mesh');
    await ben.until('the broadcast', (net, said) => net.delivered().some(({ payload }) => payload === said), text);
    for (const end of [ada, ben]) expect(await openLinks(end)).toEqual([await idOf(cem)]);
  }

  async function pullPlug({ page }: Student, victim: Student): Promise<void> {
    await page.getByRole('combobox', { name: 'Whose plug' }).selectOption(await idOf(victim));
    await press(page, 'Pull the plug');
  }

  step('a tap cuts a link at both ends and on the projector, and a broadcast takes the way round', async () => {
    await tap('Cut', ada, ben);
    await isCut(ada, ben);
    await scissors(projector).waitFor({ state: 'attached' });
    await takesTheWayRound('Round the corner');
  });

  step('the other end sees who did it, and can undo it neither by a tap nor by a reload', async () => {
    await seen(ben.page, `${await nameOf(ada)} cut its link to you.`);
    await tap('Mend', ben, ada);
    await seen(ben.page, `${await nameOf(ada)} has cut this link, so you can’t mend it.`);
    await ben.page.reload();
    await ben.is('joined');
    await isCut(ada, ben);
    await press(ben.page, 'Mesh');
    await tap('Mend', ada, ben);
    await fullMesh(all);
    await scissors(projector).waitFor({ state: 'detached' });
  });

  step('without the server, a student cuts and mends all the same', async () => {
    await classroom.server.kill();
    const askServer = async () => ada.call('unplug', await idOf(ben)).catch(String);
    await expect.poll(askServer, PATIENT).toContain('Only the server can pull a classmate’s plug');
    await tap('Cut', ada, ben);
    await isCut(ada, ben);
    await scissors(projector).waitFor({ state: 'attached' });
    await takesTheWayRound('Without the server');
    await tap('Mend', ada, ben);
    await fullMesh(all);
    await classroom.server.start();
    await expect.poll(askServer, PATIENT).toContain('Your teacher hasn’t allowed');
    const present = async () => (await teacher.observe()).nodes.filter((node) => node.present).length;
    await expect.poll(present, PATIENT).toBe(3);
  });

  step('with the teacher’s leave, a student unplugs the leader, and the class elects another', async () => {
    const tabs = new ElectingTabs(all);
    await tabs.elect(cem);
    await tabs.voting();
    expect(await tabs.agree()).toBe(await idOf(cem));
    expect(await ada.page.getByRole('button', { name: 'Pull the plug' }).count()).toBe(0);
    await projector.getByRole('switch', { name: 'Students may unplug each other' }).click();
    await ada.page.getByRole('option', { name: /, the leader$/, selected: true }).waitFor({ state: 'attached' });
    // By name, because a busy machine can cost Cem the lead, and the later steps are about Cem's plug.
    await pullPlug(ada, cem);
    await seen(ada.page, `You pulled ${await nameOf(cem)}’s plug.`);
    await cem.is('unplugged');
    await seen(cem.page, `${await nameOf(ada)} has pulled your plug.`);
    await seen(projector, `${await nameOf(ada)} unplugged ${await nameOf(cem)}`);
    await cem.call('plug');
    expect((await cem.call('self')).state).toBe('unplugged');
    expect(await idsOf([ada, ben])).toContain(await tabs.agree([ada, ben]));
  });

  step('the plug goes back in by itself, and nobody can pull it again so soon', async () => {
    await fullMesh(all);
    await projector.getByText(`${await nameOf(ada)} unplugged`).waitFor({ state: 'detached' });
    await pullPlug(ben, cem);
    await seen(ben.page, `${await nameOf(cem)} was unplugged a moment ago. Try again in`);
  });

  step('below something to watch it works, too, and ‘Heal all’ undoes cuts and plugs at once', async () => {
    await press(projector, 'Spread a rumour');
    await ben.page.getByRole('heading', { name: 'Gossip' }).waitFor();
    await tap('Cut', ben, cem);
    await isCut(ben, cem);
    await press(cem.page, 'Unplug me');
    await pullPlug(ben, ada);
    await seen(ada.page, `${await nameOf(ben)} has pulled your plug. It goes back in by itself.`);
    for (const view of ['Board', 'Picture']) {
      await projector.getByRole('group', { name: 'What the stage shows' }).getByRole('button', { name: view }).click();
      await projector.getByRole('button', { name: view === 'Board' ? 'Next: Split in two' : 'Heal all' }).waitFor();
      await seen(projector, `${await nameOf(ben)} unplugged ${await nameOf(ada)}`);
    }
    await press(projector, 'Heal all');
    await until(async () => (await teacher.observe()).heals === 1, { what: 'the healed network' });
    const healed = await teacher.observe();
    expect(healed.pulls).toEqual([]);
    await waitForNetwork(all, healed.version);
    for (const student of all) expect((await student.call('self')).state).not.toBe('unplugged');
    await fullMesh(all);
    await teacher.order('choose', { watching: null });
  });

  step(
    'the projector stays with the teacher’s last click, even if the server confirms an earlier one later',
    async () => {
      await projector.getByRole('switch', { name: 'Students may unplug each other', checked: true }).waitFor();
      const views = projector.getByRole('group', { name: 'What the stage shows' });
      // Both clicks happen in one task, so no reply can come between them.
      await views.evaluate((group) => {
        const buttons = [...group.querySelectorAll('button')];
        for (const name of ['Gossip', 'Picture']) buttons.find(({ textContent }) => textContent === name)!.click();
      });
      await ben.page.getByRole('heading', { name: 'Gossip' }).waitFor();
      // The switch shows that the page has drawn a later state.
      await teacher.order('choose', { studentsMayUnplug: false });
      await projector.getByRole('switch', { name: 'Students may unplug each other', checked: false }).waitFor();
      expect(await views.getByRole('button', { pressed: true }).innerText()).toBe('Picture');
      await teacher.order('choose', { watching: null, studentsMayUnplug: true });
    },
  );

  step('opening a lab mends the students’ cuts, and refuses new ones until it’s closed', async () => {
    const id = await idOf(ben);
    await ada.call('cut', id);
    await isCut(ada, ben);
    await teacher.callConsole('open', ['two-generals']);
    await linkIs('open', ada, ben);
    await expect(ada.call('cut', id)).rejects.toThrow(LAB_IS_OPEN_TEXT);
    await expect(cem.call('unplug', id)).rejects.toThrow(LAB_IS_OPEN_TEXT);
    await teacher.callConsole('close', []);
    await fullMesh(all);
  });

  step('a hostile tab unplugs nobody over its links, and cuts no link but its own', async () => {
    await waitForNetwork(all, (await teacher.order('choose', { studentsMayUnplug: false })).version);
    hostile = await HostileTab.join(classroom);
    await fullMesh([...all, hostile.student]);
    const [victim, other] = (await idsOf([ada, ben])) as [NodeId, NodeId];
    const { version } = await ada.call('network');
    const roomState = {
      ...UNTOUCHED,
      version: version + 1,
      choices: { ...UNTOUCHED.choices, studentsMayUnplug: true },
      conditions: [{ id: victim, unplugged: true }],
      pulls: [{ id: victim, by: hostile.id, byName: 'Mallory', at: Date.now() }],
    };
    const member = { id: victim, name: 'Ada', role: 'node', incarnation: 9, plugged: false, present: true };
    for (const to of [victim, other]) {
      await hostile.manage(to, { type: 'teach', what: { roomState } });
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

  step('a bare socket unplugs nobody without the teacher’s leave, and with it one at most', async () => {
    const socket = tab({ port: Number(new URL(classroom.server.origin).port) });
    await socket.enter(parseRoomCode(classroom.server.code)!, { name: 'Mallory' });
    const ids = [...(await idsOf(all)), hostile.id];
    const pullAll = async () => (await Promise.all(ids.map((id) => socket.ask('unplug', { id })))).map(verdict);
    expect(await pullAll()).toEqual(ids.map(() => 'not-allowed'));
    expect(verdict(await socket.change({ do: 'choose', choices: { studentsMayUnplug: true } }))).toBe('not-teacher');
    expect((await teacher.observe()).pulls).toEqual([]);

    await teacher.order('choose', { studentsMayUnplug: true });
    // As a newcomer, it may have to wait for the pull of an earlier step.
    const isPulled = async () => verdict(await socket.ask('unplug', { id: ids[1] })) === 'ok';
    await until(isPulled, { what: 'one pull', everyMs: 1_000 });
    expect(await pullAll()).not.toContain('ok');
    await ben.is('unplugged');
    for (const student of [ada, cem, hostile.student]) expect((await student.call('self')).state).toBe('joined');
  });

  step('a reload doesn’t put the plug back, and a replay shows the cut and who pulled the plug', async () => {
    await ben.page.reload();
    await ben.is('unplugged');
    await cem.call('cut', hostile.id);
    const isRecorded = (title: string) =>
      projector.evaluate(`netsplit.trace({ limit: 100000 }).some((event) => event.title === ${JSON.stringify(title)})`);
    const title = `${await nameOf(cem)} cuts its link to ${await nameOf(hostile.student)}`;
    await until(() => isRecorded(title), { what: 'the cut in the recording' });
    const { incarnation } = await ben.call('self');
    const hasOrder = `netsplit.trace({ limit: 100000 }).some((event) => event.node === '${await idOf(ben)}' && event.incarnation === ${incarnation} && event.under)`;
    await until(() => projector.evaluate(hasOrder), { what: 'the pull in the recording' });
    const replay = await classroom.replay(projector);
    await seen(replay, `Mallory unplugged ${await nameOf(ben)}`);
    await scissors(replay).waitFor({ state: 'attached' });
    await replay.context().close();
  });
});

describe('in a lecture, where each node has a few neighbours', () => {
  let classroom: Classroom;
  const step = story();
  afterAll(() => classroom?.close());

  step('a student cuts a neighbour’s link and pulls a stranger’s plug, and ‘Heal all’ undoes both', async () => {
    classroom = await Classroom.open();
    const teacher = await Teacher.of(classroom);
    await teacher.order('choose', { fullMeshUpTo: 2, activeView: 2, inTeams: true, studentsMayUnplug: true });
    const others = await teacher.classmates(7);
    const student = (await classroom.join(1, undefined, (page) => page.setViewportSize(PHONE)))[0]!;
    await teacher.watches(8);
    const ids = await idsOf(others);
    const [neighbour, stranger] = await student.until('two neighbours in a ring', (net) => {
      const [open, closed] = ['open', 'closed'].map((state) => net.peers().filter(({ link }) => link === state));
      return open!.length === 2 && closed!.length === 5 && ([open![0]!, closed![0]!] as const);
    });
    const [linked, far] = [neighbour, stranger].map(({ id }) => others[ids.indexOf(id)]!) as [Student, Student];

    await press(student.page, 'Mesh');
    await press(student.page, `Cut the link to ${neighbour.name}`);
    await linkIs('cut', linked, student);
    await teacher.page.locator('.picture > svg .link-scissors').waitFor({ state: 'attached' });
    await linked.hasDelivered((await student.call('broadcast', 'Round the ring')).id);
    await student.page.getByRole('combobox', { name: 'Whose plug' }).selectOption(stranger.id);
    await press(student.page, 'Pull the plug');
    await far.is('unplugged');

    await press(teacher.page, 'Heal all');
    await far.is('joined');
    await linkIs('open', linked, student);
  });
});
