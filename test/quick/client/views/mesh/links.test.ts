import { expect, test } from 'vitest';
import {
  positionOf,
  FALL_MS,
  VisibleFlights,
  MAX_FLIGHTS_DRAWN,
  MIN_FLIGHT_MS,
} from '#client/views/mesh/flights/flight-animation.ts';
import { addLink, type LinkPaths, type LinkShape, combinedLookOf } from '#client/views/mesh/link-paths.ts';
import { inLegendOrder, lookOfProtocol } from '#client/views/marks/protocol-looks.ts';
import type { Flight, SendEvent } from '#src/node/trace/messages.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder } from '../../../../support/traces/trace-builder.ts';

const shape = (change: Partial<LinkShape>): LinkShape => ({
  ends: { a: 'open', b: 'open' },
  aToB: {},
  bToA: {},
  isAcrossWall: false,
  ...change,
});

const SLOW = { latencyMs: 50 };

/** A link between two discs of 17 pixels that are 200 pixels apart. */
function drawn(change: Partial<LinkShape>): LinkPaths {
  const paths: LinkPaths = {};
  addLink(paths, shape(change), { x: 0, y: 0, radius: 17 }, { x: 200, y: 0, radius: 17 });
  return paths;
}

test.each<[string, Partial<LinkShape>]>([
  ['clear', {}],
  ['relayed', { ends: { a: 'open', b: 'open', path: 'relay' } }],
  ['slow', { ends: { a: 'open', b: 'open', path: 'relay' }, aToB: SLOW, bToA: SLOW }],
  ['slow', { aToB: { latencyMs: 50 }, bToA: { bytesPerSecond: 9_000 } }],
  ['lossy', { aToB: { loss: 0.1 }, bToA: { loss: 0.1, latencyMs: 5 } }],
  ['garbled', { aToB: { corrupt: 0.1 }, bToA: { reorder: 0.1 } }],
  ['blackhole', { aToB: { blackhole: true }, bToA: { cut: true } }],
  ['one-way', { aToB: { blackhole: true } }],
  ['one-way', { ends: { a: 'open', b: 'cut' }, bToA: { cut: true } }],
  ['uneven', { aToB: { latencyMs: 50 } }],
  ['cut', { aToB: { cut: true }, bToA: { cut: true } }],
  ['connecting', { ends: { a: 'connecting', b: 'closed' } }],
  ['split', { ends: { a: 'open', b: 'closed' } }],
])('a link is drawn as what befalls both of its ways, or by itself where they differ: %s', (look, change) => {
  expect(combinedLookOf(shape(change))).toBe(look);
});

test('it keeps clear of both discs; one way has its arrowhead at the end that is still reached', () => {
  expect(drawn({}).open).toBe('M20.0 0.0L180.0 0.0');
  const tipOf = ({ arrow }: LinkPaths) => parseFloat(arrow!.slice(1));
  expect(tipOf(drawn({ bToA: { blackhole: true } }))).toBe(179);
  expect(tipOf(drawn({ aToB: { blackhole: true } }))).toBe(21);
  expect(Object.keys(drawn({ isAcrossWall: true, aToB: { cut: true } }))).toEqual(['stub']);
});

function flight(change: Partial<Flight> = {}): Flight {
  const [from, to] = [testNodeId(0), testNodeId(1)];
  const sent = { to, protocol: 'ping', kind: 'ping', message: 1, bytes: 40 };
  const send = new TraceBuilder().did(from, 10_000, { type: 'send', ...sent }).events[0] as SendEvent;
  return {
    key: 'one',
    send,
    receipts: [],
    from,
    ...sent,
    sentAt: send.at,
    arrivesAt: 11_000,
    givenUpAt: 20_000,
    ...change,
  };
}

test('a message travels for as long as it took, or the shortest time that an eye follows', () => {
  expect(positionOf(flight(), 10_400)).toEqual({ along: 0.4, fallenPx: 0, isLost: false, isOver: false });
  expect(positionOf(flight(), 11_000).isOver).toBe(true);
  const quick = flight({ arrivesAt: 10_004 });
  expect(positionOf(quick, 10_000 + MIN_FLIGHT_MS / 2).along).toBe(0.5);
});

test('a lost one waits at the middle until it is given up, then falls off', () => {
  const lost = flight({ arrivesAt: null });
  expect(positionOf(lost, 15_000)).toEqual({ along: 0.5, fallenPx: 0, isLost: false, isOver: false });
  expect(positionOf(lost, 20_300)).toMatchObject({ isLost: true, isOver: false });
  expect(positionOf(lost, 20_300).fallenPx).toBeGreaterThan(0);
  expect(positionOf(lost, 20_000 + FALL_MS).isOver).toBe(true);
});

test('marks stay until they come to their end, and of many the newest are drawn', () => {
  const sight = new VisibleFlights();
  sight.add([flight({ arrivesAt: 10_004 })], 10_004);
  const seen = [10_200, 10_000 + MIN_FLIGHT_MS].map((now) => {
    sight.add([], now);
    return sight.count;
  });
  expect(seen).toEqual([1, 0]);
  for (let i = 0; i < MAX_FLIGHTS_DRAWN + 40; i++) sight.add([flight({ key: `${i}` })], 10_100);
  expect([sight.count, sight.flightsToDraw().length]).toEqual([MAX_FLIGHTS_DRAWN + 40, MAX_FLIGHTS_DRAWN]);
  expect(sight.flightsToDraw()[0]!.key).toBe('40');
  // A replay that jumps back.
  sight.expire(9_000);
  expect(sight.count).toBe(0);
});

test('each protocol of a lesson has a colour of its own, and strangers share one', () => {
  const ours = ['gossip', 'membership', 'overlay', 'timesync'];
  const colors = [...ours, 'some-lab', 'other-lab'].map((name) => lookOfProtocol(name).color);
  expect(new Set(colors).size).toBe(ours.length + 1);
});

test('HIDE-9 made-up protocols share one entry of the legend, which doesn’t quote them', () => {
  const names = inLegendOrder(['stinks', 'gossip', 'smells']).map((protocol) => lookOfProtocol(protocol).name);
  expect(names).toEqual(['broadcasts', 'messages']);
});
