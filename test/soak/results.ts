import { mkdir, rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { UsageError } from '#cli/usage.ts';
import { TEAM_LABS } from '#src/course/contents.ts';
import { MIN_NODES } from '#src/lesson/lead/casting.ts';
import { REPOSITORY } from '../support/repository.ts';
import { shoot } from '../support/tabs/camera.ts';
import { Classroom } from '../support/tabs/classroom.ts';
import { lessonOf, playToTheEnd, startRound } from '../support/tabs/played-lab.ts';
import { nextButton, ROUND_MS } from '../support/tabs/taught-plan.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { none, type Soak } from './soak.ts';
import { LAB } from '../support/tabs/controls.ts';
import { part } from '../support/tabs/parts.ts';

/** A round mostly waits for its own timers, so this many classes play at once. */
const ROOMS = 3;

const PROJECTOR = { width: 1280, height: 720 };

/** Labs are played with simulated students, and the projector is photographed at each step of their results. */
export const results: Soak = async ({ labs, tell }) => {
  const all = TEAM_LABS.map(({ name }) => name);
  const unknown = labs.find((name) => !all.includes(name));
  if (unknown !== undefined)
    throw new UsageError(`There is no lab '${unknown}'. These are the labs: ${all.join(', ')}`);
  const waiting = labs.length > 0 ? [...labs] : all;
  let faults = 0;

  async function photograph(teacher: Teacher, lab: string): Promise<void> {
    const folder = join(REPOSITORY, 'rehearsals', 'results', lab);
    await rm(folder, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
    const save = async (name: string) => {
      const shot = await shoot(teacher.page, 'projector');
      await writeFile(join(folder, `${name}.png`), shot.png);
      for (const { text } of shot.faults) tell(`${lab}, ${name}: ${text}`);
      faults += shot.faults.length;
    };
    await teacher.callConsole('open', [lab]);
    await teacher.callConsole('next', []);
    await teacher.page.getByRole('button', { name: LAB.anyNext }).waitFor();
    await save('question');
    await startRound(teacher);
    await playToTheEnd(teacher, [], { deadlineMs: ROUND_MS });
    // The simulator may still be searching for a round to explain, and until then the steps aren't known.
    await nextButton(teacher.page).waitFor({ timeout: ROUND_MS });
    for (let lesson = await lessonOf(teacher); lesson?.moment; lesson = await lessonOf(teacher)) {
      const step = lesson.moment.index + 1;
      await part(teacher.page, 'result-step', step, lesson.moment.count).waitFor({ state: 'attached' });
      await save(`step-${step}`);
      if (step === lesson.moment.count) break;
      await teacher.callConsole('next', []);
    }
    await teacher.callConsole('close', []);
  }

  async function teachInOneRoom(): Promise<void> {
    const classroom = await Classroom.open();
    try {
      const teacher = await Teacher.of(classroom, (page) => page.setViewportSize(PROJECTOR));
      await teacher.classmates(MIN_NODES, { alive: true });
      for (let lab = waiting.shift(); lab !== undefined; lab = waiting.shift()) await photograph(teacher, lab);
    } finally {
      await classroom.close();
    }
  }

  await Promise.all(Array.from({ length: Math.min(ROOMS, waiting.length) }, teachInOneRoom));
  tell(`The pictures are in ${join(REPOSITORY, 'rehearsals', 'results')}.\n`);
  return [none('texts that are cut off, overlap or are too small', faults)];
};
