import { isDeepStrictEqual } from 'node:util';
import { actorsIn } from '#src/room/slides/view.ts';
import { textOf } from '#src/room/slides/words.ts';
import { are, arrived, fieldOf, type Traced } from './rules.ts';

export default {
  numbers({ messages }, panel) {
    const ids = actorsIn(panel).map(({ id }) => id);
    const aboutPlace = (number: number) =>
      messages.filter(
        (each) => ids.includes(each.from) && fieldOf(each, 'view') === 0 && fieldOf(each, 'number') === number,
      );
    const counts = ['propose', 'prepare', 'commit'].map(
      (phase) => aboutPlace(1).filter(({ type }) => type === phase).length,
    );
    const votersFor = (dish: string | undefined) =>
      new Set<string>(aboutPlace(2).flatMap((each) => (fieldOf(each, 'order').includes(` ${dish} `) ? each.from : [])));
    return [
      [/N messages$/, (numbers) => are(...[...counts, aboutPlace(1).length].slice(0, numbers.length))(numbers)],
      [
        /: N votes$/,
        ([count], about, text) =>
          count === about.length && isDeepStrictEqual(votersFor(text.split(':')[0]), new Set(about)),
      ],
    ];
  },
  /** Each vote that a member has counted is its own, or has reached it. */
  wrongParts: ({ picture }, { messages }) =>
    (picture.kind === 'lists' ? picture.lists : []).flatMap(({ title, things }) => {
      const [counter] = textOf(title, String).split(' ');
      return things.flatMap(({ text = [] }) => {
        const [voter, dish] = textOf(text, String).split(': ');
        const isSent = arrived(messages, 'propose')
          .concat(arrived(messages, 'prepare'))
          .filter((each) => each.from === voter && (each.to === counter || voter === counter))
          .filter((each) => fieldOf(each, 'view') === 0 && fieldOf(each, 'number') === 2)
          .some((each) => fieldOf(each, 'order').includes(` ${dish} `));
        return isSent ? [] : `a vote for ${dish}`;
      });
    }),
} satisfies Traced;
