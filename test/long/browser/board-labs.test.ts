import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { term } from '#src/course/glossary.ts';
import { PLACEHOLDER } from '#src/room/hidden.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { Phone } from '../../support/phones/phone.ts';
import { DEFAULT_TASK } from '#src/lesson/lab-kit/class-play.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom, Student } from '../../support/tabs/classroom.ts';
import { button, download, press, wallOff } from '../../support/tabs/press.ts';
import { click } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { BOARD, HIDING, LAB, LIVE, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { sideOf, fieldKey } from '#src/lesson/lab-kit/class-play.ts';
import type { Side } from '#src/room/activity/class-round.ts';
import { classRoundOn, clickThrough, draws, misfitsOn, slideOn } from '../../support/tabs/class-labs.ts';
import { startRound } from '../../support/tabs/played-lab.ts';

const PATIENT = { timeout: 60_000 };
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

  async function sortBySide(): Promise<void> {
    const round = await classRoundOn(teacher);
    const ofSide = (side: Side) => pupils.filter(({ id }) => sideOf(round, id) === side);
    sides = { blue: ofSide('blue'), pink: ofSide('pink') };
  }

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
    await clickThrough(teacher, LAB.showAnswers, LAB.play);
    await says('0 of 2');
    // The server lets students pull plugs in a class lab, so the teacher needs the switch.
    await projector
      .getByRole('switch', { name: TEACHER.mayUnplug, includeHidden: true })
      .waitFor({ state: 'attached' });
  });

  step('a latecomer gets a side without bridging the wall, and their thing waits for Automerge', async () => {
    let letAutomergeCome!: () => void;
    await arrive(new Promise((resolve) => (letAutomergeCome = resolve)));
    const latecomer = pupils[4]!;
    await sees(latecomer.page, 'own-side-blue');
    await sortBySide();
    await add(sides.blue[0]!, 'salt', sides.blue);
    await input(latecomer).fill('basil');
    await press(latecomer.page, BOARD.add);
    await sees(latecomer.page, 'own-pending');
    letAutomergeCome();
    for (const reader of sides.blue) await reads(reader, 'basil');
    await says('basil');
    expect(await button(sides.pink[0]!.page, BOARD.add).isDisabled()).toBe(true);
  });

  step('a student unplugs, writes and comes back, and their phone tells no loss', async () => {
    const [other, away] = sides.blue as [Pupil, Pupil];
    await press(away.page, STUDENT.unplug);
    await away.phone.student.hasOpenLinks(0);
    await add(away, 'lentils', []);
    await draws(projector, 'while unplugged: ‘lentils’');
    await add(other, 'garlic', [other]);
    await press(away.page, STUDENT.plugIn);
    await reads(other, 'lentils');
    await expect.poll(() => listOn(away, 'lww', 'apart'), PATIENT).toEqual(['salt', 'basil', 'garlic']);
    expect(await away.page.content()).not.toMatch(/\(gone\)|lost your/);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('a word that is being composed stays as it is, and in its place, while another adds theirs', async () => {
    await clickThrough(teacher, BOARD.pinkTurn);
    const [other, typist] = sides.pink as [Pupil, Pupil];
    await input(typist).tap();
    const before = await input(typist).boundingBox();
    await typist.phone.compose('ri');
    await add(other, 'chilli', sides.pink);
    await typist.phone.compose('ce');
    expect(await input(typist).boundingBox()).toEqual(before);
    await typist.page.getByRole('button', { name: BOARD.add, exact: true }).tap();
    await expect.poll(() => listOn(other, 'crdt', 'apart'), PATIENT).toEqual(['chilli', 'rice']);
    expect(await input(typist).inputValue()).toBe('');
    for (const { page } of sides.pink) expect(await words(page, /salt|basil/).count()).toBe(0);
    await projector.reload();
    await draws(projector, /‘salt’, ‘basil’.*A wall.*‘chilli’, ‘rice’/);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('healed, the first slide has what the phones’ own three replicas have', async () => {
    await clickThrough(teacher, BOARD.heal);
    await draws(
      projector,
      /Last write wins: ‘salt’ \(gone\), ‘chilli’, ‘basil’ \(gone\), ‘rice’,.*Yjs.*6 of 6.*Automerge.*6 of 6/,
    );
    await reads(sides.blue[0]!, 'lost your ‘salt’');
    await reads(sides.pink[0]!, 'kept your ‘chilli’');
    for (const pupil of pupils)
      await expect.poll(() => listOn(pupil, 'lww', 'apart'), PATIENT).toEqual(['chilli', 'rice']);
    for (const engine of ['yjs', 'automerge'] as const)
      await expect.poll(() => listOn(pupils[4]!, engine, 'apart'), PATIENT).toHaveLength(6);
    expect(await misfitsOn(projector)).toEqual([]);
  });

  step('the prediction gets its verdict, and a tap on a term shows its definition', async () => {
    await projector.keyboard.press('End');
    await says('(0 of 4 said so)');
    const { page } = pupils[0]!;
    await sees(page, 'own-answer', BOARD.everythingStays, 'The later list');
    await page.locator('h2 [aria-expanded]').first().tap();
    await sees(page, 'tapped-term', term('network partition').definition);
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
    await says('so the writes conflict.');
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
    await clickThrough(teacher, BOARD.pinkTurn);
    await sides.pink[0]!.phone.student.until('a clearly later time', (_, time) => Date.now() > time, writtenAt + 2_000);
    await add(sides.pink[0]!, 'leeks', sides.pink);
    await clickThrough(teacher, BOARD.heal);
    await draws(projector, /Last write wins: ‘leeks’ \(gone\), ‘thyme’\./);
    await reads(sides.pink[0]!, /lost your ‘leeks’: .* seconds before you/);
  });

  step('a click on a thing names its author, and hides it on the phones and in the saved lesson, too', async () => {
    const [author] = sides.pink as [Pupil];
    // The teacher's tools come back as the pointer moves, and the slide makes room for them.
    await projector.mouse.move(300, 300, { steps: 5 });
    await words(slideOn(projector), 'leeks').first().click();
    const byline = projector.getByRole('dialog', { name: HIDING.menu }).getByRole('status');
    await byline.filter({ hasText: author.name }).filter({ hasText: 'leeks' }).waitFor();
    await press(projector, HIDING.hideWords);
    await reads(author, `lost your ‘${PLACEHOLDER}’`);
    await expect.poll(() => projector.content(), PATIENT).not.toContain('leeks');
    await projector.keyboard.press('End');
    for (const pupil of pupils) {
      await reads(pupil, 'clock skew');
      expect(await pupil.page.content()).not.toContain('leeks');
    }
    const saved = await download(projector, TEACHER.saveLesson);
    for (const text of [TASK, 'basil', 'tofu', 'thyme', term('replica').definition]) expect(saved).toContain(text);
    expect(saved).not.toContain('leeks');
  });

  step('the plan goes on after the third lab', async () => {
    await press(projector, LAB.anyNext);
    await button(pupils[0]!.page, LIVE.ownThing).first().waitFor();
  });

  step('the teacher chooses the sides, and a replay shows a round', async () => {
    await teacher.callConsole('open', ['the-sides-disagree']);
    await startRound(teacher);
    await press(projector, BOARD.chooseSides);
    await wallOff(projector, [pupils[0]!.name]);
    await expect
      .poll(async () => Object.values((await classRoundOn(teacher)).sides), PATIENT)
      .toContainEqual([pupils[0]!.id]);

    await teacher.callConsole('open', ['one-list-two-sides']);
    await startRound(teacher);
    await draws(projector, 'Added on the blue side');
    const round = await classRoundOn(teacher);
    const { page } = pupils.find(({ id }) => sideOf(round, id) === 'blue')!;
    await sees(page, 'own-side-blue');
    await page.getByRole('textbox', { name: DEFAULT_TASK }).fill('tent');
    await press(page, BOARD.add);
    await says('tent');
    await draws(await classroom.replay(projector), 'blue side: ‘tent’');
    expect([...projectorErrors, ...pupils.flatMap(({ phone }) => phone.errors)]).toEqual([]);
  });
});
