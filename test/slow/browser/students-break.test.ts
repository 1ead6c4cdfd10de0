import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { HostileTab } from '../../support/attacks/hostile-tab.ts';
import { Classroom, fullMesh, idsOf, openLinks, type Student } from '../../support/tabs/classroom.ts';
import { ElectingTabs } from '../../support/tabs/electing-tabs.ts';
import { press, putOnPhones, showNetwork } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Teacher, waitForRoomState } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { BOARD, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';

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
    for (const { page } of all) await press(page, STUDENT.mesh);
  });
  afterAll(() => classroom?.close());

  const scissors = (page: Page) => page.locator('.picture > svg .link-scissors');

  const cutLink = async (at: Student, to: Student) => press(at.page, STUDENT.cut(await nameOf(to)));

  async function isCut(one: Student, other: Student): Promise<void> {
    await Promise.all([linkIs('cut', one, other), linkIs('cut', other, one)]);
  }

  /** Ada says something, and Ben gets it although nothing but the link to Cem is open at either end. */
  async function takesTheWayRound(text: string): Promise<void> {
    await press(ada.page, STUDENT.say);
    await ada.page.getByRole('textbox').fill(text);
    await ada.page.locator('form button').click();
    await press(ada.page, STUDENT.mesh);
    await ben.until('the broadcast', (net, said) => net.delivered().some(({ payload }) => payload === said), text);
    for (const end of [ada, ben]) expect(await openLinks(end)).toEqual([await idOf(cem)]);
  }

  async function pullPlug({ page }: Student, victim: Student): Promise<void> {
    await page.getByRole('combobox', { name: STUDENT.whosePlug }).selectOption(await idOf(victim));
    await press(page, STUDENT.pullPlug);
  }

  step('a tap cuts a link at both ends and on the projector, and a broadcast takes the way round', async () => {
    await cutLink(ada, ben);
    await isCut(ada, ben);
    await scissors(projector).waitFor({ state: 'attached' });
    await takesTheWayRound('Round the corner');
  });

  step('the other end sees who did it, and why it can’t undo it', async () => {
    const status = ben.page.getByRole('status').filter({ hasText: await nameOf(ada) });
    await status.waitFor();
    await press(ben.page, STUDENT.mend(await nameOf(ada)));
    await status.and(ben.page.locator('.alarm')).waitFor();
    await press(ada.page, STUDENT.mend(await nameOf(ben)));
    await fullMesh(all);
    await scissors(projector).waitFor({ state: 'detached' });
  });

  step('with the teacher’s leave, a student pulls a plug, the leader’s unless they choose another', async () => {
    const tabs = new ElectingTabs(all);
    await tabs.elect(ben);
    await tabs.voting();
    expect(await ada.page.getByRole('button', { name: STUDENT.pullPlug }).count()).toBe(0);
    await projector.getByRole('switch', { name: TEACHER.mayUnplug }).click();
    await ada.page.getByRole('option', { name: STUDENT.leaderOption, selected: true }).waitFor({ state: 'attached' });
    await pullPlug(ada, cem);
    await says(ada.page, await nameOf(cem));
    await cem.is('unplugged');
    await says(cem.page, await nameOf(ada));
    await sees(projector, 'pulled-plug', await nameOf(ada), await nameOf(cem));
    await teacher.order('heal');
    await fullMesh(all);
    await part(projector, 'pulled-plug').waitFor({ state: 'detached' });
    await pullPlug(ben, cem);
    await words(ben.page.locator('.alarm'), await nameOf(cem)).waitFor();
  });

  step('below something to watch it works, too, and ‘Heal all’ undoes cuts and plugs at once', async () => {
    await putOnPhones(projector, TEACHER.board);
    const freePlay = ben.page.getByRole('heading', { name: BOARD.ofClass });
    await freePlay.waitFor();
    await words(ben.page, STUDENT.ownLinks).click();
    await press(projector.getByRole('group', { name: TEACHER.views }), TEACHER.picture);
    await cutLink(ben, cem);
    await isCut(ben, cem);
    await press(cem.page, STUDENT.unplug);
    await pullPlug(ben, ada);
    await sees(ada.page, 'own-reach', await nameOf(ben));
    await freePlay.waitFor();
    await press(projector, TEACHER.healAll);
    await until(async () => (await teacher.observe()).heals === 2, { what: 'the healed network' });
    const healed = await teacher.observe();
    expect(healed.pulls).toEqual([]);
    await waitForRoomState(all, healed.version);
    for (const student of all) expect((await student.call('self')).state).not.toBe('unplugged');
    await fullMesh(all);
    await teacher.order('choose', { watching: null });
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

  step('a replay shows a cut, and who pulled a plug', async () => {
    await teacher.order('choose', { studentsMayUnplug: true });
    await cem.call('cut', hostile.id);
    // Everybody else would have to wait, because of the pulls of earlier steps.
    await cem.call('unplug', await idOf(ben));
    const hasOrder = `netsplit.trace({ limit: 100000 }).some((event) => event.node === '${await idOf(ben)}' && event.under?.node.unpluggedBy)`;
    await until(() => projector.evaluate(hasOrder), { what: 'the pull in the recording' });
    const replay = await classroom.replay(projector);
    await sees(replay, 'pulled-plug', await nameOf(cem), await nameOf(ben));
    await scissors(replay).first().waitFor({ state: 'attached' });
    await replay.context().close();
  });
});

test('MESH-10 the legend of a student’s cuts takes no room from the crowd', async ({ onTestFinished }) => {
  const classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const teacher = await Teacher.of(classroom);
  const [student] = (await classroom.join(1)) as [Student];
  const others = await teacher.classmates(4);
  await fullMesh([student, ...others]);
  await teacher.watches(5);
  await showNetwork(teacher.page);
  const heightPx = () => teacher.page.locator('.legend:has(.summaries)').evaluate((legend) => legend.clientHeight);
  const emptyPx = await heightPx();
  for (const other of others) await student.call('cut', await idOf(other));
  await part(teacher.page, 'fault-summary').waitFor();
  expect(await heightPx()).toBe(emptyPx);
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

    await press(student.page, STUDENT.mesh);
    await press(student.page, STUDENT.cut(neighbour.name));
    await linkIs('cut', linked, student);
    await teacher.page.locator('.picture > svg .link-scissors').waitFor({ state: 'attached' });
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
