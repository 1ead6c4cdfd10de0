import { describe, expect, test } from 'vitest';
import { liveMoment, replayMoment } from '#src/lesson/observer/class-moment.ts';
import type { ObservedNode } from '#src/lesson/observer/observed.ts';
import { INITIAL_ROOM_STATE } from '#src/room/room-state.ts';
import type { AppliedFaults, EventBody } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { TraceBuilder } from '../../../../support/traces/trace-builder.ts';

const [A, B, C] = [testNodeId(0), testNodeId(1), testNodeId(2)];
const NAMES = new Map([A, B, C].map((id, i) => [id, ['Owl', 'Fox', 'Elk'][i]!]));

function order(title: string, version: number, to: NodeId, rule: AppliedFaults, node = {}): EventBody {
  return { type: 'order', title, version, under: { links: [{ to, rule }], node } };
}

const LESSON = new TraceBuilder()
  .did(A, 0, { type: 'start' })
  .did(B, 1, { type: 'start' }, 5_000)
  .did(A, 2, { type: 'up', peer: B })
  .did(B, 2, { type: 'up', peer: A }, 5_000)
  .did(A, 10, order(`slows @${A} → @${B}`, 1, B, { latencyMs: 50 }))
  .did(A, 20, { type: 'send', to: B, protocol: 'p', kind: 'k', message: 1, bytes: 9 })
  .did(B, 70, { type: 'receive', from: A, protocol: 'p', message: 1, bytes: 9 }, 5_000)
  .did(B, 80, order('cuts', 2, A, { cut: true }, { unplugged: true }), 5_000)
  .did(B, 81, { type: 'down', peer: A, reason: 'cut' }, 5_000)
  .did(A, 82, { type: 'down', peer: B, reason: 'cut' })
  .did(A, 90, { type: 'pause', lengthMs: null })
  .did(C, 95, { type: 'start' })
  .traceIndex();

describe('a moment of a recording', () => {
  const at = (time: number) => replayMoment(LESSON, NAMES, time);

  test('nodes are there by name, as they were', () => {
    const seen = (time: number) => at(time).nodes.map(({ name, state }) => `${name} ${state}`);
    expect(seen(1.5)).toEqual(['Elk null', 'Fox isolated', 'Owl isolated']);
    expect(seen(50)).toEqual(['Elk null', 'Fox joined', 'Owl joined']);
    expect(seen(99)).toEqual(['Elk isolated', 'Fox unplugged', 'Owl paused']);
  });

  test('a link is what each end knew of it, with what lay upon its ways', () => {
    const seen = (time: number) => {
      const { links, latestChange } = at(time);
      const { fromA, fromB, aToB, bToA } = links.find(({ a, b }) => a === A && b === B)!;
      return [fromA, fromB, aToB, bToA, latestChange];
    };
    expect(seen(1)).toEqual(['closed', 'closed', {}, {}, null]);
    expect(seen(69)).toEqual(['open', 'open', { latencyMs: 50 }, {}, 'slows Owl → Fox']);
    expect(seen(81)).toEqual(['open', 'cut', { latencyMs: 50 }, { cut: true }, 'cuts']);
  });
});

describe('this moment', () => {
  const node = (id: NodeId, change: Partial<ObservedNode> = {}): ObservedNode => {
    const there = { isSimulated: false, plugged: true, present: true, watched: true, state: 'joined' } as const;
    return { id, name: NAMES.get(id) ?? id, incarnation: 1, ...there, ...change };
  };

  test('it is what is observed, with what the state lays upon it', () => {
    const ends = { a: A, b: B, fromA: 'open', fromB: 'open', path: 'host', rttMs: 3 } as const;
    const late = { from: B, to: A, latencyMs: 5 };
    const roomState = {
      ...INITIAL_ROOM_STATE,
      version: 4,
      title: 'slows',
      rules: [late, late, { ...late, to: C }],
      wall: { groups: [[A], [B]], style: 'blackhole' as const },
      conditions: [{ id: B, slowMs: 9, driftPpm: 0 }],
    };
    const links = [ends];
    const classMoment = liveMoment({ nodes: [node(A), node(B)], links }, roomState, 60);
    expect(classMoment.nodes.map(({ condition }) => condition)).toEqual([{}, { slowMs: 9 }]);
    const ways = { aToB: { blackhole: true }, bToA: { blackhole: true, latencyMs: 10 } };
    expect(classMoment.links).toEqual([{ ...links[0], ...ways }]);
    expect(classMoment).toMatchObject({ walls: [roomState.wall], latestChange: 'slows' });
  });
});
