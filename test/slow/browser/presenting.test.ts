import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { story } from '../../support/story.ts';
import { shoot } from '../../support/tabs/camera.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { lessonOf, playToTheEnd } from '../../support/tabs/played-lab.ts';
import { press } from '../../support/tabs/press.ts';
import { click, nextButton, skipResult } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

const SMALL = { width: 1280, height: 720 };
const LARGE = { width: 1920, height: 1080 };

/** The texts of the buttons and links that the class can see. */
const controlsOn = (page: Page) =>
  page.evaluate(() =>
    [...document.querySelectorAll('button, a, input, summary')]
      .filter((control) => control.checkVisibility({ opacityProperty: true, visibilityProperty: true }))
      .map((control) => control.textContent.trim()),
  );

describe('a lecturer teaches three labs with a clicker and a mouse', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let page: Page;
  const errors: string[] = [];
  const step = story();

  const toolsGo = () =>
    until(
      async () => (await controlsOn(page)).length === 1,
      { what: 'only the button that moves on' },
      () => controlsOn(page),
    );
  const showsStep = (on: Page, index: number) => on.getByText(`Step ${index + 1} of`).waitFor({ state: 'attached' });
  const openLab = (title: string) =>
    page.getByRole('navigation', { name: 'Labs' }).getByRole('button', { name: title }).click();

  async function play(): Promise<void> {
    await click(teacher, 'Show the answers');
    await click(teacher, 'Play');
  }

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom, (tab) => tab.setViewportSize(SMALL));
    page = teacher.page;
    page.on('pageerror', ({ message }) => errors.push(message));
    await teacher.classmates(7);
  });
  afterAll(() => classroom?.close());

  step('SHOW-1 the tools go by themselves, the question has the whole width, and the pointer brings them', async () => {
    await openLab('The write that vanished');
    await toolsGo();
    expect(await controlsOn(page)).toEqual(['Next: Show the answers']);
    await page.getByText('7 here').waitFor();
    expect((await page.locator('.slide').boundingBox())!.width).toBe(SMALL.width);

    let x = 300;
    const reach = async () => {
      await page.mouse.move((x = 700 - x), 300);
      return (await controlsOn(page)).includes('Close the lab');
    };
    await until(reach, { what: 'the tools' });
  });

  step('SHOW-2 the keyboard reaches a tool that is away, and sees it', async () => {
    await page.keyboard.press('Escape');
    await toolsGo();
    expect(await page.locator('aside').ariaSnapshot()).toContain('button "Close the lab"');
    const focused = () => page.evaluate(() => document.activeElement!.textContent.trim());
    await until(async () => (await page.keyboard.press('Tab'), (await focused()) === 'Close the lab'), {
      what: 'the focus',
    });
    expect(await controlsOn(page)).toContain('Close the lab');
  });

  step('LEAD-9 the result unfolds one sentence at a time, and every step fits both projectors', async () => {
    await play();
    const { moment, result, story: told } = await playToTheEnd(teacher, []);
    expect(moment!.index).toBe(0);
    const sentences = [result!, ...told!.moments.map(({ says }) => says)];
    for (let index = 0; index < moment!.count; index++) {
      await showsStep(page, index);
      const text = (await page.getByRole('article', { name: 'The result' }).textContent())!;
      const isLast = index === moment!.count - 1;
      expect(sentences.filter((sentence) => text.includes(sentence))).toEqual(
        isLast ? sentences : sentences.slice(index, index + 1),
      );
      for (const size of [LARGE, SMALL]) {
        await page.setViewportSize(size);
        const faults = async () => (await shoot(page, 'projector')).faults;
        await until(async () => (await faults()).length === 0, { what: `step ${index} without a fault` }, faults);
      }
      if (!isLast) await click(teacher, '');
    }
    await page.getByText('This is called').waitFor();
  });

  step('SHOW-3 the second window keeps its tools, and it and a reloaded page are at the same step', async () => {
    const { count } = (await lessonOf(teacher))!.moment!;
    const [second] = await Promise.all([page.context().waitForEvent('page'), press(page, 'Second window')]);
    await showsStep(second, count - 1);
    await second.keyboard.press('PageUp');
    await showsStep(page, count - 2);
    expect(await controlsOn(second)).toContain('Close the lab');
    await second.reload();
    await showsStep(second, count - 2);
    await second.close();
  });

  step('a wall can be drawn in the middle of a round, and the tools go again', async () => {
    await press(page, 'Close the lab');
    await openLab('Eight fallacies');
    await play();
    await page.getByRole('button', { name: 'End it now' }).waitFor();
    await page.keyboard.press('w');
    await page.locator('.picture [data-node]').first().focus();
    await page.keyboard.press('Space');
    await page.keyboard.press('Enter');
    await page.getByText('You changed the network').waitFor();
    await page.keyboard.press('h');
    await until(async () => (await teacher.observe()).rules.length === 0, { what: 'the heal' });
    await until(async () => !(await controlsOn(page)).includes('Wall'), { what: 'no tools' });
    await press(page, 'Close the lab');
  });

  step('one key skips to the end of a result, and a variant is one click away', async () => {
    await openLab('Did it arrive?');
    await play();
    await skipResult(teacher);
    await nextButton(page, 'Two generals').waitFor();
    await press(page, 'The shop recognises repeats');
    await page.getByText('Variant: The shop recognises repeats').waitFor();
    await play();
    expect((await playToTheEnd(teacher, [])).moment!.index).toBe(0);
    expect(errors).toEqual([]);
  });
});
