import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import type { NodeId } from '#src/node/vocabulary.ts';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { rendererOf } from '../../support/browsers/renderer.ts';
import { get, lastAnnotation, leaderAmong, put } from '../../support/tabs/store-tabs.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';
import { TEACHER, WATCH } from '../../support/tabs/controls.ts';
import { button, faces, press, showNetwork } from '../../support/tabs/press.ts';

const VOTERS = 5;
const MAJORITY = 3;
const STEP_MS = 60_000;

/** Real tabs, each in its own process, and the teacher's page. */
describe(`${VOTERS} tabs that vote`, () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let students: readonly Student[];
  let ids: readonly NodeId[];

  /** Waits until the condition holds for each node's last event of this kind. */
  async function allRecord(
    kind: string,
    isSo: (detail: Awaited<ReturnType<typeof lastAnnotation>>) => boolean,
    among = students,
  ): Promise<void> {
    let said: Awaited<ReturnType<typeof lastAnnotation>>[] = [];
    await until(
      async () => {
        said = await Promise.all(among.map((student) => lastAnnotation(student, kind)));
        return said.every(isSo);
      },
      { what: `${kind} of all` },
      () => said,
    );
  }

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    students = await classroom.join(VOTERS);
    await fullMesh(students);
    ids = await idsOf(students);
    await teacher.watches(VOTERS);
  }, 180_000);
  afterAll(() => classroom?.close());

  test(
    'three die: the teacher has one of the others found a new configuration that has what was committed',
    async () => {
      // The first write founds a configuration, maybe of only three. The others get that write with their first state,
      // and record no commit of it.
      expect(await put(students[0]!, 'colour', 'red')).toEqual({ ok: true });
      await allRecord('members', (said) => String(said?.['voters']).split(' ').length === VOTERS);
      expect(await put(students[0]!, 'colour', 'green')).toEqual({ ok: true });
      const leader = await leaderAmong(students);
      const committed = Number((await lastAnnotation(students[ids.indexOf(leader)]!, 'committed'))!['index']);
      await allRecord('committed', (said) => Number(said?.['index']) >= committed);

      const others = students.filter((_, place) => ids[place] !== leader);
      const left = others.slice(0, VOTERS - MAJORITY);
      const dying = students.filter((student) => !left.includes(student));
      expect(dying).toHaveLength(MAJORITY);
      for (const { page } of dying) (await rendererOf(page)).kill();

      const founder = await left[0]!.call('self');
      await showNetwork(teacher.page);
      await button(faces(teacher.page), TEACHER.node(founder.name)).click();
      // It's only offered for a node that knows of no leader.
      const offer = teacher.page.getByRole('group', { name: WATCH.foundGroup });
      await offer.waitFor({ timeout: STEP_MS });
      await press(offer, WATCH.foundGroup);
      await press(offer, WATCH.confirmFounding);
      await offer.waitFor({ state: 'detached', timeout: STEP_MS });

      const leftIds = ids.filter((_, place) => left.includes(students[place]!));
      const next = await leaderAmong(left);
      expect(leftIds).toContain(next);
      for (const student of left) expect(await get(student, 'colour')).toEqual({ ok: true, value: 'green' });
      expect(await put(left.at(-1)!, 'colour', 'blue')).toEqual({ ok: true });
      expect(await get(left[0]!, 'colour')).toEqual({ ok: true, value: 'blue' });

      // The traces say who founded it, and that the teacher ordered it.
      for (const student of left) {
        const { algorithm, epoch, by } = (await lastAnnotation(student, 'election'))!;
        expect(algorithm).toBe('raft');
        expect(by).toBe(founder.id);
        expect((await lastAnnotation(student, 'role'))!['configuration']).toMatch(new RegExp(`^${epoch}\\.`));
        const orders = (await student.call('trace', { limit: 100_000 })).flatMap((event) =>
          event.type === 'order' ? [event.title] : [],
        );
        expect(orders).toContainEqual(expect.stringContaining(`@${String(by)}`));
        expect(student.errors).toEqual([]);
      }
    },
    5 * STEP_MS,
  );
});
