import { expect, test } from 'vitest';
import { hasFinished } from '#src/lesson/lab-kit/director.ts';
import { pickRandom } from '#src/lesson/lab-kit/choice.ts';
import { MAX_ARRIVING_MS } from '#src/lesson/lead/presence.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import {
  labNamed,
  LedClass,
  MODEL_LABS,
  type ModelStudent,
  NOTICED_AFTER_MS,
} from '../../support/simulated/led-class.ts';
import { tries } from '../../support/tries.ts';

/** Lessons in which phones sleep, pages reload, students come late and the server dies, all by chance. */

const BATCHES = tries(2, 8);
const LESSONS_PER_BATCH = 250;

/** What the class is promised, from the moment when the teacher's page can know. */
const MAX_WAIT_MS: Milliseconds = 10_000;

/** The model's changes take up to 150 ms each, or a second if the server is silent. */
const SLACK_MS: Milliseconds = 2_000;

/** A round takes under ten seconds, and a few new starts take a minute or two. */
const MAX_LAB_MS: Milliseconds = 300_000;

/** What happened at least once. A campaign in which something never happens shows nothing about it. */
type Seen = Set<string>;

function makeTrouble(room: LedClass, seen: Seen): void {
  const { time, random } = room;
  const student = room.people[random.below(room.people.length)]!;
  const away = (status: ModelStudent['status'], forMs: Milliseconds, isAnnounced = true) => {
    if (student.status !== 'awake') return;
    room.put(student, status, { isAnnounced });
    time.after(forMs, () => room.put(student, 'awake'));
  };
  const sleep = () => room.between(2_000, 60_000);
  const troubles: { readonly [what: string]: () => void } = {
    'a lock': () => away('suspended', sleep()),
    'a lock without a word': () => away('suspended', sleep(), false),
    'another app': () => away('hidden', sleep()),
    'a student’s reload': () => away('closed', room.between(200, 3_000)),
    'a closed tab': () => away('closed', sleep()),
    'a latecomer': () => void room.join(room.between(200, 4_000)),
    'a teacher’s reload': () => void (room.isServerUp && random.next() < 0.4 && room.reload()),
    'another leader': () => void (room.isServerUp && random.next() < 0.1 && room.takeOver()),
    'a lost server': () => {
      if (!room.isServerUp || random.next() > 0.4) return;
      room.isServerUp = false;
      time.after(room.between(1_000, 30_000), () => (room.isServerUp = true));
    },
  };
  const [what, cause] = Object.entries(troubles)[random.below(Object.keys(troubles).length)]!;
  cause();
  if (room.activity.phase === 'play') seen.add(what);
  time.after(room.between(200, 8_000), () => makeTrouble(room, seen));
}

/** A player who isn't there, and whom the round has waited for longer than it may. */
function overdueIn(room: LedClass, roundBeganAt: Milliseconds): string | null {
  const { activity, leader: page, time } = room;
  if (activity.phase !== 'play' || teamLabOf(page.roomState.lesson) !== activity || page.state.task !== null)
    return null;
  const reports = room.reportsOf(page)!;
  for (const group of reports.groups()) {
    if (reports.areReady && hasFinished(labNamed(activity.lab)!, activity.settings, activity.step, group)) continue;
    for (const { id } of group) {
      const student = room.student(id);
      if (!student || student.status === 'awake') continue;
      if (student.status === 'hidden' && student.part?.choosesAt === null) continue;
      const noticedAt = Math.max(student.since, student.unnoticedUntil, roundBeganAt, page.loadedAt);
      const isUnknown = page.load > 0 && student.since < page.loadedAt + NOTICED_AFTER_MS;
      const allowedMs = (isUnknown ? MAX_ARRIVING_MS : MAX_WAIT_MS) + (room.slowWrites > 0 ? SLACK_MS : 0);
      if (time.now() - noticedAt > allowedMs + (isUnknown ? SLACK_MS : 0)) return `${id} is ${student.status}`;
    }
  }
  return null;
}

/** A teacher who presses ‘Next’ when there's something to press, and now and then when there isn't. */
function teachLab(room: LedClass, seen: Seen): void {
  const { random, time } = room;
  const lab = pickRandom(Object.values(MODEL_LABS), random.next);
  const { number: before } = room.activity;
  const deadline = time.now() + MAX_LAB_MS;
  while (room.activity.number === before || room.activity.phase !== 'result') {
    const { number, phase } = room.activity;
    const isUpToDate = (teamLabOf(room.leader.roomState.lesson) ?? room.activity) === room.activity;
    if (number === before && isUpToDate) room.open(lab);
    else if (isUpToDate && random.next() < (phase !== 'play' ? 0.2 : 0.002)) room.press('next');
    else if (random.next() < 0.001) room.press('back');
    time.runFor(200);

    const began = room.history.find(
      ({ activity }) => activity.number === room.activity.number && activity.phase === 'play',
    );
    const overdue = overdueIn(room, began?.at ?? 0);
    if (overdue !== null) throw new Error(`The round still waits, and ${overdue}.`);
    if (time.now() > deadline) throw new Error(`The lab never ends: it's at ‘${phase}’.`);
  }
  if (room.activity.gone.length > 0) seen.add('a result without somebody');
}

function teach(seed: number, seen: Seen): void {
  const people = [2, 4, 9, 9, 14, 28][seed % 6]!;
  const room = new LedClass(seed, { people });
  room.slowWrites = seed % 7 === 0 ? 0.1 : 0;
  makeTrouble(room, seen);
  for (let lab = 0; lab < 2; lab++) teachLab(room, seen);

  expect(room.violations).toEqual([]);
  const activities = room.history.map(({ activity }) => activity);
  const ends = activities.filter(({ phase }, i) => phase === 'result' && activities[i - 1]?.phase !== 'result');
  expect(ends.map(({ number }) => number)).toEqual([...new Set(ends.map(({ number }) => number))]);
  if (room.pages.every(({ load }) => load === 0)) expect(room.carriedOut).toEqual([...new Set(room.carriedOut)]);
  if (activities.some(({ phase }, i) => phase === 'answers' && activities[i - 1]!.gone.length > 0))
    seen.add('a new start');
}

const batches = Array.from({ length: BATCHES }, (_, batch) => batch * LESSONS_PER_BATCH);

test.each(batches)('each round ends, once, and none waits long for somebody absent (from seed %i)', (from) => {
  const seen: Seen = new Set();
  for (let seed = from; seed < from + LESSONS_PER_BATCH; seed++)
    try {
      teach(seed, seen);
    } catch (cause) {
      throw new Error(`Seed ${seed}: ${(cause as Error).message}`, { cause });
    }
  expect(seen.size, [...seen].join(', ')).toBe(11);
});
