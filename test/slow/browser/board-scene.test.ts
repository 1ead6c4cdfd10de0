import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { listKey } from '#src/board-scene/edits.ts';
import { sideOf } from '#src/board-scene/steps.ts';
import type { Side } from '#src/room/board-scene.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { Phone } from '../../support/phones/phone.ts';
import { story } from '../../support/story.ts';
import { boardOn, clickTo, misfitsOn, sceneOf } from '../../support/tabs/board-scene.ts';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { press } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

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
  const step = story();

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
  const shows = (text: string | RegExp) => boardOn(projector).getByText(text).first().waitFor();
  const reads = ({ page }: Pupil, text: string | RegExp) => page.getByText(text).first().waitFor();
  const struckOut = () => boardOn(projector).locator('del').allTextContents();

  /** Also waits until these classmates have it, so that no two writes collide. */
  async function add(pupil: Pupil, thing: string, readers: readonly Pupil[]): Promise<void> {
    await input(pupil).fill(thing);
    await press(pupil.page, 'Add');
    for (const reader of readers) await reads(reader, thing);
    await shows(thing);
  }

  step('it opens with a task, which the teacher can word', async () => {
    await press(projector, 'Open the board');
    await shows('What shall we take on the trip?');
    await press(projector, 'Change the task');
    await projector.getByRole('textbox', { name: 'The task' }).fill(TASK);
    await press(projector, 'Set the task');
    await shows(TASK);
    await shows('0 of 3 have written');
  });

  step('a word that is being composed stays as it is, and in its place, while the others add theirs', async () => {
    const [typist, ...others] = pupils as [Pupil, ...Pupil[]];
    await input(typist).tap();
    const before = await input(typist).boundingBox();
    await typist.phone.compose('ri');
    for (const [nth, other] of others.entries()) await add(other, ['pasta', 'onions'][nth]!, pupils);
    await typist.phone.compose('ce');
    expect(await input(typist).boundingBox()).toEqual(before);
    await typist.page.getByRole('button', { name: 'Add', exact: true }).tap();
    await shows('3 of 3 have written');
    const list = () =>
      others[0]!.phone.student.run(async ({ board }, key) => (await board.state('crdt'))[key], listKey('together'));
    await expect.poll(list, PATIENT).toEqual(['pasta', 'onions', 'rice']);
    expect(await input(typist).inputValue()).toBe('');
    expect(await boardOn(projector).innerText()).not.toMatch(/last write wins/i);
  });

  step('SCENE-9 a student unplugs, writes and comes back, and has a row', async () => {
    const [away, ...others] = pupils as [Pupil, Pupil, Pupil];
    await press(away.page, 'Unplug me');
    await away.phone.student.hasOpenLinks(0);
    await add(away, 'lentils', []);
    const row = boardOn(projector).getByRole('row', { name: away.name });
    await row.getByText('Still unplugged.').waitFor();
    await add(others[0], 'garlic', others);
    await press(away.page, 'Plug me in');
    await row.getByText('Last write wins lost it. The CRDT kept it.').waitFor();
    await reads(away, /You wrote ‘lentils’ while unplugged.\s+Last write wins lost it/);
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
      for (const pupil of pupils) await reads(pupil, /You only reach the \w+ side/);
      await add(blue[0]!, 'salt', blue);
      await arrive();
      await until(async () => (await ofSide('pink')).length === 2, { what: 'a side for the latecomer' });
      sides = { blue, pink: await ofSide('pink') };
      await reads(pupils[3]!, `${pupils[3]!.name} · pink side`);
      await add(blue[1]!, 'basil', blue);
      for (const [nth, pupil] of sides.pink.entries()) await add(pupil, ['chilli', 'ginger'][nth]!, sides.pink);
      for (const { page } of sides.pink) expect(await page.getByText(/salt|basil/).count()).toBe(0);
      expect(await misfitsOn(projector)).toEqual([]);
    },
  );

  step('the class predicts, and a reloaded projector goes on where it was', async () => {
    await clickTo(teacher, 'predict');
    for (const { page } of pupils) await press(page, 'Everything from both sides');
    await shows('4 of 4 have answered.');
    await projector.reload();
    await shows('4 of 4 have answered.');
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('healed, last write wins has thrown the blue list away, as the nodes’ own engines have', async () => {
    await clickTo(teacher, 'last write wins');
    await shows('Last write wins kept one list. The blue side’s 2 things are gone.');
    expect(await struckOut()).toEqual(['salt', 'basil']);
    await shows('4 of 4 had expected: ‘Everything from both sides’.');
    await reads(sides.blue[0]!, 'Your ‘salt’ is gone.');
    await reads(sides.blue[0]!, new RegExp(`${sides.pink[1]!.name} saved the pink list \\d+ seconds? later`));
    await reads(sides.pink[0]!, 'Your ‘chilli’ is still there.');
    for (const { phone } of pupils) {
      const list = () => phone.student.run(async ({ board }, key) => (await board.state('lww'))[key], listKey('split'));
      await expect.poll(list, PATIENT).toEqual(['chilli', 'ginger']);
    }
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('a CRDT has kept everything, and so have the three libraries', async () => {
    await clickTo(teacher, 'crdt');
    await shows('A CRDT kept all 4 things.');
    await shows('Our CRDT and the libraries Yjs, Automerge and Loro kept 4 of 4');
    await reads(sides.blue[0]!, 'The CRDT kept it.');
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('SCENE-2 ‘Back’ shows the split as it was, and leaves the class whole', async () => {
    for (const name of ['last write wins', 'predict', 'split'] as const) await clickTo(teacher, name, 'PageUp');
    await boardOn(projector).getByRole('group', { name: 'Blue side' }).getByText('basil').waitFor();
    await reads(pupils[0]!, 'This step is over.');
    await pupils[0]!.phone.student.hasOpenLinks(3);
    for (const name of ['predict', 'last write wins', 'crdt'] as const) await clickTo(teacher, name);
  });

  step('the sides disagree, and each library decides', async () => {
    await clickTo(teacher, 'disagree');
    await press(sides.blue[0]!.page, 'Remove ‘pasta’');
    await shows(`${sides.blue[0]!.name} removed it`);
    await press(sides.pink[0]!.page, 'Add ‘pasta’ again');
    const captains = [sides.pink[1]!, sides.blue[1]!];
    for (const { page, name } of captains) {
      await press(page, 'Make me captain');
      await shows(`Captain: ${name}`);
    }
    expect(await misfitsOn(projector)).toEqual([]);
    await clickTo(teacher, 'predict again');
    await press(pupils[0]!.page, 'Adding wins');
    await shows('1 of 4 have answered.');
    await clickTo(teacher, 'decided');
    await shows(/Yjs and Loro threw a captain away/);
    const row = (engine: string) =>
      boardOn(projector)
        .getByRole('row', { name: new RegExp(`^${engine}`) })
        .innerText();
    expect(await row('Last write wins')).toMatch(
      new RegExp(`stays[^]*\\t${captains[1]!.name} ${captains[0]!.name} the later`),
    );
    for (const { name } of captains) expect(await row('Automerge')).toContain(name);
    await reads(sides.blue[0]!, 'You removed ‘pasta’.');
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('with its clocks ahead, the side that wrote first wins', async () => {
    await clickTo(teacher, 'blue first');
    await reads(sides.pink[0]!, 'Wait: the blue side writes first.');
    await reads(sides.blue[0]!, 'Your clock is 10 minutes ahead.');
    await add(sides.blue[0]!, 'thyme', sides.blue);
    const writtenAt = await projector.evaluate(() => Date.now());
    await clickTo(teacher, 'pink last');
    await sides.pink[0]!.phone.student.until('a clearly later time', (_, time) => Date.now() > time, writtenAt + 2_000);
    await add(sides.pink[0]!, 'leeks', sides.pink);
    await clickTo(teacher, 'clock wins');
    await shows('The blue side wrote first, and still won. The pink side’s 1 thing is gone.');
    await reads(sides.pink[0]!, /before you wrote, but with a clock that showed a later time/);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('a click on a thing names its author, and hides it on the phones and in the saved lesson, too', async () => {
    const [author] = sides.pink as [Pupil];
    await boardOn(projector).getByText('leeks').click();
    await projector.getByText(`${author.name} wrote this.`).waitFor();
    await press(projector, 'Hide these words');
    await reads(author, 'Your ‘(hidden)’ is gone.');
    await shows('The pink side’s 1 thing is gone.');
    for (const page of [projector, ...pupils.map((pupil) => pupil.page)])
      await expect.poll(() => page.content(), PATIENT).not.toContain('leeks');

    await press(projector, 'Picture');
    const download = projector.waitForEvent('download');
    await press(projector, 'Save the lesson');
    const saved = await readFile(await (await download).path(), 'utf8');
    for (const text of [TASK, 'basil', 'A CRDT kept all 4 things.', 'thyme']) expect(saved).toContain(text);
    expect(saved).not.toContain('leeks');
    await press(projector, 'Board');
  });

  step('the free board is one click away, and has none of the scene’s fields', async () => {
    await press(projector, 'Free board');
    await shows('The board is empty.');
    await pupils[0]!.page.getByRole('textbox', { name: 'note' }).waitFor();
    expect(await pupils[0]!.page.getByText(/scene|more fields?/).count()).toBe(0);
  });

  step('on a new board, a wall that the teacher draws makes the sides', async () => {
    await press(projector, 'The task');
    await shows('The blue side wrote first');
    await press(projector, 'Start again');
    await press(projector, 'Wipe it');
    await shows('0 of 4 have written');
    await press(projector, 'Draw a wall');
    const node = projector
      .getByRole('group', { name: 'The mesh as the nodes report it' })
      .getByLabel(`${pupils[0]!.name}:`);
    await node.press('Space');
    await node.press('Enter');
    await shows('You are split.');
    expect(Object.values((await sceneOf(teacher)).sides)).toContainEqual([pupils[0]!.id]);
    expect([...projectorErrors, ...pupils.flatMap(({ phone }) => phone.errors)]).toEqual([]);
  });
});
