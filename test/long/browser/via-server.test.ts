import { afterAll, beforeAll, describe, expect } from 'vitest';
import { PATH_WORDS } from '#client/views/words/peer-words.ts';
import { relaySentence } from '#client/views/words/relay-words.ts';
import { Lan, whyNoLan } from '../../support/browsers/lan.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Balancer, COTURN_PORT, startCoturn, whyWithout } from '../../support/server/programs.ts';
import { startTestServer, type TestServer } from '../../support/server/server.ts';
import { fullMesh, idsOf, type Student, studentIn } from '../../support/tabs/classroom.ts';
import { LIVE } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { playLab } from '../../support/tabs/played-lab.ts';
import { beginText, button, chooseLens, press, textOn } from '../../support/tabs/press.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

const excuse = whyNoLan() ?? whyWithout('nft', 'tcpdump', 'nginx', 'turnserver');
const titled = (title: string) => (excuse === null ? title : `${title} (skipped: ${excuse})`);

const PATIENT = { timeout: 60_000 };

const add = ({ page }: Student) => button(page, LIVE.ownThing).first().click();
const thingCountsOf = (students: readonly Student[]) =>
  Promise.all(
    students.map((student) =>
      student.run(({ live }) => live.state().replicas.yjs?.slice(live.state().shared.length).length),
    ),
  );

/** Each student's paths to the others, in the order of the seats. */
async function pathsOf(students: readonly Student[]) {
  const ids = await idsOf(students);
  const peers = await Promise.all(students.map((student) => student.call('peers')));
  return peers.map((own) => ids.flatMap((id) => own.find((peer) => peer.id === id)?.path ?? []));
}

describe.skipIf(excuse !== null)(titled('laptops that reach nothing but an nginx, which only speaks HTTP'), () => {
  const lan = new Lan();
  let server: TestServer;
  let joinUrl: string;
  let teacher: Teacher;
  let stopCapture: () => Promise<Buffer>;
  const students: Student[] = [];
  const step = orderedSteps();

  beforeAll(async () => {
    await lan.open();
    const school = lan.addHost();
    server = await startTestServer({ within: school.within });
    const nginx = await Balancer.start([Number(new URL(server.origin).port)], school);
    lan.closeWith({ close: () => nginx.stop() });
    stopCapture = await lan.captureBytesAt(school.within);
    joinUrl = `http://${school.host}:${nginx.port}/r/${server.code}`;
    const blockedBrowser = () => {
      const { within } = lan.addHost();
      lan.blockAllBut(within, school.host, [nginx.port]);
      return lan.launch(within);
    };
    teacher = await Teacher.in(await blockedBrowser(), `${joinUrl}/teach#${server.key}`, { reducedMotion: 'reduce' });
    while (students.length < 3) students.push(await studentIn(await blockedBrowser(), 'about:blank'));
  });
  afterAll(async () => {
    await server?.stop();
    await lan.close();
  });

  step('are linked through the server within ten seconds of loading, and the pages say so', async () => {
    const startedAt = performance.now();
    await Promise.all(students.map(({ page }) => page.goto(joinUrl)));
    await fullMesh(students);
    const tookMs = performance.now() - startedAt;
    console.log(`From opening the page until all are linked: ${Math.round(tookMs)} ms`);
    expect(tookMs).toBeLessThan(10_000);
    await expect.poll(() => pathsOf(students), PATIENT).toEqual(Array(3).fill(['server', 'server']));
    await teacher.watches(3);
    await words(teacher.page, relaySentence('this computer'))
      .or(words(teacher.page, relaySentence('server')))
      .waitFor();
    await words(students[0]!.page, PATH_WORDS.server.word).first().waitFor();
  });

  step('play the live class, with a partition and a heal', async () => {
    await press(teacher.page, LIVE.start);
    await chooseLens(teacher.page, 'merge');
    await expect.poll(() => thingCountsOf(students), PATIENT).toEqual([0, 0, 0]);
    await press(teacher.page, LIVE.split);
    const linkEndCount = async () =>
      (await Promise.all(students.map((student) => student.run(({ live }) => live.state().neighbours)))).flat().length;
    await expect.poll(linkEndCount, PATIENT).toBe(2);
    for (const student of students) await add(student);
    await expect.poll(async () => (await thingCountsOf(students)).sort(), PATIENT).toEqual([1, 2, 2]);
    await press(teacher.page, LIVE.heal);
    await expect.poll(() => thingCountsOf(students), PATIENT).toEqual([3, 3, 3]);
  });

  step('write a text, of which the server sees nothing', async () => {
    const SECRET = 'marzipan-and-liquorice';
    await beginText(teacher.page);
    await textOn(students[0]!.page).fill(SECRET);
    await expect.poll(() => textOn(students[2]!.page).inputValue(), PATIENT).toBe(SECRET);
    await words(teacher.page, SECRET).first().waitFor();

    // What the server sends isn't masked, so it shows every packet that it has passed on.
    const captured = (await stopCapture()).toString('latin1');
    const packets = [...captured.matchAll(/"link-data",\{[^}]*"data":"([^"]+)"/g)].map(([, data]) => data!);
    const decoded = packets.map((data) => Buffer.from(data, 'base64').toString('latin1')).join();
    expect(packets.length).toBeGreaterThan(100);
    expect(captured.includes((await students[0]!.call('self')).name)).toBe(true);
    expect([captured.includes(SECRET), decoded.includes(SECRET)]).toEqual([false, false]);
  });

  step('play a lab', async () => {
    await teacher.callConsole('close', []);
    expect((await playLab(teacher, students, 'two-generals')).result).toEqual(expect.any(String));
    expect(students.flatMap(({ errors }) => errors)).toEqual([]);
  });
});

describe.skipIf(excuse !== null)(titled('a class with a direct link, TURN, and a tab that only has its socket'), () => {
  const lan = new Lan();
  let server: TestServer;
  let lastLaptop: readonly string[];
  const students: Student[] = [];
  const step = orderedSteps();

  beforeAll(async () => {
    await lan.open();
    const school = lan.addHost();
    const coturn = startCoturn(school);
    lan.closeWith(coturn);
    server = await startTestServer({ ...school, env: coturn.env });
    const pagesPort = Number(new URL(server.origin).port);
    for (const openPorts of [null, null, [pagesPort, COTURN_PORT], [pagesPort]]) {
      const { within } = lan.addHost();
      lastLaptop = within;
      if (openPorts) lan.blockAllBut(within, school.host, openPorts);
      students.push(await studentIn(await lan.launch(within), server.joinUrl));
    }
  });
  afterAll(async () => {
    await server?.stop();
    await lan.close();
  });

  const write = (student: Student, guest: string) => student.run((net, name) => net.board.add('guests', name), guest);
  const guestsOf = (some: readonly Student[]) =>
    Promise.all(
      some.map((student) =>
        student.run(async ({ board }) => ((await board.state('crdt')) as { guests?: [] }).guests?.length),
      ),
    );
  const hasTheBestPaths = () =>
    expect
      .poll(() => pathsOf(students), PATIENT)
      .toEqual([
        ['srflx', 'relay', 'server'],
        ['srflx', 'relay', 'server'],
        ['relay', 'relay', 'server'],
        ['server', 'server', 'server'],
      ]);

  step('each link takes the best path that it has, and all agree', async () => {
    await hasTheBestPaths();
    for (const [seat, student] of students.entries()) await write(student, `guest ${seat}`);
    await expect.poll(() => guestsOf(students), PATIENT).toEqual([4, 4, 4, 4]);
  });

  step('without the server, the others go on, and the last one is told why it’s alone', async () => {
    // A tab joins first, and only then fetches its page.
    await words(students[3]!.page, PATH_WORDS.server.word).first().waitFor();
    await server.kill();
    await sees(students[3]!.page, 'server-gone-with-links');
    for (const [seat, student] of students.entries()) await write(student, `late guest ${seat}`);
    await expect.poll(() => guestsOf(students), PATIENT).toEqual([7, 7, 7, 5]);
  });

  step('when the server is back, the last one catches up', async () => {
    await server.start();
    await expect.poll(() => guestsOf(students), PATIENT).toEqual([8, 8, 8, 8]);
    await hasTheBestPaths();
  });

  step('when its network lets data channels through, its links move there, and lose nothing', async () => {
    const last = students[3]!;
    const lostBefore = (await last.call('signals')).lost;
    lan.unblock(lastLaptop);
    await expect.poll(async () => (await pathsOf(students))[3], PATIENT).toEqual(['srflx', 'srflx', 'relay']);
    // A move ends when the socket's last messages have arrived, and this edit comes after them.
    await write(last, 'guest who has moved');
    await expect.poll(() => guestsOf(students), PATIENT).toEqual([9, 9, 9, 9]);
    await server.kill();
    await write(last, 'last guest');
    await expect.poll(() => guestsOf(students), PATIENT).toEqual([10, 10, 10, 10]);
    expect((await last.call('signals')).lost).toEqual(lostBefore);
  });
});
