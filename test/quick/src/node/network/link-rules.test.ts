import * as fc from 'fast-check';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import {
  canonicalRules,
  compose,
  type LinkRule,
  LinkRules,
  MAX_LATENCY_MS,
  MAX_LOSS_BURST,
  MAX_RULES,
  MIN_BYTES_PER_SECOND,
  partition,
  type LinkFaults,
} from '#src/node/network/link-rule.ts';
import { linkRuleSchema, versionedRulesSchema } from '#src/node/network/link-rule-schema.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { rule } from '../../../../support/relative-error.ts';

const [a, b, c, d] = [1, 2, 3, 4].map(testNodeId) as [NodeId, NodeId, NodeId, NodeId];

describe('a rule', () => {
  test.each<[string, object]>([
    ['latencyMs', { latencyMs: MAX_LATENCY_MS + 1 }],
    ['latencyMs', { latencyMs: '10' }],
    ['jitterMs', { latencyMs: 10, jitterMs: 11 }],
    ['jitterMs', { latencyMs: 30, jitterMs: 11, latencyShape: 'normal' }],
    ['jitterMs', { latencyMs: 30, jitterMs: 91, latencyShape: 'long-tailed' }],
    ['loss', { loss: 20 }],
    ['lossBurst', { loss: 0.2, lossBurst: MAX_LOSS_BURST + 1 }],
    ['lossBurst', { loss: 0.9, lossBurst: 8 }],
    ['lossBurst', { loss: 1, lossBurst: 8 }],
    ['bytesPerSecond', { bytesPerSecond: MIN_BYTES_PER_SECOND - 1 }],
    ['queueBytes', { queueBytes: 1_000 }],
    ['queueBytes', { bytesPerSecond: MIN_BYTES_PER_SECOND, queueBytes: 6_001 }],
    ['burstBytes', { bytesPerSecond: MIN_BYTES_PER_SECOND, burstBytes: 6_001 }],
    ['a link', { to: a }],
  ])('%s is named where it does not fit: %j', (field, faults) => {
    const { issues = [] } = v.safeParse(linkRuleSchema, { ...rule({}), ...faults });
    expect(issues.map(({ message }) => message).join('; ')).toContain(field);
  });
});

describe('rules for one direction', () => {
  const slow: LinkFaults = {
    cut: true,
    latencyMs: 10,
    loss: 0.1,
    duplicate: 0.5,
    reorder: 0.5,
    reorderMs: 30,
    bytesPerSecond: 9_000,
    queueBytes: 10,
  };
  const slower: LinkFaults = {
    latencyMs: 20,
    loss: 0.2,
    duplicate: 0.5,
    reorder: 0.5,
    reorderMs: 20,
    corrupt: 0.25,
    bytesPerSecond: 4_000,
    queueBytes: 20,
  };

  test('compose in any order: closed by either, times and losses of both, the slower line', () => {
    const felt = {
      cut: true,
      latencyMs: 30,
      duplicate: 0.75,
      reorder: 0.75,
      reorderMs: 30,
      corrupt: 0.25,
      loss: expect.closeTo(0.28) as number,
      bytesPerSecond: 4_000,
      queueBytes: 20,
    };
    expect(compose(slow, slower)).toEqual(felt);
    expect(compose(slower, slow)).toEqual(felt);
    const rules = new LinkRules({ version: 1, rules: [rule(slow), rule({}, 2, 1), rule(slower)] });
    expect([rules.rule(a, b), rules.rule(b, a)]).toEqual([felt, undefined]);
  });

  const some = fc.record(
    {
      latencyMs: fc.nat(100),
      jitterMs: fc.nat(300),
      latencyShape: fc.constantFrom('uniform' as const, 'normal' as const, 'long-tailed' as const),
      loss: fc.constantFrom(0.1, 0.5, 0.9, 1),
      lossBurst: fc.constantFrom(1, 9),
    },
    { requiredKeys: [] },
  );
  test('what two rules make is a rule again', async () => {
    const isRule = (faults: LinkFaults) => v.is(linkRuleSchema, rule(faults));
    await fc.assert(
      fc.property(some.filter(isRule), some.filter(isRule), (one, other) => {
        expect(v.safeParse(linkRuleSchema, rule(compose(one, other))).issues).toBeUndefined();
      }),
    );
  });
});

describe('all rules of a room', () => {
  test('a connection has two directions: it is cut when both are', () => {
    const one = new LinkRules({ version: 1, rules: [rule({ cut: true })] });
    expect([one.cutsDirection(a, b), one.cutsDirection(b, a), one.isCut(a, b)]).toEqual([true, false, false]);
    const cuts = [rule({ cut: true }), rule({ cut: true }, 2, 1)];
    const both = new LinkRules({ version: 2, rules: cuts });
    expect([both.isCut(a, b), both.isCut(b, a), both.isCut(a, c)]).toEqual([true, true, false]);
  });

  test('a partition parts two nodes that share no group; one in two groups is a bridge', () => {
    const pairs = (...groups: NodeId[][]) =>
      partition(groups, 'cut').map(({ from, to }) => `${from.at(-1)}${to.at(-1)}`);
    expect(pairs([a, b], [c]).sort()).toEqual(['13', '23', '31', '32']);
    expect(pairs([a, b], [b, c]).sort()).toEqual(['13', '31']);
    expect(pairs([a, a], [], [d]).sort()).toEqual(['14', '41']);
    expect(partition([[a], [b]], 'blackhole')[0]).toEqual({ from: a, to: b, blackhole: true });
  });

  test('have one writing, whatever the order they were written in, without what changes nothing', async () => {
    const rules = [
      rule({ loss: 0.5 }, 2, 1),
      rule({ loss: 0.5, latencyMs: 3, duplicate: 0, cut: false }),
      rule({ cut: true }),
      rule({ latencyShape: 'normal', lossBurst: 3, reorderMs: 7 }, 3, 1),
      rule({ bytesPerSecond: 500, queueBytes: 0 }, 1, 3),
    ];
    const written = JSON.stringify([
      { cut: true, from: a, to: b },
      { from: a, latencyMs: 3, loss: 0.5, to: b },
      { bytesPerSecond: 500, from: a, queueBytes: 0, to: c },
      { from: b, loss: 0.5, to: a },
    ]);
    await fc.assert(
      fc.property(fc.shuffledSubarray(rules, { minLength: rules.length }), (shuffled) => {
        const turned = shuffled.map((one) => Object.fromEntries(Object.entries(one).reverse()));
        expect(JSON.stringify(canonicalRules(turned as LinkRule[]))).toBe(written);
      }),
    );
  });

  test('are as many as a full room needs, with a version', () => {
    const rules = Array.from({ length: MAX_RULES }, () => rule({ loss: 0.1 }));
    const fits = (roomState: object) => v.is(versionedRulesSchema, roomState);
    expect(fits({ version: 1, rules })).toBe(true);
    expect(fits({ version: 1, rules: [...rules, rules[0]] })).toBe(false);
    expect(fits({ rules: [] })).toBe(false);
    expect(fits({ version: -1, rules: [] })).toBe(false);
  });
});
