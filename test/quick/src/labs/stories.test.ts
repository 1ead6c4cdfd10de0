import { expect, test } from 'vitest';
import { labNamed } from '#src/course/contents.ts';
import { type AnyLab, between, startingSettings } from '#src/lab-kit/lab.ts';
import sleepingHolder from '#src/labs/sleeping-holder/lab.ts';
import whatCameFirst from '#src/labs/what-came-first/lab.ts';
import type { StoryView } from '#src/room/lesson/story.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';

async function storyOf(name: string, some: object = {}): Promise<StoryView> {
  const lab = (await labNamed(name))!;
  const settings = { ...startingSettings(lab), ...some };
  for (let seed = 1; seed < 20; seed++) {
    const { story } = playRound(lab, settings, seed, { nodes: 8, notesLost: 0, tellsStory: true });
    if (story !== null && typeof story !== 'string') return story;
  }
  return expect.fail(`No round of ${name} has a story.`);
}

/** Phones also fall asleep by themselves, and then nobody sees when. */
test('the story of a late write names its writer, even if nobody saw it fall asleep', () => {
  const lab: AnyLab = {
    ...sleepingHolder,
    story: (group, past, settings) =>
      sleepingHolder.story(group.map((seen) => ({ ...seen, downAt: null })) as never, past as never, settings as never),
  };
  const settings = startingSettings(lab);
  const { groups, story } = playRound(lab, settings, 1, { nodes: 7, notesLost: 0, tellsStory: true });
  expect(lab.result(groups as never, settings)).toMatch('accepted the late write');
  expect(story).toMatchObject({ moments: [{}, {}, { says: expect.stringContaining('wrote with the old number') }] });
});

test('a moment that nobody reported doesn’t stretch the picture back to 1970', () => {
  const lab: AnyLab = {
    ...sleepingHolder,
    story: (group) => ({ who: [group[0].id], messages: [], moments: [[group[0].id, null as never, 'It woke up.']] }),
  };
  const { story } = playRound(lab, startingSettings(lab), 1, {
    nodes: 7,
    notesLost: 0,
    tellsStory: true,
  });
  expect(story).toMatch('Some reports got lost');
});

test('if the sleeper has left, the headline doesn’t say that it wrote', () => {
  const settings = startingSettings(sleepingHolder);
  const { groups } = playRound(sleepingHolder, settings, 1, {
    nodes: 7,
    notesLost: 0,
    actions: [{ do: 'leave', place: -1 }],
  });
  expect(sleepingHolder.result(groups as never)).toBe('The round ended before anybody woke up and wrote.');
});

test('the phone that sends somebody to clean up shows the same name as the sentence', async () => {
  const { rows, moments } = await storyOf('who-wants-cake');
  const [, sender, cleaner] = /^So (.*) sends (.*) to clean up/.exec(moments.at(-1)!.says)!;
  expect(rows.find(({ name }) => name === sender)!.states).toMatchObject([{ is: `${cleaner} cleans up` }]);
});

/** On a busy machine, a question can take longer than the fast clock is ahead. Then only its retries seem quick. */
test.each([
  [100, 6],
  [700, 6],
  [1_200, 0],
])('with %i ms of latency, headline and picture agree that %i answers came first', (latencyMs, count) => {
  const lab: AnyLab = {
    ...whatCameFirst,
    links: (all) => all.flatMap((a, i) => all.slice(i + 1).flatMap((b) => between(a.id, b.id, { latencyMs }))),
  };
  const settings = startingSettings(lab);
  const { groups, story } = playRound(lab, settings, 1, { nodes: 7, notesLost: 0, tellsStory: true });
  expect(lab.result(groups as never, settings)).toMatch(`By timestamp, ${count} of 42 answers`);
  if (count === 0) return expect(story).toMatch('every answer came after its question');
  // The clock is a second fast, and the timestamps lose what the question took.
  const earlier = /timestamp was ([\d.]+) s earlier/.exec((story as StoryView).moments.at(-1)!.says)![1];
  expect(Math.abs(1_000 * Number(earlier) - (1_000 - latencyMs))).toBeLessThanOrEqual(100);
});

test('if a device’s own clock is wrong, the story doesn’t say that the clocks agreed', () => {
  const lab: AnyLab = {
    ...whatCameFirst,
    protocol: {
      ...whatCameFirst.protocol,
      create: (host) => {
        const wallClock = () => host.wallClock() + (host.self === host.group[0] ? 3_000 : 0);
        return whatCameFirst.protocol.create({ ...host, wallClock } as never) as never;
      },
    },
  };
  const settings = { clocks: 'all right' };
  const { groups, story } = playRound(lab, settings, 1, { nodes: 7, notesLost: 0, tellsStory: true });
  expect(lab.result(groups as never, settings)).toMatch('6 of 42 answers');
  expect(story).toMatchObject({ moments: [{}, {}, { says: expect.stringMatching(/was (2\.9|3) s earlier/) }] });
  expect(JSON.stringify(story)).not.toMatch(/clock (was )?right/);
});
