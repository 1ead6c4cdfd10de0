import { expect, test } from 'vitest';
import { openClass } from '../../support/virtual/open-class.ts';

test('all pages show the same face for a student, also after a rename, a reload and a restart of the server', async () => {
  const room = await openClass();
  const [fox] = await room.join(1);
  const [panda] = await room.join(1);
  await fox.act(({ node }) => node.rename('Ada'));
  await room.pass(1_000);
  await fox.close();
  await room.killServer();
  await room.server.start();
  await room.join(1);
  fox.open();
  await panda.reload();
  await room.pass(10_000);

  const lists = [room.teacher.shows.nodes, ...room.students.map(({ shows }) => [shows.self, ...shows.peers])];
  for (const nodes of lists)
    expect(nodes.map(({ name, face }) => `${name}: ${face}`).sort()).toEqual([
      'Ada: Fox',
      'Koala: Koala',
      'Panda: Panda',
    ]);
});
