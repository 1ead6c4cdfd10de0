import { describe, expect, test } from 'vitest';
import { beliefsOf } from '#src/lesson/observer/beliefs.ts';
import type { ObservedNode } from '#src/lesson/observer/observed.ts';
import { beliefTable } from '#client/pages/teacher/lab/who-is-there/belief-table.ts';
import type { Verdict } from '#src/protocols/membership/peer.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const NAMES = ['Crow', 'Heron', 'Ibex', 'Lynx', 'Mole', 'Newt', 'Otter', 'Tern', 'Wren'];

/** What one node says about another; null for nothing. */
type Says = (by: string, of: string) => Verdict | null;

/** The table for a class whose nodes say this about each other. Otter has crashed by default. */
function tableOf(says: Says, otter: Partial<ObservedNode> = { state: 'crashed' }, names = NAMES) {
  const nodes = names.map((name, i): ObservedNode => {
    const node = { id: testNodeId(i), name, incarnation: 1, isSimulated: false, plugged: true, present: true };
    return { ...node, watched: true, state: 'joined', ...(name === 'Otter' && otter) };
  });
  const reports = nodes.map(({ id, name }) => {
    const beliefs = nodes.map((of) => ({ id: of.id, verdict: says(name, of.name) }));
    const said = beliefs.filter((each): each is typeof each & { verdict: Verdict } => each.verdict !== null);
    return [id, { beliefs: said }] as const;
  });
  return beliefTable(nodes, beliefsOf(nodes, new Map(reports)));
}

/** Only Heron still thinks that Otter is alive. */
const otterDies: Says = (by, of) => (of === 'Otter' && by !== 'Heron' ? 'dead' : 'alive');

describe('who believes whom dead', () => {
  const names = ['Crow', 'Heron', 'Otter'];

  test('BELIEF-2 who has crashed, or is not seen, believes nothing, and nobody has a vote on itself', () => {
    const marks = (otter: Partial<ObservedNode>) =>
      tableOf(otterDies, otter, names).rows.map(({ cells }) => cells.map((cell) => cell?.verdict?.[0] ?? '·').join(''));
    expect(marks({})).toEqual(['·ad', 'a·a', 'aa·']);
    expect(marks({ state: 'crashed' })).toEqual(['·ad', 'a·a', '···']);
    expect(marks({ watched: false })).toEqual(['·ad', 'a·a', '···']);
  });

  test('false beliefs are highlighted, whatever most nodes believe', () => {
    const lit = ({ rows }: ReturnType<typeof tableOf>) =>
      rows.filter(({ cells }) => cells.some((cell) => cell?.isHighlighted)).map(({ name }) => name);
    expect(lit(tableOf(otterDies))).toEqual(['Heron']);
    expect(lit(tableOf(otterDies, {}, names))).toEqual(['Crow']);
  });

  test.each<[Partial<ObservedNode>, Verdict, boolean]>([
    [{ state: 'crashed' }, 'dead', false],
    [{ state: 'crashed' }, 'alive', true],
    [{ state: 'paused' }, 'dead', true],
    [{ state: null, watched: false, present: false }, 'alive', true],
    [{ state: null, watched: false, present: true }, 'dead', false],
  ])('of one that is %j, most are mistaken who hold it for %s: %s', (otter, verdict, isMistaken) => {
    const { columns } = tableOf((_, of) => (of === 'Otter' ? verdict : 'alive'), otter);
    expect(columns.find(({ name }) => name === 'Otter')).toMatchObject({ isMistaken });
  });
});
