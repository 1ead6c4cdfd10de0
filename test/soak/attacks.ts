import { setTimeout as delay } from 'node:timers/promises';
import * as fc from 'fast-check';
import { io } from 'socket.io-client';
import { Random } from '#src/node/runtime/random.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { splitIntoChunks } from '#src/node/wire/lane.ts';
import { HostileTab } from '../support/attacks/hostile-tab.ts';
import { longestFreeze, watchFreezes } from '../support/attacks/freezes.ts';
import { mutateFrame, mutateLinkMessage, noise } from '../support/attacks/mutations.ts';
import { anyMessage, argumentsOn } from '../support/server/any-message.ts';
import { Classroom, fullMesh, Student } from '../support/tabs/classroom.ts';
import { lessonOf, playToTheEnd, startLab } from '../support/tabs/played-lab.ts';
import { percentile } from '../support/percentile.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { none, told, type Soak } from './soak.ts';

const STUDENTS = 5;
const MINUTE_MS: Milliseconds = 60_000;

/** Often enough to reach every part of the code, and seldom enough for links to stay open. */
const BATCH = 40;
const EVERY_MS: Milliseconds = 250;

/** One in this many messages can't even be read. More would close the link, and end the attack. */
const NOISE_SHARE = 0.002;

/** If the machine needs longer without an attack, that's the limit. */
const FREEZE_MS: Milliseconds = 200;
const WATCH_EVERY_MS: Milliseconds = 5_000;

/** On a shared machine, the very longest says more about the others. */
const PERCENTILE = 0.95;

/** Then the teacher ends the round, because somebody who lies can hold up a step. */
const PATIENCE_MS: Milliseconds = 80_000;

const LABS = ['two-generals', 'did-it-arrive', 'two-kings', 'traitors', 'one-lock-for-all', 'who-wants-cake'];

/** One hostile tab sends noise and almost valid messages to a class with a teacher, and to the server. */
export const attacks: Soak = async ({ minutes, first, tell }) => {
  const classroom = await Classroom.open();
  try {
    const teacher = await Teacher.of(classroom);
    const observer = new Student(teacher.page);
    const students = await classroom.join(STUDENTS);
    const hostile = await HostileTab.join(classroom);
    await fullMesh(classroom.students);
    const names = await namesOf(students);
    const ids = [...names.keys(), hostile.id, await teacher.page.evaluate<NodeId>('netsplit.self().id')];
    const victims = [observer, ...students];
    for (const { page } of victims) await watchFreezes(page);

    const found = {
      sent: 0,
      errors: 0,
      rounds: 0,
      results: 0,
      endedByTeacher: 0,
      falseNames: 0,
      falseAnswers: 0,
    };
    let until = Infinity;
    const isOver = () => performance.now() > until;

    const attackTabs = async () => {
      for (let seed = first; !isOver(); seed++) {
        const random = new Random(`attack ${seed}`);
        for (const id of ids.filter((id) => id !== hostile.id)) {
          const lane = (['management', 'datagram', 'stream'] as const)[random.below(3)]!;
          const real = await hostile.said(lane);
          const batch = Array.from({ length: BATCH }, () => {
            const bytes = real[random.below(real.length)] ?? noise(random);
            if (random.next() < NOISE_SHARE) return [noise(random)];
            if (lane === 'management') return [mutateLinkMessage(bytes, ids, random) ?? bytes];
            const frame = mutateFrame(lane === 'stream' ? bytes.subarray(1) : bytes, hostile.room, ids, random);
            return frame === null ? [] : lane === 'stream' ? splitIntoChunks(frame) : [frame];
          }).flat();
          await hostile.send(id, lane, batch).catch(() => {});
          found.sent += batch.length;
        }
        await delay(EVERY_MS);
      }
    };

    const attackServer = async () => {
      const { joinUrl, code, key } = classroom.server;
      const room = { code: code as never, key: key.replace(/./g, '0') };
      const messages = anyMessage(room, ids);
      for (let seed = first; !isOver(); seed++) {
        const socket = io(new URL(joinUrl).origin, { transports: ['websocket'], forceNew: true, reconnection: false });
        await new Promise((done) => socket.once('connect', () => done(null)).once('connect_error', done));
        for (const [event, ...args] of await fc.sample(messages, { seed, numRuns: 100 }))
          socket.emit(event, ...argumentsOn(socket.id ?? '', room, args));
        await delay(1_000);
        socket.disconnect();
      }
    };

    const playRound = async (name: string) => {
      const play = async () => {
        await startLab(teacher, students, name);
        const endNow = () => {
          found.endedByTeacher++;
          void teacher.callConsole('endRound', []).catch(() => {});
        };
        const ending = setTimeout(endNow, PATIENCE_MS);
        return playToTheEnd(teacher, students).finally(() => clearTimeout(ending));
      };
      const end = await play().catch(String);
      const result = typeof end === 'string' ? null : end.result;
      // They all gave the same answer. The hostile tab may have one of its own.
      if (typeof end !== 'string' && Math.max(...Object.values(end.answers)) < STUDENTS) found.falseAnswers++;
      tell(`${name}: ${result ?? `NO RESULT: ${JSON.stringify(end)}`}`);
      if ((await lessonOf(teacher)) !== null) await teacher.callConsole('close', []);
      return result !== null;
    };

    const teach = async () => {
      for (; !isOver(); found.rounds++) {
        if (await playRound(LABS[found.rounds % LABS.length]!)) found.results++;
        for (const student of students)
          for (const { id, name } of await student.call('peers'))
            if (names.has(id) && names.get(id) !== name) found.falseNames++;
      }
    };

    /** How long each page stood still at most, in every few seconds of the same labs. */
    const freezes = { before: [] as Milliseconds[], meanwhile: [] as Milliseconds[] };
    const watch = async (into: Milliseconds[], isEnough: () => boolean) => {
      while (!isEnough()) {
        await delay(WATCH_EVERY_MS);
        for (const student of victims) {
          const freeze = await longestFreeze(student.page);
          const who = student === observer ? 'the teacher' : 'a student';
          into.push(freeze);
          if (freeze > FREEZE_MS) tell(`   ${who} froze for ${freeze.toFixed(0)} ms`);
          for (const error of student.errors.splice(0)) {
            found.errors++;
            tell(`   ${who}: ${error}`);
          }
        }
      }
    };

    let isCalm = true;
    const calm = watch(freezes.before, () => !isCalm);
    for (const lab of LABS) await playRound(lab);
    isCalm = false;
    await calm;
    until = performance.now() + minutes * MINUTE_MS;
    await Promise.all([attackTabs(), attackServer(), teach(), watch(freezes.meanwhile, isOver)]);
    const usualMs = percentile(freezes.before, PERCENTILE);
    const stillThere = await Promise.all(students.map(async (student) => (await student.call('self')).state));
    return [
      told('mutated messages to tabs', found.sent),
      told('freezes without an attack, p95', usualMs, 'ms'),
      {
        figure: 'freezes under attack, p95',
        value: percentile(freezes.meanwhile, PERCENTILE),
        unit: 'ms',
        atMost: Math.max(FREEZE_MS, usualMs),
      },
      told('the longest of them', Math.max(...freezes.meanwhile), 'ms'),
      told('rounds', found.rounds),
      told('rounds that the teacher ended', found.endedByTeacher),
      none('rounds without a result', found.rounds - found.results),
      none('false names that were believed', found.falseNames),
      none('rounds with false answers', found.falseAnswers),
      none('errors that pages reported', found.errors),
      none('students who were thrown out', stillThere.filter((state) => state !== 'joined').length),
    ];
  } finally {
    await classroom.close();
  }
};

async function namesOf(students: readonly Student[]): Promise<Map<NodeId, string>> {
  const all = await Promise.all(students.map((student) => student.call('self')));
  return new Map(all.map(({ id, name }) => [id!, name!]));
}
