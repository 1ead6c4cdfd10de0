import { describe, expect, test } from 'vitest';
import { boardsTable, MAX_BOARDS_SHOWN } from '#client/labs/the-shared-board/boards-table.ts';
import type { NoteDetail } from '#src/trace/state-notes.ts';
import { testNodeId } from '../../../support/node-ids.ts';

const NAMES = ['Otter', 'Heron', 'Lynx'];

/** Calls a view's function for named nodes, each with its own events. */
function of<Told>(
  made: (
    nodes: { id: ReturnType<typeof testNodeId>; name: string }[],
    notesOf: (id: string) => readonly NoteDetail[],
  ) => Told,
  notes: readonly (readonly NoteDetail[])[],
): Told {
  const nodes = notes.map((_, i) => ({ id: testNodeId(i), name: NAMES[i] ?? `N${i}` }));
  return made(nodes, (id) => notes[nodes.findIndex((node) => node.id === id)]!);
}

describe('what the boards of a class show', () => {
  const captain = (shown: NoteDetail) => [{ field: 'value captain', fields: 1, ...shown }];
  /** One line per engine: what each node shows. A star marks highlighted cells. */
  const lines = (...notes: readonly (readonly NoteDetail[])[]) =>
    of(boardsTable, notes).parts.map(({ engines, boards }) => {
      const rows = boards.map(({ who, cells }) => {
        return `${who}: ${cells.map(({ says, isLit }) => `${isLit ? '*' : ''}${says}`).join()}`;
      });
      return `${engines.join(' ')} | ${rows.join(' | ')}`;
    });

  test('who shows the same has one row, engine by engine, and what most do not show is lit', () => {
    const mia = captain({ lww: 'Mia', crdt: 'Mia' });
    const noor = captain({ lww: 'Noor', crdt: 'Mia' });
    expect(lines(mia, noor, mia, [])).toEqual([
      'lww | Otter and Lynx: Mia | Heron: *Noor',
      'crdt | Otter, Heron and Lynx: Mia',
    ]);
    expect(of(boardsTable, [mia, noor]).summary).toBe('Nodes differ in captain.');
    expect(of(boardsTable, [mia, mia]).summary).toBe('Every node shows the same as the others.');
  });

  test('texts that only end otherwise differ, and so does a field that a node has not heard of', () => {
    const goals = { field: 'counter goals', fields: 2, lww: '1' };
    const long = (rest: string) => captain({ lww: 'we won', 'lww rest': rest });
    expect(lines([...long('a'), goals], [...long('a'), goals], long('b'))).toEqual([
      'lww | Otter and Heron: we won…,1 | Lynx: *we won…,*–',
    ]);
  });

  test('of many boards some are shown, and it is said how many there are beside them', () => {
    const all = Array.from({ length: MAX_BOARDS_SHOWN + 3 }, (_, n) => captain({ lww: `${n}` }));
    const [part] = of(boardsTable, all).parts;
    expect([part!.boards.length, part!.more]).toEqual([MAX_BOARDS_SHOWN, 3]);
  });
});
