import { expect, test } from 'vitest';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { type RoundConditions, playRound } from '#src/simulator/rounds/lab-round.ts';
import type { NumberedMessage } from '#src/simulator/rounds/steering.ts';
import type { MessageAction } from '#src/lesson/lab-kit/action.ts';
import { courseLab } from '../../../support/simulated/course-lab.ts';

const didItArrive = await courseLab('did-it-arrive');
const allOrNothing = await courseLab('all-or-nothing');
const oneLockForAll = await courseLab('one-lock-for-all');

function messagesOf(lab: TeamLab, some: object, faults: readonly MessageAction[], more: Partial<RoundConditions> = {}) {
  const conditions = { nodes: 4, reportLossShare: 0, actions: faults, ...more };
  return playRound(lab, { ...defaultSettings(lab), ...some }, 1, conditions).messages;
}

const CALM = { loss: 0 };
const LOSSY = { loss: 0.5 };

const timesOf = (messages: readonly NumberedMessage[]) => messages.map(({ sentAt, arrivesAt }) => [sentAt, arrivesAt]);
/** How long messages took that have nothing to do with this one. */
const tookElsewhere = (messages: readonly NumberedMessage[], { from, to }: NumberedMessage) =>
  messages
    .filter((one) => ![from, to].every((id) => [one.from, one.to].includes(id)))
    .map(({ type, sentAt, arrivesAt }) => `${type} ${arrivesAt && (arrivesAt - sentAt).toFixed(3)}`)
    .sort();

test('a message that is lost shifts nothing on other links', () => {
  const before = messagesOf(didItArrive, LOSSY, []);
  const first = before.find(({ lost }) => lost === null)!;
  const after = messagesOf(didItArrive, LOSSY, [{ message: first.number, do: 'lose' }]);
  expect(after[first.number]).toMatchObject({ lost: 'by chance', arrivesAt: null });
  expect(after.length).not.toBe(before.length);
  expect(tookElsewhere(after, first)).toEqual(tookElsewhere(before, first));
});

test('a message that the lab’s own rules lose can be delivered', () => {
  const before = messagesOf(didItArrive, LOSSY, []);
  const { number } = before.find(({ lost }) => lost !== null)!;
  const after = messagesOf(didItArrive, LOSSY, [{ message: number, do: 'deliver' }]);
  expect(timesOf(after.slice(0, number))).toEqual(timesOf(before.slice(0, number)));
  expect(after[number]).toMatchObject({ lost: null, arrivesAt: expect.any(Number) });
});

test('a delayed message arrives later, a repeated one twice', () => {
  const arrivals: string[] = [];
  const [{ arrivesAt }] = messagesOf(didItArrive, CALM, []) as [NumberedMessage];
  const [delayed] = messagesOf(didItArrive, CALM, [{ message: 0, do: 'delay' }]);
  expect(delayed!.arrivesAt).toBeGreaterThan(arrivesAt! + 1_000);
  messagesOf(didItArrive, CALM, [{ message: 0, do: 'repeat' }], {
    onEvent: (event) => event.type === 'receive' && arrivals.push(`${event.from} ${event.message}`),
  });
  expect(arrivals.length - new Set(arrivals).size).toBe(1);
});

test('the stream loses nothing, but it can be late', () => {
  const [calm] = messagesOf(allOrNothing, {}, []);
  expect(messagesOf(allOrNothing, {}, [{ message: 0, do: 'lose' }])[0]).toEqual(calm);
  const [late] = messagesOf(allOrNothing, {}, [{ message: 0, do: 'delay' }]);
  expect(late!.arrivesAt).toBeGreaterThan(calm!.arrivesAt! + 1_000);
});

test.each([
  ['sender', 'crash', ['crash', 'start']],
  ['receiver', 'pause', ['pause', 'resume']],
] as const)('the %s can %s at a message', (node, name, types) => {
  const seen: string[] = [];
  const messages = messagesOf(didItArrive, CALM, [{ message: 0, do: name, node }], {
    onEvent: ({ type, node: id, at }) =>
      void (at > 0 && (types as readonly string[]).includes(type) && seen.push(`${type} ${id}`)),
  });
  const { from, to } = messages[0]!;
  expect(seen).toEqual(types.map((type) => `${type} ${node === 'sender' ? from : to}`));
});

test('only the lab’s own messages have numbers', () => {
  const messages = messagesOf(oneLockForAll, {}, []);
  const types = Object.keys(oneLockForAll.messages).flatMap((type) => [type, `${type}-answer`]);
  for (const { type } of messages) expect(types).toContain(type);
});
