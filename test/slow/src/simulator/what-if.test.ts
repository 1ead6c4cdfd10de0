import * as v from 'valibot';
import { expect, test } from 'vitest';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { timelineSchema } from '#src/room/activity/timeline.ts';
import { whatIf } from '#src/simulator/what-if/what-if.ts';
import { courseLab } from '../../../support/simulated/course-lab.ts';
import { hasFixedSize } from '#src/lesson/lab-kit/group-size.ts';
import { SIMULATED_LABS } from '../../../support/simulated/lab-variants.ts';

const didItArrive = await courseLab('did-it-arrive');
const rumours = await courseLab('rumours');

const CALM = { settings: { ...defaultSettings(didItArrive), loss: 0 }, nodes: 4, seed: 1, changes: [] };

test('one lost reply changes the ending, and the story shows it', () => {
  const before = whatIf(didItArrive, CALM);
  expect(before.result).toMatchInlineSnapshot(`"3 of you wanted one ticket each. The shop sold 3."`);
  const reply = before.messages.find(({ type }) => type === 'ticket')!;
  const changes = [{ message: reply.number, do: 'lose' as const }];
  const after = whatIf(didItArrive, { ...CALM, changes }, CALM);
  expect(after.result).toMatchInlineSnapshot(
    `"3 of you wanted one ticket each. The shop sold 4, and 1 of you paid more than once."`,
  );
  expect(after.messages[reply.number]).toEqual({ ...reply, lost: true });
  expect(after.story!.arrows.find(({ number }) => number === reply.number)).toMatchObject({ arrivesAt: null });
});

test('a story without a lab’s own says what changed, and what a student reads now', () => {
  const after = whatIf(didItArrive, { ...CALM, changes: [{ message: 0, do: 'lose' }] }, CALM);
  const { from, to } = after.messages[0]!;
  const said = after.story!.moments.map(({ says }) => says.replaceAll(from, '<sender>').replaceAll(to, '<receiver>'));
  expect(said).toMatchInlineSnapshot(`
    [
      "<sender>’s message ‘buy’ to <receiver> was lost.",
      "<sender> now reads: ‘You tried twice and got a ticket. The shop sold you 1. Your first order never arrived. You couldn’t have known that.’",
    ]
  `);
  const between = after.messages.filter((each) => [each.from, each.to].every((name) => [from, to].includes(name)));
  expect(after.story!.rows.map(({ name }) => name).sort()).toEqual([from, to].sort());
  expect(after.story!.arrows.map(({ number }) => number)).toEqual(between.map(({ number }) => number));
});

test('a change can be undone', () => {
  const changed = { ...CALM, changes: [{ message: 0, do: 'lose' as const }] };
  const { result, messages, story } = whatIf(didItArrive, CALM, changed);
  expect({ result, messages }).toEqual({
    result: whatIf(didItArrive, CALM).result,
    messages: whatIf(didItArrive, CALM).messages,
  });
  expect(story!.moments[0]!.says).toMatchInlineSnapshot(`"Cleo’s message ‘buy’ to Ada arrived this time."`);
});

test.each(SIMULATED_LABS)('the story of $name shows the message that was changed', (lab) => {
  const round = { settings: defaultSettings(lab), nodes: hasFixedSize(lab) ? 4 : 5, seed: 1, changes: [] };
  const { messages } = whatIf(lab, round);
  // Some labs only use the services below them.
  const message = messages[Math.floor(messages.length / 2)];
  if (!message) return;
  const fate = message.lost ? 'deliver' : lab.lane === 'stream' ? 'delay' : 'lose';
  const { story } = whatIf(lab, { ...round, changes: [{ message: message.number, do: fate }] }, round);
  expect(v.is(timelineSchema, story)).toBe(true);
  expect(story!.arrows.map(({ number }) => number)).toContain(message.number);
});

test('a node that was paused catches up with the rounds that it has missed', () => {
  const round = { settings: { ...defaultSettings(rumours), way: 'tree' }, nodes: 4, seed: 1 };
  const { messages } = whatIf(rumours, { ...round, changes: [] });
  const { number: message } = messages.find(({ type }) => type === 'tell')!;
  const { result } = whatIf(rumours, { ...round, changes: [{ message, do: 'pause', node: 'sender' }] });
  expect(result).toMatchInlineSnapshot(`"All 4 of you knew the rumour after 2 rounds and 3 calls."`);
});
