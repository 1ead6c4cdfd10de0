import { expect, test } from 'vitest';
import { Asking, MAX_REMEMBERED_REPLIES, RETRY_MS } from '#src/node/runtime/asking.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [A, B, C] = [testNodeId(1), testNodeId(2), testNodeId(3)];
const DELAY_MS = 10;

interface Message {
  readonly type: 'count';
  readonly isAnswer: boolean;
  readonly text: string;
}

/** Nodes that ask each other. Each replies with its id and the number of questions it has received. */
class Room {
  readonly time = new VirtualTime();
  /** How many of the next messages get lost. */
  lose = 0;
  readonly sent: string[] = [];
  readonly heard = new Map<NodeId, number>();
  readonly #nodes = new Map<NodeId, Asking<Message>>();

  add(self: NodeId): Asking<Message> {
    const asking = new Asking<Message>({
      incarnation: 1,
      after: (delay, callback) => this.time.after(delay, callback),
      send: (to, id, message) => {
        this.sent.push(message.text);
        if (this.lose-- > 0) return;
        this.time.after(DELAY_MS, () => this.#arrived(self, to, id, message));
      },
    });
    this.#nodes.set(self, asking);
    return asking;
  }

  #arrived(from: NodeId, to: NodeId, id: string, message: Message): void {
    const asking = this.#nodes.get(to);
    if (message.isAnswer) return asking?.receiveReply(from, id, message.type, message);
    asking?.onRequest(from, id, (answer) => {
      const count = (this.heard.get(to) ?? 0) + 1;
      this.heard.set(to, count);
      answer({ type: 'count', isAnswer: true, text: `${count}` });
    });
  }
}

const question = { type: 'count', isAnswer: false, text: '?' } as const;

test.each([0, 1, 2])('a question is asked until it is answered, and heard once: %i losses', (lost) => {
  const room = new Room();
  const [a] = [room.add(A), room.add(B)];
  const answers: string[] = [];
  room.lose = lost;
  a.askOne(B, question, ({ text }) => answers.push(text));
  room.time.runFor(5 * RETRY_MS);
  expect([answers, room.heard.get(B)]).toEqual([['1'], 1]);
});

test('an answer that was lost comes again without a second effect', () => {
  const room = new Room();
  const [a] = [room.add(A), room.add(B)];
  const answers: string[] = [];
  a.askOne(B, question, ({ text }) => answers.push(text));
  room.lose = 1;
  room.time.runFor(5 * RETRY_MS);
  expect([answers, room.heard.get(B), room.sent]).toEqual([['1'], 1, ['?', '1', '?', '1']]);
});

test('who no longer wants to know asks no more, and hears nothing', () => {
  const room = new Room();
  const [a] = [room.add(A), room.add(B)];
  const answers: string[] = [];
  const cancel = a.askOne(B, question, ({ text }) => answers.push(text));
  cancel();
  room.time.runFor(5 * RETRY_MS);
  expect([answers, room.sent]).toEqual([[], ['?', '1']]);
});

test('several are asked until their answers are enough; the others are asked no more', () => {
  const room = new Room();
  const [a] = [room.add(A), room.add(B)];
  const ends: NodeId[][] = [];
  a.askUntil(
    ({ size }) => size === 1,
    [B, C],
    question,
    (all) => ends.push([...all.keys()]),
  );
  room.time.runFor(5 * RETRY_MS);
  expect([ends, room.sent]).toEqual([[[B]], ['?', '?', '1']]);
});

test('answers may be enough because somebody has left, and where nobody is asked', () => {
  const room = new Room();
  const [a] = [room.add(A), room.add(B)];
  const left = new Set<NodeId>();
  const ends: string[] = [];
  const isAll = (answers: ReadonlyMap<NodeId, Message>) => [B, C].every((id) => answers.has(id) || left.has(id));
  a.askUntil(isAll, [B, C], question, () => ends.push('all'));
  a.askUntil(
    () => true,
    [],
    question,
    () => ends.push('nobody'),
  );
  room.time.runFor(RETRY_MS);
  expect(ends).toEqual(['nobody']);
  left.add(C);
  a.recheck();
  expect(ends).toEqual(['nobody', 'all']);
});

test('answers are forgotten in the end: a question that comes again after that is a new one', () => {
  const room = new Room();
  const b = room.add(B);
  const heard: string[] = [];
  const ask = (id: string) => b.onRequest(A, id, () => heard.push(id));
  ask('first');
  for (let i = 1; i < MAX_REMEMBERED_REPLIES; i++) ask(`${i}`);
  ask('first');
  expect(heard).toHaveLength(MAX_REMEMBERED_REPLIES);
  ask('one more');
  ask('first');
  expect(heard.slice(-2)).toEqual(['one more', 'first']);
});

test('a reply only counts if it comes from the node that was asked, and answers that type of request', () => {
  const asking = new Room().add(A);
  const replies: string[] = [];
  asking.askOne(B, question, ({ text }) => replies.push(text));
  const reply = (text: string) => ({ ...question, isAnswer: true, text });
  asking.receiveReply(C, '1.1', 'count', reply('in another’s name'));
  asking.receiveReply(B, '1.1', 'other', reply('to another request'));
  asking.receiveReply(B, '1.1', 'count', reply('true'));
  expect(replies).toEqual(['true']);
});
