import type { Page } from 'playwright-core';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { playToTheEnd, startLab } from '../../support/tabs/played-lab.ts';
import { press } from '../../support/tabs/press.ts';
import { story } from '../../support/story.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

const PATIENT = { timeout: 60_000 };

const says = (page: Page, sentence: string | RegExp) =>
  page.locator('[role=status], h2[aria-live]').filter({ hasText: sentence }).waitFor();

describe('gossip and clocks as free play, by taps alone', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let students: [Student, Student, Student];
  let names: [string, string, string];
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    students = (await classroom.join(3)) as typeof students;
    await fullMesh(students);
    await teacher.watches(3);
    names = (await Promise.all(students.map(async (student) => (await student.call('self')).name))) as typeof names;
  });
  afterAll(() => classroom?.close());

  const disc = (name: string) => projector.getByLabel(`${name}:`);

  async function send(from: number, to: number, text: string): Promise<void> {
    const { page } = students[from]!;
    await page.getByRole('textbox', { name: 'Your note' }).fill(text);
    await page.getByRole('combobox', { name: 'To' }).selectOption({ label: `to ${names[to]}` });
    await press(page, 'Send the note');
  }

  async function vectorOf(reader: number, text: string): Promise<number[]> {
    const ids = await Promise.all(students.map(async (student) => (await student.call('self')).id));
    const { vector } = await students[reader]!.until(
      `the note ‘${text}’`,
      (net, text) => net.delivered().find(({ payload }) => payload === text),
      text,
    );
    return ids.map((id) => vector[id] ?? 0);
  }

  step('one click brings gossip to every phone, and a rumour misses a student who is unplugged', async () => {
    const [first, second, third] = students;
    await press(projector, 'Gossip');
    await says(projector, 'There’s no rumour yet.');
    await press(third.page, 'Unplug me');
    await first.page.getByText('You only reach 1 of 2 others.').waitFor();
    await first.page.getByRole('textbox', { name: 'A new rumour' }).fill('No exam');
    await press(first.page, 'Start a rumour');
    await says(second.page, /‘No exam’.*It has come over one link/s);
    await says(projector, `${names[2]} (unplugged) hasn’t heard it`);
    await projector.getByText('2 of 3 know it').waitFor();
  });

  step('back again, that student catches up, and the projector says from whom', async () => {
    await press(students[2].page, 'Plug me in');
    const sentence = students[2].page.getByText(/You asked .* for news/);
    const [, teller] = /You asked (.*) for news/.exec((await sentence.textContent())!)!;
    await expect.poll(() => disc(names[2]).getAttribute('aria-label'), PATIENT).toContain(`asked ${teller}`);
    await projector.getByText('3 of 3 know it').waitFor();
  });

  step('a student cuts a link, and a rumour takes the way round', async () => {
    const [first, second, third] = students;
    await press(projector, 'Start again');
    await says(first.page, 'You haven’t heard a rumour.');
    await press(first.page, `Cut the link to ${names[2]}`);
    await first.page.getByRole('button', { name: `Mend the link to ${names[2]}` }).waitFor();
    await first.page.getByRole('textbox', { name: 'A new rumour' }).fill('Free cake');
    await press(first.page, 'Start a rumour');
    await says(second.page, /‘Free cake’.*It has come over one link/s);
    await says(third.page, new RegExp(`‘Free cake’.*${names[1]}.*It has come over 2 links`, 's'));
    await projector.getByText('3 of 3 know it').waitFor();
    await press(first.page, `Mend the link to ${names[2]}`);
    await fullMesh(students);
  });

  step('notes carry small vectors, which go on counting after a reload', async () => {
    await press(projector, 'Clocks');
    await send(0, 1, 'Lunch?');
    expect(await vectorOf(1, 'Lunch?')).toEqual([1, 0, 0]);
    await send(1, 0, 'Yes!');
    expect(await vectorOf(0, 'Yes!')).toEqual([1, 1, 0]);
    await says(projector, `${names[0]}’s ‘Lunch?’ happened before ${names[1]}’s ‘Yes!’`);

    await students[0].page.reload();
    await fullMesh(students);
    await send(0, 1, 'At noon');
    expect(await vectorOf(1, 'At noon')).toEqual([2, 1, 0]);
    await send(2, 1, 'Tea?');
    expect(await vectorOf(1, 'Tea?')).toEqual([0, 0, 1]);
  });

  step('any two notes are compared, beside what Lamport clocks and wall clocks would have said', async () => {
    await projector.getByRole('button', { name: /wrote ‘Tea\?’/ }).click();
    await projector.getByRole('button', { name: /wrote ‘Yes!’/ }).click();
    await says(projector, `${names[2]}’s ‘Tea?’ and ${names[1]}’s ‘Yes!’ are concurrent`);
    const verdicts = projector.getByRole('row', { name: /^The first note is/ }).getByRole('cell');
    const texts = (await verdicts.allTextContents()).map((text) => text.trim());
    expect(texts).toEqual([expect.stringMatching(/^concurrent/), '‘before’', '‘after’']);
  });

  step('a replay shows both', async () => {
    await press(projector, 'Take it away');
    await students[0].page.getByRole('heading', { name: 'My clocks' }).waitFor();
    const replay = await classroom.replay(projector);
    await press(replay, 'Clocks');
    await says(replay, `${names[0]}’s ‘At noon’ and ${names[2]}’s ‘Tea?’ are concurrent`);
    await press(replay, 'Gossip');
    await replay.getByText('‘Free cake’').waitFor();
    await replay.close();
  });

  step('the teacher sets the clocks back', async () => {
    await press(projector, 'Clocks');
    await press(projector, 'Start again');
    await says(projector, 'There’s no note yet.');
    const own = students[1].page.getByLabel('Your vector clock').getByRole('definition');
    await expect.poll(() => own.allTextContents(), PATIENT).toEqual(['0']);
    await send(1, 2, 'Again');
    expect(await vectorOf(2, 'Again')).toEqual([0, 1, 0]);
  });

  step('the labs ‘Rumours’ and ‘Which came first?’ use these pictures', async () => {
    await startLab(teacher, students, 'rumours');
    await playToTheEnd(teacher, students);
    await press(projector, 'Lab');
    await press(projector, 'Show the class');
    await says(projector, /^(\d+) of \1 know the rumour/);
    await projector.getByText('heard it in round 2').waitFor();

    await startLab(teacher, students, 'what-came-first');
    await projector
      .getByRole('button', { name: /wrote ‘answer’/ })
      .first()
      .waitFor();
    await projector.getByRole('table', { name: 'The two notes, compared' }).waitFor();
    expect(students.flatMap(({ errors }) => errors)).toEqual([]);
  });
});

describe('in a lecture with teams, where each node has a few neighbours', () => {
  const NODES = 8;
  let classroom: Classroom;
  let teacher: Teacher;
  let projector: Page;
  let student: Student;
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    projector = teacher.page;
    await teacher.order('choose', { fullMeshUpTo: 2, activeView: 2, inTeams: true, roundMs: 200 });
    await teacher.classmates(NODES - 1);
    student = (await classroom.join(1))[0]!;
    await teacher.watches(NODES);
    await student.until('two neighbours', (net) => net.peers().filter(({ link }) => link === 'open').length === 2);
  });
  afterAll(() => classroom?.close());

  step('a rumour reaches everybody, over several hops', async () => {
    await press(projector, 'Gossip');
    await press(student.page, 'Start a rumour');
    await projector.getByText(`${NODES} of ${NODES} know it`).waitFor(PATIENT);
    await projector
      .getByLabel(/3 hops/)
      .first()
      .waitFor();
  });

  step('the next rumour waits in the queue, until the teacher picks it', async () => {
    await student.page.getByRole('textbox', { name: 'A new rumour' }).fill('Snow day');
    await press(student.page, 'Start a rumour');
    await says(student.page, /‘Snow day’ is in the queue/);
    const queue = projector.getByRole('region', { name: 'The queue of rumours' });
    await queue.getByRole('button', { name: /^Spread/ }).click();
    await says(student.page, /‘Snow day’\s*You started it/);
    await queue.waitFor({ state: 'detached' });
  });

  step('a note reaches a classmate who is no neighbour, and the projector compares it with the next', async () => {
    await press(projector, 'Clocks');
    const stranger = (await student.call('peers')).find(({ link }) => link === 'closed')!;
    await student.page.getByRole('textbox', { name: 'Your note' }).fill('Hello');
    await student.page.getByRole('combobox', { name: 'To' }).selectOption({ label: `to ${stranger.name}` });
    await press(student.page, 'Send the note');
    await says(projector, 'has written the first note.');
    await student.page.getByRole('textbox', { name: 'Your note' }).fill('Anybody?');
    await press(student.page, 'Send the note');
    await says(projector, /‘Hello’ happened before .*‘Anybody\?’/);
  });

  step('the class elects a leader', async () => {
    await press(projector, 'Leader');
    await projector.locator('h2', { hasText: / leads/ }).waitFor(PATIENT);
    await student.page
      .getByRole('region', { name: 'My part in the election' })
      .getByText(/leads? in term/)
      .waitFor(PATIENT);
    expect(student.errors).toEqual([]);
  });
});
