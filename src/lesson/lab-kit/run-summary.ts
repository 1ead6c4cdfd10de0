import { type Diagram, type HoldingsItem, WITH_VERDICT } from '../../room/activity/diagram.ts';
import type { Timeline } from '../../room/activity/timeline.ts';
import { holdings, missing, plain, row, shownAt, wrong } from './holdings.ts';

/**
 * The picture for a lab that runs an algorithm many times in the simulator. It has two tables (‘holdings’ diagrams)
 * side by side: one run that went wrong, and the summary of all runs.
 */

/** The rows of the run's table: the nodes that its decisive moments are about, and one or two bystanders. */
const MAX_NODES = 4;

/** The column headings for a run with one, two or three moments. */
const COLUMNS = [['In the end'], ['At first', 'In the end'], ['At first', 'Then', 'In the end']];

/**
 * Adds the summary to a run's timeline. Beside it stands the run's own table or, if it has none, one of what its nodes
 * believed at each moment. The summary only appears after the last moment.
 */
export function withSummary(timeline: Timeline, summary: Diagram): Timeline {
  if (summary.kind !== 'holdings') return { ...timeline, diagram: summary };
  const { rows, moments, arrows } = timeline;
  // Bystanders that were paused or down (`rests`) are left out: a crash that no moment mentions would raise questions.
  const bystanders = [...rows.keys()].filter((index) => rows[index]!.rests.length === 0);
  const shownRows = [...new Set([...moments.map((moment) => moment.row), ...bystanders])]
    .slice(0, MAX_NODES)
    .sort((a, b) => a - b);
  const cellOf = (index: number, at: number): HoldingsItem[] => {
    const { states, rests, part } = rows[index]!;
    if (rests.some(({ is, from, to }) => is === 'down' && from <= at && at <= to)) return [missing('crashed')];
    const state = states.findLast(({ from, to }) => from <= at && at <= to);
    const harmfulArrow = arrows.find(({ from, role, sentAt }) => from === index && role === 'wrong' && sentAt === at);
    const sentItems = harmfulArrow
      ? [wrong(`${part === 'lies' ? 'a lie' : 'a late message'} to ${rows[harmfulArrow.to]!.name}`)]
      : [];
    return [state ? plain(state.is.replace(/^leads: .*/, 'leads')) : missing('–'), ...sentItems];
  };
  const beliefsPanel = {
    columns: COLUMNS[moments.length - 1]!,
    rows: shownRows.map((index) =>
      row(
        rows[index]!.name,
        ...moments.map(({ at }, moment) => cellOf(index, at).map((item) => shownAt(moment, item))),
      ),
    ),
    verdict: '',
  };
  const ownPanel = timeline.diagram?.kind === 'holdings' ? timeline.diagram.panels[0] : undefined;
  const runPanel = { ...(ownPanel ?? beliefsPanel), title: 'One of the simulated classes' };
  return { ...timeline, diagram: holdings(runPanel, ...summary.panels.map((panel) => shownAt(WITH_VERDICT, panel))) };
}
