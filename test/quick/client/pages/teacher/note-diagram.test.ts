import fc from 'fast-check';
import { expect, test } from 'vitest';
import {
  nodesInVectors,
  MAX_COLUMNS,
  MAX_ROWS,
  noteDiagram,
  pairWorthComparing,
} from '#client/pages/teacher/service-views/clocks/note-diagram.ts';
import { causalRelation } from '#src/protocols/notes/history.ts';
import type { NoteVector } from '#src/protocols/notes/notes.ts';
import { NotePassingClass } from '../../../../support/simulated/note-passing-class.ts';
import { tries } from '../../../../support/tries.ts';

const anyStep = fc.record({ who: fc.nat(), to: fc.option(fc.nat()), ms: fc.constantFrom(1, 5, 50), turns: fc.nat(7) });

test.each([4, 12])('among %i nodes, every vector in the diagram follows from what it shows', (size) => {
  const check = fc.property(fc.array(anyStep, { minLength: 10, maxLength: 30 }), (steps) => {
    const mesh = new NotePassingClass(size);
    for (const { who, to, ms, turns } of steps) {
      if (turns === 0) mesh.split([who % size], { cut: true });
      if (turns === 1) mesh.heal();
      mesh.write(who % size, 'note', to === null ? null : to % size);
      mesh.runFor(turns === 1 ? 2_000 : ms);
    }
    const history = mesh.history();
    const order = mesh.ranks.map((rank) => mesh.id(rank));
    for (let end = 1; end <= history.length; end++) {
      const past = history.slice(0, end);
      const pair = pairWorthComparing(past, end % 2 === 0);
      const { rows, notes, arrows } = noteDiagram(past, pair, order);
      expect(notes).toEqual(expect.arrayContaining([...(pair ?? past)]));
      expect(notes.length).toBeLessThanOrEqual(MAX_COLUMNS);
      expect(rows.length).toBeLessThanOrEqual(MAX_ROWS);
      const shown = (vector: NoteVector) => rows.map(({ id }) => vector[id] ?? 0);
      for (const [column, note] of notes.entries()) {
        // As a student would: the larger of each entry over all that is to the left, and 1 more for the writer.
        const known = [
          rows.find(({ id }) => id === note.author)!.initialVector,
          ...notes.slice(0, column).flatMap(({ author, vector }) => (author === note.author ? [vector] : [])),
          ...arrows.flatMap((arrow) =>
            arrow.to === note.author && (arrow.column ?? Infinity) < column ? [arrow.note.vector] : [],
          ),
        ];
        const byHand = rows.map(
          ({ id }) => Math.max(...known.map((vector) => vector[id] ?? 0)) + Number(id === note.author),
        );
        expect(shown(note.vector)).toEqual(byHand);
      }

      const only = (vector: NoteVector) => Object.fromEntries(rows.map(({ id }) => [id, vector[id] ?? 0]));
      for (const a of notes)
        for (const b of notes.filter((other) => other !== a))
          expect(causalRelation(only(a.vector), only(b.vector))).toBe(causalRelation(a.vector, b.vector));
    }
  });
  fc.assert(check, { numRuns: tries(8, 200) });
});

test('among 20 notes of strangers, the pair is the one that is ordered by way of a third, whose entry is drawn', () => {
  const mesh = new NotePassingClass(25);
  const chain = new Map([
    [2, [0, 1]],
    [7, [1, 2]],
    [12, [2, 3]],
  ]);
  for (let nth = 0; nth < 20; nth++) {
    const [from, to] = chain.get(nth) ?? [nth + 4, 24];
    mesh.write(from!, `note ${nth}`, to!);
    mesh.runFor(500);
  }
  const history = mesh.history();
  const pair = pairWorthComparing(history)!;
  expect(pair.map(({ text }) => text)).toEqual(['note 2', 'note 12']);
  const { rows, notes } = noteDiagram(history, pair, []);
  expect(rows.map(({ id }) => id)).toEqual(expect.arrayContaining(nodesInVectors(pair)));
  expect(notes.map(({ text }) => text)).toContain('note 7');
});
