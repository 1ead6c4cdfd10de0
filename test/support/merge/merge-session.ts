import * as fc from 'fast-check';
import type { MergeEngine } from '#src/protocols/merge/engine.ts';
import { MAX_POSITION, type BoardAction } from '#src/protocols/merge/edit.ts';
import { MergeClass, type Apply, type MakeEngine } from './merge-class.ts';

export const REPLICAS = 3;

/**
 * Mostly edits of one field of each kind, so that they conflict. More of them add something than remove it.
 * Positions are near the beginning, and sometimes far beyond the end.
 */
export function anyAction(keys: readonly string[] = ['a', 'a', 'a', 'b']): fc.Arbitrary<BoardAction> {
  const key = fc.constantFrom(...keys);
  const position = fc.oneof({ weight: 9, arbitrary: fc.nat(7) }, fc.constant(MAX_POSITION));
  const item = fc.constantFrom('milk', 'eggs');
  const text = fc.string({ unit: fc.constantFrom(...'abcé '), minLength: 1, maxLength: 6 });
  const value = fc.oneof(fc.nat(9), text, fc.constantFrom(null, true, false, ''));
  const one = <Do extends string>(what: Do) => fc.constant(what);
  const puts = [
    fc.record({ do: one('set'), key, value }),
    fc.record({ do: one('increment'), key, by: fc.integer({ min: -3, max: 9 }) }),
    fc.record({ do: one('add'), key, item }),
    fc.record({ do: one('type'), key, position, text }),
    fc.record({ do: one('insert'), key, position, item }),
  ];
  return fc.oneof(
    ...[...puts, ...puts],
    fc.record({ do: one('remove'), key, item }),
    fc.record({ do: one('erase'), key, position, count: fc.integer({ min: 1, max: 5 }) }),
    fc.record({ do: one('drop'), key, position: fc.nat(2) }),
    fc.record({ do: one('move'), key, from: fc.nat(2), to: position }),
  );
}

/** A replica edits, or syncs with another. Then time passes. */
type SessionStep = { readonly who: number; readonly passMs: number } & (
  { readonly action: BoardAction } | { readonly hears: number }
);

const who = fc.nat(REPLICAS - 1);
const passMs = fc.constantFrom(0, 0, 0, 1, 300);

export interface Session {
  readonly steps: readonly SessionStep[];
  readonly skewMs: readonly number[];
}

function sessionsOf(action: fc.Arbitrary<BoardAction>): fc.Arbitrary<Session> {
  return fc.record({
    steps: fc.array(
      fc.oneof(
        { weight: 5, arbitrary: fc.record({ who, passMs, action }) },
        { weight: 2, arbitrary: fc.record({ who, passMs, hears: who }) },
      ),
      { minLength: 10, maxLength: 80, size: 'max' },
    ),
    /** Some clocks are right, some a little off, and some too far off for a hybrid clock to follow. */
    skewMs: fc.array(fc.constantFrom(0, -300, 200, 90_000), {
      minLength: REPLICAS,
      maxLength: REPLICAS,
    }),
  });
}

export const anySession = sessionsOf(anyAction());

const caret = fc.noBias(fc.nat(900));
const key = fc.constant('a');

/** Edits of one text, which grows to many chunks of a rope and blocks of a sequence. */
export const anyWriting = sessionsOf(
  fc.oneof(
    fc.record({
      do: fc.constant('type'),
      key,
      position: caret,
      text: fc.constantFrom('€', 'two words', '0123456789'.repeat(13), 'a whole line\n'.repeat(30)),
    }),
    fc.record({ do: fc.constant('erase'), key, position: caret, count: fc.constantFrom(1, 20, 300) }),
  ),
);

export function play(make: MakeEngine, { steps, skewMs }: Session, apply?: Apply): MergeClass {
  const mesh = new MergeClass({ make, replicas: REPLICAS, skewMs });
  for (const step of steps) {
    const member = mesh.at(step.who);
    if ('action' in step) member.edit(step.action, apply);
    else member.syncFrom(mesh.at(step.hears));
    mesh.pass(step.passMs);
  }
  return mesh;
}

/** Everything that an engine shows, sorted so that two engines can be compared. */
export function shown(engine: MergeEngine) {
  const sorted = <Field extends { readonly kind: string; readonly key: string }>(
    fields: readonly Field[],
    named: (field: Field) => readonly string[],
  ) => fields.map((field) => `${field.kind} ${field.key}: ${[...named(field)].sort().join()}`).sort();
  return {
    value: engine.value(),
    conflicts: sorted(engine.conflicts(), ({ between }) => between),
    provenance: sorted(engine.fields(), ({ atoms }) => atoms.map(({ edit, index }) => `${edit} ${index}`)),
  };
}
