import { describe, expect, test } from 'vitest';
import { type ReplayReport, replayReportSchema } from '#client/sandbox/crdt-requests.ts';
import { replayCrdt } from '#client/sandbox/guest/sandboxed-crdt.ts';
import { CrdtEngine } from '#src/protocols/merge/crdt/crdt-engine.ts';
import { type BoardAction, type Edit, fieldKindOf } from '#src/protocols/merge/edit.ts';
import { replicaKeyOf, type ReplicaKey } from '#src/node/replica.ts';
import { replay } from '#src/protocols/merge/comparison/replay.ts';
import { editsOfCase, writerId } from '#src/protocols/merge/comparison/merge-case.ts';
import type { CrdtType, CrdtValue } from '#src/workshop/student-code/crdt/contract.ts';
import { FIELD_KIND_BY_TYPE, crdtResultOf } from '#src/workshop/projects/build-crdt/result.ts';
import { Random } from '#src/node/runtime/random.ts';
import * as v from 'valibot';
import { ALL_FIVE_STEPS, FOUR_STEPS, WRONG } from '../../../../support/student-code/crdts.ts';
import { erase, type } from '../../../../support/merge/actions.ts';

const editsOfType = (type: CrdtType, all: readonly Edit[]) =>
  all.filter(({ action }) => fieldKindOf(action) === FIELD_KIND_BY_TYPE[type]);

function replayed(code: string, all: readonly Edit[]) {
  const edits = editsOfType('text', all);
  const reports: ReplayReport[] = [];
  replayCrdt({ kind: 'replay crdt', code, edits }, (report) => reports.push(report));
  const report = reports.at(-1);
  if (!v.is(replayReportSchema, report) || !('outcome' in report) || !report.outcome)
    throw new Error(JSON.stringify(report));
  return { ...report.outcome, ...crdtResultOf('text', edits, report.outcome) };
}

/** Five nodes edit all four fields, and now and then one gets all that another has. */
function randomClass(seed: number, hasNoDelay = false): Edit[] {
  const random = new Random(seed);
  const seen = Array.from({ length: 5 }, () => new Map<ReplicaKey, number>());
  const key = 'field';
  return Array.from({ length: 120 }, (_, nth) => {
    const node = random.below(seen.length);
    const own = seen[node]!;
    const senders = hasNoDelay ? seen : seen.filter(() => random.next() < 0.1);
    for (const other of senders) for (const [id, count] of other) own.set(id, Math.max(count, own.get(id) ?? 0));
    const author = { node: writerId(node), incarnation: 1 };
    const number = (own.get(replicaKeyOf(author)) ?? 0) + 1;
    const item = ['milk', 'brown eggs'][random.below(2)]!;
    const actions: BoardAction[] = [
      { do: 'increment', key, by: random.below(9) - 3 },
      { do: 'add', key, item },
      { do: 'remove', key, item },
      { do: 'set', key, value: `captain ${nth}` },
      { do: 'type', key, position: random.below(30), text: 'hello' },
      { do: 'erase', key, position: random.below(30), count: 3 },
    ];
    return {
      author,
      number,
      seen: new Map(own.set(replicaKeyOf(author), number)),
      wallClockMs: 0,
      action: actions[random.below(actions.length)]!,
    };
  });
}

test.each([1, 2])(
  'what our own counter and set show counts as kept, and another total as wrong, with seed %i',
  (seed) => {
    const edits = randomClass(seed);
    const ours = replay(() => new CrdtEngine(), edits)
      .read()
      .engine.value();
    const verdictOn = (type: CrdtType, value: CrdtValue) =>
      crdtResultOf(type, editsOfType(type, edits), { value, letterIndexes: null }).verdict;
    const total = ours.counter.get('field')!;
    expect(verdictOn('counter', total)).toBe('kept');
    expect(verdictOn('counter', total + 1)).toBe('wrong');
    expect(verdictOn('set', ours.set.get('field')!)).toBe('kept');
  },
);

describe('a class’s edits, played through a student’s code', () => {
  test.each([1, 2])('right code converges and keeps every letter, with seed %i', (seed) => {
    const edits = randomClass(seed);
    for (const code of [ALL_FIVE_STEPS, FOUR_STEPS]) {
      // Concurrent words may stand in another order, and then later edits hit other letters.
      expect(replayed(code, edits)).toMatchObject({
        converges: true,
        verdict: expect.stringMatching(/kept|interleaved/),
      });
    }
  });

  test('if every edit arrives before the next, the text is exactly ours', () => {
    const edits = randomClass(3, true);
    const ours = replay(() => new CrdtEngine(), edits)
      .read()
      .engine.value();
    expect(replayed(FOUR_STEPS, edits)).toMatchObject({ value: ours.text.get('field'), verdict: 'kept' });
  });

  test('each letter has its author, even among equal letters', () => {
    const edits = editsOfCase({
      before: [type(0, 'Say Helo')],
      apart: { Dove: [type(7, 'l'), erase(0, 4)], Swift: [type(7, 'l')] },
    });
    const { value, parts } = replayed(ALL_FIVE_STEPS, edits);
    expect(value).toBe('Helllo');
    expect(parts).toMatchObject([
      { text: 'Hel' },
      { text: 'l', author: writerId(0) },
      { text: 'l', author: writerId(1) },
      { text: 'o' },
    ]);
  });

  test('RGA mixes words that are typed backwards, and Fugue doesn’t', () => {
    const backwards = (word: string) => [...word].toReversed().map((letter) => type(0, letter));
    const edits = editsOfCase({ before: [], apart: { Dove: backwards('cat'), Swift: backwards('dog') } });
    expect(replayed(FOUR_STEPS, edits)).toMatchObject({ value: 'dcoagt', verdict: 'interleaved' });
    expect(replayed(ALL_FIVE_STEPS, edits)).toMatchObject({ value: 'catdog', verdict: 'kept' });
  });

  test('wrong code shows what it lost, what it brought back, and that its nodes disagree', () => {
    const edits = editsOfCase({
      before: [type(0, 'The ')],
      apart: { Dove: [type(4, 'cat')], Swift: [erase(3, 1)] },
    });
    expect(replayed(WRONG['text: no tombstones']!.code, edits)).toMatchObject({
      verdict: 'lost',
      parts: [{ text: 'The' }, { text: 'cat', mark: 'lost' }],
      authors: [writerId(0)],
    });
    expect(replayed(WRONG['text: erasures aren’t merged']!.code, edits).verdict).toBe('resurrected');
    const tie = editsOfCase({ before: [], apart: { Dove: [type(0, 'a')], Swift: [type(0, 'b')] } });
    expect(replayed(WRONG['text: siblings in the order of arrival']!.code, tie).converges).toBe(false);
  });

  test('a forged trace can’t excuse letters that nobody has erased', () => {
    const edits = editsOfCase({ before: [type(0, 'ab')], apart: { Dove: [] } });
    expect(crdtResultOf('text', edits, { value: 'a', letterIndexes: { visible: [0], erased: [1] } }).verdict).toBe(
      'wrong',
    );
  });
});
