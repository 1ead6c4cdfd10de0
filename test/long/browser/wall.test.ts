import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { partition } from '#src/node/network/link-rule.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { BOARD, TEACHER } from '../../support/tabs/controls.ts';
import { button, faces, press, showNetwork } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

const CLASS = 6;
const SOON = { timeout: 20_000 };

/** What the teacher does with the faces must make the right change to the room's state. */
describe('a class is split by hand', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let page: Page;
  let names: string[];

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    ({ page } = teacher);
    await teacher.classmates(CLASS);
    await teacher.watches(CLASS);
    names = (await teacher.observe()).nodes.map(({ name }) => name);
    await showNetwork(page);
  }, 180_000);
  afterAll(() => classroom?.close());
  beforeEach(async () => {
    await teacher.order('heal');
    await expect.poll(() => sides().count(), SOON).toBe(0);
  });

  const faceOf = (name: string) => button(faces(page), TEACHER.node(name));
  const sides = () => faces(page).getByRole('group', { name: BOARD.anySide });

  /** The room's rules must be those of a partition into these groups, and the stage must show each as a side. */
  async function expectWalls(style: 'cut' | 'blackhole', ...groups: readonly (readonly string[])[]): Promise<void> {
    const sorted = (all: readonly (readonly string[])[]) => all.map((group) => group.toSorted().join()).sort();
    const shownSides = async () =>
      sorted(await Promise.all((await sides().all()).map((side) => side.locator('b').allTextContents())));
    await expect.poll(shownSides, SOON).toEqual(sorted(groups));

    const { rules, nodes } = await teacher.observe();
    const ids = groups.map((group) => nodes.flatMap(({ id, name }) => (group.includes(name) ? id : [])));
    const wanted = partition(ids, style);
    expect(rules).toHaveLength(wanted.length);
    expect(rules).toEqual(expect.arrayContaining(wanted.map((rule) => expect.objectContaining(rule))));
  }

  it('a silent wall leaves their links open', async () => {
    await faceOf(names[3]!).click();
    await press(page, TEACHER.wallOffSilently);
    await expectWalls('blackhole', [names[3]!], names.toSpliced(3, 1));
  });

  it('the keyboard does the same, with Space and Enter', async () => {
    for (const name of names.slice(0, 2)) await faceOf(name).press('Space');
    await button(page, TEACHER.wallOff).press('Enter');
    await expectWalls('cut', names.slice(0, 2), names.slice(2));
  });

  it('Escape lets go of the faces, and builds no wall', async () => {
    await faceOf(names[0]!).press('Space');
    await button(page, TEACHER.wallOff).waitFor();
    await page.keyboard.press('Escape');
    await button(page, TEACHER.wallOff).waitFor({ state: 'detached' });
    expect(await faceOf(names[0]!).getAttribute('aria-pressed')).toBe('false');
    expect((await teacher.observe()).rules).toEqual([]);
  });
});
