import { expect, test } from 'vitest';
import { eventText, reportToShow } from '#client/views/spacetime/event-text.ts';
import { hideName, hideWords } from '#src/room/hiding.ts';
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

test('a student can be hidden while the server is away, and stays so when it’s back', async () => {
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

/** Poohead has cut a link, and the teacher has then set that node's clock ahead. */
async function classWithTitles() {
  const room = await openClass();
  const { teacher } = room;
  const [kind] = await room.join(1);
  const [rude] = await room.join(1);
  await rude.act(({ session }) => session.rename('Poohead'));
  await room.pass(2_000);
  await rude.act(({ node }) => node.studentFaults.setCut(kind.id, true));
  await teacher.act(({ session }) => session.change({ do: 'node', condition: { id: rude.id, wallOffsetMs: 1_000 } }));
  await room.pass(2_000);
  const { traceIndex, formerNameOf } = teacher.content.session.classSnapshot;
  const events = traceIndex.between(0, Infinity).filter(({ type, node }) => type === 'order' && node === rude.id);
  const hidden = () => teacher.shows.roomState.choices.hidden;
  const texts = () => events.slice(-2).map((event) => eventText(hidden(), event, (id) => formerNameOf!(id)!));
  return { room, teacher, rude, traceIndex, hidden, texts };
}

test.for(['the', '1'])('hiding the name ‘%s’ hides the earlier name too, and no other word', async (name) => {
  const { room, teacher, rude, texts } = await classWithTitles();
  await rude.act(({ session }) => session.rename(name));
  await teacher.act(({ session }) => session.changeHidden(hideName(rude.id, name)));
  await room.pass(1_000);
  expect(texts()).toEqual([
    expect.stringMatching(/^is told: Student \d+ cuts its link to Fox$/),
    expect.stringMatching(/^is told: sets the clock of Student \d+ 1 s ahead$/),
  ]);
});

test('a hidden author’s titles are hidden, but the teacher’s change keeps its label', async () => {
  const { room, teacher, rude, traceIndex, hidden, texts } = await classWithTitles();
  const change = traceIndex.orders().at(-1)!;
  await teacher.order(({ hide }) => hide(rude.id));
  await room.pass(1_000);
  expect(texts()).toEqual(['is told: (hidden)', 'is told: (hidden)']);
  const forged = { ...change, node: rude.id, title: 'stinks' };
  expect(reportToShow(hidden(), traceIndex, forged).title).toBe(change.title);
});
