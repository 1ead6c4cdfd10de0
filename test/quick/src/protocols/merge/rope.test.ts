import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { atomKey, missingFrom, type Atom } from '#src/protocols/merge/engine.ts';
import type { EditId } from '#src/protocols/merge/edit.ts';
import { Rope } from '#src/protocols/merge/rope.ts';

const atomsOf = (name: string, length: number): Atom[] =>
  Array.from({ length }, (_, index) => ({ edit: name as EditId, index }));

const keysOf = (atoms: readonly Atom[]) => atoms.map(atomKey).join();

const size = fc.constantFrom(0, 1, 5, 128, 300);

/** Each step makes a new rope from earlier ones. */
const anyStep = fc.record({
  does: fc.constantFrom('splice', 'splice', 'splice', 'join', 'unite', 'copy'),
  sources: fc.array(fc.nat(), { minLength: 2, maxLength: 3 }),
  position: fc.noBias(fc.nat(700)),
  count: size,
  typed: size,
});

test('ropes give what arrays give, however they were made from each other', async () => {
  await fc.assert(
    fc.property(fc.array(anyStep, { maxLength: 12, size: 'max' }), (steps) => {
      const ropes = [Rope.of(atomsOf('first', 500))];
      for (const [nth, { does, sources, position, count, typed }] of steps.entries()) {
        const from = sources.map((source) => ropes[source % ropes.length]!);
        const [rope, before] = [from[0]!, from[0]!.toArray()];
        const all = from.flatMap((each) => each.toArray());
        const fresh = atomsOf(`edit ${nth}`, typed);
        const copy = structuredClone(before);
        const [made, expected] = (
          {
            splice: [rope.spliced(position, count, fresh), before.toSpliced(position, count, ...fresh)],
            join: [Rope.concat(from), all],
            unite: [Rope.union(from), [...new Map(all.map((atom) => [atomKey(atom), atom])).values()]],
            // A version that is rebuilt has equal atoms, but shares nothing.
            copy: [Rope.of(copy, new Set(copy.map(atomKey)).size < copy.length), before],
          } as const
        )[does];
        expect(keysOf(made.toArray())).toBe(keysOf(expected));
        expect([made.length, made.at(position)]).toEqual([expected.length, expected[position]]);
        const { removed, added } = rope.differenceTo(made);
        expect(keysOf(missingFrom(added, removed))).toBe(keysOf(missingFrom(expected, before)));
        ropes.push(made);
      }
    }),
  );
});

test('after a keystroke in a long text, the difference is only that letter', () => {
  const [text, typed] = [atomsOf('text', 20_000), atomsOf('typed', 1)];
  const rope = Rope.of(text);
  expect(rope.differenceTo(rope.spliced(9_000, 1, typed))).toEqual({ removed: [text[9_000]], added: typed });
});
