import { isDeepStrictEqual } from 'node:util';
import type { Panel } from '#src/room/slides/slide.ts';
import { are, arrived, fieldOf, type Round, type Traced } from './rules.ts';

/** Each node's first teller is the one whose news arrived first, and the others are all the rest. */
function untracedSpread({ picture }: Panel, { messages }: Round): string[] {
  if (picture.kind !== 'spread') return [];
  const news = arrived(messages, 'news').sort((a, b) => a.arrivesAt! - b.arrivesAt!);
  return picture.reached.flatMap(({ actor, hops, toldBy, toldAgainBy }) => {
    const tellers = [...new Set(news.flatMap(({ from, to }) => (to === actor.id ? from : [])))];
    const first = hops === 0 ? undefined : tellers.shift();
    return first === toldBy && isDeepStrictEqual(toldAgainBy ?? tellers, tellers) ? [] : 'the tree';
  });
}

export default {
  numbers: ({ players, messages }) => {
    const news = arrived(messages, 'news');
    const told = new Set([players[0]!.id, ...news.map(({ to }) => to)]);
    const answered = new Set(
      arrived(messages, 'ask-answer').flatMap((answer) => (fieldOf(answer, 'hasNews') ? answer.to : [])),
    );
    const wayCount = new Set(news.map(({ from, to }) => `${from} ${to}`)).size;
    return [
      [/reached N of N nodes/, are(told.size, players.length)],
      [/reached all N nodes/, are(told.size)],
      [/^Never told: N/, are(players.length - told.size)],
      [/didn’t reach N more/, are(players.length - told.size - 1)],
      [/^N of N messages went/, are(wayCount - (told.size - 1), wayCount)],
      [/^After asking, N of N/, are(told.size + answered.size, players.length)],
    ];
  },
  wrongParts: untracedSpread,
} satisfies Traced;
