import fc from 'fast-check';
import { expect, test } from 'vitest';
import { entriesThatMatter, MAX_ROWS, noteDiagram } from '#client/pages/teacher/watch/clocks/note-diagram.ts';
import { causalRelation } from '#src/services/notes/history.ts';
import type { Counts } from '#src/services/notes/notes.ts';
import { NotePassingClass } from '../../../../support/simulated/note-passing-class.ts';
import { tries } from '../../../../support/tries.ts';

const anyStep = fc.record({ who: fc.nat(), to: fc.option(fc.nat()), ms: fc.constantFrom(1, 5, 50), turns: fc.nat(7) });

test.each([4, 12])('WATCH-4 among %i nodes, every vector in the diagram follows from what it shows', (size) => {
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
      const { rows, notes, arrows } = noteDiagram(history, end, order);
      expect(rows.length).toBeLessThanOrEqual(MAX_ROWS);
      const shown = (vector: Counts) => rows.map(({ id }) => vector[id] ?? 0);
      for (const [column, note] of notes.entries()) {
        // As a student would: the larger of each entry over all that is to the left, and 1 more for the writer.
        const known = [
          rows.find(({ id }) => id === note.by)!.before,
          ...notes.slice(0, column).flatMap(({ by, vector }) => (by === note.by ? [vector] : [])),
          ...arrows.flatMap((arrow) =>
            arrow.to === note.by && (arrow.column ?? Infinity) < column ? [arrow.note.vector] : [],
          ),
        ];
        const byHand = rows.map(
          ({ id }) => Math.max(...known.map((vector) => vector[id] ?? 0)) + Number(id === note.by),
        );
        expect(shown(note.vector)).toEqual(byHand);
      }
    }

    for (const a of history)
      for (const b of history.filter((other) => other !== a)) {
        const { ids } = entriesThatMatter(a, b, order);
        const only = (vector: Counts) => Object.fromEntries(ids.map((id) => [id, vector[id] ?? 0]));
        expect(causalRelation(only(a.vector), only(b.vector))).toBe(causalRelation(a.vector, b.vector));
      }
  });
  fc.assert(check, { numRuns: tries(8, 200) });
});
