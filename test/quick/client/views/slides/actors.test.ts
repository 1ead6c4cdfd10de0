import { expect, test } from 'vitest';
import { actorPiece } from '#client/views/slides/layout/pieces.ts';

test('a server that has crashed is drawn so, even if no student plays it', () => {
  const marks = actorPiece({ id: 'voter', sign: 'server', state: 'crashed' }, [], 40).at({ x: 0, y: 0 });
  expect(marks).toContainEqual(expect.objectContaining({ kind: 'face', state: 'crashed' }));
});
