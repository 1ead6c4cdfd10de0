import { expect, test } from 'vitest';
import { ownStatus } from '#client/pages/student/node/about-me.ts';
import { STUDENTS } from '../../../../gallery/student-fixtures.ts';

test('it names those that it cannot reach, but not those that pulled their own plug', () => {
  const joined = STUDENTS.get('joined')!;
  const closed = joined.peers.map((peer) => ({ ...peer, link: 'closed' as const }));
  const [first, second, ...rest] = closed;
  const peers = [first!, { ...second!, plugged: false }, ...joined.peers.slice(-rest.length)];
  expect(ownStatus({ ...joined, peers }).alarm?.replace(first!.name, '<first>')).toMatchInlineSnapshot(
    `"I cannot reach <first>."`,
  );
});
