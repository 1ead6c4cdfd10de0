import { expect, test } from 'vitest';
import { pauseSentences, type PauseStory } from '#client/pages/student/pause-words.ts';

test.each<[PauseStory, string]>([
  [{ pausedMs: 4_200, verdict: null, hasRefuted: true }, 'You were paused for 4 seconds.'],
  [
    { pausedMs: 5_000, verdict: 'suspect', hasRefuted: true },
    'You were paused for 5 seconds. The others suspected that you were dead, and you’ve told them otherwise.',
  ],
  [
    { pausedMs: 300_000, verdict: 'dead', hasRefuted: false },
    'You were paused for 5 minutes. The others declared you dead.',
  ],
])('WAKE-5 a phone only says what its node knows (%j)', (story, sentences) => {
  expect(pauseSentences(story)).toBe(sentences);
});
