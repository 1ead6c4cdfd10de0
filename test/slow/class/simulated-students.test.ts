import { describe, expect, test } from 'vitest';
import { CLASS_SIZES } from '#client/session/simulated/settings.ts';
import { sentencesIn } from '../../support/tabs/simulated-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** Simulated students live in a worker of the teacher's page. `slow/browser/simulated-class.test.ts` has the buttons. */

const CLASS = CLASS_SIZES.seminar;

describe('a teacher tries it alone', () => {
  async function seminar() {
    const room = await openClass();
    await room.teacher.order(({ classmates }) => classmates(CLASS, { alive: true }));
    return { room, teacher: room.teacher };
  }

  test('they write on both sides of a wall, and last write wins loses what the CRDT keeps', async () => {
    const { room, teacher } = await seminar();
    const ids = teacher.shows.nodes.map(({ id }) => id);
    const [reader] = await room.join(1, { playsAlong: false });
    const sentences = async (engine: 'crdt' | 'lww') =>
      sentencesIn(await reader.act(({ netsplit }) => netsplit.board.state(engine)));
    await teacher.order(({ choose }) => choose({ watching: 'board' }));
    await room.pass(20_000);
    const before = await sentences('crdt');
    expect(before).toHaveLength(CLASS);

    await teacher.order(({ partition }) => partition([ids.slice(0, 3), [...ids.slice(3), reader.id]]));
    await room.pass(20_000);
    expect(await sentences('crdt')).toHaveLength(CLASS + CLASS / 2);
    await teacher.order(({ heal }) => heal());
    await room.pass(5_000);
    const writtenApart = async (engine: 'crdt' | 'lww') =>
      (await sentences(engine)).filter((sentence) => !before.includes(sentence));
    expect(await writtenApart('crdt')).toHaveLength(CLASS);
    expect((await writtenApart('lww')).length).toBeLessThanOrEqual(CLASS / 2);
  });

  test('they answer a question, and don’t all agree', async () => {
    const { room, teacher } = await seminar();
    await teacher.order(({ open }) => open('did-it-arrive'));
    await room.until('all answers', () => teacher.shows.activity?.answeredCount === teacher.shows.nodes.length, 20_000);
    await teacher.next('answers');
    expect(teacher.shows.activity!.answers.filter(({ count }) => count > 0).length).toBeGreaterThan(1);
  });
});

describe('faults act on a simulated student as on a phone', () => {
  async function phoneAndThreeSimulated() {
    const room = await openClass();
    const { teacher } = room;
    await teacher.order(({ classmates }) => classmates(3));
    const [phone] = await room.join(1);
    await room.until('all links', () => phone.openLinks.length === 3);
    const consoles = teacher.simulatedConsoles;
    return { room, teacher, phone, consoles, ids: consoles.map((each) => each.self().id) };
  }

  test('a slow link is as slow in memory', async () => {
    const SLOW_MS = 400;
    const { room, teacher, phone, consoles, ids } = await phoneAndThreeSimulated();
    const others = [phone.id, ids[1]!];
    await teacher.order(({ links }) => links(others.map((to) => ({ from: ids[0]!, to, latencyMs: SLOW_MS }))));
    await room.pass(30_000);
    const isSlow = consoles[0]!.peers().map(({ id, path, rttMs }) => [id, path, rttMs! > 0.75 * SLOW_MS]);
    expect(isSlow.sort()).toEqual(
      [
        [phone.id, 'host', true],
        [ids[1], 'memory', true],
        [ids[2], 'memory', false],
      ].sort(),
    );
  });

  test('a crashed one is declared dead by phones and simulated students alike, and returns as its next incarnation', async () => {
    const { room, teacher, phone, consoles, ids } = await phoneAndThreeSimulated();
    const [id, { incarnation }] = [ids[2]!, consoles[2]!.self()];
    const isHeld = (verdict: string) =>
      [phone.content.netsplit, consoles[0]!].every((each) =>
        each.peers().some((peer) => peer.id === id && peer.verdict === verdict),
      );
    await teacher.order(({ node }) => node(id, { crash: true }));
    await room.until('a death', () => isHeld('dead'), 20_000);
    await teacher.order(({ node }) => node(id, { restart: true }));
    await room.until('its return', () => isHeld('alive'), 20_000);
    expect(consoles[2]!.self()).toMatchObject({ id, incarnation: incarnation + 1 });
  });
});
