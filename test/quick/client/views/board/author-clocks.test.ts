import { expect, test } from 'vitest';
import {
  authorClockOffsetsOf,
  UPDATE_AFTER_MS,
  trackAuthorClocks,
} from '#client/session/student/board/author-clocks.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { BoardClass } from './board-class.ts';

/** A board in its second incarnation, with one edit from the first. */
async function tracked() {
  const boards = new BoardClass(1);
  const [member] = boards.members;
  const edit = () => boards.edit(0, { do: 'set', key: 'captain', value: 'x' });
  edit();
  member!.crash();
  boards.restart(0, true);
  /** How far its own clock is ahead of two others. */
  const offsets = (ahead: number) => new Map([ahead, 0, 3].map((ms, i) => [i === 0 ? member!.id : testNodeId(i), ms]));
  let seen = offsets(0);
  trackAuthorClocks(boards.board(0), () => seen, boards.time);
  await Promise.resolve();
  /** Makes an edit, then looks at the clocks. @returns how wrong they were for each edit */
  const write = (ahead: number) => {
    seen = offsets(ahead);
    edit();
    boards.time.runFor(UPDATE_AFTER_MS);
    const { records } = boards.board(0);
    return records.map(({ edit }) => authorClockOffsetsOf(boards.board(0)).offsetOf(edit));
  };
  return { write };
}

test('a clock is as wrong as it was when the edit was first seen, against the middle one', async () => {
  const { write } = await tracked();
  // Nobody remembers how wrong an earlier incarnation's clock was.
  expect(write(5_000)).toEqual([null, 4_997]);
  expect(write(1)).toEqual([null, 4_997, 0]);
});
