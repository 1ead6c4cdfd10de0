import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { labToSimulate } from '#src/course/lab-to-simulate.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { labelOf, recordedBody } from '#src/lesson/lab-kit/label.ts';
import { timelineSchema } from '#src/room/activity/timeline.ts';
import { whatIf } from '#src/simulator/what-if/what-if.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { drawingsOf, faultsOf } from '../../../../support/simulated/drawing-faults.ts';
import { tries } from '../../../../support/tries.ts';

const SEEDS = tries(4, 40);

async function timelinesOf(name: string) {
  const lab = (await labToSimulate(name))!;
  return Array.from({ length: SEEDS }, (_, i) =>
    v.parse(timelineSchema, whatIf(lab, { settings: defaultSettings(lab), nodes: 8, seed: i + 1, changes: [] }).story),
  );
}

describe('an arrow says what it carries', () => {
  test('Paxos shows its ballots', async () => {
    const duel = (await labToSimulate('the-duel'))!;
    const { story } = whatIf(duel, { settings: defaultSettings(duel), nodes: 3, seed: 1, changes: [] });
    expect(story!.arrows.map(({ label }) => label)).toContainEqual(expect.stringMatching(/^accept \d+: [a-z]+$/));
  });

  test('a hostile body is ignored, and a long one is shortened', async () => {
    const duel = (await labToSimulate('the-duel'))!;
    const message = { from: testNodeId(0), to: testNodeId(1), type: 'accept', sentAt: 0, arrivesAt: 1 };
    const labelFor = (recorded: unknown, type = 'accept') => {
      const body = recordedBody(duel, type, recorded);
      return labelOf(duel.look.messages, { ...message, type, ...(body && { body }) }, String);
    };
    for (const recorded of ['{', 'null', '{"ballot":"7"}', 7]) expect(labelFor(recorded)).toBe('accept');
    expect(labelFor('{}', 'constructor')).toBe('constructor');
    const long = { ballot: 7, colour: 'x'.repeat(500) };
    expect(labelFor(JSON.stringify(long))).toBe('accept');
    expect(labelOf(duel.look.messages, { ...message, body: long }, String)).toMatch(/^accept 7: x{21}…$/);
  });

  test.each(['answer-or-refuse', 'where-is-my-post', 'two-kings'])(
    'labels of %s stay in the picture, and apart',
    async (name) => {
      for (const story of await timelinesOf(name))
        for (const drawing of drawingsOf(story)) {
          const texts = JSON.stringify(drawing.marks);
          expect(story.arrows.some(({ label }) => texts.includes(`"text":${JSON.stringify(label)}`))).toBe(true);
          expect(faultsOf(drawing).filter((fault) => /cut off|lies on|lacks/.test(fault))).toEqual([]);
        }
    },
  );
});
