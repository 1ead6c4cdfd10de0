import { readFile } from 'node:fs/promises';
import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { PLACEHOLDER } from '#src/room/hidden.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { Phone } from '../../support/phones/phone.ts';
import { DEFAULT_TASK } from '#src/lesson/lab-kit/class-play.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { button, press, wallOff } from '../../support/tabs/press.ts';
import { click } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { BOARD, HIDING, LAB, LIVE, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { sideOf, fieldKey } from '#src/lesson/lab-kit/class-play.ts';
import type { Side } from '#src/room/activity/class-round.ts';
import { classRoundOn, clickThrough, draws, misfitsOn, slideOn } from '../../support/tabs/class-labs.ts';
import { startRound } from '../../support/tabs/played-lab.ts';

const PATIENT = { timeout: 60_000 };
const PINK_TURN = 'The pink side’s turn';
const TASK = 'What do we cook? Add one thing.';

interface Pupil {
  readonly phone: Phone;
  readonly page: Page;
  readonly id: NodeId;
  readonly name: string;
}

describe('the board’s labs with five phones, by clicks and one key', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let projectorErrors: string[];
  const pupils: Pupil[] = [];
  let sides: { [Name in Side]: Pupil[] };
  const step = orderedSteps();

  /** @param automergeMayCome its download of Automerge waits for this */
  async function arrive(automergeMayCome?: Promise<void>): Promise<void> {
    const phone = await Phone.in(classroom.browser);
    // A page waits 45 seconds for a script, in several attempts, of which only the last can still be continued.
    if (automergeMayCome)
      await phone.page.route('**/automerge-engine-*.js', (route) =>
        automergeMayCome.then(() => route.continue()).catch(() => {}),
      );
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
    for (const _pupil of [1, 2, 3, 4]) await arrive();
  });
  afterAll(() => classroom?.close());

  const input = ({ page }: Pupil) => page.getByRole('textbox', { name: TASK });
  const says = (text: string | RegExp) => words(slideOn(projector), text).first().waitFor();
  const reads = ({ page }: Pupil, text: string | RegExp) => words(page, text).first().waitFor();
  const listOn = async ({ phone }: Pupil, engine: 'lww' | 'crdt' | 'yjs' | 'automerge', name: string) =>
    phone.student.run(async ({ board }, [of, key]) => (await board.state(of))[key], [
      engine,
      fieldKey(await classRoundOn(teacher), name),
    ] as const);

  async function goOnTo(title: string): Promise<void> {
    await projector.keyboard.press('End');
    await clickThrough(teacher, title, LAB.showAnswers, LAB.play);
  }

  /** Also waits until these classmates have it, so that no two writes collide. */
  async function add(pupil: Pupil, thing: string, readers: readonly Pupil[]): Promise<void> {
    await input(pupil).fill(thing);
    await press(pupil.page, BOARD.add);
    for (const reader of readers) await reads(reader, thing);
    await says(thing);
  }

  step('the teacher words the task, and the class predicts', async () => {
    await teacher.callConsole('plan', [{ title: 'One list', steps: [{ watch: 'board' }, { watch: 'merge' }] }]);
    await click(teacher, 'Board');
    for (const { page } of pupils) await press(page, BOARD.everythingStays);
    await press(projector, BOARD.changeTask);
    await projector.getByRole('textbox', { name: BOARD.task }).fill(TASK);
    await press(projector, BOARD.setTask);
    await sees(projector, 'answered', 4, 4);
    await clickThrough(teacher, LAB.showAnswers, 'How to play', LAB.play);
    await says(TASK);
    await says('0 of 4');
  });

  step('a word that is being composed stays as it is, and in its place, while the others add theirs', async () => {
    const [typist, ...others] = pupils as [Pupil, ...Pupil[]];
    await input(typist).tap();
    const before = await input(typist).boundingBox();
    await typist.phone.compose('ri');
    for (const [nth, other] of others.entries()) await add(other, ['pasta', 'onions', 'peas'][nth]!, pupils);
    await typist.phone.compose('ce');
    expect(await input(typist).boundingBox()).toEqual(before);
    await typist.page.getByRole('button', { name: BOARD.add, exact: true }).tap();
    await says('4 of 4');
    await expect
      .poll(() => listOn(others[0]!, 'crdt', 'together'), PATIENT)
      .toEqual(['pasta', 'onions', 'peas', 'rice']);
    expect(await input(typist).inputValue()).toBe('');
  });

  step('a student unplugs, writes and comes back, and all see what became of it', async () => {
    const [away, ...others] = pupils as [Pupil, Pupil, ...Pupil[]];
    await press(away.page, STUDENT.unplug);
    await away.phone.student.hasOpenLinks(0);
    await add(away, 'lentils', []);
    await draws(projector, 'while unplugged: ‘lentils’');
    await add(others[0], 'garlic', others);
    await press(away.page, STUDENT.plugIn);
    await draws(projector, 'one value: ‘lentils’ (gone)');
    await sees(away.page, 'own-step', 'lentils');
    for (const other of others) await reads(other, 'lentils');
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('SIDES-1 the key splits the class, and a latecomer gets a side without bridging the wall', async () => {
    await clickThrough(teacher, BOARD.split);
    let letAutomergeCome!: () => void;
    await arrive(new Promise((resolve) => (letAutomergeCome = resolve)));
    const latecomer = pupils[4]!;
    await sees(latecomer.page, 'own-side-blue');
    const round = await classRoundOn(teacher);
    const ofSide = (side: Side) => pupils.filter(({ id }) => sideOf(round, id) === side);
    sides = { blue: ofSide('blue'), pink: ofSide('pink') };
    await add(sides.blue[0]!, 'salt', sides.blue);
    await reads(latecomer, 'salt');
    await input(latecomer).fill('basil');
    await press(latecomer.page, BOARD.add);
    await sees(latecomer.page, 'own-pending');
    letAutomergeCome();
    for (const reader of sides.blue) await reads(reader, 'basil');
    await says('basil');
    expect(await button(sides.pink[0]!.page, BOARD.add).isDisabled()).toBe(true);
    await clickThrough(teacher, PINK_TURN);
    for (const [nth, pupil] of sides.pink.entries()) await add(pupil, ['chilli', 'ginger'][nth]!, sides.pink);
    for (const { page } of sides.pink) expect(await words(page, /salt|basil/).count()).toBe(0);
    await projector.reload();
    await draws(projector, /‘salt’, ‘basil’.*A wall.*‘chilli’, ‘ginger’/);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('healed, last write wins has thrown the blue list away, as the nodes’ own engines have', async () => {
    await clickThrough(teacher, BOARD.heal);
    await draws(projector, /replaced: ‘salt’ \(gone\), ‘basil’ \(gone\).*kept: ‘chilli’, ‘ginger’\./);
    await reads(sides.blue[0]!, 'Your ‘salt’ is gone');
    await reads(sides.pink[0]!, 'Your ‘chilli’ is still there');
    for (const pupil of pupils)
      await expect.poll(() => listOn(pupil, 'lww', 'apart'), PATIENT).toEqual(['chilli', 'ginger']);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('the three libraries have kept everything, and the prediction gets its verdict', async () => {
    await clickThrough(teacher, 'Go on');
    await draws(projector, /4 of 4 things.*Yjs, Automerge and Loro/);
    for (const engine of ['yjs', 'automerge'] as const)
      await expect.poll(() => listOn(pupils[4]!, engine, 'apart'), PATIENT).toHaveLength(4);
    await projector.keyboard.press('End');
    await says('4 said ‘All of them’');
    await sees(pupils[0]!.page, 'own-answer', BOARD.everythingStays, 'The later list');
  });

  step('the sides disagree, and each library decides', async () => {
    await goOnTo('The sides disagree');
    await add(pupils[0]!, 'tofu', pupils);
    // Only a thing that a second node has shown to the projector is picked.
    await add(pupils[1]!, 'miso', pupils);
    await clickThrough(teacher, BOARD.split);
    await press(sides.blue[0]!.page, BOARD.remove('tofu'));
    await says(`${sides.blue[0]!.name} removed it`);
    await press(sides.pink[0]!.page, BOARD.addAgain('tofu'));
    for (const { page, name } of [sides.pink[1]!, sides.blue[1]!]) {
      await press(page, BOARD.becomeCaptain);
      await says(`Captain ${name}`);
    }
    expect(await misfitsOn(projector)).toEqual([]);
    await clickThrough(teacher, BOARD.heal);
    await says('That’s a conflict.');
    await teacher.callConsole('next', []);
    await says('Automerge kept both. Yjs and Loro kept only one.');
    await reads(sides.blue[0]!, 'You removed ‘tofu’');
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('with its clocks ahead, the side that wrote first wins', async () => {
    await goOnTo('A wrong clock');
    await sees(sides.blue[0]!.page, 'own-step', 10);
    await add(sides.blue[0]!, 'thyme', sides.blue);
    const writtenAt = await projector.evaluate(() => Date.now());
    await clickThrough(teacher, PINK_TURN);
    await sides.pink[0]!.phone.student.until('a clearly later time', (_, time) => Date.now() > time, writtenAt + 2_000);
    await add(sides.pink[0]!, 'leeks', sides.pink);
    await clickThrough(teacher, BOARD.heal);
    await says('Blue saved first, and its list still replaced the pink one.');
    await reads(sides.pink[0]!, /‘leeks’ is gone: .* seconds before you/);
  });

  step('a click on a thing names its author, and hides it on the phones and in the saved lesson, too', async () => {
    const [author] = sides.pink as [Pupil];
    // The teacher's tools come back as the pointer moves, and the slide makes room for them.
    await projector.mouse.move(300, 300, { steps: 5 });
    await words(slideOn(projector), 'leeks').click();
    const byline = projector.getByRole('dialog', { name: HIDING.menu }).getByRole('status');
    await byline.filter({ hasText: author.name }).filter({ hasText: 'leeks' }).waitFor();
    await press(projector, HIDING.hideWords);
    await reads(author, `Your ‘${PLACEHOLDER}’ is gone`);
    await expect.poll(() => projector.content(), PATIENT).not.toContain('leeks');
    await projector.keyboard.press('End');
    for (const pupil of pupils) {
      await reads(pupil, 'clock skew');
      expect(await pupil.page.content()).not.toContain('leeks');
    }
    const download = projector.waitForEvent('download');
    await press(projector, TEACHER.saveLesson);
    const saved = await readFile(await (await download).path(), 'utf8');
    for (const text of [TASK, 'basil', 'tofu', 'thyme']) expect(saved).toContain(text);
    expect(saved).not.toContain('leeks');
  });

  step('the plan goes on after the third lab', async () => {
    await press(projector, LAB.anyNext);
    await button(pupils[0]!.page, LIVE.anyThing).first().waitFor();
  });

  step('the teacher chooses the sides, and a replay shows the round', async () => {
    await teacher.callConsole('open', ['one-list-two-sides']);
    await startRound(teacher);
    await press(projector, BOARD.chooseSides);
    await wallOff(projector, [pupils[0]!.name]);
    await draws(projector, 'Added on the blue side');
    const round = await classRoundOn(teacher);
    expect(Object.values(round.sides)).toContainEqual([pupils[0]!.id]);
    const { page } = pupils.find(({ id }) => sideOf(round, id) === 'blue')!;
    await sees(page, 'own-side-blue');
    await page.getByRole('textbox', { name: DEFAULT_TASK }).fill('tent');
    await press(page, BOARD.add);
    await says('tent');
    await draws(await classroom.replay(projector), 'blue side: ‘tent’');
    expect([...projectorErrors, ...pupils.flatMap(({ phone }) => phone.errors)]).toEqual([]);
  });
});
