import { isDeepStrictEqual } from 'node:util';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { Message } from '#src/lesson/lab-kit/history.ts';
import { actorsIn } from '#src/room/slides/view.ts';
import { textOf } from '#src/room/slides/words.ts';
import { are, arrived, fieldOf, type Traced } from './rules.ts';

export default {
  numbers: ({ groups, messages }, panel) => {
    const leader = actorsIn(panel)[0]?.id;
    const term = Number(/\d+/.exec(textOf(panel.title ?? [], String)));
    const countWith = (id: string | undefined, yeses: readonly Message<AnyLabTypes>[]) =>
      1 + new Set(yeses.flatMap(({ from, to }) => (to === id ? from : []))).size;
    const votesIn = (inTerm: number) =>
      arrived(messages, 'vote').filter(({ body }) => isDeepStrictEqual(body, { term: inTerm, isGranted: true }));
    const confirmations = arrived(messages, 'appended').filter((message) => fieldOf(message, 'isStored'));
    return [
      [/^N of N groups$/, are(4, groups.length)],
      [/[Tt]erm N$/, ([won], [id = leader]) => countWith(id, votesIn(won)) >= 4],
      [/N of N votes/, are(countWith(leader, votesIn(term)), 7)],
      [/^N of N: .* to elect/, (numbers, about) => are(about.length, 7)(numbers)],
      [/N of N agree/, are(countWith(leader, confirmations), 7)],
    ];
  },
} satisfies Traced;
