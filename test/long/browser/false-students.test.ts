import { expect, onTestFinished, test } from 'vitest';
import { parseRoomCode } from '#src/node/vocabulary.ts';
import { MAX_ROOM_CAPACITY } from '#src/node/room-size.ts';
import { tab, verdict } from '../../support/server/signaling.ts';
import { Classroom } from '../../support/tabs/classroom.ts';
import { until } from '../../support/until.ts';
import { ROOM, TEACHER } from '../../support/tabs/controls.ts';
import { sees } from '../../support/tabs/parts.ts';

/** The page waits for a minute before it takes somebody for a false student. */
const NOTICED_MS = 150_000;

test('programs that fill a room without being tabs give way to students, and the teacher can remove them', async () => {
  const classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const { origin } = classroom.server;
  const code = parseRoomCode(classroom.server.code)!;
  const page = await classroom.teach();
  const programs = Array.from({ length: MAX_ROOM_CAPACITY }, () => tab({ port: Number(new URL(origin).port) }));
  const entries = await Promise.all(programs.map((each, i) => each.enter(code, { name: `Program ${i}` })));
  expect(entries.every(({ ok }) => ok)).toBe(true);
  const student = await classroom.enter();
  await sees(student.page, 'refusal-room-full');

  // It knocks again by itself, whenever the server has closed its idle socket.
  const isWatched = () => page.evaluate('netsplit.teacher.observe().nodes.some(({ watched }) => watched)');
  await until(isWatched, { what: 'the student', deadlineMs: NOTICED_MS, everyMs: 500 });

  await page.getByRole('button', { name: TEACHER.classPanel }).click();
  await page
    .getByRole('button', { name: ROOM.removeUnlinked })
    .filter({ hasText: String(MAX_ROOM_CAPACITY - 1) })
    .click();
  await page.getByRole('button', { name: ROOM.confirmRemovals }).click();
  await sees(page, 'class-size', 1, MAX_ROOM_CAPACITY);
  await student.is('joined');
  expect(verdict(await tab({ port: Number(new URL(origin).port) }, programs[9]).enter(code))).toBe('removed');
}, 180_000);
