import * as fc from 'fast-check';
import { expect } from 'vitest';
import type { BoardValue, MergeEngine, EngineOperation } from '#src/protocols/merge/engine.ts';
import {
  fieldIdOf,
  editIdOf,
  fieldKindOf,
  MAX_INCREMENT,
  MAX_POSITION,
  type BoardAction,
  type Edit,
} from '#src/protocols/merge/edit.ts';
import { effectOf } from '#src/protocols/merge/comparison/ledger.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { anyWords, KNOWN_WORDS, writingOf } from '../support/merge/any-text.ts';
import { erase, seen, type } from '../support/merge/actions.ts';
import { MergeClass, newcomer, type AppliedEdit, type MakeEngine, type Member } from '../support/merge/merge-class.ts';
import {
  anyAction,
  anySession,
  anyWriting,
  play,
  REPLICAS,
  shown,
  type Session,
} from '../support/merge/merge-session.ts';
import { tries } from '../support/tries.ts';

/** What every merge engine must pass. `src/protocols/merge/README.md` has the numbered rules. */
interface MergeEngineCase {
  readonly title: string;
  run(make: MakeEngine): void | Promise<void>;
}

const RUNS = { numRuns: tries(4, 25) };

/** Checks random sessions of up to 80 steps. `picks` are random numbers for the check itself. */
async function always(check: (session: Session, picks: Iterator<number>) => void): Promise<void> {
  await fc.assert(fc.property(anySession, fc.iterator(fc.nat(), { minLength: Infinity }), check), RUNS);
}

/** Sends the edits to a new member in random order, but each after those that it depends on. */
function heardInAnyOrder(make: MakeEngine, edits: readonly AppliedEdit[], picks: Iterator<number>): Member {
  const late = newcomer(make);
  const left = [...edits];
  while (left.length > 0) {
    const ready = left.filter((edit) => late.isReadyFor(edit));
    const next = ready[picks.next().value! % ready.length]!;
    late.take(next);
    left.splice(left.indexOf(next), 1);
  }
  return late;
}

/**
 * Leaves out empty fields: engines may differ on whether a field exists if things were only removed from it.
 */
function filled({ set, text, list, ...board }: BoardValue): BoardValue {
  const some = <Value extends { readonly length: number }>(fields: ReadonlyMap<string, Value>) =>
    new Map([...fields].filter(([, { length }]) => length > 0));
  return { ...board, set: some(set), text: some(text), list: some(list) };
}

/** The content of this atom, as far as the edit alone tells. Undefined if it has no such atom. */
function contentOf({ action }: Edit, index: number): unknown {
  if (action.do === 'type') return action.text[index];
  if (index > 0) return undefined;
  if (action.do === 'set') return action.value;
  if (action.do === 'increment') return action.by;
  if (action.do === 'add' || action.do === 'insert') return action.item;
  return action.do === 'move' ? 'whatever it moved' : undefined;
}

/** Everything on the board comes from an edit, and the provenance says which. */
function checkProvenance({ engine, known }: Member): void {
  const edits = new Map(known.map(({ edit }) => [editIdOf(edit), edit]));
  const board = engine.value();
  const sorted = (contents: Iterable<unknown>) => Array.from(contents, (content) => JSON.stringify(content)).sort();
  const fields = engine.fields();
  for (const { kind, key, atoms } of fields) {
    const contents = atoms.map(({ edit: id, index }) => {
      const edit = edits.get(id)!;
      expect([fieldKindOf(edit.action), edit.action.key]).toEqual([kind, key]);
      return contentOf(edit, index);
    });
    expect(contents).not.toContain(undefined);
    const sum = (contents as number[]).reduce((a, b) => a + b, 0);
    if (kind === 'value')
      expect(sorted(contents)).toEqual(sorted(board.value.has(key) ? [board.value.get(key)].flat() : []));
    if (kind === 'counter') expect(sum).toBe(board.counter.get(key) ?? 0);
    if (kind === 'set') expect([...new Set(contents)].sort()).toEqual(board.set.get(key) ?? []);
    if (kind === 'text') expect(sorted(contents)).toEqual(sorted(board.text.get(key) ?? ''));
    // If an item was moved twice at the same time, both moves may be named.
    if (kind === 'list') expect(contents.length).toBeGreaterThanOrEqual(board.list.get(key)?.length ?? 0);
  }
  const listed = fields.map(({ kind, key }) => `${kind} ${key}`);
  for (const [kind, ofKind] of Object.entries(board) as [string, ReadonlyMap<string, unknown>][])
    for (const key of ofKind.keys()) expect(listed).toContain(`${kind} ${key}`);
}

function applyAndCompare(engine: MergeEngine, edit: Edit): EngineOperation | null {
  const [field, kind] = [fieldIdOf(edit.action), fieldKindOf(edit.action)];
  const before = [...engine.read(field, kind).atoms];
  const { operation, removed, added } = engine.applyWithDifference(edit);
  const { atoms, contents } = engine.read(field, kind);
  expect(effectOf(edit, operation, removed, added)).toEqual(effectOf(edit, operation, before, atoms));
  if (kind === 'text') expect(engine.textLength(field)).toBe(contents.join('').length);
  const bytes = engine.contentBytes;
  expect([engine.showsMoreThan(bytes - 1), engine.showsMoreThan(bytes)]).toEqual([true, false]);
  return operation;
}

export const mergeEngineCompliance: readonly MergeEngineCase[] = [
  {
    title: 'MERGE-1 in any causal order, the same edits give the same board',
    async run(make) {
      await always((session, picks) => {
        const mesh = play(make, session);
        mesh.meet();
        const expected = shown(mesh.at(0).engine);
        for (const { engine } of mesh.members) expect(shown(engine)).toEqual(expected);
        const { engine } = heardInAnyOrder(make, mesh.at(0).known, picks);
        expect(shown(engine)).toEqual(expected);
      });
    },
  },
  {
    title: 'as long as each knows all before it edits, all show what any engine shows',
    async run(make) {
      const turns = fc.array(fc.tuple(fc.nat(REPLICAS - 1), anyAction()), {
        maxLength: 40,
        size: 'max',
      });
      await fc.assert(
        fc.property(turns, (turns) => {
          const mesh = new MergeClass({ make, replicas: REPLICAS });
          const another = new MergeClass({
            make: (world) => new YjsEngine(world),
            replicas: REPLICAS,
          });
          for (const [who, action] of turns) {
            for (const each of [mesh, another]) each.editAndSync(who, action);
            const expected = filled(another.at(0).engine.value());
            for (const { engine } of mesh.members) {
              expect(filled(engine.value())).toEqual(expected);
              expect(engine.conflicts()).toEqual([]);
            }
          }
        }),
        RUNS,
      );
    },
  },
  {
    title: 'MERGE-3 what is no operation, or a damaged one, is refused or another, and never throws',
    async run(make) {
      await always((session, picks) => {
        const pick = () => picks.next().value!;
        const mesh = play(make, session);
        mesh.meet();
        const late = newcomer(make);
        for (const applied of mesh.at(0).known) {
          const { edit, operation } = applied;
          if (operation !== null) {
            const before = shown(late.engine);
            // A few random bytes can be a valid operation, but not so many.
            const noise = Uint8Array.from({ length: 10 + (pick() % 40) }, pick);
            for (const damaged of [noise, operation.slice(0, pick() % operation.length)]) {
              expect(late.engine.receive(edit, damaged)).toBe(false);
              expect(shown(late.engine)).toEqual(before);
            }
          }
          late.take(applied);
        }
        const { edit, operation } = mesh.at(1).edit({ do: 'type', key: 'a', position: 3, text: 'x' });
        const before = shown(late.engine);
        const changed = operation!.with(pick() % operation!.length, pick());
        if (!late.engine.receive(edit, changed)) expect(shown(late.engine)).toEqual(before);
      });
    },
  },
  {
    title: 'MERGE-3 bytes that decode to no change at all are refused, and the real operation still applies',
    run(make) {
      const author = new MergeClass({ make, replicas: 1 }).at(0);
      const applied = author.edit(type(0, 'x'));
      const late = newcomer(make);
      for (const bytes of EMPTY_UPDATES) expect(late.engine.receive(applied.edit, Uint8Array.from(bytes))).toBe(false);
      expect(late.engine.fields()).toEqual([]);
      late.take(applied);
      expect(shown(late.engine)).toEqual(shown(author.engine));
    },
  },
  {
    title: 'the same edits and clocks give the same bytes',
    async run(make) {
      await always((session) => {
        const [once, again] = [play(make, session), play(make, session)];
        for (const [i, { known }] of once.members.entries()) expect(again.at(i).known).toEqual(known);
      });
    },
  },
  {
    title: 'nothing that people can ask for throws, and all see the same of it',
    async run(make) {
      const named = anyAction(['__proto__', 'toString']).map((action) => [action]);
      const strange = fc.oneof(fc.constantFrom<readonly BoardAction[]>(...STRANGE), named);
      const steps = fc.array(fc.tuple(fc.nat(1), strange, fc.boolean()), { maxLength: 20 });
      await fc.assert(
        fc.property(steps, (steps) => {
          const mesh = new MergeClass({ make, replicas: 2 });
          for (const [who, actions, isTold] of steps) {
            for (const action of actions) mesh.at(who).edit(action);
            if (isTold) mesh.meet();
          }
          mesh.meet();
          expect(shown(mesh.at(1).engine)).toEqual(shown(mesh.at(0).engine));
        }),
        RUNS,
      );
    },
  },
  {
    title: 'each atom is of an edit that has come, and together they are the board',
    async run(make) {
      await always((session) => {
        const mesh = play(make, session);
        for (const member of mesh.members) checkProvenance(member);
        mesh.meet();
        checkProvenance(mesh.at(0));
      });
    },
  },
  {
    title: 'one that is made anew and gets all is equal, and goes on in its next incarnation',
    async run(make) {
      await always((session) => {
        const mesh = play(make, session);
        const [first, second] = [mesh.at(0), mesh.at(1)];
        mesh.meet();
        const anew = first.nextIncarnation();
        anew.syncFrom(second);
        expect(shown(anew.engine)).toEqual(shown(first.engine));
        mesh.pass(100_000);
        const edit = anew.edit({ do: 'increment', key: 'a', by: 1 });
        expect(edit.operation).not.toBeNull();
        second.syncFrom(anew);
        expect(shown(anew.engine)).toEqual(shown(second.engine));
        checkProvenance(anew);
      });
    },
  },
  {
    title: 'it says what an edit added and removed, and how long a text is, as reading the whole field does',
    async run(make) {
      play(make, ERASING_ACROSS_EDITS, applyAndCompare);
      for (const sessions of [anySession, anyWriting])
        await fc.assert(
          fc.property(sessions, (session) => void play(make, session, applyAndCompare)),
          RUNS,
        );
    },
  },
  {
    title: 'MERGE-9 any string comes out as it went in, as a name and as content, at every replica',
    async run(make) {
      await fc.assert(
        fc.property(anyWords, (words) => {
          const { actions, board } = writingOf(words);
          const mesh = new MergeClass({ make, replicas: 2 });
          for (const [nth, action] of actions.entries()) mesh.editAndSync(nth % 2, action);
          const late = newcomer(make);
          late.syncFrom(mesh.at(0));
          for (const { engine } of [...mesh.members, late]) expect(engine.value()).toEqual(board);
          expect(late.engine.fields().flatMap(({ atoms }) => atoms.filter(({ edit }) => !edit))).toEqual([]);
        }),
        { numRuns: KNOWN_WORDS.length + tries(10, 500), examples: KNOWN_WORDS.map((words) => [words]) },
      );
    },
  },
  {
    title: 'a text is cut and joined like a string, also in the middle of a character',
    async run(make) {
      const text = fc.string({ unit: fc.constantFrom(...'a😀🦜\u0301\ufffd', '\ud83d', '\ude00'), minLength: 1 });
      const splice = fc.record({ position: fc.nat(8), count: fc.integer({ min: 1, max: 3 }), text });
      await fc.assert(
        fc.property(fc.array(splice, { minLength: 1 }), (splices) => {
          const mesh = new MergeClass({ make, replicas: 2 });
          let expected = '😀😁😂';
          mesh.editAndSync(0, type(0, expected));
          for (const { position, count, text } of splices) {
            mesh.editAndSync(0, erase(position, count));
            mesh.editAndSync(1, type(position, text));
            expected = expected.slice(0, position) + text + expected.slice(position + count);
            expect(seen(mesh, 'text')).toEqual([expected, expected]);
          }
        }),
        { numRuns: tries(5, 200), examples: [[[{ position: 1, count: 2, text: 'x' }]]] },
      );
    },
  },
];

/** Yjs reads each of these as an update without insertions or deletions, and ignores the bytes after it. */
const EMPTY_UPDATES = [
  // Random noise, from the seed -2031565023.
  [0, 0, 5, 228, 252, 29, 109, 5, 189, 232, 37, 18, 10],
  [0, 0],
  // These name client 7, with no insertions and with no deletions.
  [1, 0, 7, 0, 0],
  [0, 1, 7, 0],
];

/** Two people type backwards into one text. One erases a letter that siblings show twice, and then all the rest. */
const ERASING_ACROSS_EDITS: Session = {
  skewMs: [],
  steps: (
    [
      { who: 0, action: { do: 'type', key: 'a', position: 0, text: 'ef' } },
      { who: 1, hears: 0 },
      { who: 1, action: { do: 'type', key: 'a', position: 0, text: 'cd' } },
      { who: 0, action: { do: 'type', key: 'a', position: 0, text: 'b' } },
      { who: 0, hears: 1 },
      { who: 0, action: { do: 'type', key: 'a', position: 0, text: 'a' } },
      { who: 0, action: { do: 'erase', key: 'a', position: 2, count: 1 } },
      { who: 0, action: { do: 'erase', key: 'a', position: 0, count: 99 } },
    ] as const
  ).map((step) => ({ ...step, passMs: 1 })),
};

const far = MAX_POSITION;

/** Edits that an engine may not expect. */
const STRANGE: readonly (readonly BoardAction[])[] = [
  [{ do: 'erase', key: 'a', position: far, count: far }],
  [{ do: 'drop', key: 'a', position: far }],
  [{ do: 'move', key: 'a', from: far, to: 0 }],
  [{ do: 'remove', key: 'a', item: 'never there' }],
  [{ do: 'increment', key: 'a', by: MAX_INCREMENT }],
  [{ do: 'set', key: 'a', value: -0 }],
  [{ do: 'set', key: 'a', value: 1e308 }],
  // Each emoji has two code units. This erases the second unit of the first one.
  [
    { do: 'type', key: 'a', position: 0, text: '😀😀' },
    { do: 'erase', key: 'a', position: 1, count: 1 },
  ],
  [{ do: 'type', key: 'a', position: 1, text: '\ud83d' }],
  [{ do: 'type', key: 'a', position: 0, text: `${'x'.repeat(999)}\ude00` }],
  // A set, a text and a list with the same name.
  [
    { do: 'add', key: 'constructor', item: '__proto__' },
    { do: 'type', key: 'constructor', position: 3, text: 'x' },
    { do: 'insert', key: 'constructor', position: 3, item: 'x' },
  ],
];
