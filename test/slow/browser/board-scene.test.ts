import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { DEFAULT_KEYS } from '#client/session/student/board/default-board-fields.ts';
import { isSceneKey, listKey } from '#src/lesson/board-scene/edits.ts';
import { ownResultPartsOf } from '#src/lesson/board-scene/own-result.ts';
import { CLOCK_AHEAD_MS, DEFAULT_TASK, sideOf, stepOf } from '#src/lesson/board-scene/steps.ts';
import { ENGINE_NAMES, type Naming, quoted, CONFLICT_RULES } from '#src/lesson/board-scene/words.ts';
import {
  explainCrdt,
  explainDispute,
  guessesText,
  explainLastWriteWins,
  explainOwnThing,
} from '#src/lesson/board-scene/words.ts';
import { type ListOutcome, SCENE_CRDTS, type Side } from '#src/room/board-scene.ts';
import { PLACEHOLDER } from '#src/room/hidden.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { Phone } from '../../support/phones/phone.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { boardOn, captainsOn, clickTo, misfitsOn, sceneOf } from '../../support/tabs/board-scene.ts';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { press, pressTwice } from '../../support/tabs/press.ts';
import { lookBack } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { BOARD, HIDING, startingWith, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';

const PATIENT = { timeout: 60_000 };
const TASK = 'What do we cook? Add one thing.';

interface Pupil {
  readonly phone: Phone;
  readonly page: Page;
  readonly id: NodeId;
  readonly name: string;
}

describe('the board’s scene with four phones, by clicks and one key', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let projectorErrors: string[];
  const pupils: Pupil[] = [];
  let sides: { [Name in Side]: Pupil[] };
  const step = orderedSteps();

  async function arrive(): Promise<void> {
    const phone = await Phone.in(classroom.browser);
    await phone.scan(classroom.joinUrl);
    await phone.student.until('a seat', (net) => net.self().room);
    const { id, name } = await phone.student.call('self');
    pupils.push({ phone, page: phone.page, id: id!, name });
    await teacher.watches(pupils.length);
  }

  beforeAll(async () => {
    classroom = await Classroom.open({ isInsecure: true });
    teacher = await Teacher.in(classroom.browser, classroom.server.teachUrl, {
      viewport: { width: 1280, height: 720 },
    });
    projector = teacher.page;
    ({ errors: projectorErrors } = new Student(projector));
    for (const _pupil of [1, 2, 3]) await arrive();
  });
  afterAll(() => classroom?.close());

  const input = ({ page }: Pupil) => page.getByRole('textbox', { name: TASK });
  const shows = (id: string, ...values: readonly (string | number)[]) => sees(boardOn(projector), id, ...values);
  const says = (text: string) => words(boardOn(projector), text).first().waitFor();
  const reads = ({ page }: Pupil, text: string) => words(page, text).first().waitFor();
  const blueList = () => boardOn(projector).getByRole('group', { name: BOARD.blueSide });
  const struckOut = () => boardOn(projector).locator('del').allTextContents();

  const naming: Naming = { nameOf: (id) => pupils.find((pupil) => pupil.id === id)!.name, textOf: ({ text }) => text };
  const listOutcome = (act: 'split' | 'clock') =>
    until(async () => (await sceneOf(teacher)).outcomes[act], { what: `the outcome of ‘${act}’` });
  const fatesIn = ({ things }: ListOutcome) => things.map(({ text, by, place, fate }) => [text, by, place, fate]);
  const ownResult = async ({ id }: Pupil) => ownResultPartsOf(await sceneOf(teacher), id, [], naming);

  /** Also waits until these classmates have it, so that no two writes collide. */
  async function add(pupil: Pupil, thing: string, readers: readonly Pupil[]): Promise<void> {
    await input(pupil).fill(thing);
    await press(pupil.page, BOARD.add);
    for (const reader of readers) await reads(reader, thing);
    await says(thing);
  }

  step('it opens with a task, which the teacher can word', async () => {
    await press(projector, BOARD.open);
    await says(DEFAULT_TASK);
    await press(projector, BOARD.changeTask);
    await projector.getByRole('textbox', { name: BOARD.task }).fill(TASK);
    await press(projector, BOARD.setTask);
    await says(TASK);
    await shows('writers', 0, 3);
  });

  step('a word that is being composed stays as it is, and in its place, while the others add theirs', async () => {
    const [typist, ...others] = pupils as [Pupil, ...Pupil[]];
    await input(typist).tap();
    const before = await input(typist).boundingBox();
    await typist.phone.compose('ri');
    for (const [nth, other] of others.entries()) await add(other, ['pasta', 'onions'][nth]!, pupils);
    await typist.phone.compose('ce');
    expect(await input(typist).boundingBox()).toEqual(before);
    await typist.page.getByRole('button', { name: BOARD.add, exact: true }).tap();
    await shows('writers', 3, 3);
    const list = () =>
      others[0]!.phone.student.run(async ({ board }, key) => (await board.state('crdt'))[key], listKey('together'));
    await expect.poll(list, PATIENT).toEqual(['pasta', 'onions', 'rice']);
    expect(await input(typist).inputValue()).toBe('');
    expect(await words(boardOn(projector), ENGINE_NAMES.lww).count()).toBe(0);
  });

  step('a student unplugs, writes and comes back, and has a row', async () => {
    const [away, ...others] = pupils as [Pupil, Pupil, Pupil];
    await press(away.page, STUDENT.unplug);
    await away.phone.student.hasOpenLinks(0);
    await add(away, 'lentils', []);
    const row = boardOn(projector).getByRole('row', { name: away.name });
    await sees(row, 'fate-unmerged');
    await add(others[0], 'garlic', others);
    await press(away.page, STUDENT.plugIn);
    await sees(row, 'fate-lww-lost-crdt-kept');
    await sees(away.page, 'own-thing-lost', 'lentils');
    for (const other of others) await reads(other, 'lentils');
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step(
    'SCENE-1 the key splits the class, and a latecomer joins the smaller side without bridging the wall',
    async () => {
      await clickTo(teacher, 'split');
      const ofSide = async (side: Side) => {
        const scene = await sceneOf(teacher);
        return pupils.filter(({ id }) => sideOf(scene, id) === side);
      };
      const blue = await ofSide('blue');
      for (const { page } of pupils) await sees(page, 'own-list-apart');
      await add(blue[0]!, 'salt', blue);
      await arrive();
      await until(async () => (await ofSide('pink')).length === 2, { what: 'a side for the latecomer' });
      sides = { blue, pink: await ofSide('pink') };
      const nameplate = pupils[3]!.page.locator('p', { hasText: pupils[3]!.name });
      await sees(nameplate, 'own-side-pink');
      await add(blue[1]!, 'basil', blue);
      for (const [nth, pupil] of sides.pink.entries()) await add(pupil, ['chilli', 'ginger'][nth]!, sides.pink);
      for (const { page } of sides.pink) expect(await words(page, /salt|basil/).count()).toBe(0);
      expect(await misfitsOn(projector)).toEqual([]);
    },
  );

  step('the class predicts, and a reloaded projector goes on where it was', async () => {
    await clickTo(teacher, 'predict');
    for (const { page } of pupils) await press(page, BOARD.everythingStays);
    await shows('score', 4, 4);
    await projector.reload();
    await shows('score', 4, 4);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('healed, last write wins has thrown the blue list away, as the nodes’ own engines have', async () => {
    await clickTo(teacher, 'last write wins');
    const outcome = await listOutcome('split');
    expect(fatesIn(outcome)).toEqual([
      ['salt', sides.blue[0]!.id, 'blue', 'lost'],
      ['basil', sides.blue[1]!.id, 'blue', 'lost'],
      ['chilli', sides.pink[0]!.id, 'pink', 'kept'],
      ['ginger', sides.pink[1]!.id, 'pink', 'kept'],
    ]);
    await says(explainLastWriteWins(outcome, naming).headline);
    expect(await struckOut()).toEqual(['salt', 'basil']);
    await says(guessesText('split', [4, 0, 0, 0])!);
    const [ofSalt, , ofChilli] = outcome.things.map((thing) => explainOwnThing(thing, outcome, naming));
    await reads(sides.blue[0]!, ofSalt!.headline);
    await reads(sides.blue[0]!, ofSalt!.why);
    await reads(sides.pink[0]!, ofChilli!.headline);
    for (const { phone } of pupils) {
      const list = () => phone.student.run(async ({ board }, key) => (await board.state('lww'))[key], listKey('split'));
      await expect.poll(list, PATIENT).toEqual(['chilli', 'ginger']);
    }
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('a CRDT has kept everything, and so have the three libraries', async () => {
    await clickTo(teacher, 'crdt');
    const outcome = await listOutcome('split');
    expect(outcome.crdts).toEqual(SCENE_CRDTS.map((engine) => ({ engine, kept: 4 })));
    await says(explainCrdt(outcome).headline);
    await shows('score', ENGINE_NAMES.yjs, ENGINE_NAMES.automerge, ENGINE_NAMES.loro, 4, 4);
    const [, inCrdt] = await ownResult(sides.blue[0]!);
    await reads(sides.blue[0]!, inCrdt!.headline);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step(
    'SCENE-2 ‘Back’ shows the split as it was, and leaves the class whole and its phones at the result',
    async () => {
      await lookBack(teacher, ['last write wins', 'predict', 'split'].length);
      await sees(projector, 'looking-back');
      await shows('lists-apart');
      await words(blueList(), 'basil').waitFor();
      expect(stepOf(await sceneOf(teacher)).name).toBe('crdt');
      const [, inCrdt] = await ownResult(sides.blue[0]!);
      await reads(sides.blue[0]!, inCrdt!.headline);
      await pupils[0]!.phone.student.hasOpenLinks(3);
      await lookBack(teacher, 0);
      await says(explainCrdt(await listOutcome('split')).headline);
    },
  );

  step('the sides disagree, and each library decides', async () => {
    await clickTo(teacher, 'disagree');
    await press(sides.blue[0]!.page, BOARD.remove('pasta'));
    await sees(blueList(), 'writers', sides.blue[0]!.name);
    expect(await struckOut()).toEqual(['pasta']);
    await press(sides.pink[0]!.page, BOARD.addAgain('pasta'));
    const captains = [sides.pink[1]!, sides.blue[1]!];
    for (const { page, name } of captains) {
      await press(page, BOARD.becomeCaptain);
      await captainsOn(projector).filter({ hasText: name }).waitFor();
    }
    expect(await misfitsOn(projector)).toEqual([]);
    await clickTo(teacher, 'predict again');
    await press(pupils[0]!.page, BOARD.addingWins);
    await shows('score', 1, 4);
    await clickTo(teacher, 'decided');
    const dispute = await until(async () => (await sceneOf(teacher)).outcomes.dispute, { what: 'the decisions' });
    const dropping = dispute.decisions.filter((decision) => decision.captains.length < captains.length);
    expect(dropping).toMatchObject([{ engine: 'lww', hasThing: true }, { engine: 'yjs' }, { engine: 'loro' }]);
    await says(explainDispute(dispute, quoted((await sceneOf(teacher)).disputed!, naming)).headline);
    const row = (engine: string) => boardOn(projector).getByRole('row', { name: startingWith(engine) });
    const [thingCell, captainCell] = await row(ENGINE_NAMES.lww).getByRole('cell').all();
    expect(await thingCell!.locator('.alarm').count()).toBe(0);
    expect(await captainCell!.innerText()).toContain(
      `${captains[1]!.name} ${captains[0]!.name} ${CONFLICT_RULES.lww.captain}`,
    );
    for (const { name } of captains) expect(await row(ENGINE_NAMES.automerge).innerText()).toContain(name);
    expect(dispute.removers).toEqual([sides.blue[0]!.id]);
    const [ofRemoval] = await ownResult(sides.blue[0]!);
    await reads(sides.blue[0]!, ofRemoval!.headline);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('with its clocks ahead, the side that wrote first wins', async () => {
    await clickTo(teacher, 'blue first');
    await sees(sides.pink[0]!.page, 'own-list-before-turn');
    await sees(sides.blue[0]!.page, 'own-list-clock-ahead', CLOCK_AHEAD_MS / 60_000);
    await add(sides.blue[0]!, 'thyme', sides.blue);
    const writtenAt = await projector.evaluate(() => Date.now());
    await clickTo(teacher, 'pink last');
    await sides.pink[0]!.phone.student.until('a clearly later time', (_, time) => Date.now() > time, writtenAt + 2_000);
    await add(sides.pink[0]!, 'leeks', sides.pink);
    await clickTo(teacher, 'clock wins');
    const outcome = await listOutcome('clock');
    expect(fatesIn(outcome)).toEqual([
      ['leeks', sides.pink[0]!.id, 'pink', 'lost'],
      ['thyme', sides.blue[0]!.id, 'blue', 'kept'],
    ]);
    const [leeks, thyme] = outcome.things;
    // Only a difference of more than a second in true time is put down to the clock.
    expect(leeks!.at - thyme!.at).toBeGreaterThan(1_000);
    await says(explainLastWriteWins(outcome, naming).headline);
    await reads(sides.pink[0]!, explainOwnThing(leeks!, outcome, naming).why);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('a click on a thing names its author, and hides it on the phones and in the saved lesson, too', async () => {
    const [author] = sides.pink as [Pupil];
    const outcome = await listOutcome('clock');
    await words(boardOn(projector), 'leeks').click();
    const byline = projector.getByRole('dialog', { name: HIDING.menu }).getByRole('status');
    await byline.filter({ hasText: author.name }).filter({ hasText: 'leeks' }).waitFor();
    await press(projector, HIDING.hideWords);
    await reads(
      author,
      explainOwnThing(outcome.things[0]!, outcome, { ...naming, textOf: () => PLACEHOLDER }).headline,
    );
    await says(explainLastWriteWins(outcome, naming).headline);
    for (const page of [projector, ...pupils.map((pupil) => pupil.page)])
      await expect.poll(() => page.content(), PATIENT).not.toContain('leeks');

    await press(projector, TEACHER.picture);
    const download = projector.waitForEvent('download');
    await press(projector, TEACHER.saveLesson);
    const saved = await readFile(await (await download).path(), 'utf8');
    const { headline } = explainCrdt(await listOutcome('split'));
    for (const text of [TASK, 'basil', headline, 'thyme']) expect(saved).toContain(text);
    expect(saved).not.toContain('leeks');
    await press(projector, TEACHER.board);
  });

  step('the free board is one click away, and has none of the scene’s fields', async () => {
    await press(projector, BOARD.free);
    await shows('board-empty');
    await pupils[0]!.page.getByRole('textbox', { name: DEFAULT_KEYS.text }).waitFor();
    // A field has its key as its title, and its comparison has it as its label.
    const labels = await pupils[0]!.page
      .locator('[title], [aria-label]')
      .evaluateAll((all) => all.map((each) => each.getAttribute('title') ?? each.getAttribute('aria-label')!));
    expect(labels.filter(isSceneKey)).toEqual([]);
    expect(await part(pupils[0]!.page, 'hidden-fields').count()).toBe(0);
  });

  step('on a new board, a wall that the teacher draws makes the sides', async () => {
    await press(projector, BOARD.task);
    await says(explainLastWriteWins(await listOutcome('clock'), naming).headline);
    await pressTwice(projector, BOARD.startAgain);
    await shows('writers', 0, 4);
    await press(projector, BOARD.drawWall);
    const node = projector.getByRole('group', { name: TEACHER.mesh }).getByLabel(TEACHER.node(pupils[0]!.name));
    await node.press('Space');
    await node.press('Enter');
    await shows('lists-apart');
    expect(stepOf(await sceneOf(teacher)).name).toBe('split');
    expect(Object.values((await sceneOf(teacher)).sides)).toContainEqual([pupils[0]!.id]);
    expect([...projectorErrors, ...pupils.flatMap(({ phone }) => phone.errors)]).toEqual([]);
  });
});
