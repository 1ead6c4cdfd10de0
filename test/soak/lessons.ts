import { setTimeout as delay } from 'node:timers/promises';
import { TEAM_LABS } from '#src/course/contents.ts';
import { Random } from '#src/node/runtime/random.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { Classroom, Student } from '../support/tabs/classroom.ts';
import { lessonOf, playToTheEnd, startLab } from '../support/tabs/played-lab.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { none, type Soak } from './soak.ts';

/** Simulated students fill the class up to the size that a lab needs. */
const STUDENTS = 3;

/** The shortest labs last a few seconds, so trouble that comes later would often come after the result. */
const TROUBLE_WITHIN_MS: Milliseconds = 4_000;

/** A short absence, for which the class still waits, and one for which it doesn't. */
const AWAY_MS = [3_000, 15_000] as const;

const PAUSED_MS: Milliseconds = 6_000;
const SERVER_DOWN_MS: Milliseconds = 5_000;

/** What a browser logs if a server doesn't answer. No page can prevent it. */
const OFFLINE = /^Failed to load resource|^WebSocket connection to|ERR_CONNECTION_REFUSED/;

interface Lesson {
  readonly classroom: Classroom;
  readonly teacher: Teacher;
  readonly student: Student;
  readonly trial: number;
}

/** What goes wrong in the middle of a round. */
const TROUBLES: { readonly [says: string]: (lesson: Lesson) => Promise<unknown> } = {
  'a student reloads': ({ student }) => student.page.reload(),
  'the teacher reloads': ({ teacher }) => teacher.page.reload(),
  'a student’s device sleeps': ({ student }) => student.call('pause', PAUSED_MS),
  'a student leaves and comes back': async ({ student, trial }) => {
    const url = student.page.url();
    await student.page.goto('about:blank');
    await delay(AWAY_MS[trial % AWAY_MS.length]);
    await student.page.goto(url);
  },
  'the server is killed': async ({ classroom: { server } }) => {
    await server.kill();
    await delay(SERVER_DOWN_MS);
    await server.start();
  },
};

/** One lab after the other in real tabs, each with trouble in the middle. Every round must reach its result. */
export const lessons: Soak = async ({ trials, first, tell }) => {
  const classroom = await Classroom.open();
  try {
    const labs = TEAM_LABS.map(({ name }) => name);
    const teacher = await Teacher.of(classroom);
    const observer = new Student(teacher.page);
    const students = await classroom.join(STUDENTS);
    const pages = [observer, ...students];
    let [results, errors] = [0, 0];
    for (let trial = first; trial < first + trials; trial++) {
      const random = new Random(`lessons ${trial}`);
      // The two lengths have no common factor, so in time every lab meets every kind of trouble.
      const name = labs[trial % labs.length]!;
      const troubles = Object.entries(TROUBLES);
      const [says, strike] = troubles[trial % troubles.length]!;
      const student = students[random.below(STUDENTS)]!;
      const began = performance.now();
      await startLab(teacher, students, name);
      const playing = playToTheEnd(teacher, students).catch(String);
      const afterMs = random.below(TROUBLE_WITHIN_MS);
      await delay(afterMs);
      await strike({ classroom, teacher, student, trial });
      const end = await playing;
      const seconds = ((performance.now() - began) / 1_000).toFixed(0);
      const isResult = typeof end !== 'string' && end.result !== '' && end.steps.every(({ done }) => done);
      if (isResult) results += 1;
      tell(
        `${trial}: ${name}, ${says} after ${afterMs} ms: ${isResult ? `after ${seconds} s ‘${end.result}’` : 'NO RESULT'}`,
      );
      if (!isResult) {
        tell(`   ${typeof end === 'string' ? end : JSON.stringify(end)}`);
        for (const each of students)
          tell(`   ${JSON.stringify(await each.run((net) => [net.self(), net.lab.state()]))}`);
      }
      for (const { errors: found } of pages)
        for (const error of found.splice(0)) {
          if (OFFLINE.test(error)) continue;
          errors += 1;
          tell(`   error: ${error}`);
        }
      if ((await lessonOf(teacher)) !== null) await teacher.callConsole('close', []);
    }
    return [none('rounds without a result', trials - results), none('errors that pages reported', errors)];
  } finally {
    await classroom.close();
  }
};
