import { type Diagram, type CellEntry, VERDICT_MOMENT } from '../../room/activity/diagram.ts';
import type { Timeline } from '../../room/activity/timeline.ts';
import { tableDiagram, missingEntry, plainEntry, tableRow, shownFromMoment, wrongEntry } from './table-diagram.ts';

/**
 * The diagram that explains the result of a lab that runs an algorithm many times in the simulator. It has two tables
 * side by side: one run that went wrong, and the summary of all runs. A run's timeline has a row for each node, an
 * arrow for each message, and up to three `moments`: decisive events, which the projector reveals one by one.
 */

/** The run's table shows the nodes that its decisive moments are about, and fills up with bystanders. */
const MAX_NODES = 4;

/** The column headings for a run with one, two or three moments. */
const COLUMNS = [['In the end'], ['At first', 'In the end'], ['At first', 'Then', 'In the end']];

/**
 * Adds the summary to a run's timeline. Beside it stands the run's own table or, if it has none, one of what its nodes
 * believed at each moment. The summary only appears after the last moment.
 */
export function withSummary(timeline: Timeline, summary: Diagram): Timeline {
  if (summary.kind !== 'tables') return { ...timeline, diagram: summary };
  const { rows, moments, arrows } = timeline;
  // Bystanders that were paused or down (`outages`) are left out: a crash that no moment mentions would raise questions.
  const bystanders = [...rows.keys()].filter((index) => rows[index]!.outages.length === 0);
  const shownRows = [...new Set([...moments.map((moment) => moment.row), ...bystanders])]
    .slice(0, MAX_NODES)
    .sort((a, b) => a - b);
  const cellOf = (index: number, at: number): CellEntry[] => {
    const { states, outages, roleName } = rows[index]!;
    if (outages.some(({ value, from, to }) => value === 'down' && from <= at && at <= to))
      return [missingEntry('crashed')];
    const state = states.findLast(({ from, to }) => from <= at && at <= to);
    const harmfulArrow = arrows.find(
      ({ from, emphasis, sentAt }) => from === index && emphasis === 'wrong' && sentAt === at,
    );
    const sentEntries = harmfulArrow
      ? [wrongEntry(`${roleName === 'lies' ? 'a lie' : 'a late message'} to ${rows[harmfulArrow.to]!.name}`)]
      : [];
    // A leader's state is 'leads: ' and its own name, which the row already shows.
    return [state ? plainEntry(state.value.replace(/^leads: .*/, 'leads')) : missingEntry('–'), ...sentEntries];
  };
  const beliefsTable = {
    columns: COLUMNS[moments.length - 1]!,
    rows: shownRows.map((index) =>
      tableRow(
        rows[index]!.name,
        ...moments.map(({ at }, momentIndex) => cellOf(index, at).map((entry) => shownFromMoment(momentIndex, entry))),
      ),
    ),
    // This table has no concluding sentence.
    verdict: '',
  };
  const ownTable = timeline.diagram?.kind === 'tables' ? timeline.diagram.tables[0] : undefined;
  const runTable = { ...(ownTable ?? beliefsTable), title: 'One of the simulated classes' };
  return {
    ...timeline,
    diagram: tableDiagram(runTable, ...summary.tables.map((table) => shownFromMoment(VERDICT_MOMENT, table))),
  };
}
