import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout } from 'node:timers/promises';
import { expect, onTestFinished, test } from 'vitest';
import { takePageErrors } from '../../support/evidence.ts';
import { REPOSITORY } from '../../support/repository.ts';
import { Classroom, fullMesh, idsOf, withoutFrames } from '../../support/tabs/classroom.ts';
import { HANDBOOK_PAGE } from '../../support/tabs/controls.ts';
import { words } from '../../support/tabs/parts.ts';
import { openLabOf, playLab, playToTheEnd, startLab } from '../../support/tabs/played-lab.ts';
import { button } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { addFiles, tempFolder } from '../../support/temp-folder.ts';

const TEMPLATE = readFileSync(join(REPOSITORY, 'src/course/template/lab.ts'), 'utf8');

test('after a save, every tab and worker has the new version of a lab, which is played to its slides', async () => {
  const labs = tempFolder({ 'my-lab/lab.ts': TEMPLATE });
  const classroom = await Classroom.open({ server: { args: ['--labs', labs] } });
  onTestFinished(() => classroom.close());
  const teacher = await Teacher.of(classroom);
  const [students] = await Promise.all([classroom.join(2, undefined, withoutFrames), teacher.classmates(2)]);
  const pages = [teacher.page, ...students.map(({ page }) => page)];

  // Only nodes that run this version get through the round. Its mistake is one that the command's check can't find.
  const reloads = pages.map((page) => page.waitForEvent('load'));
  addFiles(labs, {
    'my-lab/first.ts': TEMPLATE,
    'my-lab/lab.ts': `import * as v from 'valibot';
      import lab from './first.ts';
      export default {
        ...lab,
        reports: { ...lab.reports, isNew: v.boolean() },
        create(host) {
          const player = lab.create(host);
          const start = () => {
            host.report({ isNew: true });
            player.start();
            if (globalThis.document) throw new Error('Only in a real tab');
          };
          return { ...player, start };
        },
        steps: (settings) => [
          { label: 'All are new', until: (group) => group.every(({ reported }) => reported.isNew) },
          ...lab.steps(settings),
        ],
      };`,
  });
  await Promise.all(reloads);
  await Promise.all(students.map((student) => student.is('joined')));
  await fullMesh(students);
  await teacher.watches(4);

  const { slides, steps } = await playLab(teacher, students, 'my-lab');
  expect(steps).toContainEqual(expect.objectContaining({ says: 'All are new', done: true }));
  await words(teacher.page, slides![0]!).waitFor();
  expect(await teacher.callConsole('whatIf', [[]])).toHaveProperty('result');
  expect(new Set(takePageErrors().map((error) => error.split(': ').at(-1)))).toEqual(new Set(['Only in a real tab']));

  await teacher.page.goto(`${classroom.server.origin}/handbook/my-lab`);
  await button(teacher.page, HANDBOOK_PAGE.saveFirstSlide).waitFor();
});

test('real links hold the second example’s requests until two have asked', async () => {
  const labs = tempFolder({
    'printer/lab.ts': readFileSync(join(REPOSITORY, 'src/course/template/printer.ts'), 'utf8'),
  });
  const classroom = await Classroom.open({ server: { args: ['--labs', labs] } });
  onTestFinished(() => classroom.close());
  const teacher = await Teacher.of(classroom);
  const students = await classroom.join(3, undefined, withoutFrames);
  await fullMesh(students);
  await teacher.watches(3);

  await startLab(teacher, students, 'printer');
  // The second one only asks long after the first one's request would have arrived.
  const [first] = (await openLabOf(teacher)).groups[0]!;
  const asker = students[(await idsOf(students)).indexOf(first!)]!;
  await asker.until('its button', ({ lab }) => lab.choose('want', 'I want to print'));
  await setTimeout(2_000);
  const { outcome, slides } = await playToTheEnd(teacher, students);

  expect(outcome).toBe('Two print at once');
  expect(slides!.join().match(/saw a tie/g)!.length).toBeGreaterThanOrEqual(2);
});
