import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { labTitle, lessonOf } from '../../support/tabs/played-lab.ts';
import { button, chooseLab, faces, press, pressTwice } from '../../support/tabs/press.ts';
import { click, nextButton, skipResult } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { LAB, TEACHER } from '../../support/tabs/controls.ts';
import { part, sees, words } from '../../support/tabs/parts.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';

const didItArrive = await courseLab('did-it-arrive');

const SMALL = { width: 1280, height: 720 };

/** The texts of the buttons and links that the class can see. */
const controlsOn = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('button, a, input, summary')]
      .filter((control) => control.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      .map((control) => control.textContent.trim()),
  );

describe('a lecturer teaches two labs with a clicker and a mouse', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let page: Page;
  const step = orderedSteps();

  const toolsGo = () =>
    until(
      async () => (await controlsOn(page)).length === 1,
      { what: 'only the button that moves on' },
      () => controlsOn(page),
    );
  const showsStep = (on: Page, index: number) =>
    part(on, 'result-step')
      .filter({ hasText: new RegExp(`^\\D*${index + 1}\\D`) })
      .waitFor({ state: 'attached' });
  const openLab = (name: string) => chooseLab(page, labTitle(name));

  async function play(): Promise<void> {
    await click(teacher, LAB.showAnswers);
    await click(teacher, LAB.play);
  }

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom, (tab) => tab.setViewportSize(SMALL));
    page = teacher.page;
    await teacher.classmates(7);
  });
  afterAll(() => classroom?.close());

  step('the tools go by themselves, the question has the whole width, and the pointer brings them', async () => {
    await openLab('did-it-arrive');
    await toolsGo();
    expect(await controlsOn(page)).toEqual([LAB.next(LAB.showAnswers)]);
    await sees(page, 'present', 7);
    expect((await page.locator('.slide').boundingBox())!.width).toBe(SMALL.width);

    let x = 300;
    const reach = async () => {
      await page.mouse.move((x = 700 - x), 300);
      return (await controlsOn(page)).includes(LAB.close);
    };
    await until(reach, { what: 'the tools' });
  });

  step('the keyboard reaches a tool that is away, and sees it', async () => {
    await page.keyboard.press('Escape');
    await toolsGo();
    expect(await page.locator('aside').ariaSnapshot()).toContain(`button "${LAB.close}"`);
    const focused = () => page.evaluate(() => document.activeElement!.textContent.trim());
    await until(async () => (await page.keyboard.press('Tab'), (await focused()) === LAB.close), {
      what: 'the focus',
    });
    expect(await controlsOn(page)).toContain(LAB.close);
  });

  step('one key skips to the end of a result', async () => {
    await play();
    await skipResult(teacher);
    await nextButton(page, labTitle('two-generals')).waitFor();
  });

  step('the second window keeps its tools, and it and a reloaded page are at the same step', async () => {
    const { count } = (await lessonOf(teacher))!.moment!;
    const [second] = await Promise.all([page.context().waitForEvent('page'), press(page, TEACHER.secondWindow)]);
    await showsStep(second, count - 1);
    expect(await controlsOn(second)).toContain(LAB.close);
    await second.keyboard.press('PageUp');
    await showsStep(page, count - 2);

    await second.reload();
    await showsStep(second, count - 2);
    await click(new Teacher(second), LAB.forward);
    await showsStep(page, count - 1);
    await second.close();
  });

  step('a variant is one click away', async () => {
    const [variant] = Object.keys(didItArrive.variants) as [string];
    await press(page, variant);
    await words(page.locator('.slide'), variant).waitFor();
  });

  step('a wall can be built in the middle of a round, and the tools go again', async () => {
    await press(page, LAB.close);
    await openLab('eight-fallacies');
    await play();
    await page.getByRole('button', { name: LAB.endRound }).waitFor();
    await page.keyboard.press('v');
    await faces(page).getByRole('button').first().press('Space');
    await button(page, TEACHER.wallOff).press('Enter');
    await part(page, 'disturbed').waitFor();
    await page.keyboard.press('h');
    await until(async () => (await teacher.observe()).rules.length === 0, { what: 'the heal' });
    await until(async () => !(await controlsOn(page)).includes(TEACHER.healAll), { what: 'no tools' });
    await pressTwice(page, LAB.close);
    await until(async () => (await lessonOf(teacher)) === null, { what: 'no lab' });
  });
});
