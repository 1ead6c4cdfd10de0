import { expect, test } from 'vitest';
import { encodeEdit } from '#src/protocols/board/messages.ts';
import { MAX_MESSAGE_ITEMS, type WireMessage } from '#src/protocols/gossip/messages.ts';
import { HashChains } from '#src/protocols/gossip/signatures.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { add } from '../../support/merge/actions.ts';
import { testNodeId } from '../../support/node-ids.ts';
import { tries } from '../../support/tries.ts';
import { boardOf, joinAtBoard, LIE_EVERY_MS, meterBoard, totalOf, write } from '../../support/virtual/board-cost.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import type { Student } from '../../support/virtual/virtual-class.ts';
import { hostNamed, hostOf } from '../../support/simulated/hosts.ts';

/** One student has opened the console, and sends what the schemas allow. */

/** Everybody is linked to everybody, so that the liar reaches them all. */
async function classAtBoard(size: number) {
  const room = await openClass();
  await room.teacher.order(({ choose }) => choose({ fullMeshUpTo: size }));
  const [mallory, ...honest] = await joinAtBoard(room, size);
  await room.isFullMesh();
  const board = boardOf(mallory);
  board.receive = () => {};
  /** Goes on until the test ends. */
  function keepSending(lie: () => WireMessage, victims = honest): void {
    const send = () => {
      for (const { id } of victims) hostOf(board).send(id, lie());
      mallory.page.after(LIE_EVERY_MS, send);
    };
    mallory.page.after(0, send);
  }
  return { room, teacher: room.teacher, mallory, honest, keepSending };
}

test('GOSSIP-2 among 28, boards agree within five seconds of a heal while one always asks to be synced with', async () => {
  const { room, teacher, honest, keepSending } = await classAtBoard(28);
  keepSending(() => ({ type: 'repair', batches: [], hasMore: true }));
  const ids = honest.map(({ id }) => id);
  await teacher.order(({ partition }) => partition([ids.slice(0, 13), ids.slice(13)], { style: 'blackhole' }));
  await room.pass(500);
  for (const student of honest) await write(student);
  await room.pass(500);
  const editCounts = () => new Set(honest.map((student) => boardOf(student).records.length));
  expect(editCounts()).toEqual(new Set([13, 14]));
  await teacher.order(({ heal }) => heal());
  await room.pass(5_000);
  expect(editCounts()).toEqual(new Set([27]));
});

test('GOSSIP-7 false signatures and invented trees don’t double what honest edits cost, and name their sender', async () => {
  const { room, teacher, mallory, honest, keepSending } = await classAtBoard(tries(8, 28));
  const [typist, ...readers] = honest as [Student, ...Student[]];
  const costs = readers.map((reader) => meterBoard(reader, mallory.id));
  async function costOfTyping() {
    for (const cost of costs) Object.assign(cost, { bytes: 0, checks: 0 });
    for (let key = 0; key < 20; key++) await write(typist).then(() => room.pass(200));
    return totalOf(costs);
  }
  const usual = await costOfTyping();

  const authors = Array.from({ length: MAX_MESSAGE_ITEMS }, (_, i): [NodeId, number] => [testNodeId(i), 1]);
  keepSending(() => ({ type: 'prune', authors }), readers);
  const whilePruned = await costOfTyping();
  keepSending(() => {
    const [board, author] = [boardOf(mallory), { node: mallory.id, incarnation: 2 }];
    const nextKey = { node: typist.id, incarnation: 1, count: boardOf(typist).records.length + 1 };
    const edits = [
      encodeEdit({ ...author, number: 1, causes: [nextKey], wallClockMs: 0, action: add('x'), effects: [] }),
    ];
    const head = new HashChains().nextHead(author, edits);
    return {
      type: 'push',
      batches: Array(MAX_MESSAGE_ITEMS).fill({ ...head, edits, proof: hostOf(board).sign('other') }),
    };
  }, readers);
  const whileForged = await costOfTyping();

  for (const { bytes, checks } of [whilePruned, whileForged]) {
    expect(bytes / usual.bytes).toBeLessThan(2);
    expect(checks / usual.checks).toBeLessThan(2);
  }
  expect([...teacher.shows.offenders]).toEqual([[mallory.id, readers.length]]);
});

test('an overlong rumour throws nobody out and names its sender, after whose removal the round is played again', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [mallory, ada] = await room.join(3);
  await teacher.startLab('rumours');
  const { round } = await mallory.reaches('play');
  await mallory.act(() => {
    const host = hostNamed(mallory.content.node.node!, 'rumours');
    const body = { rumour: 'x'.repeat(4_001), round: 1 };
    for (const id of host.neighbours()) host.send(id, { type: 'tell', round, id: null, body });
  });
  expect(await teacher.reaches('result')).toMatchObject({ round, dropoutNames: [] });
  expect([...teacher.shows.offenders.keys()]).toEqual([mallory.id]);

  await teacher.act(({ session }) => session.removeNodes([mallory.id]));
  await teacher.click('play again');
  await ada.reaches('play');
  expect(await teacher.reaches('result')).toMatchObject({ dropoutNames: [] });
});
