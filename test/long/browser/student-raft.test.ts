import type { Page } from 'playwright-core';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from 'vitest';
import { RULE_WORDS } from '#client/views/stage/raft-checks/election-problems.ts';
import { changed, MODEL } from '../../support/student-code/raft-bugs.ts';
import { REFUSED_RAFTS, RIGHT_RAFTS } from '../../support/student-code/unusual-rafts.ts';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { allVote, electionStateOf, get, leaderAmong, put, putUntilOne } from '../../support/tabs/store-tabs.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { LIVE, WATCH } from '../../support/tabs/controls.ts';
import { part, sees } from '../../support/tabs/parts.ts';
import { chooseLens, press, showNetwork } from '../../support/tabs/press.ts';
import { until } from '../../support/until.ts';

const STUDENTS = 6;

/** A leader doesn't wait for the others before it says that something is committed. */
const HASTY = MODEL.replace('longestFirst[Math.floor(group.length / 2)]!', 'longestFirst[0]!');

/** Its second line throws. */
const STOPPING = 'export default function raft(host) {\n  host.after(1, () => missing());\n  return {};\n}';

/** By the clicks that a teacher makes, once the chooser is in sight. */
async function chooseRaft(page: Page, author: string, code: string): Promise<void> {
  const [chooser] = await Promise.all([page.waitForEvent('filechooser'), press(page, WATCH.chooseRaft)]);
  await chooser.setFiles({ name: `${author}.ts`, mimeType: 'text/plain', buffer: Buffer.from(code) });
  await sees(page, 'student-raft', author);
}

/** The chooser would go by way of our Raft, whose election could be taken for one of this Raft. */
async function replaceRaft(teacher: Teacher, by: string, code: string): Promise<void> {
  await teacher.order('choose', { raft: { by, code } });
  await sees(teacher.page, 'student-raft', by);
}

describe('in the live class', () => {
  const TERM_STEP = 100;
  /** It's right, and its terms show that it isn't ours. */
  const LEAPING = changed(MODEL, 'currentTerm += 1;', `currentTerm += ${TERM_STEP};`);
  /** A candidate's own vote is enough. */
  const SELF_ELECTING = changed(LEAPING, 'votesGranted > group.length / 2', 'votesGranted > 0');

  let classroom: Classroom;
  let teacher: Teacher;
  let page: Page;
  let students: Student[];

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    ({ page } = teacher);
    students = await classroom.join(STUDENTS);
    await fullMesh(students);
    await teacher.watches(STUDENTS);
  }, 180_000);
  afterAll(() => classroom?.close());

  beforeEach(async () => {
    await teacher.order('choose', { raft: null });
    await teacher.callConsole('close', []);
    await page.keyboard.press('Escape');
    await press(page, LIVE.start);
    await chooseLens(page, 'leader');
    await teacher.callConsole('live', [{ hopMs: 0 }]);
    await elected((term) => term < TERM_STEP);
    await press(page, LIVE.startAfresh);
  });

  const electionsOf = (among: readonly Student[]) =>
    Promise.all(
      among.map((student) =>
        student.run(({ live, self }) => {
          const { leader, term } = live.state();
          return { id: self().id!, name: self().name, leader, term };
        }),
      ),
    );

  /** Waits until they all follow one of them in such a term, and the projector says so. */
  async function elected(isWanted: (term: number) => boolean, among = students) {
    const agreed = async () => {
      const all = await electionsOf(among);
      const head = all.find(({ id, leader }) => id === leader);
      if (!head || !isWanted(head.term)) return null;
      const isFollowed = all.every(({ leader, term }) => leader === head.id && term === head.term);
      const isShown = await part(page, 'live-sentence', head.name, head.term).isVisible();
      return isFollowed && isShown && { ...head, student: among[all.indexOf(head)]! };
    };
    return until(agreed, { what: 'one leader of all' }, () => electionsOf(among));
  }

  test('a student’s Raft elects the leader, and another when that one is unplugged', async () => {
    await chooseRaft(page, 'Anna', LEAPING);
    const first = await elected((term) => term >= TERM_STEP);

    await first.student.call('unplug');
    const rest = students.filter((student) => student !== first.student);
    await elected((term) => term >= first.term + TERM_STEP, rest);
    await first.student.call('plug');
    await elected((term) => term > first.term);

    await press(page, WATCH.ownRaft);
    await press(page, LIVE.forgetTerms);
    await elected((term) => term < TERM_STEP);
  }, 180_000);

  test('a Raft that stops is reported with its line, and the class goes on with ours', async () => {
    const before = await elected(() => true);
    await chooseRaft(page, 'Carl', STOPPING);
    await press(page, LIVE.lookCloser);
    await sees(page, 'raft-stopped', 2, 'missing is not defined');
    await press(page, LIVE.lookCloser);
    await elected((term) => term > before.term);
  }, 180_000);

  test('a Raft that elects two leaders in one term is reported with their names', async () => {
    await chooseRaft(page, 'Ben', SELF_ELECTING);
    await elected((term) => term >= TERM_STEP);
    await press(page, LIVE.split);
    // Both sides now begin with the same term.
    await press(page, LIVE.forgetTerms);

    const twoLeaders = async () => {
      const heads = (await electionsOf(students)).filter(({ id, leader }) => id === leader);
      return heads.length === 2 && heads[0]!.term === heads[1]!.term && heads;
    };
    const heads = await until(twoLeaders, { what: 'two leaders in one term' }, () => electionsOf(students));
    // Looking closer begins at the first seat, which another click would let go of.
    const firstSeat = await page.evaluate(() => window.netsplit!.teacher!.live()!.seats[0]![0]);
    const [one, other] = heads[0]!.id === firstSeat ? [heads[1]!, heads[0]!] : [heads[0]!, heads[1]!];
    await part(page, 'live-sentence', one.name, other.name, one.term)
      .or(part(page, 'live-sentence', other.name, one.name, one.term))
      .waitFor();
    await press(page, LIVE.lookCloser);
    await press(page, LIVE.lookAt(one.name));
    await sees(page, 'two-leaders', other.name, one.term);
  }, 180_000);
});

test('the class’s store runs on a student’s Raft, and the page says which rule that breaks', async ({
  onTestFinished,
}) => {
  const classroom = await Classroom.open();
  onTestFinished(() => classroom.close());
  const teacher = await Teacher.of(classroom);
  const { page } = teacher;
  const students = await classroom.join(STUDENTS);
  await fullMesh(students);
  await teacher.watches(STUDENTS);
  await put(students[0]!, 'before', 'kept');
  await allVote(students);
  const { term } = await electionStateOf(students[0]!);

  await showNetwork(page);
  await chooseRaft(page, 'Anna', MODEL);
  for (const student of students)
    await student.until('a leader elected by Anna’s Raft', (net, old) => net.election.state().term > old, term);
  expect(await students[0]!.page.locator('iframe').count()).toBe(1);
  await leaderAmong(students);
  expect(await get(students[1]!, 'before')).toMatchObject({ ok: true, value: 'kept' });
  await sees(page, 'no-rule-broken');

  // The leader dies.
  const ids = await idsOf(students);
  const old = students[ids.indexOf(await leaderAmong(students))]!;
  const rest = students.filter((student) => student !== old);
  const killedAt = Date.now();
  await old.page.close();
  await putUntilOne(rest[0]!, killedAt);

  // A wall is drawn and healed. Whatever was confirmed stays.
  const others = await idsOf(rest);
  await teacher.order('partition', [others.slice(0, 2), others.slice(2)]);
  const confirmed: number[] = [];
  for (let i = 0; i < 10; i++) {
    const outcome = await put(rest[2 + (i % 3)]!, `count ${i}`, i);
    if ('ok' in outcome && outcome.ok) confirmed.push(i);
  }
  expect(confirmed.length).toBeGreaterThan(0);
  await teacher.order('heal');
  await leaderAmong(rest);
  for (const i of confirmed) expect(await get(rest[0]!, `count ${i}`)).toMatchObject({ ok: true, value: i });

  expect(await part(page, 'broken-raft-rule').count()).toBe(0);

  const { term: before } = await electionStateOf(rest[0]!);
  await replaceRaft(teacher, 'Ben', HASTY);
  for (const student of rest)
    await student.until('a leader elected by Ben’s Raft', (net, old) => net.election.state().term > old, before);
  const hasty = rest[others.indexOf(await leaderAmong(rest))]!;
  await hasty.run(async (net) => {
    // It writes on while it's being cut off.
    void (async () => {
      for (let i = 0; i < 1_000; i++) await net.kv.put('hasty', i);
    })();
  });
  const left = await hasty.call('self');
  await teacher.order('partition', [[left.id!], others.filter((id) => id !== left.id)]);
  await part(page, 'broken-raft-rule', RULE_WORDS['the committed stays'])
    .or(part(page, 'broken-raft-rule', RULE_WORDS['logs match']))
    .first()
    .waitFor();
  await teacher.order('heal');

  // If the code stops, a tab goes on with ours by itself.
  await replaceRaft(teacher, 'Carl', STOPPING);
  // The line's number is followed by the browser's own message.
  await sees(page, 'election-problem-alarm', 2, 'missing is not defined');
  expect(await put(rest[0]!, 'meanwhile', 'works')).toMatchObject({ ok: true });
  await press(page, WATCH.ownRaft);
  await part(page, 'student-raft').waitFor({ state: 'hidden' });
  await leaderAmong(rest);
  expect(await put(rest[0]!, 'after', 'works')).toMatchObject({ ok: true });
}, 240_000);

describe('in a class of five', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let students: Student[];
  let raftCount = 0;
  const run = (code: string) => replaceRaft(teacher, `Student ${(raftCount += 1)}`, code);

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    students = await classroom.join(5);
    await fullMesh(students);
    await teacher.watches(5);
    await showNetwork(teacher.page);
    await put(students[0]!, 'raft', 'ours');
  }, 180_000);
  afterAll(() => classroom?.close());

  test.each(Object.entries(RIGHT_RAFTS))('a Raft that %s gets through a crashed leader', async (name, code) => {
    await allVote(students);
    const { term } = await electionStateOf(students[0]!);
    await run(code);
    for (const student of students)
      await student.until('an election by this Raft', (net, old) => net.election.state().term > old, term);
    await leaderAmong(students);
    expect(await put(students[0]!, 'raft', name)).toMatchObject({ ok: true });

    const [leader, ids] = [await leaderAmong(students), await idsOf(students)];
    const rest = students.filter((_, i) => ids[i] !== leader);
    const victim = students[ids.indexOf(leader)]!;
    await victim.call('crash');
    // The new leader at once begins a configuration without the victim, which has to elect a leader again.
    await allVote(rest);
    await leaderAmong(rest);
    expect(await get(rest[0]!, 'raft')).toMatchObject({ ok: true, value: name });
    await victim.call('restart');
    await fullMesh(students);
    // A tab in which the code has stopped goes on with our Raft, and would pass all of the above.
    expect(await part(teacher.page, 'election-problem-alarm').allTextContents()).toEqual([]);
  });

  test('CONTRACT-1 a refused call is told with its line, as in the page', async () => {
    await run(REFUSED_RAFTS['waits for NaN'][0]);
    await sees(teacher.page, 'election-problem-alarm', 2, 'host.after', 'NaN');
  });
});
