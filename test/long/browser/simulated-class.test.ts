import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect, onTestFinished, test } from 'vitest';
import { habitOf } from '#client/session/simulated/habits.ts';
import { CLASS_SIZES } from '#client/session/simulated/settings.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom, fullMesh, idsOf, openLinks, type Student, withoutFrames } from '../../support/tabs/classroom.ts';
import { LAB, LEARN, LIVE, LOBBY, ROOM, START, TEACHER } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { press, showNetwork, wallOff } from '../../support/tabs/press.ts';
import { guideOf, learnLab } from '../../support/tabs/taught-plan.ts';
import { simulatedStudentsIn, Teacher } from '../../support/tabs/teacher.ts';
import { labTitle } from '../../support/tabs/played-lab.ts';

/** Simulated students in a real worker. `slow/class/simulated-students.test.ts` has what they do by themselves. */

describe('a teacher tries it alone, by clicks', () => {
  const CLASS = CLASS_SIZES.seminar;
  let classroom: Classroom;
  let page: Page;
  let teacher: Teacher;
  let simulatedStudents: Student[];
  let tab: Student;
  const step = orderedSteps();

  beforeAll(async () => void (classroom = await Classroom.open()));
  afterAll(() => classroom?.close());

  step('one click brings a linked seminar', async () => {
    page = await classroom.teach(classroom.server.origin);
    await press(page, LOBBY.tryAlone);
    await page.waitForURL(/\/teach/);
    teacher = new Teacher(page);
    simulatedStudents = await simulatedStudentsIn(page, CLASS);
    await fullMesh(simulatedStudents);
    await words(page.getByRole('region', { name: START.whoIsHere }), `${CLASS} are here`).waitFor();
  });

  step('links in the page are in memory, and those to a tab are data channels', async () => {
    [tab] = (await classroom.join(1, page.url().replace(/\/teach.*/, ''), withoutFrames)) as [Student];
    await fullMesh([tab, ...simulatedStudents]);
    const peers = await simulatedStudents[0]!.until(
      'known paths',
      (net) => net.peers().every(({ path }) => path !== null) && net.peers(),
    );
    const [tabId] = await idsOf([tab]);
    for (const { id, path } of peers) expect(path).toMatch(id === tabId ? /^(host|srflx)$/ : /^memory$/);
  });

  step('a wall closes both kinds of link, and what was said behind the wall arrives after ‘Heal all’', async () => {
    const nodes = [tab, ...simulatedStudents];
    await teacher.watches(nodes.length);
    await showNetwork(page);
    await wallOff(page, await Promise.all(nodes.slice(0, 3).map(async (node) => (await node.call('self')).name)));
    const hasOnlyItsSide = (node: Student) =>
      node.until('a wall', (net) => net.peers().filter(({ link }) => link === 'cut').length >= 3);
    await Promise.all(nodes.map(hasOnlyItsSide));
    const [ids, reached] = [await idsOf(nodes), await openLinks(tab)];
    const beyond = nodes[ids.findLastIndex((id, nth) => nth > 0 && !reached.includes(id))]!;
    const { id: said } = await beyond.call('broadcast', 'behind the wall');
    await nodes[ids.indexOf((await openLinks(beyond))[0] as (typeof ids)[0])]!.hasDelivered(said);
    expect((await tab.call('delivered')).map(({ id }) => id)).not.toContain(said);
    await press(page, TEACHER.healAll);
    await Promise.all(nodes.map((node) => node.hasDelivered(said)));
  });

  step('one switch gives them habits, and the class’s list says who has which', async () => {
    await page.getByRole('switch', { name: ROOM.habits }).click();
    await words(page, habitOf(1)!).waitFor();
    expect(simulatedStudents[0]!.errors).toEqual([]);
  });

  step('more of them can join from the start page, although a real tab is there', async () => {
    await press(page, START.back);
    await press(page, START.addSimulated);
    await words(page.getByRole('region', { name: START.whoIsHere }), `${2 * CLASS + 1} are here`).waitFor();
  });
});

test('in an empty room, one click starts a live class of 28', async () => {
  const classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const { page } = await Teacher.of(classroom);
  await press(page, LIVE.start);
  await page.waitForFunction(
    (count) => window.netsplit!.teacher!.live()?.seats.flat().length === count,
    CLASS_SIZES.class,
  );
  await sees(page, 'live-sentence');
});

test('a learner plays a lab and the live class in a browser without WebRTC', async () => {
  const classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const page = await (await classroom.browser.newContext()).newPage();
  await page.addInitScript('delete window.RTCPeerConnection; delete window.webkitRTCPeerConnection;');
  await page.goto(`${classroom.server.origin}/learn`);
  await page.getByRole('link', { name: LEARN.start }).click();
  await learnLab(page);
  await guideOf(page)
    .getByRole('button', { name: LAB.next(labTitle('who-knew-what')) })
    .waitFor();

  await page.goto(`${classroom.server.origin}/learn`);
  await page.getByRole('link', { name: LEARN.liveGossip }).click();
  // Only the simulated students add things, and they only do so in the live class.
  await sees(page, 'live-sentence', 7);
  const picture = page.getByRole('region', { name: LIVE.slide }).locator('svg').first();
  expect((await picture.boundingBox())!.height).toBeGreaterThan(200);
  await press(guideOf(page), LAB.next(labTitle('rumours')));
  await sees(page, 'guide-answers');
});
