import { describe, expect, test } from 'vitest';
import { CLASS_ENDS_AFTER_MS } from '#src/lesson/lead/class.ts';
import { votedOf, classLabOf } from '#src/room/lesson.ts';
import { MAX_ROOM_STATE_CHARACTERS } from '#src/room/room-state.ts';
import { MAX_LINK_MESSAGE_BYTES } from '#src/node/wire/link-messages.ts';
import { trafficDuring } from '../../support/virtual/traffic.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student, TeacherWindow, VirtualClass } from '../../support/virtual/virtual-class.ts';
import { fieldKey } from '#src/lesson/lab-kit/class-play.ts';
import { classWallOf } from '#src/room/class-faults.ts';
import { fatesOn, listsOn, quotesIn } from '../../support/merge/listed-things.ts';

/** What a nervous lecturer does with one try, a clicker, two windows and a shaky network. */

const QUESTION = {
  question: 'Is the network reliable?',
  answers: ['Yes', 'No'],
  right: 'No',
  notes: 'Wait for hands.',
};
const SECOND_QUESTION = { question: 'Is latency zero?', answers: ['Yes', 'No'], right: 'No' };

const labIn = ({ server }: VirtualClass) => votedOf(server.roomState.lesson);

async function classAt(steps: readonly object[], size = 2) {
  const room = await openClass();
  const students = await room.join(size);
  await room.teacher.order(({ plan }) => plan({ title: 'A plan', steps }));
  await room.teacher.next('step');
  return { room, teacher: room.teacher, students: students as [Student, Student, ...Student[]] };
}

async function classOnBoard(size = 4) {
  const opened = await classAt([{ watch: 'board' }], size);
  await opened.teacher.startRound();
  return opened;
}

async function secondWindowOf(room: VirtualClass, options?: Parameters<VirtualClass['openWindow']>[0]) {
  const window = room.openWindow(options);
  await room.until(
    'a second window that knows the lead',
    () => window.isLoaded && window.shows.leadPlace === 'elsewhere',
  );
  return window;
}

describe('PRESS-2 looking changes nothing', () => {
  test('a glance at another view leaves the board’s wall standing, and so does ‘Heal all’, which says so', async () => {
    const { room, teacher, students } = await classOnBoard();
    await room.pass(2_000);
    const linksBefore = students.map(({ openLinks }) => openLinks.length);
    expect(linksBefore).toEqual([1, 1, 1, 1]);
    for (const key of ['e', 'm', 'h']) {
      await teacher.press(key);
      await room.pass(3_000);
      expect(
        students.map(({ openLinks }) => openLinks.length),
        key,
      ).toEqual(linksBefore);
    }
    expect(students.map(({ shows }) => shows.activity?.classRound?.wall)).toEqual(Array(4).fill({ blueAheadMs: 0 }));
    expect(teacher.content.pageState.networkTools.problem).toContain('wall stays');
  });

  test('Back doesn’t abort a running round, or take its result away', async () => {
    const { room, teacher, students } = await classAt([QUESTION, { lab: 'did-it-arrive' }]);
    await room.until('the votes', () => teacher.shows.activity!.answeredCount === 2);
    for (const kind of ['answers', 'play', 'step', 'answers', 'play'] as const) await teacher.next(kind);
    const { number } = labIn(room)!;
    const looked = [];
    for (let press = 0; press < 7; press++) {
      await teacher.press('PageUp');
      await room.pass(100);
      looked.push(`${teacher.shows.activity!.name} ${teacher.shows.activity!.phase}`);
    }
    expect([...new Set(looked)]).toEqual([
      'did-it-arrive answers',
      'did-it-arrive ask',
      'own-question result',
      'own-question answers',
      'own-question ask',
    ]);
    expect(teacher.shows.activity!.answeredCount).toBe(2);
    expect(students[0].shows.activity).toMatchObject({ round: number, phase: 'play' });
    const { result } = await students[0].reaches('result');
    while (teacher.nextButton?.kind === 'forward') await teacher.next('forward');
    expect(teacher.shows.activity).toMatchObject({ round: number, phase: 'result', result, unfolding: { index: 0 } });
    await teacher.back();
    expect(teacher.shows.activity!.phase).toBe('answers');
    expect([room.server.roomState.result!.result, students[0].shows.activity!.result]).toEqual([result, result]);
  });
});

test('a double press doesn’t skip a prediction', async () => {
  const { room, teacher } = await classAt([QUESTION, SECOND_QUESTION]);
  const screens = [];
  for (let press = 0; press < 4; press++) {
    await room.pass(2_000);
    for (const gapMs of [250, 500]) await teacher.press('PageDown').then(() => room.pass(gapMs));
    screens.push(`${labIn(room)!.question!.text} ${labIn(room)!.phase}`);
  }
  const [first, second] = [QUESTION.question, SECOND_QUESTION.question];
  expect(screens).toEqual([`${first} answers`, `${first} result`, `${second} ask`, `${second} answers`]);
});

test('with a plan chosen and the board open, there is one ‘Next’, and it’s the board’s', async () => {
  const room = await openClass();
  const { teacher } = room;
  await room.join(2);
  await teacher.startLab('one-list-two-sides');
  await teacher.order(({ plan }) => plan({ title: 'Later', steps: [QUESTION] }));
  // The projector shows the table of links, so it's no matter of which component is on the page.
  await teacher.press('t');
  expect((await teacher.offers('class step')).label).toBe('The pink side’s turn');
  await teacher.next('class step');
  expect([classLabOf(room.server.roomState.lesson)!.step, teacher.shows.plan!.itemIndex]).toEqual([1, -1]);
  expect(teacher.content.pageState.cover.isShown).toBe(true);
});

test('a heal is quick after a writer has left and the projector was reloaded', async () => {
  const { room, teacher, students } = await classOnBoard(5);
  const hasThingOf = (writer: Student, { content }: Student) =>
    content.node.board?.records.some(({ edit }) => edit.author.node === writer.id);
  const writer = await room.until('a thing that has reached a classmate', () =>
    students.find((one) => students.some((other) => other !== one && hasThingOf(one, other))),
  );
  await writer.close();
  await teacher.reload();
  await teacher.next('class step');
  await room.pass(15_000);
  await teacher.offers('class step');
  await teacher.press('PageDown');
  await room.until('the outcome', () => teacher.shows.activity!.slides, 7_000);
});

test('the wall falls with its lab, and ‘Start again’ begins on empty lists', async () => {
  const { room, teacher } = await classOnBoard();
  const things = () => quotesIn(...listsOn(teacher.shows.activity!.liveSlide!));
  for (const leaving of ['play again', 'close'] as const) {
    expect(things()).toEqual([]);
    await room.until('the blue side’s things', () => things().length === 2);
    expect(classWallOf(room.server.roomState)).not.toBeNull();
    await teacher.click(leaving);
  }
  expect(classWallOf(room.server.roomState)).toBeNull();
  await room.isFullMesh();
  expect(room.server.roomState.choices.boardEdition).toBe(1);
});

test('the teacher’s own task is saved, and the things outlast ‘Back’ at every step', async () => {
  const task = 'What do we cook?';
  const { room, teacher } = await classAt([{ watch: 'board', task }], 4);
  await teacher.startRound();
  for (const _step of ['blue', 'pink']) {
    for (const key of ['PageUp', 'PageDown'] as const) {
      await room.pass(3_000);
      await teacher.press(key);
    }
    await teacher.next('class step');
  }
  expect(fatesOn((await teacher.reaches('result')).slides!)).toHaveLength(4);
  expect(teacher.shows.rounds[0]!.settingTexts).toEqual([['Task', task]]);
});

test('if the teacher hides the thing that the sides disagree about, they get another', async () => {
  const { room, teacher } = await classAt([{ lab: 'the-sides-disagree' }], 4);
  const given = () => classLabOf(room.server.roomState.lesson)!.classRound.given;
  await teacher.startRound();
  await room.pass(5_000);
  await teacher.next('class step');
  const rude = await room.until('a thing', given);
  await teacher.order(({ choose }) => choose({ hidden: { authors: [], names: [], words: [rude] } }));
  await room.until('another thing', () => given() !== null && given()!.text !== rude.text, 2_000);
});

test('a class lab makes its point although all phones but one have locked during its question', async () => {
  const { room, teacher, students } = await classAt([{ watch: 'board' }], 4);
  await room.pass(5_000);
  for (const student of students.slice(1)) student.sleep();
  await room.pass(20_000);
  await teacher.startRound();
  expect((await teacher.playClassSteps(8_000)).outcome).toBe('The later list');
});

test('SIDES-2 the saved lesson keeps each round as it was, whatever is written later', async () => {
  const { teacher, students, room } = await classOnBoard();
  const shown = [];
  for (const _round of ['first', 'second']) {
    shown.push((await teacher.playClassSteps(5_000)).slides);
    const key = fieldKey(classLabOf(room.server.roomState.lesson)!.classRound, 'apart');
    await students[0].act(({ netsplit }) => netsplit.board.insert(key, 0, 'late'));
    await teacher.click('play again');
  }
  expect(teacher.shows.rounds.map(({ slides }) => slides)).toEqual(shown);
  expect(shown.map((slides) => fatesOn(slides!).length)).toEqual([4, 4]);
});

test('PRESS-1 presses on a page that is still loading its lesson do nothing', async () => {
  const { room, teacher } = await classAt([QUESTION, SECOND_QUESTION]);
  await teacher.next('answers');
  await teacher.reload();
  expect(teacher.controls).toBeNull();
  for (const _press of ['once', 'twice']) await teacher.choose('next');
  await room.pass(5_000);
  expect(labIn(room)).toMatchObject({ question: { text: QUESTION.question }, phase: 'answers' });
});

describe('LEAD-1 moves that were made without the server outlast a newly opened Teach link', () => {
  /** The server has only heard of the first question, and the class has voted on the second. */
  async function classAheadOfServer() {
    const all = await classAt([QUESTION, SECOND_QUESTION]);
    const { room, teacher, students } = all;
    // Phones that have voted have downloaded all that a question needs.
    await room.until('the first votes', () => teacher.shows.activity!.answeredCount === 2);
    await room.killServer();
    for (const kind of ['answers', 'play', 'step'] as const) await teacher.next(kind);
    await room.until('the votes', () => teacher.shows.activity!.answeredCount === 2);
    async function goesOnFrom(window: TeacherWindow): Promise<void> {
      await room.until('a server that has caught up', () => {
        for (const { shows } of students) expect(shows.activity!.question).toBe(SECOND_QUESTION.question);
        return labIn(room)!.question!.text === SECOND_QUESTION.question;
      });
      await window.next('answers');
      expect(window.shows.activity).toMatchObject({ question: SECOND_QUESTION.question, answeredCount: 2 });
      expect(teacher.device.localStorage.getItem(`netsplit.unconfirmed.${room.server.code}`)).toBeNull();
    }
    return { ...all, goesOnFrom };
  }

  test.each([false, true])('it waits for the leader (on another computer: %s)', async (isOnOtherComputer) => {
    const { room, teacher, goesOnFrom } = await classAheadOfServer();
    teacher.line.cut();
    await room.server.start();
    const opened = room.openWindow({ isTeachLink: true, isOnOtherComputer });
    await room.until('a page that says so', () => opened.isLoaded && opened.shows.leadPlace === 'awaited');
    expect(opened.shows.activity).toBeNull();
    teacher.line.mend();
    await goesOnFrom(opened);
    expect([teacher.shows.leadPlace, opened.shows.leadPlace]).toEqual(['here', 'elsewhere']);
  });

  test.each(['closed', 'still cut off'])('it takes over the moves of a leader that is %s', async (fate) => {
    const { room, teacher, goesOnFrom } = await classAheadOfServer();
    if (fate === 'closed') await teacher.close();
    else teacher.line.cut();
    await room.server.start();
    const opened = room.openWindow({ isTeachLink: true });
    await goesOnFrom(opened);
    expect(opened.shows.leadPlace).toBe('here');
  });
});

test('LEAD-1 if the server refuses a lesson for good, the page says so, and the class goes on', async () => {
  const { room, teacher, students } = await classAt([QUESTION]);
  const revise = (notes: string) => {
    const { plan } = teacher.shows.plan!;
    // This goes around the check of a plan, which would refuse such notes.
    const revised = { ...plan, steps: plan.steps.map((item) => ({ ...item, notes })) };
    return teacher.act(({ session }) => session.perform({ do: 'revise plan', plan: revised }));
  };
  await revise('x'.repeat(MAX_ROOM_STATE_CHARACTERS));
  await teacher.next('answers');
  await students[0].reaches('answers');
  expect([labIn(room)!.phase, teacher.shows.storageProblems.length]).toEqual(['ask', 1]);
  await revise(QUESTION.notes);
  await room.until('a page without a warning', () => teacher.shows.storageProblems.length === 0);
  expect(labIn(room)!.phase).toBe('answers');
});

test('LEAD-1 without the server, a page sends no state that is too large for a link', async () => {
  const { room, teacher, students } = await classAt([QUESTION, QUESTION, SECOND_QUESTION]);
  await room.killServer();
  const { plan } = teacher.shows.plan!;
  // This goes around the check of a plan, which would refuse such a question.
  const steps = plan.steps.with(1, { ...plan.steps[1]!, question: 'x'.repeat(MAX_LINK_MESSAGE_BYTES) } as never);
  await teacher.act(({ session }) => session.perform({ do: 'revise plan', plan: { ...plan, steps } }));
  const goOn = async () => {
    while ((await teacher.offers()).kind !== 'step') await teacher.next();
    return trafficDuring(room, () => teacher.next('step'));
  };
  expect((await goOn()).kinds.map(({ kind }) => kind)).not.toContain('link teach');
  expect((await goOn()).kinds.map(({ kind }) => kind)).toContain('link teach');
  await room.until('the next question', () => students[0].shows.activity?.question === SECOND_QUESTION.question);
});

describe('LEAD-9 one page leads', () => {
  test('without the server, the projector follows the second window’s presses', async () => {
    const { room, teacher, students } = await classAt([{ lab: 'two-generals' }]);
    const second = await secondWindowOf(room);
    await room.until(
      'the simulated students',
      () => teacher.shows.nodes.filter(({ state }) => state === 'joined').length === 7,
    );
    await second.reaches('ask');
    // The simulated students have only just joined, and still need the server for the lab's download.
    await room.pass(2_000);
    await room.killServer();
    for (const kind of ['answers', 'play'] as const) await second.next(kind);
    const { round } = await teacher.reaches('play');
    const { result } = await teacher.reaches('result');
    expect(await second.reaches('result')).toMatchObject({ round, result });
    expect(await students[0].reaches('result')).toMatchObject({ round });
    expect([teacher.shows.leadPlace, second.shows.leadPlace]).toEqual(['here', 'elsewhere']);
  });

  test.each([false, true])(
    'a second window knows who is simulated (on another computer: %s)',
    async (isOnOtherComputer) => {
      const { room, teacher } = await classAt([{ lab: 'two-generals' }]);
      const second = await secondWindowOf(room, { isOnOtherComputer });
      await room.until(
        'five simulated students',
        () => second.shows.nodes.filter(({ isSimulated }) => isSimulated).length === 5,
      );
      await second.order(({ classmates }) => classmates(6));
      expect(teacher.shows.simulatedSettings.count).toBe(6);
      expect([teacher.simulatedConsoles.length, second.simulatedConsoles.length]).toEqual([6, 0]);
    },
  );

  test('two windows that press at once make one move', async () => {
    const { room, teacher } = await classAt([QUESTION]);
    const second = await secondWindowOf(room, { isOnOtherComputer: true });
    for (const window of [teacher, second]) await window.offers('answers');
    second.line.hold();
    for (const window of [second, teacher]) await window.press('PageDown');
    await room.pass(1_500);
    second.line.deliverHeld();
    await room.pass(3_000);
    expect(labIn(room)!.phase).toBe('answers');
  });

  test('a former leader that wakes up is fenced off, even while it can’t reach the server', async () => {
    const { room, teacher, students } = await classAt([QUESTION, SECOND_QUESTION]);
    const other = await secondWindowOf(room, { isOnOtherComputer: true });
    teacher.line.cut();
    await room.until('a page without its server', () => teacher.shows.server === 'gone');
    await other.order(({ lead }) => lead());
    // The former leader runs ahead, and its links to the phones still work.
    for (const kind of ['answers', 'play', 'step'] as const) await teacher.next(kind);
    await teacher.act(({ session }) => session.act({ do: 'crash', id: students[0].id }));
    await room.pass(2_000);
    expect(teacher.shows.activity!.question).toBe(SECOND_QUESTION.question);
    expect(students[0].shows).toMatchObject({
      self: { state: 'joined' },
      activity: { question: QUESTION.question, phase: 'ask' },
    });
    teacher.line.mend();
    await room.until('a page that follows', () => teacher.shows.leadPlace === 'elsewhere');
    expect(teacher.shows.activity).toMatchObject({ question: QUESTION.question, phase: 'ask' });
    await teacher.next('answers');
    await students[0].reaches('answers');
    expect(room.server.roomState.lead).toBe(other.content.netsplit.self().id);
  });

  test('the Teach link leads if the leading page is closed, and a second window only if it’s told to', async () => {
    const { room, teacher } = await classAt([QUESTION]);
    const second = await secondWindowOf(room);
    await teacher.close();
    await second.reload();
    await room.until('a window that says so', () => second.shows.leadPlace === 'silent');
    const reopened = room.openWindow({ isTeachLink: true });
    await reopened.next('answers');
    await room.until('a window that follows', () => second.shows.leadPlace === 'elsewhere');
    expect([reopened.shows.leadPlace, reopened.shows.plan!.itemIndex]).toEqual(['here', 0]);
  });

  test('a reload keeps the moves that the returning server hasn’t heard of', async () => {
    const { room, teacher, students } = await classAt([QUESTION]);
    await room.killServer();
    await teacher.next('answers');
    teacher.line.refusesNewSockets = true;
    await room.server.start();
    await teacher.close();
    teacher.line.refusesNewSockets = false;
    teacher.open();
    await room.until('the answers on the server', () => labIn(room)!.phase === 'answers');
    await teacher.next('play');
    await students[0].reaches('result');
  });

  test('a slow server gets no writes while nothing happens', async () => {
    const { room, teacher } = await classAt([QUESTION]);
    await teacher.offers('answers');
    const versions = [];
    teacher.line.hold();
    await teacher.press('PageDown');
    for (let reply = 0; reply < 5; reply++) {
      await room.pass(1_500);
      teacher.line.deliverHeld();
      teacher.line.hold();
      versions.push(room.server.roomState.version);
    }
    expect(new Set(versions.slice(2)).size).toBe(1);
  });

  test('the speaker’s notes reach no student', async () => {
    const { room, students } = await classAt([QUESTION]);
    const second = await secondWindowOf(room, { isOnOtherComputer: true });
    expect(JSON.stringify(second.shows.plan)).toContain(QUESTION.notes);
    expect(JSON.stringify(students[0].content.node.roomConnection.roomState)).not.toContain(QUESTION.notes);
  });
});

describe('LEAD-11 the next class isn’t greeted with the last one’s result', () => {
  async function finishedQuestion() {
    const all = await classAt([QUESTION, SECOND_QUESTION]);
    for (const kind of ['answers', 'play'] as const) await all.teacher.next(kind);
    await all.students[0].reaches('result');
    return all;
  }

  test('if that has left, the projector says how to join, and ‘Next’ starts afresh', async () => {
    const { room, teacher, students } = await finishedQuestion();
    await teacher.order(({ node }) => node(students[0].id, { wallOffsetMs: 1_000 }));
    const { choices } = room.server.roomState;
    for (const student of students) await student.close();
    await teacher.reload();
    const newcomer = room.scan();
    await room.until('the offer', () => {
      if (newcomer.isLoaded) expect(newcomer.shows.activity).toBeNull();
      expect(teacher.shows.activity).toBeNull();
      return teacher.nextButton?.kind === 'new class' && newcomer.isLoaded && teacher.stateOf(newcomer) === 'joined';
    });
    expect(teacher.content.pageState.cover.isShown).toBe(true);
    await teacher.next('new class');
    expect(teacher.shows).toMatchObject({ rounds: [], plan: { itemIndex: -1 }, controls: { back: null } });
    expect(room.server.roomState).toMatchObject({
      result: null,
      conditions: [],
      choices: { boardEdition: choices.boardEdition + 1 },
    });
    await teacher.next('step');
    expect((await newcomer.reaches('ask')).question).toBe(QUESTION.question);
  });

  test('a teacher who rehearsed with simulated students the evening before is offered it', async () => {
    const room = await openClass();
    const { teacher } = room;
    await teacher.startLab('two-generals');
    await teacher.reaches('result');
    await teacher.close();
    await room.pass(CLASS_ENDS_AFTER_MS + 60_000);
    teacher.open();
    await teacher.isInside();
    const [newcomer] = await room.join(1);
    expect([teacher.shows.activity, newcomer.shows.activity]).toEqual([null, null]);
    await teacher.next('new class');
    await room.until('a class without simulated students', () => teacher.shows.nodes.length === 1);
  });

  test('a newcomer sees no result while the old class is still there, and the teacher can go on with it', async () => {
    const { room, teacher, students } = await finishedQuestion();
    const [late] = await room.join(1);
    await room.pass(5_000);
    expect([late.shows.activity, teacher.shows.activity!.phase]).toEqual([null, 'result']);
    for (const student of students) await student.close();
    await teacher.offers('new class');
    await teacher.click('keep class');
    await late.reaches('result');
  });
});

describe('the lesson goes on after the teacher’s laptop has slept for two minutes', () => {
  async function sleep(room: VirtualClass): Promise<void> {
    room.closeLaptop();
    await room.pass(120_000);
    room.openLaptop();
  }

  test('during the vote, the answers, the round and the result', async () => {
    const room = await openClass();
    const { teacher } = room;
    const students = await room.join(3, { playsAlong: false });
    await teacher.order(({ open }) => open('two-generals'));
    room.closeLaptop();
    for (const student of students) {
      const { answers } = await student.reaches('ask');
      await student.act(({ session }) => session.answer(answers[0]!));
    }
    await sleep(room);
    await teacher.next('answers');
    expect(teacher.shows.activity!.answeredCount).toBe(3);
    await sleep(room);
    await teacher.next('play');
    const { round } = await teacher.reaches('play');
    await sleep(room);
    const ended = await teacher.reaches('result');
    expect(ended).toMatchObject({ round, dropoutNames: [], isDisturbed: false });
    await sleep(room);
    await teacher.next('unfold');
    expect(teacher.shows.activity).toMatchObject({ round, result: ended.result, unfolding: { index: 1 } });
    await students[0].reaches('result');
  });

  test('and the board’s wall stands meanwhile', async () => {
    const { room, teacher, students } = await classOnBoard();
    await sleep(room);
    expect(students.map(({ openLinks }) => openLinks.length)).toEqual([1, 1, 1, 1]);
    expect(fatesOn((await teacher.playClassSteps(5_000)).slides!)).toHaveLength(4);
  });
});
