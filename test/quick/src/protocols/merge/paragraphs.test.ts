import { expect, test } from 'vitest';
import type { BoardAction } from '#src/protocols/merge/edit.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { MergeClass } from '../../../../support/merge/merge-class.ts';
import { erase, seen, type } from '../../../../support/merge/actions.ts';

/** What both show after one has made `earlier`, and the other `later`, to 'one⏎two⏎three'. */
function merged(earlier: BoardAction, later: BoardAction): unknown {
  const mesh = new MergeClass({ make: LIGHT_ENGINES['lww-paragraph'], replicas: 2 });
  mesh.editAndSync(0, type(0, 'one\ntwo\nthree'));
  for (const [who, action] of [earlier, later].entries()) {
    mesh.pass(1);
    mesh.at(who).edit(action);
  }
  mesh.meet();
  const [one, other] = seen(mesh, 'text');
  expect(other).toBe(one);
  return one;
}

test.each([
  ['of two edits of one paragraph, the later stays', type(4, '!'), type(7, '?'), 'one\ntwo?\nthree'],
  ['erasing a whole paragraph leaves its neighbour alone', type(0, '!'), erase(3, 4), '!one\nthree'],
  ['a later edit brings an erased paragraph back', erase(3, 4), type(7, '?'), 'one\ntwo?\nthree'],
  ['two new paragraphs at one place both stay', type(3, '\na'), type(3, '\nb'), 'one\na\nb\ntwo\nthree'],
  ['the half of a paragraph that was cut is doubled', type(5, '\n'), type(4, '?'), 'one\n?two\nwo\nthree'],
])('%s', (_, earlier, later, text) => {
  expect(merged(earlier, later)).toBe(text);
});
