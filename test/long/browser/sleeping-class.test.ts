import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { UNREADABLE_RESULT } from '#client/session/loading/guarded-lab.ts';
import { TEAM_LABS } from '#src/course/contents.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { Phone } from '../../support/phones/phone.ts';
import { Classroom, type Student } from '../../support/tabs/classroom.ts';
import { lessonOf, openLabOf, playToTheEnd, startRound } from '../../support/tabs/played-lab.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { courseLab } from '../../support/simulated/course-lab.ts';

/** Every lab in a class of nine: four emulated phones, and five simulated students. */

const [PHONES, SIMULATED] = [4, 5];

/** The longest lab takes over a minute, and may have to start over. */
const LAB_MS = 300_000;

describe('with a third of the class asleep at ‘Play’, and one who falls asleep in the middle', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let classmates: Student[];
  const phones = new Map<NodeId, Phone>();

  const untilAsleep = (count: number) =>
    until(
      async () => {
        const { nodes } = await teacher.observe();
        const states = nodes.filter(({ id }) => phones.has(id)).map(({ state }) => state);
        const countOf = (wanted: string) => states.filter((state) => state === wanted).length;
        return countOf('asleep') === count && countOf('joined') === PHONES - count;
      },
      { what: `${count} sleepers`, deadlineMs: 60_000 },
    );

  /**
   * Opening a lab may found Raft, whose first members are the few that answer first. If those all fall asleep within two
   * seconds, no majority is left, however many others are awake. A real class reads the question meanwhile.
   */
  async function untilAllAreMembers(): Promise<void> {
    for (const student of [...classmates, ...[...phones.values()].map((phone) => phone.student)])
      await student.until(
        'a vote in Raft',
        ({ election }) => election.state().leader !== null && election.state().role !== 'learner',
      );
  }

  beforeAll(async () => {
    classroom = await Classroom.open({ isInsecure: true });
    teacher = new Teacher(await classroom.teach());
    for (let i = 0; i < PHONES; i++) {
      const phone = await Phone.in(classroom.browser);
      await phone.scan(classroom.joinUrl);
      await phone.student.is('joined');
      phones.set((await phone.student.call('self')).id!, phone);
    }
    classmates = await teacher.classmates(SIMULATED);
  });
  afterAll(() => classroom?.close());

  test.each(TEAM_LABS.map(({ name }) => name))('%s comes to a result', { timeout: LAB_MS + 60_000 }, async (name) => {
    const [[lastId, last], ...sleepers] = [...phones] as [[NodeId, Phone], ...[NodeId, Phone][]];
    await teacher.callConsole('close', []);
    for (const phone of phones.values()) await phone.thaw();
    await untilAsleep(0);
    await teacher.callConsole('open', [name]);
    await teacher.callConsole('next', []);
    if ((await courseLab(name)).uses?.tree) await untilAllAreMembers();
    // A page that is frozen before it could say that it's hidden looks like one that was closed.
    for (const [, phone] of sleepers) await phone.hide();
    await untilAsleep(sleepers.length);
    for (const [, phone] of sleepers) await phone.freeze();
    await startRound(teacher);

    const { groups } = await openLabOf(teacher);
    expect(groups.flat().filter((id) => phones.has(id))).toEqual([lastId]);
    await until(async () => (await lessonOf(teacher))!.steps[0]!.done, { what: 'the first step', everyMs: 50 });
    await last.freeze();

    const { result, isCounted } = await playToTheEnd(teacher, [], { deadlineMs: LAB_MS });
    // A round that has ended early isn't counted.
    expect(isCounted).toBe(true);
    expect(result).not.toBe(UNREADABLE_RESULT);
    expect(result).not.toMatch(/undefined|NaN/);
    expect([...phones.values()].flatMap(({ errors }) => errors)).toEqual([]);
  });
});
