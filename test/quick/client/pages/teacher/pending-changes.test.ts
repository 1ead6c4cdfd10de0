import { expect, test } from 'vitest';
import { PendingChanges } from '#client/pages/teacher/pending-changes.svelte.ts';

interface Values {
  loss?: number;
  latencyMs?: number;
}

/** A server that has a loss of 0.1, and answers when the test says so. */
function edits() {
  const sent: Partial<Values>[] = [];
  const answers: ((problem: string | null) => void)[] = [];
  const send = (values: Partial<Values>) => {
    sent.push(values);
    return new Promise<string | null>((done) => answers.push(done));
  };
  return { sent, answers, edits: new PendingChanges<Values>(() => ({ loss: 0.1 }), send) };
}

test('a change is sent at once, with the one under way, and shown until the server has it', async () => {
  const { sent, answers, edits: made } = edits();
  const both = [made.set({ loss: 0.3 }), made.set({ latencyMs: 20 })];
  expect(sent).toEqual([{ loss: 0.3 }, { loss: 0.3, latencyMs: 20 }]);
  expect(made.current).toEqual({ loss: 0.3, latencyMs: 20 });
  for (const answer of answers) answer(null);
  await Promise.all(both);
  expect(made.current).toEqual({ loss: 0.1 });
});

test('what is refused stays as it was set, and does not keep the next one from being made', async () => {
  const { sent, answers, edits: made } = edits();
  const refused = made.set({ loss: 9 });
  answers[0]!('Too much.');
  await refused;
  expect([made.problem, made.current]).toEqual(['Too much.', { loss: 9 }]);
  void made.set({ latencyMs: 20 });
  expect([made.problem, sent.at(-1)]).toEqual([null, { latencyMs: 20 }]);
});
