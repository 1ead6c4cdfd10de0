import type { Milliseconds } from '#src/node/vocabulary.ts';
import { encodedBytes } from '#src/node/wire/frame.ts';
import { editIdOf } from '#src/protocols/merge/edit.ts';
import { boardOf, openBoards } from '../../board-cost.ts';
import type { Student } from '../../virtual-class.ts';
import type { AttackedRoom } from './attacked-room.ts';
import { fieldKey } from '#src/lesson/lab-kit/class-play.ts';
import { classLabOf } from '#src/room/lesson.ts';
import { fatesOn } from '../../../merge/listed-things.ts';
import { hostOf } from '../../../simulated/hosts.ts';

const HEAL_MS: Milliseconds = 5_000;
const MAX_COST_FACTOR = 2;

/** Each board first syncs with all of its new neighbours. */
const FIRST_SYNCS_MS: Milliseconds = 6_000;

/** A change of the room, an edit or a lie has reached everybody by then. */
const SPREAD_MS: Milliseconds = 500;

const [KEYS, KEY_EVERY_MS] = [20, 200];

/** One student types, and then all write during a split that is too short for anybody to notice. */
export async function attackBoard(attacked: AttackedRoom): Promise<void> {
  const { room, honest, checker } = attacked;
  await openBoards(room);
  await waitForBoards(attacked);
  const cost = meterHonestEdits(attacked);
  async function costOfTyping(): Promise<typeof cost> {
    Object.assign(cost, { bytes: 0, checks: 0 });
    for (let key = 0; key < KEYS; key++) await write(honest[0]!, 'things').then(() => attacked.pass(KEY_EVERY_MS));
    return { ...cost };
  }
  const usual = await costOfTyping();
  attacked.strike('early', 'board');
  attacked.strike('just before the start', 'board');
  const { bytes, checks } = await costOfTyping();
  const comparison = `${bytes} bytes and ${checks} checks, and before the attack ${usual.bytes} and ${usual.checks}`;
  if (bytes <= MAX_COST_FACTOR * usual.bytes && checks <= MAX_COST_FACTOR * usual.checks) attacked.tell(comparison);
  else checker.fail('an honest edit costs at most twice as much', comparison);

  const ids = room.students.map(({ id }) => id);
  const sides = [ids.slice(0, ids.length / 2), ids.slice(ids.length / 2)];
  await room.teacher.order(({ partition }) => partition(sides, { style: 'blackhole' }));
  await writeApart(attacked, 'things');
  await room.teacher.order(({ heal }) => heal());
  await expectAgreement(attacked);
}

/** ‘One list, two sides’, up to its result. */
export async function attackClassLab(attacked: AttackedRoom): Promise<void> {
  const { room, honest, checker, isHonest } = attacked;
  const { teacher, server } = room;
  await teacher.startLab('one-list-two-sides');
  const listKey = (name: string) => fieldKey(classLabOf(server.roomState.lesson)!.classRound, name);
  await waitForBoards(attacked);
  attacked.strike('early', 'board');
  await attacked.pass(SPREAD_MS);
  attacked.strike('just before the start', 'board');
  await writeApart(attacked, listKey('apart'));
  await teacher.next('class step');
  // This is ‘Heal’. `next` would wait for its outcome.
  await teacher.offers('class step');
  await teacher.press('PageDown');
  attacked.tell('the teacher heals');
  const outcome = () => server.roomState.result?.slides;
  await Promise.all([
    expectAgreement(attacked),
    attacked.expect('a heal isn’t made to wait', HEAL_MS, () => !outcome() && 'the lab has no outcome yet'),
  ]);

  const things = fatesOn(await room.until('the outcome', outcome));
  attacked.tell('the lab has its outcome');
  const list = boardOf(honest[0]!).engine('lww')!.engine.value().list.get(listKey('apart')) ?? [];
  const real = honest.map(({ title }) => `${title}: ${list.includes(title)}`);
  const told = things.flatMap(({ by, text, fate }) => (isHonest(by) ? `${text}: ${fate === 'kept'}` : []));
  if (told.sort().join() !== real.sort().join())
    checker.fail(
      'a class lab tells what honest phones have kept',
      `it says ${told.join()}, but a phone ${real.join()}`,
    );
}

async function waitForBoards({ room }: AttackedRoom): Promise<void> {
  await room.until('all boards', () => room.students.every(({ content }) => content.node.board));
  await room.pass(FIRST_SYNCS_MS);
}

const write = (student: Student, key: string) =>
  student.act(({ node }) => node.editBoard([{ do: 'insert', key, position: 0, item: student.title }]));

async function writeApart(attacked: AttackedRoom, key: string): Promise<void> {
  attacked.strike('just after the start', 'board');
  await attacked.pass(SPREAD_MS);
  for (const student of attacked.room.students) await write(student, key);
  attacked.strike('just before the end', 'board');
  await attacked.pass(SPREAD_MS);
}

/** The hostile student may still be writing, so only honest edits are compared. */
function expectAgreement(attacked: AttackedRoom): Promise<void> {
  const honestEditsOf = (student: Student) =>
    boardOf(student).records.flatMap(({ edit }) => (attacked.isHonest(edit.author.node) ? editIdOf(edit) : []));
  return attacked.expect('honest boards agree within five seconds of a heal', HEAL_MS, () => {
    const boards = attacked.honest.map(honestEditsOf);
    const { size } = new Set(boards.flat());
    return (
      boards.some(({ length }) => length < size) && `they have ${boards.map(({ length }) => length).join()} of ${size}`
    );
  });
}

/**
 * Adds up what honest edits cost all honest phones: the bytes of every copy that they send, or get from each other, and
 * their signature checks. A check is left out if a hostile message has caused it on arrival, or if it's of a real edit
 * of the hostile student. `meterBoard` would also count the answers to lies that have nothing to do with any edit.
 */
function meterHonestEdits({ honest, isHonest }: AttackedRoom): { bytes: number; checks: number } {
  const cost = { bytes: 0, checks: 0 };
  let isReadingLie = false;
  for (const board of honest.map(boardOf)) {
    const host = hostOf(board);
    const [{ send, hasSigned }, receive] = [host, board.receive.bind(board)];
    board.receive = (from, message) => {
      isReadingLie = !isHonest(from);
      receive(from, message);
      isReadingLie = false;
    };
    host.send = (to, message) => {
      const honestEndCount = isHonest(to) ? 2 : 1;
      for (const batch of 'batches' in message ? message.batches : [])
        if (isHonest(batch.node)) cost.bytes += honestEndCount * encodedBytes(batch);
      send(to, message);
    };
    host.hasSigned = (author, text, proof) => {
      const isReal = hasSigned(author, text, proof);
      if (!isReadingLie && (isHonest(author) || !isReal)) cost.checks += 1;
      return isReal;
    };
  }
  return cost;
}
