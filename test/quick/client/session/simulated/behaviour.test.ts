import { describe, expect, test } from 'vitest';
import {
  startStudentRoutines,
  startTakingTurns,
  PAUSES_MS,
  type PhoneUser,
  type StudentScreen,
} from '#client/session/simulated/behaviour.ts';
import type { Habit } from '#src/lesson/observer/observed.ts';
import { habitOf } from '#client/session/simulated/habits.ts';
import { SENTENCES, SILLY_SENTENCES } from '#client/session/simulated/words.ts';
import { Random } from '#src/node/runtime/random.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const MINUTE_MS = 60_000;
const REAL_STUDENT = testNodeId(200);
const QUESTION = { round: 1, answers: ['yes', 'no', 'maybe'], right: ['yes'] };
const TEXT = { textEdition: 1 };

interface Act {
  readonly atMs: number;
  readonly seat: number;
  readonly kind: string;
  readonly what: string;
}

/** Simulated students who all see the same screen and the same text. It writes down what they do. */
class Class {
  readonly time = new VirtualTime();
  readonly acts: Act[] = [];
  /** The seats whose pages show nothing. */
  readonly away = new Set<number>();
  text = '';
  #screen: StudentScreen;
  readonly #cancels: (() => void)[];

  constructor(
    size: number,
    screen: Partial<StudentScreen>,
    { seed = 1, handVotes = false, habits = false, habit = null as Habit | null } = {},
  ) {
    this.#screen = {
      live: null,
      question: null,
      textEdition: null,
      classStep: null,
      leader: null,
      mayPullPlugs: false,
      isAnyPlugOut: false,
      ...screen,
    };
    const people = Array.from({ length: size }, (_, seat) => this.#person(seat, habit));
    const random = new Random(seed);
    this.#cancels = [
      ...people.map((person, seat) =>
        startStudentRoutines(person, seat, () => size, random, this.time, { handVotes, habits }),
      ),
      startTakingTurns(() => people, random, this.time),
    ];
  }

  /** Changes the screen, lets time pass, and returns what they have done meanwhile. */
  run(ms: number, change: Partial<StudentScreen> = {}): Act[] {
    const before = this.acts.length;
    this.#screen = { ...this.#screen, ...change };
    this.time.runFor(ms);
    return this.acts.slice(before);
  }

  silence(): void {
    for (const cancel of this.#cancels) cancel();
  }

  #person(seat: number, habit: Habit | null): PhoneUser {
    const id = testNodeId(seat);
    const act = (kind: string, what = '') => void this.acts.push({ atMs: this.time.now(), seat, kind, what });
    const change = (screen: Partial<StudentScreen>) => (this.#screen = { ...this.#screen, ...screen });
    return {
      id,
      habit,
      screen: () => (this.away.has(seat) ? null : this.#screen),
      text: () => this.text,
      answer: (text) => act('answer', text),
      edit: (action) => {
        act(action.do, action.do === 'type' ? action.text : '');
        const { text } = this;
        if (action.do === 'type')
          this.text = text.slice(0, action.position) + action.text + text.slice(action.position);
        if (action.do === 'erase')
          this.text = text.slice(0, action.position) + text.slice(action.position + action.count);
      },
      moveThing: (kind, shared) => act('thing', shared ?? kind),
      setCut: (other, isCut) => act(isCut ? 'cut' : 'mend', other),
      pullPlug: (victim) => {
        act('pull', victim);
        change({ isAnyPlugOut: true });
      },
      sleep: () => {
        act('sleep');
        this.away.add(seat);
      },
      wake: () => this.away.delete(seat) && act('wake'),
      reload: () => act('reload'),
    };
  }
}

const LIVE = {
  textEdition: null,
  live: { moves: { own: 'on', mayMove: false } as const, neighbourIds: [testNodeId(0)] },
};

const only = (kind: string, acts: readonly Act[]) => acts.filter((act) => act.kind === kind);
const seatsOf = (acts: readonly Act[]) => [...new Set(acts.map(({ seat }) => seat))];
const kindsOf = (acts: readonly Act[]) => acts.map(({ kind }) => kind);

/** The whole sentences in a text, in its order. */
const sentencesIn = (text: string, all: readonly string[] = SENTENCES) =>
  all.filter((sentence) => text.includes(sentence)).sort((a, b) => text.indexOf(a) - text.indexOf(b));

test('they take seconds to answer, and don’t all do so at once', () => {
  const times = new Class(28, { question: QUESTION }).run(MINUTE_MS).map(({ atMs }) => atMs);
  expect(Math.min(...times)).toBeGreaterThanOrEqual(1_000);
  expect(times.at(-1)! - times[0]!).toBeGreaterThan(4_000);
});

test('they do nothing that the page doesn’t offer', () => {
  expect(new Class(28, { live: { moves: null, neighbourIds: [] } }).run(5 * MINUTE_MS)).toEqual([]);
});

test('the same seed gives the same lesson, and another seed another', () => {
  const lesson = (seed: number) => {
    const students = new Class(28, { question: QUESTION, mayPullPlugs: true }, { seed });
    return [TEXT, LIVE].map((screen) => students.run(MINUTE_MS, screen));
  };
  expect(lesson(1)).toEqual(lesson(1));
  expect(lesson(1)).not.toEqual(lesson(2));
});

describe('a question', () => {
  test('is answered once by each in each round, by some rightly and by some wrongly', () => {
    const students = new Class(28, {});
    for (const round of [1, 2]) {
      const answers = students.run(MINUTE_MS, { question: { ...QUESTION, round } });
      expect([answers.length, seatsOf(answers).length]).toEqual([28, 28]);
      expect(new Set(answers.map(({ what }) => what))).toEqual(new Set(QUESTION.answers));
    }
  });

  test.each([[[]], [QUESTION.answers]])('is also answered if the right answers are %j', (right) => {
    const answers = new Class(28, { question: { ...QUESTION, right } }).run(MINUTE_MS);
    expect(new Set(answers.map(({ what }) => what))).toEqual(new Set(QUESTION.answers));
  });

  test('gets no answer once it’s closed', () => {
    const students = new Class(28, { question: QUESTION });
    students.run(1_000);
    expect(students.run(MINUTE_MS, { question: null })).toEqual([]);
  });
});

test('in a class lab, each does once what a step offers, and no two add the same thing', () => {
  const students = new Class(28, {});
  const added: string[] = [];
  const add = (item: string) => ({ do: 'insert', key: 'things', position: added.push(item), item }) as const;
  for (const stepKey of ['together', 'split', 'clock']) {
    const offers = () => ({ add });
    const acts = students.run(MINUTE_MS, { classStep: { stepKey, hasWall: false, offers } });
    expect(seatsOf(only('insert', acts))).toHaveLength(28);
  }
  expect([added.length, new Set(added).size]).toEqual([3 * 28, 3 * 28]);
});

describe('in a class lab', () => {
  const add = (item: string) => ({ do: 'insert', key: 'things', position: 0, item }) as const;
  const offers = () => ({ add });
  /** When they add their things, from the start of a step. */
  const timesIn = (students: Class, stepKey: string, hasWall: boolean) => {
    const startedAt = students.time.now();
    return students.run(MINUTE_MS, { classStep: { stepKey, hasWall, offers } }).map(({ atMs }) => atMs - startedAt);
  };

  test('in a class lab, no two write at the same moment', () => {
    const students = new Class(28, {});
    for (const moment of ['together', 'split', 'pink last']) {
      const times = timesIn(students, moment, moment !== 'together');
      const gaps = times.slice(1).map((atMs, nth) => atMs - times[nth]!);
      expect(gaps).toHaveLength(27);
      expect(Math.min(...gaps)).toBeGreaterThanOrEqual(100);
    }
  });

  test('a whole class lets a new wall settle, but not one that stands already', () => {
    const students = new Class(28, {});
    expect(timesIn(students, 'together', false)[0]).toBeLessThan(2_000);
    expect(timesIn(students, 'blue first', true)[0]).toBeGreaterThan(5_000);
    expect(timesIn(students, 'pink last', true)[0]).toBeLessThan(2_000);
  });
});

describe('in the live class’s text', () => {
  test.each([6, 100])('one of %i after the other adds a sentence, two words at a time, and it stays whole', (size) => {
    const students = new Class(size, TEXT);
    const typed = students.run(2 * MINUTE_MS);
    const whole = sentencesIn(students.text);
    expect(whole.length).toBeGreaterThan(10);
    expect(students.text.startsWith(whole.join(' '))).toBe(true);
    expect(seatsOf(typed).length).toBeGreaterThan(3);
    const gapsMs = typed.slice(1).map(({ atMs }, nth) => atMs - typed[nth]!.atMs);
    expect(Math.min(...gapsMs)).toBeGreaterThanOrEqual(PAUSES_MS.betweenWords[0]);
  });

  test('a new text doesn’t get the rest of a sentence', () => {
    const students = new Class(28, TEXT);
    expect(students.run(500)).toHaveLength(1);
    students.text = '';
    students.run(MINUTE_MS, { textEdition: 2 });
    expect(students.text.indexOf(sentencesIn(students.text)[0]!)).toBe(0);
  });

  test('they stop while the class shares a list, and go on with the next text', () => {
    const students = new Class(28, TEXT);
    students.run(500);
    expect(only('type', students.run(MINUTE_MS, LIVE))).toEqual([]);
    expect(only('type', students.run(MINUTE_MS, { textEdition: 3 }))).not.toEqual([]);
  });

  test('the first two words of a sentence are in no other, because a writer finds its place by them', () => {
    const all = [...SENTENCES, ...SILLY_SENTENCES].map((sentence) => `${sentence} `);
    const openings = all.map((sentence) => `${sentence.split(' ', 2).join(' ')} `);
    expect(openings.filter((opening) => all.filter((sentence) => sentence.includes(opening)).length > 1)).toEqual([]);
  });
});

test('in the live class, they add one thing at a time, and mend each link before they cut the next', () => {
  const live = {
    moves: { own: 'on', mayMove: false } as const,
    neighbourIds: [REAL_STUDENT, testNodeId(1), testNodeId(2)],
  };
  const acts = new Class(28, { live }).run(3 * MINUTE_MS);
  const times = only('thing', acts).map(({ atMs }) => atMs);
  expect(times.length).toBeGreaterThan(30);
  expect(Math.min(...times.slice(1).map((atMs, nth) => atMs - times[nth]!))).toBeGreaterThan(2_000);
  const faults = acts.filter(({ kind }) => kind !== 'thing');
  expect(kindsOf(faults).slice(0, 4)).toEqual(['cut', 'mend', 'cut', 'mend']);
  expect(faults.filter(({ what }) => what === REAL_STUDENT)).toEqual([]);
});

test('like a real class, all of them tap, and they only move things to the front in the second round', () => {
  const students = new Class(28, LIVE, { habits: true });
  const tapped = (acts: readonly Act[]) => new Set(only('thing', acts).map(({ what }) => what));
  const firstSeconds = students.run(3_000);
  expect([seatsOf(firstSeconds).length, tapped(firstSeconds)]).toEqual([28, new Set(['on'])]);
  const live = { ...LIVE.live, moves: { own: 'off', mayMove: true } as const };
  expect(tapped(students.run(5_000, { live }))).toEqual(new Set(['off', 'pizza', 'guitar', 'umbrella']));
});

test('if they may, one pulls the leader’s plug', () => {
  const pulls = new Class(28, { mayPullPlugs: true, leader: testNodeId(3) }).run(MINUTE_MS);
  expect(pulls).toMatchObject([{ kind: 'pull', what: testNodeId(3) }]);
});

describe('a real student', () => {
  test('is never unplugged by them, even as the leader', () => {
    const students = new Class(2, { mayPullPlugs: true, leader: REAL_STUDENT });
    for (let pull = 0; pull < 10; pull++) students.run(MINUTE_MS, { isAnyPlugOut: false });
    expect(students.acts.map(({ seat, what }) => what === testNodeId(1 - seat))).toEqual(Array(10).fill(true));
  });

  test('who pulls a plug first keeps them from pulling another', () => {
    const students = new Class(6, { mayPullPlugs: true });
    students.run(10_000);
    expect(students.run(5 * MINUTE_MS, { isAnyPlugOut: true })).toEqual([]);
  });
});

describe('when they’re told to keep quiet', () => {
  test('they stop at once, also in the middle of a sentence', () => {
    const students = new Class(28, { ...TEXT, question: QUESTION, mayPullPlugs: true });
    expect(kindsOf(students.run(5_000))).toContain('type');
    students.silence();
    expect(students.run(MINUTE_MS, { textEdition: 2 })).toEqual([]);
    expect(students.time.runUntilQuiet(0)).toBe(true);
  });

  test('sleepers wake up', () => {
    const students = new Class(28, {}, { habit: 'falls asleep' });
    students.run(MINUTE_MS);
    expect(students.away.size).toBeGreaterThan(0);
    students.silence();
    expect(students.away.size).toBe(0);
  });
});

describe('habits', () => {
  test.each([0, 28, 56])('the 28 seats from seat %i on have every habit, and half of them have none', (first) => {
    const habits = Array.from({ length: 28 }, (_, seat) => habitOf(first + seat)).filter((habit) => habit !== null);
    expect([habits.length, new Set(habits).size]).toEqual([14, 6]);
  });

  test('a sleeper wakes up before the server gives up on it', () => {
    const acts = new Class(1, {}, { habit: 'falls asleep' }).run(30 * MINUTE_MS);
    const napsMs = acts.flatMap(({ kind, atMs }, index) => (kind === 'wake' ? atMs - acts[index - 1]!.atMs : []));
    expect(napsMs.length).toBeGreaterThan(5);
    expect(Math.max(...napsMs)).toBeLessThan(45_000);
  });

  test('a student reloads, but never to undo the teacher’s crash or pause', () => {
    const students = new Class(2, {}, { habit: 'reloads' });
    students.away.add(0);
    expect(seatsOf(only('reload', students.run(PAUSES_MS.betweenReloads[1])))).toEqual([1]);
  });

  test('a student who never answers doesn’t write, add things or pull plugs either', () => {
    const students = new Class(6, { ...TEXT, question: QUESTION, mayPullPlugs: true }, { habit: 'never answers' });
    for (const screen of [TEXT, LIVE]) students.run(MINUTE_MS, screen);
    expect(students.acts).toEqual([]);
  });

  test('a silly student writes something silly', () => {
    const students = new Class(1, TEXT, { habit: 'is silly' });
    students.run(MINUTE_MS);
    expect(sentencesIn(students.text, SILLY_SENTENCES)).not.toEqual([]);
    expect(sentencesIn(students.text)).toEqual([]);
  });

  test('a student erases everything, once in each text', () => {
    const students = new Class(1, TEXT, { habit: 'erases everything' });
    const keepsOursAfter = (change: Partial<StudentScreen>) => {
      students.text = 'Ours. ';
      students.run(2 * MINUTE_MS, change);
      return students.text.includes('Ours. ');
    };
    expect([{}, {}, { textEdition: 2 }].map(keepsOursAfter)).toEqual([false, true, false]);
  });
});

test('while the class votes by hand, they cast no vote, but still write', () => {
  const kinds = kindsOf(new Class(6, { ...TEXT, question: QUESTION }, { handVotes: true }).run(MINUTE_MS));
  expect(kinds).toContain('type');
  expect(kinds).not.toContain('answer');
});
