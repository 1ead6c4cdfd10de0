import { type Diagram, type HoldingsItem, WITH_VERDICT } from '../../room/lesson/diagram.ts';
import type { StoryView } from '../../room/lesson/story.ts';
import { holdings, missing, plain, row, shownAt, wrong } from './holdings.ts';

/** The result of a lab that uses the simulator: one run that went wrong, beside what all runs have shown. */

/** The nodes that the moments are about, and one or two that only watch. */
const MAX_NODES = 4;

const COLUMNS = [['In the end'], ['At first', 'In the end'], ['At first', 'Then', 'In the end']];

/** The run's story, with its own diagram, or one of what its nodes believed at each moment. The summary follows with the verdict. */
export function withSummary(story: StoryView, summary: Diagram): StoryView {
  if (summary.kind !== 'holdings') return { ...story, diagram: summary };
  const { rows, moments, arrows } = story;
  // A crash that no moment mentions would only raise questions.
  const watchers = [...rows.keys()].filter((index) => rows[index]!.rests.length === 0);
  const shown = [...new Set([...moments.map((moment) => moment.row), ...watchers])]
    .slice(0, MAX_NODES)
    .sort((a, b) => a - b);
  const cellOf = (index: number, at: number): HoldingsItem[] => {
    const { states, rests, part } = rows[index]!;
    if (rests.some(({ is, from, to }) => is === 'down' && from <= at && at <= to)) return [missing('crashed')];
    const state = states.findLast(({ from, to }) => from <= at && at <= to);
    const harm = arrows.find(({ from, role, sentAt }) => from === index && role === 'wrong' && sentAt === at);
    const sent = harm ? [wrong(`${part === 'lies' ? 'a lie' : 'a late message'} to ${rows[harm.to]!.name}`)] : [];
    return [state ? plain(state.is.replace(/^leads: .*/, 'leads')) : missing('–'), ...sent];
  };
  const beliefs = {
    columns: COLUMNS[moments.length - 1]!,
    rows: shown.map((index) =>
      row(
        rows[index]!.name,
        ...moments.map(({ at }, moment) => cellOf(index, at).map((item) => shownAt(moment, item))),
      ),
    ),
    verdict: '',
  };
  const own = story.diagram?.kind === 'holdings' ? story.diagram.panels[0] : undefined;
  const run = { ...(own ?? beliefs), title: 'One of the simulated classes' };
  return { ...story, diagram: holdings(run, ...summary.panels.map((panel) => shownAt(WITH_VERDICT, panel))) };
}
