import fc from 'fast-check';
import { expect, test } from 'vitest';
import { causalRelation } from '#src/protocols/notes/history.ts';
import { MAX_CLOCK_COUNT } from '#src/protocols/notes/notes.ts';
import { MAX_ROOM_CAPACITY } from '#src/node/wire/signaling-limits.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { NotePassingClass } from '../../../../support/simulated/note-passing-class.ts';
import { tries } from '../../../../support/tries.ts';

test('NOTES-1 NOTES-3 writing adds 1, and only the addressee takes the larger numbers', () => {
  const mesh = new NotePassingClass(3);
  mesh.write(0, 'Lunch?', 1);
  mesh.runFor(5_000);
  mesh.write(1, 'Yes!', 0);
  mesh.write(2, 'Tea?', 1);
  mesh.runFor(5_000);
  expect(mesh.ranks.map((rank) => mesh.vectorOf(rank))).toEqual([
    [1, 1, 0],
    [1, 1, 1],
    [0, 0, 1],
  ]);
  expect(mesh.history().map(({ lamport }) => lamport)).toEqual([1, 2, 1]);
  expect(mesh.seen.filter(({ rank }) => rank === 2).map(({ note }) => note.payload)).toEqual(['Tea?']);
});

const anyStep = fc.oneof(
  { weight: 6, arbitrary: fc.record({ do: fc.constant('write'), who: fc.nat(), to: fc.option(fc.nat()) }) },
  { weight: 3, arbitrary: fc.record({ do: fc.constant('wait'), ms: fc.constantFrom(1, 15, 300, 3_000) }) },
  { weight: 2, arbitrary: fc.record({ do: fc.constant('reload'), who: fc.nat(), keepsDisk: fc.boolean() }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('split'), who: fc.nat() }) },
  { weight: 1, arbitrary: fc.record({ do: fc.constant('heal') }) },
);

test.each([
  [3, tries(30, 300)],
  [8, tries(10, 100)],
  [24, tries(1, 10)],
])('NOTES-2 NOTES-4 among %i nodes with reloads and splits, vectors are those of pencil and paper', (size, numRuns) => {
  const steps = fc.array(anyStep, { minLength: 20, maxLength: 40 });
  const check = fc.property(steps, fc.nat(), (steps, seed) => {
    const mesh = new NotePassingClass(size, seed);
    for (const [nth, step] of steps.entries()) {
      if (step.do === 'write') mesh.write(step.who % size, `note ${nth}`, step.to === null ? null : step.to % size);
      if (step.do === 'wait') mesh.runFor(step.ms);
      if (step.do === 'split') mesh.split(mesh.ranks.slice(0, 1 + (step.who % (size - 1))), { cut: true });
      if (step.do === 'heal') mesh.heal();
      if (step.do !== 'reload') continue;
      mesh.crash(step.who % size);
      mesh.restart(step.who % size, step.keepsDisk);
    }

    // Happened-before, from its definition and without any clock: the texts of all notes in each one's past.
    const pastOfNote = new Map<unknown, ReadonlySet<unknown>>();
    const pastOfNode = mesh.ranks.map(() => new Set<unknown>());
    for (const { rank, did, note } of mesh.seen) {
      const past = pastOfNode[rank]!;
      if (did === 'wrote') pastOfNote.set(note.payload, new Set(past.add(note.payload)));
      else for (const earlier of pastOfNote.get(note.payload)!) past.add(earlier);
    }

    const history = mesh.history();
    expect(history).toHaveLength(steps.filter((step) => step.do === 'write').length);
    for (const a of history) {
      const past = history.filter(({ text }) => pastOfNote.get(a.text)!.has(text));
      const counted = past.map(({ author }) => [author, past.filter((other) => other.author === author).length]);
      expect(a.vector).toEqual(Object.fromEntries(counted));
      expect(a.lamport).toBe(1 + Math.max(0, ...past.filter((other) => other !== a).map(({ lamport }) => lamport)));
      for (const b of history.filter((other) => other !== a)) {
        const truth = past.includes(b) ? 'after' : pastOfNote.get(b.text)!.has(a.text) ? 'before' : 'concurrent';
        expect(causalRelation(a.vector, b.vector)).toBe(truth);
      }
    }
  });
  fc.assert(check, { numRuns });
});

test('NOTES-5 NOTES-6 a liar’s numbers stop nobody from writing, and a new edition removes them', () => {
  const mesh = new NotePassingClass(3);
  for (const from of [100, 300]) {
    const strangers = Array.from({ length: MAX_ROOM_CAPACITY - 1 }, (_, nth) => testNodeId(from + nth));
    const vector = Object.fromEntries([mesh.id(0), ...strangers].map((id) => [id, MAX_CLOCK_COUNT]));
    for (const stamp of [{ edition: 0, vector, lamport: MAX_CLOCK_COUNT, to: null }, 'nonsense'])
      mesh.step(2, ({ gossip }) => void gossip.broadcast('lie', stamp));
  }
  mesh.runFor(1_000);
  mesh.write(0, 'Lunch?', 1);
  mesh.runFor(1_000);
  expect(mesh.vectorOf(0)[0]).toBe(1);
  expect(mesh.history()[0]!.readers.has(mesh.id(1))).toBe(true);

  for (const rank of mesh.ranks) mesh.step(rank, ({ notes }) => notes.advanceToEdition(1));
  // It gets the liar's notes once more.
  mesh.crash(0);
  mesh.restart(0);
  mesh.runFor(10_000);
  mesh.write(0, 'Tea?', 1);
  expect(mesh.history()).toMatchObject([{ text: 'Tea?', lamport: 1 }]);
  expect(mesh.history()[0]!.vector).toEqual({ [mesh.id(0)]: 1 });
});
