import { expect, test } from 'vitest';
import { hideAuthor } from '#src/room/hiding.ts';
import { NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { withShownNames } from '#src/room/slides/shown-names.ts';
import type { Actor, Arrow, Panel } from '#src/room/slides/slide.ts';
import { looksTheSame } from '#src/room/slides/view.ts';
import { nameIn, say, textOf, who } from '#src/room/slides/words.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const [ada, ben] = [testNodeId(1), testNodeId(2)];

test.each(['the', '1', 'ring'])('hiding a student called ‘%s’ changes no other word, even after a rename', (name) => {
  const cast = [{ id: ada, name }];
  const round = { cast, endings: [{ names: [ada], result: name }] };

  const shown = withShownNames(hideAuthor(ada, 'Otter')(NOTHING_HIDDEN), round);

  const sentence = expect.stringMatching(/^Student \d{3} sold the 1 ring\.$/);
  expect(shown.endings).toEqual([{ names: [shown.cast[0]!.name], result: name }]);
  expect(textOf(say`${who(ada)} sold the ${1} ring.`, (id) => nameIn(shown.cast, id))).toEqual(sentence);
});

const world = (arrow: Partial<Arrow> = {}, sender: Partial<Actor> = {}): Panel => ({
  picture: {
    kind: 'stage',
    rows: [[{ id: ada, ...sender }, { id: ben }]],
    arrows: [{ from: ada, to: ben, carries: { sign: 'attack' }, ...arrow }],
  },
});

test.each([
  ['the message is lost', world({ fate: 'lost' }), { sender: true, receiver: false }],
  ['its sender is a liar', world({}, { lies: true }), { sender: false, receiver: true }],
  ['it carries something else', world({ carries: { sign: 'home' } }), { sender: false, receiver: false }],
])('SLIDE-3 to whom a world looks the same if %s', (_change, other, expected) => {
  expect({ sender: looksTheSame([world(), other], ada), receiver: looksTheSame([world(), other], ben) }).toEqual(
    expected,
  );
});
