import { expect, test } from 'vitest';
import { FRAMES, layOut } from '#client/views/slides/layout/panels.ts';
import { listOf, listsOf, pillOf } from '#src/course/class-labs/pictures.ts';
import type { Hidden } from '#src/room/hidden.ts';
import { withShownQuotes } from '#src/room/slides/shown-names.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const by = testNodeId(1);

function drawnTexts(texts: readonly string[], words: Hidden['words'] = []) {
  const list = listOf(
    ['A list'],
    texts.map((text) => pillOf({ by, text })),
  );
  const picture = withShownQuotes({ authors: [], names: [], words }, listsOf([list]));
  return layOut([{ picture }], FRAMES.slide, { cast: [] }).marks.filter((mark) => mark.kind === 'text');
}

test('a list that is cut short counts all that it leaves out', () => {
  const marks = drawnTexts(Array.from({ length: 100 }, (_, nth) => `a rather long thing ${nth}`));
  expect(marks.map(({ text }) => text)).toContain(`${100 - marks.filter(({ quote }) => quote).length} more`);
});

test('a placeholder stands for one hidden phrase, and not for all of its author’s', () => {
  const marks = drawnTexts(
    ['tent', 'ruder', 'oops', ...Array<string>(10).fill('map')],
    [
      { by, text: 'oops' },
      { by, text: 'rude' },
    ],
  );
  expect(marks.flatMap(({ quote }) => quote ?? []).slice(0, 3)).toEqual([
    { by, text: 'tent' },
    { by, text: '(hidden)', hiddenIndexes: [1] },
    { by, text: '(hidden)', hiddenIndexes: [0] },
  ]);
});
