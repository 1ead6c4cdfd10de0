import { expect, test } from 'vitest';
import { hideWords } from '#src/room/hiding.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** What the teacher has hidden stays hidden. `slow/browser/hiding.test.ts` has the clicks, and what pages draw. */

test('reloads show nothing again', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [kind, rude] = await room.join(2);
  await teacher.act(({ session }) => session.changeHidden(hideWords(rude.id, 'stink')));
  for (const tab of [teacher, kind]) {
    await tab.reload();
    await tab.isInside();
  }
  for (const { words } of [teacher.shows.roomState.choices.hidden, kind.shows.hidden])
    expect(words).toEqual([{ by: rude.id, text: 'stink' }]);
});

test('HIDE-8 a student can be hidden while the server is away, and stays so when it’s back', async () => {
  const room = await openClass();
  const { teacher } = room;
  const [kind, rude] = await room.join(2);
  const showsName = () =>
    [teacher.shows.nodes, kind.shows.peers].map((all) => all.some(({ name }) => name === 'Poohead'));
  await rude.act(({ session }) => session.rename('Poohead'));
  await room.until('the name on both pages', () => showsName().every(Boolean));
  await room.killServer();
  await teacher.order(({ hide }) => hide(rude.id));
  await room.until('the name on neither page', () => !showsName().some(Boolean), 5_000);

  await room.server.start();
  await room.until('the server to know', () => room.server.roomState.choices.hidden.authors.includes(rude.id));
  await kind.reload();
  await room.until('the classmate', () => kind.shows.peers.length === 1);
  expect(showsName()).toEqual([false, false]);
});
