import { expect, test } from 'vitest';
import { alignedWithYjs } from '#client/pages/teacher/live/text/text-replays.ts';
import type { TextsPanel } from '#src/lesson/observer/live/live-view.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import { EVERY_ENGINE } from '../../support/merge/every-engine.ts';
import { add, stateOf, textAt, type, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';

/** The live class with a text in place of its list. */

async function sixWithText() {
  const room = await openClass();
  await room.join(6);
  const live = await VirtualLiveClass.open(room);
  await live.look('merge');
  await live.begin('text');
  const [[left, , right]] = live.rows as [[Student, Student, Student]];
  const allRead = (text: string) => room.until(`‘${text}’`, () => room.students.every((each) => textAt(each) === text));
  return { room, teacher: room.teacher, live, left, right, allRead };
}

/** What the projector's page makes of the edits in this engine. */
function replayedText({ edits }: TextsPanel, name: 'lww' | 'yjs' | 'automerge'): string | undefined {
  const replay = alignedWithYjs({ get: () => EVERY_ENGINE.yjs } as never)(EVERY_ENGINE[name], name);
  for (const edit of edits) replay.add(edit);
  return replay.read().engine.value().text.get(TEXT_KEY);
}

test('after typing on both sides of a split, Yjs and Automerge have every letter, and last write wins one side’s', async () => {
  const { room, teacher, live, left, right, allRead } = await sixWithText();
  await type(left, 0, 'We go by train.');
  await allRead('We go by train.');
  await teacher.next('split');
  await live.isLinked();
  await type(left, 'We '.length, 'all ');
  await room.pass(1_000);
  await type(right, 'We go by '.length, 'night ');
  await live.says('The class is in 2 partitions. Each still accepts writes, so the replicas of the text diverge.');
  expect([textAt(left), textAt(right)]).toEqual(['We all go by train.', 'We go by night train.']);
  expect(live.view.panel).toMatchObject({ kind: 'texts', sides: [{ ids: { length: 4 } }, { ids: { length: 2 } }] });

  await teacher.next('heal');

  const merged = 'We all go by night train.';
  await allRead(merged);
  await live.says('Concurrent edits made last write wins lose 1 edit. Yjs and Automerge merge concurrent edits.');
  expect(room.students.map((student) => textAt(student, 'lww'))).toEqual(Array(6).fill('We go by night train.'));
  const replayed = (['lww', 'yjs', 'automerge'] as const).map((name) =>
    replayedText(live.view.panel as TextsPanel, name),
  );
  expect(replayed).toEqual(['We go by night train.', merged, merged]);
});

test('where the libraries order concurrent words differently, later typing still lands where its author meant it', async () => {
  const { room, teacher, live, left, right, allRead } = await sixWithText();
  // The libraries break ties by different ids, so it takes several until they disagree.
  await teacher.next('split');
  await live.isLinked();
  for (const [nth, student] of room.students.entries()) await type(student, 0, `<${'abcdef'[nth]}>`);
  await teacher.next('heal');
  await room.until('one text', () => textAt(left).length === 18 && textAt(left) === textAt(right));
  for (const letter of 'abcdef') await type(left, textAt(left).indexOf(letter), letter.toUpperCase());
  await allRead(textAt(left));
  await room.pass(1_000);

  const wordsOf = (text = '') => text.match(/<[^>]*>/g)!;
  const inAutomerge = wordsOf(replayedText(live.view.panel as TextsPanel, 'automerge'));
  expect(inAutomerge).not.toEqual(wordsOf(textAt(left)));
  expect(inAutomerge.sort()).toEqual(['<Aa>', '<Bb>', '<Cc>', '<Dd>', '<Ee>', '<Ff>']);
});

test('a new text or list begins empty, on the phones and on the projector', async () => {
  const { room, live, left, right, allRead } = await sixWithText();
  await type(left, 0, 'Old words');
  await allRead('Old words');
  await expect(add(left)).rejects.toThrow('The class shares a text now');

  await live.begin('text');
  await live.says('Type into one text together, and see what three ways of merging make of it.');
  expect(room.students.map((student) => textAt(student))).toEqual(Array(6).fill(''));
  await type(right, 0, 'New');
  await allRead('New');

  await live.begin('list');
  await live.says('Each node merges the same list in three ways. Put your thing on it.');
  const cake = await add(left);
  await live.converges([cake]);
  const list = [...stateOf(right).shared, cake];
  expect(stateOf(right).replicas).toEqual({ lww: list, yjs: list, automerge: list });
});
