import { describe, expect, test } from 'vitest';
import { CLASS_SIZES } from '#client/session/simulated/settings.ts';
import { SENTENCES } from '#client/session/simulated/words.ts';
import { TEXT_KEY } from '#src/protocols/board/shared-text.ts';
import { openClass } from '../../support/virtual/open-class.ts';

/** Simulated students live in a worker of the teacher's page. `long/browser/simulated-class.test.ts` has the buttons. */

const CLASS = CLASS_SIZES.seminar;

describe('a teacher tries it alone', () => {
  async function seminar() {
    const room = await openClass();
    await room.teacher.order(({ classmates }) => classmates(CLASS, { alive: true }));
    return { room, teacher: room.teacher };
  }

  test('they write on both sides of a wall, and last write wins loses what the CRDT keeps', async () => {
    const { room, teacher } = await seminar();
    const [reader] = await room.join(1, { playsAlong: false });
    await teacher.order(({ open }) => open('live'));
    await teacher.order(({ live }) => live({ shares: 'text' }));
    const sentences = (engine: 'yjs' | 'lww') => {
      const text = reader.content.node.board!.engine(engine)!.engine.value().text.get(TEXT_KEY) ?? '';
      return SENTENCES.filter((sentence) => text.includes(sentence));
    };
    await room.pass(20_000);
    const before = sentences('yjs');
    expect(before).not.toEqual([]);

    await teacher.next('split');
    await room.pass(90_000);
    const onOwnSide = sentences('yjs');
    expect(onOwnSide.length).toBeGreaterThan(before.length + 1);
    await teacher.next('heal');
    await room.pass(5_000);
    expect(sentences('yjs')).toEqual(expect.arrayContaining(onOwnSide));
    expect(sentences('yjs').length).toBeGreaterThan(onOwnSide.length + 1);
    expect(sentences('lww').length).toBeLessThan(sentences('yjs').length - 1);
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
