import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { CLASS_SIZES } from '#client/session/classmates/settings.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { story } from '../../support/story.ts';
import { Classroom, fullMesh, idsOf, openLinks, type Student, withoutFrames } from '../../support/tabs/classroom.ts';
import { lessonOf } from '../../support/tabs/played-lab.ts';
import { press } from '../../support/tabs/press.ts';
import { allHaveWritten, isLinked, sentencesOn } from '../../support/tabs/simulated-class.ts';
import { guideOf, learnLab } from '../../support/tabs/taught-plan.ts';
import { classmatesIn, Teacher, waitForNetwork } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

describe('a teacher tries it alone, by clicks', () => {
  const CLASS = CLASS_SIZES.seminar;
  let classroom: Classroom;
  let page: Page;
  let teacher: Teacher;
  let classmates: Student[];
  const step = story();

  beforeAll(async () => void (classroom = await Classroom.open()));
  afterAll(() => classroom?.close());

  step('one click brings a linked seminar', async () => {
    page = await classroom.teach(classroom.server.origin);
    await press(page, 'Try it alone');
    await page.waitForURL(/\/teach/);
    teacher = new Teacher(page);
    classmates = await classmatesIn(page, CLASS);
    await until(async () => isLinked(await teacher.observe(), CLASS), { what: 'a linked class' });
  });

  step('on the free board, after ‘Split in two’ and ‘Heal’, last write wins has lost what the CRDT keeps', async () => {
    const [reader] = classmates as [Student];
    await press(page, 'Open the board');
    await page.getByText(`${CLASS} of ${CLASS} have written`).waitFor();
    await press(page, 'Free board');
    await allHaveWritten(reader, CLASS);
    const before = await sentencesOn(reader, 'crdt');
    await press(page, 'Split in two');
    for (const each of classmates) await allHaveWritten(each, CLASS + CLASS / 2);
    await press(page, 'Heal');
    await allHaveWritten(reader, 2 * CLASS);

    const writtenApart = async (side: 'crdt' | 'lww') =>
      (await sentencesOn(reader, side)).filter((sentence) => !before.includes(sentence));
    expect(await writtenApart('crdt')).toHaveLength(CLASS);
    expect((await writtenApart('lww')).length).toBeLessThanOrEqual(CLASS / 2);
    await page.getByText('Lost:').first().waitFor();
    await page.getByText('All kept').first().waitFor();
  });

  step('a rumour starts by itself, and reaches everybody', async () => {
    await press(page, 'Gossip');
    await page.getByText(`All ${CLASS} know the rumour.`).first().waitFor();
  });

  step('notes are passed by themselves, and the projector compares them', async () => {
    await press(page, 'Clocks');
    await page.getByRole('table', { name: 'The two notes, compared' }).waitFor();
  });

  step('they answer a question, and don’t all agree', async () => {
    await teacher.callConsole('open', ['did-it-arrive']);
    await until(async () => (await lessonOf(teacher))?.answered === CLASS, { what: 'all answers' });
    const { answers } = (await lessonOf(teacher))!;
    expect(Object.values(answers).filter((count) => count > 0).length).toBeGreaterThan(1);
    await teacher.callConsole('close', []);
  });

  step('one switch gives them habits, and the class’s list says who has which', async () => {
    await page.keyboard.press('c');
    await page.getByRole('switch', { name: 'Behave like a real class' }).click();
    await page.getByText(/simulated, falls asleep/).waitFor();
    expect(await page.getByText(/^simulated, /).count()).toBe(CLASS);
    expect(classmates[0]!.errors).toEqual([]);
  });
});

describe('faults act on a simulated student as on a real tab', () => {
  const SLOW_MS = 400;
  let classroom: Classroom;
  let teacher: Teacher;
  /** The first is a real tab. */
  let nodes: [Student, Student, Student, Student];
  let ids: [NodeId, NodeId, NodeId, NodeId];
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    const joined = await Promise.all([classroom.join(1, undefined, withoutFrames), teacher.classmates(3)]);
    nodes = joined.flat() as typeof nodes;
    ids = (await idsOf(nodes)) as typeof ids;
    await fullMesh(nodes);
  });
  afterAll(() => classroom?.close());

  const peerOf = async (node: Student, id: NodeId) => (await node.call('peers')).find((peer) => peer.id === id)!;

  step('INPAGE-1 links in the page are in memory, and those to the tab are data channels', async () => {
    await nodes[1].until('known paths', (net) => net.peers().every(({ path }) => path !== null));
    const peers = await Promise.all([ids[0], ids[2], ids[3]].map((id) => peerOf(nodes[1], id)));
    expect(peers.map(({ path }) => path)).toEqual([expect.stringMatching(/host|srflx/), 'memory', 'memory']);
  });

  step('a slow link is as slow in memory', async () => {
    const others = [ids[0], ids[2]];
    const rules = others.map((to) => ({ from: ids[1], to, latencyMs: SLOW_MS }));
    await waitForNetwork(nodes, (await teacher.order('links', rules)).version);
    for (const id of others)
      await until(async () => (await peerOf(nodes[1], id)).rttMs! > 0.75 * SLOW_MS, { what: 'a slow round trip' });
    await teacher.order('heal');
  });

  step('a wall closes both kinds of link, and what was said behind it arrives after the heal', async () => {
    await teacher.order('partition', [ids.slice(0, 2), ids.slice(2)]);
    await Promise.all(nodes.map((node) => node.hasOpenLinks(1)));
    expect([await openLinks(nodes[1]), await openLinks(nodes[2])]).toEqual([[ids[0]], [ids[3]]]);
    const { id: said } = await nodes[2].call('broadcast', 'behind the wall');
    await nodes[3].hasDelivered(said);
    expect(await nodes[1].call('delivered')).toEqual([]);
    await teacher.order('heal');
    await Promise.all(nodes.map((node) => node.hasDelivered(said)));
  });

  step('a crashed one is declared dead by tab and classmate alike, and returns as its next incarnation', async () => {
    const { incarnation } = await nodes[3].call('self');
    await teacher.order('node', ids[3], { crash: true });
    for (const node of nodes.slice(0, 2))
      await until(async () => (await peerOf(node, ids[3])).verdict === 'dead', { what: 'a death' });
    await teacher.order('node', ids[3], { restart: true });
    await fullMesh(nodes);
    expect(await nodes[3].call('self')).toMatchObject({ id: ids[3], incarnation: incarnation + 1 });
  });
});

test('a learner plays a lab in a browser without WebRTC', async () => {
  const classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const page = await (await classroom.browser.newContext()).newPage();
  const errors: Error[] = [];
  page.on('pageerror', (error) => errors.push(error));
  await page.addInitScript('delete window.RTCPeerConnection; delete window.webkitRTCPeerConnection;');
  await page.goto(`${classroom.server.origin}/learn`);
  await page.getByRole('link', { name: 'Start with ‘Did it arrive?’' }).click();
  await learnLab(page);
  await guideOf(page).getByRole('button', { name: 'Next: break it yourself' }).waitFor();
  expect(errors).toEqual([]);
});
