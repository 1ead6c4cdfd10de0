import type { Page } from 'playwright-core';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { Incarnation } from '#src/node/vocabulary.ts';
import type { RoomMember } from '#src/node/wire/signaling-messages.ts';
import { Laptop } from '../../support/browsers/laptop.ts';
import { testNodeId } from '../../support/node-ids.ts';
import { tries } from '../../support/tries.ts';
import { holds } from '../../support/until.ts';
import { served } from '../../support/bare-pages/serve.ts';

/** So many that some are left when the browser dies, however late a busy machine kills it. */
const STEPS = 5_000;
const KILLS = tries(2, 5);
const LATEST_KILL = 700;

const READER = 99;

/**
 * A node stores a number and then sends it, thousands of times, and its whole browser is killed in the middle.
 * Whatever another browser has received must be on the disk that the next incarnation finds.
 */
describe('a browser that is killed while its node stores and sends', () => {
  const open = served('store-then-send');

  for (let writer = 1; writer <= KILLS; writer++)
    test(`STORE-1 kill ${writer} of ${KILLS}: nothing was received whose store is missing`, async () => {
      const killAt = 1 + Math.floor(Math.random() * LATEST_KILL);
      const laptop = await Laptop.buy();
      onTestFinished(() => laptop.scrap());
      const page = await open(await laptop.start());
      const reader = await open();
      await live(page, member(writer, 1));
      await live(reader, member(READER + writer, 1));
      await link(page, member(writer, 1), reader, member(READER + writer, 1));

      const kill = laptop.aim();
      const reached = reader.evaluate((count) => window.keeper!.reached(count), killAt);
      page.evaluate((count) => window.keeper!.run(count), STEPS).catch(() => 'killed');
      await reached;
      await kill();

      const again = await open(await laptop.start());
      const stored = await live(again, member(writer, 2));
      const restarts = await again.evaluate(() => window.keeper!.restarts());
      const received = await reader.evaluate(() => window.keeper!.received());
      await reader.close();

      const told = `killed at ${killAt}: ${received.length} received, ${stored.length} stored`;
      expect(received.length, told).toBeGreaterThanOrEqual(killAt);
      expect(stored.length, `${told}: the kill came too late to tell anything`).toBeLessThan(STEPS);
      expect(
        received.filter((value) => !stored.includes(value)),
        told,
      ).toEqual([]);
      // Steps become durable in order, so there are no gaps.
      expect(stored, told).toEqual(stored.map((_, i) => i + 1));
      // Its numbers, and one entry for the node's Lamport clock.
      expect(restarts, told).toEqual([stored.length + 1]);
    });

  /** @returns what it finds on its disk */
  async function live(page: Page, self: RoomMember) {
    await page.evaluate((who) => window.makeKeeper!(who), self);
    return page.evaluate(() => window.keeper!.live());
  }

  /** The test carries the signals between the two browsers. */
  async function link(page: Page, self: RoomMember, other: Page, reader: RoomMember): Promise<void> {
    await carryTo(page, other);
    await carryTo(other, page);
    await page.evaluate((them) => window.keeper!.mesh.updateMember(them), reader);
    await other.evaluate((them) => window.keeper!.mesh.updateMember(them), self);
    for (const each of [page, other]) await holds(each, () => window.keeper!.mesh.neighbours().length === 1);
  }

  function carryTo(from: Page, to: Page): Promise<unknown> {
    return from.exposeFunction('carry', (...letter: Parameters<NonNullable<typeof window.carry>>) =>
      to.evaluate(
        ([sender, { nonce, signal }]) => window.keeper!.mesh.receiveSignal('server', sender, nonce, signal),
        letter,
      ),
    );
  }
});

function member(number: number, incarnation: Incarnation): RoomMember {
  const id = testNodeId(number);
  return { id, name: id, role: 'node', incarnation, plugged: true, present: true };
}
