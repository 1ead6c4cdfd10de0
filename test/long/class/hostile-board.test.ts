import { beforeAll, describe, expect, test } from 'vitest';
import { replicaKeyOf } from '#src/node/replica.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { type WireMessage, type WireMessageOf, HASH_BYTES, type WireBatch } from '#src/protocols/gossip/messages.ts';
import { testNodeId } from '../../support/node-ids.ts';
import {
  type BoardCost,
  boardOf,
  joinAtBoard,
  LIE_EVERY_MS,
  meterBoard,
  totalOf,
  write,
} from '../../support/virtual/board-cost.ts';
import { type Student, VirtualClass } from '../../support/virtual/virtual-class.ts';
import { hostOf } from '../../support/simulated/hosts.ts';

/**
 * The same class of 28 types the same edits twice: once in peace, and once while a student lies to every neighbour and
 * passes nothing on. Each honest phone is compared with itself. Then the class is split and healed under the same lie.
 */

const STUDENTS = 28;

/** A phone relays more for some authors than for others, so several take turns. */
const [TYPISTS, KEYS_EACH, KEY_EVERY_MS] = [6, 25, 200];

type Chains = WireMessageOf<'digest'>['chains'];

interface Knowledge {
  readonly ids: NodeId[];
  /** What the liar really had at each of its lies so far. */
  readonly history: readonly Chains[];
}

interface Lie {
  readonly keepsSending?: (knowledge: Knowledge) => WireMessage[];
  /** What it sends as soon as it's pushed these batches. */
  readonly passesOn?: (batches: WireBatch[], knowledge: Knowledge) => WireMessage;
}

const INVENTED_HASH = new Uint8Array(HASH_BYTES);
const INVENTED_CHAIN: Chains[number] = [testNodeId(1), 1, 1, INVENTED_HASH];

const digestOf = (chains: Chains): WireMessage => ({ type: 'digest', chains, forked: [], isReply: false });

const askForEverything = (chains: Chains, origins: NodeId[]): WireMessage[] => [
  digestOf([...chains, INVENTED_CHAIN]),
  { type: 'graft', authors: origins.map((id) => [id, 1]) },
  { type: 'repair', batches: [], hasMore: true },
];

const LIES: { readonly [story: string]: Lie } = {
  'has nothing, and asks for everything': { keepsSending: ({ ids }) => askForEverything([], ids) },
  'is always a second behind': { keepsSending: ({ history }) => [digestOf(history.at(-8) ?? [])] },
  'is always a second behind, and asks for everything': {
    keepsSending: ({ ids, history }) => askForEverything(history.at(-8) ?? [], ids),
  },
  'has other hashes, and passes edits on as repairs': {
    keepsSending: ({ history }) => [
      digestOf(history.at(-1)!.map(([node, incarnation, count]) => [node, incarnation, count, INVENTED_HASH])),
    ],
    passesOn: (batches) => ({ type: 'repair', batches, hasMore: true }),
  },
  'offers what nobody has, and has another checksum': {
    keepsSending: ({ ids, history }) => [
      { type: 'offer', counts: ids.map((id) => [id, 1, 1_000 + history.length]) },
      { type: 'checksum', checksum: INVENTED_HASH },
    ],
  },
  'passes edits on at once, and says that it has pushed to everybody': {
    passesOn: (batches, { ids }) => ({
      type: 'push',
      batches,
      recipients: ids,
    }),
  },
};

function startLying(liar: Student, ids: NodeId[], { keepsSending, passesOn }: Lie): void {
  const board = boardOf(liar);
  const [send, receive] = [hostOf(board).send, board.receive.bind(board)];
  const history: Chains[] = [];
  const sendToAll = (message: WireMessage) => {
    for (const id of hostOf(board).neighbours()) send(id, message);
  };
  hostOf(board).send = () => {};
  board.receive = (from, message) => {
    const news =
      message.type === 'push'
        ? message.batches.filter((batch) => batch.last > (board.seen.get(replicaKeyOf(batch)) ?? 0))
        : [];
    if (passesOn && news.length > 0) sendToAll(passesOn(news, { ids, history }));
    receive(from, message);
  };
  const lieAgain = () => {
    history.push(board.gossip.digest().chains);
    keepsSending?.({ ids, history }).forEach(sendToAll);
    liar.page.after(LIE_EVERY_MS, lieAgain);
  };
  liar.page.after(0, lieAgain);
}

async function play(isFullMesh: boolean, lie: Lie | null): Promise<{ costs: BoardCost[]; healMs: Milliseconds }> {
  const room = await VirtualClass.open('a typing class');
  try {
    if (isFullMesh) await room.teacher.order(({ choose }) => choose({ fullMeshUpTo: STUDENTS }));
    const [liar, ...honest] = await joinAtBoard(room, STUDENTS);
    for (const student of honest) await write(student);
    await room.pass(1_000);

    const meters = honest.map((student) => meterBoard(student, liar.id));
    const ids = honest.map(({ id }) => id);
    if (lie !== null) startLying(liar, ids, lie);
    for (const typist of honest.slice(0, TYPISTS))
      for (let key = 0; key < KEYS_EACH; key++) await write(typist).then(() => room.pass(KEY_EVERY_MS));
    return { costs: structuredClone(meters), healMs: await timeOfHeal(room, honest) };
  } finally {
    room.world.end();
  }
}

async function timeOfHeal(room: VirtualClass, honest: readonly Student[]): Promise<Milliseconds> {
  const ids = room.students.map(({ id }) => id);
  const sides = [ids.slice(0, STUDENTS / 2), ids.slice(STUDENTS / 2)];
  await room.teacher.order(({ partition }) => partition(sides, { style: 'blackhole' }));
  await room.pass(500);
  for (const student of honest) await write(student);
  await room.pass(2_000);
  const healedAt = room.world.now;
  await room.teacher.order(({ heal }) => heal());
  const editCount = 2 * honest.length + TYPISTS * KEYS_EACH;
  await room.until('all edits', () => honest.every((student) => boardOf(student).records.length === editCount));
  return room.world.now - healedAt;
}

/**
 * A phone that relays nothing pays little more than one copy of each edit. A neighbour may ask it for another, and for
 * spare ones, as an honest one behind a lossy link would.
 */
const MAX_TIMES_USUAL = { bytes: 3.5, checks: 2 };

describe.for(['partial', 'full'])('GOSSIP-8 in a %s mesh, a phone pays only so much more for a liar who', (mesh) => {
  let usual: BoardCost[];
  beforeAll(async () => {
    usual = (await play(mesh === 'full', null)).costs;
  }, 300_000);

  test.for(Object.keys(LIES))('%s', async (story, { annotate }) => {
    const { costs, healMs } = await play(mesh === 'full', LIES[story]!);
    for (const what of ['bytes', 'checks'] as const) {
      const worst = Math.max(...costs.map((cost, nth) => cost[what] / usual[nth]![what]));
      const ofAll = totalOf(costs)[what] / totalOf(usual)[what];
      await annotate(`${what}: ${ofAll.toFixed(2)}× for all phones, and ${worst.toFixed(2)}× for the worst hit`);
      expect(worst, what).toBeLessThanOrEqual(MAX_TIMES_USUAL[what]);
      const highestOf = (all: BoardCost[]) => Math.max(...all.map((cost) => cost[what]));
      expect(highestOf(costs), `the busiest phone’s ${what}`).toBeLessThanOrEqual(2 * highestOf(usual));
    }
    await annotate(`the boards agree ${Math.round(healMs)} ms after a heal`);
    expect(healMs).toBeLessThan(1_000);
  });
});
