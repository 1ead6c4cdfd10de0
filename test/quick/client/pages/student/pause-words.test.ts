import { expect, test } from 'vitest';
import { pauseSentences, type PauseFacts } from '#client/pages/student/pause-words.ts';

test.each<PauseFacts>([
  { pausedMs: 4_200, verdict: null, hasRefuted: true },
  { pausedMs: 5_000, verdict: 'suspect', hasRefuted: true },
  { pausedMs: 300_000, verdict: 'dead', hasRefuted: false },
])('a phone only says what its node knows (%j)', (facts) => {
  expect(pauseSentences(facts)).toMatchSnapshot();
});
