import { expect, test } from 'vitest';
import { DEFAULT_OPTIONS } from '#src/room/protocol-options.ts';
import { epidemic, MAX_RUMOURS, type Epidemic, type EpidemicOptions } from '#src/protocols/epidemic/epidemic.ts';
import { queuedRumours, latestSpread } from '#src/protocols/epidemic/spread.ts';
import type { Annotation } from '#src/node/trace/trace-index.ts';
import { RankedClass } from '../../../../support/simulated/ranked-class.ts';

const ROUND_MS = 1_000;

class GossipingClass extends RankedClass<Epidemic> {
  private choices: EpidemicOptions;

  constructor(nodes: number, some: Partial<EpidemicOptions> = {}, seed = 1) {
    const choices = { ...DEFAULT_OPTIONS, watching: 'gossip', roundMs: ROUND_MS, ...some } as const;
    super({
      nodes,
      seed,
      protocols: (node) => {
        const protocol = node.add(epidemic);
        protocol.setOptions(choices);
        return protocol;
      },
    });
    this.choices = choices;
    this.runFor(3 * ROUND_MS);
  }

  choose(some: Partial<EpidemicOptions>): void {
    this.choices = { ...this.choices, ...some };
    for (const rank of this.ranks) this.step(rank, (protocol) => protocol.setOptions(this.choices));
  }

  start(rank: number, text: string): string | null {
    const { node, protocols } = this.machine(rank);
    return node.step(() => protocols.startRumour(text));
  }

  enqueue(rank: number, text: string): void {
    this.step(rank, (protocol) => void protocol.queueRumour(text));
    this.runFor(1);
  }

  queue(): string[] {
    const annotations = this.events.filter((event) => event.type === 'annotation');
    return queuedRumours(annotations, new Map(this.ranks.map((rank) => [this.id(rank), 1]))).map(({ text }) => text);
  }

  texts(): (string | undefined)[] {
    return this.ranks.map((rank) => this.machine(rank).protocols.latest?.rumour.text);
  }

  sentOf(kind: string): number {
    return this.events.filter((event) => event.type === 'send' && event.kind === kind).length;
  }

  spread(more: readonly Annotation[] = []) {
    const annotations = this.events.filter((event) => event.type === 'annotation');
    const incarnations = new Map(this.ranks.map((rank) => [this.id(rank), 1]));
    return latestSpread([...annotations, ...more], { at: Infinity, edition: this.choices.rumourEdition, incarnations });
  }
}

test.each([1, 2, 3])('EPIDEMIC-1 each node that hears it tells %i others once, a round later', (fanout) => {
  const mesh = new GossipingClass(24, { fanout, antiEntropy: false });
  mesh.start(0, 'cake');
  mesh.runFor(ROUND_MS - 1);
  expect(mesh.sentOf('tell')).toBe(0);
  mesh.runFor(100);
  expect(mesh.texts().filter(Boolean)).toHaveLength(1 + fanout);
  mesh.runFor(60 * ROUND_MS);
  expect(mesh.sentOf('tell')).toBe(fanout * mesh.texts().filter(Boolean).length);
});

test('EPIDEMIC-2 telling alone misses some, and asking reaches them', () => {
  const mesh = new GossipingClass(24, { fanout: 1, antiEntropy: false });
  mesh.start(0, 'cake');
  mesh.runFor(60 * ROUND_MS);
  expect(mesh.texts()).toContain(undefined);
  mesh.choose({ antiEntropy: true });
  mesh.runFor(60 * ROUND_MS);
  expect(new Set(mesh.texts())).toEqual(new Set(['cake']));

  mesh.choose({ watching: null });
  const asked = mesh.sentOf('ask');
  mesh.runFor(60 * ROUND_MS);
  expect(mesh.sentOf('ask')).toBe(asked);
});

test('EPIDEMIC-2 EPIDEMIC-7 a node that was away asks a round after it’s back, and an observer sees whom', () => {
  const mesh = new GossipingClass(8);
  mesh.split([7], { cut: true });
  mesh.start(0, 'cake');
  mesh.runFor(60 * ROUND_MS);
  expect(mesh.spread()!.informed).toHaveLength(7);
  mesh.heal();
  mesh.runFor(ROUND_MS + 500);

  const { informed, pushes, text, starter } = mesh.spread()!;
  expect({ text, starter }).toEqual({ text: 'cake', starter: mesh.id(0) });
  expect(informed.at(-1)).toMatchObject({ id: mesh.id(7), wasPulled: true });
  for (const { id, from, hops } of informed) {
    expect(mesh.machine(mesh.rankOf(id)!).protocols.latest).toMatchObject({ from, hops });
    expect(hops).toBe(from === null ? 0 : informed.find((teller) => teller.id === from)!.hops + 1);
  }
  expect(pushes.reduce((sum, { count }) => sum + count, 0)).toBe(mesh.sentOf('tell'));
});

test.each([
  [2, 5],
  [5, 2],
])('EPIDEMIC-4 of rumours that %i and %i start at once, the class and its observer keep the same', (first, second) => {
  const mesh = new GossipingClass(8);
  mesh.start(first, `of ${first}`);
  mesh.runFor(10);
  mesh.start(second, `of ${second}`);
  mesh.runFor(60 * ROUND_MS);
  expect(new Set(mesh.texts())).toEqual(new Set([mesh.spread()!.text]));
  expect(mesh.spread()!.informed).toHaveLength(8);
});

test('a new rumour has to wait, and then replaces the old one', () => {
  const mesh = new GossipingClass(3);
  mesh.start(2, 'cake');
  mesh.runFor(2 * ROUND_MS);
  expect(mesh.start(0, 'tea')).toMatchInlineSnapshot(`"Let the last rumour spread for a moment first."`);
  mesh.runFor(6 * ROUND_MS);
  expect(mesh.start(0, 'tea')).toBeNull();
  mesh.runFor(2 * ROUND_MS);
  expect(mesh.texts()).toEqual(['tea', 'tea', 'tea']);
});

test('EPIDEMIC-6 after a liar has used up the numbers, a new edition lets the class go on', () => {
  const mesh = new GossipingClass(4);
  const rumour = { number: MAX_RUMOURS, origin: mesh.id(1), text: 'lie' };
  const lie = () =>
    mesh.step(0, (victim) => victim.receive(mesh.id(3), { type: 'tell', edition: 0, rumour, hops: 999 }));
  lie();
  mesh.runFor(60 * ROUND_MS);
  expect(mesh.start(1, 'cake')).toMatchInlineSnapshot(
    `"There have been too many rumours. Ask your teacher to press ‘Start again’."`,
  );
  expect(mesh.spread()).toBeNull();

  mesh.choose({ rumourEdition: 1 });
  lie();
  mesh.start(1, 'cake');
  mesh.runFor(60 * ROUND_MS);
  expect(new Set(mesh.texts())).toEqual(new Set(['cake']));
});

test('EPIDEMIC-7 impossible annotations are passed over', () => {
  const mesh = new GossipingClass(4, { fanout: 3 });
  mesh.start(0, 'cake');
  mesh.runFor(5 * ROUND_MS);
  const [told] = mesh.annotations('told', 1);
  const forged = [
    { ...told!, detail: { ...told!.detail, count: 1e300 } },
    { ...told!, kind: 'started', detail: { edition: 0, number: 2, text: 'x'.repeat(5_000) } },
  ];
  expect(mesh.spread(forged)).toEqual(mesh.spread());
});

test('EPIDEMIC-9 ten rumours wait in their order, and only the one that is picked spreads', () => {
  const mesh = new GossipingClass(12);
  const texts = Array.from({ length: 10 }, (_, rank) => `of ${rank}`);
  for (const [rank, text] of texts.entries()) mesh.enqueue(rank, text);
  mesh.enqueue(0, 'second thoughts');
  mesh.choose({ rumourEdition: 1 });
  // The teacher has two windows.
  expect([mesh.start(1, 'of 1'), mesh.start(1, 'of 1')]).toEqual([null, null]);
  mesh.runFor(60 * ROUND_MS);
  expect(new Set(mesh.texts())).toEqual(new Set(['of 1']));
  expect(mesh.queue()).toEqual(['second thoughts', ...texts.slice(2)]);
  expect([0, 1].map((rank) => mesh.machine(rank).protocols.queuedText)).toEqual(['second thoughts', null]);
});
