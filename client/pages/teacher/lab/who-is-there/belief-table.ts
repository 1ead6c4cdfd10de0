import type { Verdict } from '#src/protocols/membership/peer.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { type MajorityVerdict, majorityVerdicts, type ClassBeliefs } from '#src/lesson/observer/beliefs.ts';
import type { ObservedNode } from '#src/lesson/observer/observed.ts';
import { LOOK_WORDS, lookOfObserved, type NodeLook } from '../../../../views/marks/node-look.ts';
import { shortNameList } from '../../../../views/words/sentences.ts';

/**
 * What each node's failure detector believes about the others (alive, suspect or dead), compared with the truth as the
 * teacher's page sees it. Each row is a believer, and each column the node that the belief is about.
 */
interface BeliefTable {
  /** The same nodes as the rows, in the same order. */
  readonly columns: readonly BeliefColumn[];
  readonly rows: readonly BeliefRow[];
  /** Two more rows: the majority's verdicts, and the true states. */
  readonly totals: readonly BeliefRow<string>[];
}

interface BeliefColumn {
  readonly id: NodeId;
  readonly name: string;
  /** Null while no node reports a belief about this one. */
  readonly majority: MajorityVerdict | null;
  /** The node's true state. */
  readonly look: NodeLook;
  /** Whether the node is really alive. Null if the teacher's page can't know. */
  readonly isAlive: boolean | null;
  /** Whether the majority's verdict contradicts `isAlive`. */
  readonly isMistaken: boolean;
}

interface BeliefRow<Id = NodeId> {
  readonly id: Id;
  readonly name: string;
  /** The node reports no beliefs: it has crashed, or this page has no link to it. */
  readonly isStale?: boolean;
  /** The node is on another side of a partition than the row above. */
  readonly startsGroup?: boolean;
  /** One for each column; null where the node meets itself. */
  readonly cells: readonly (BeliefCell | null)[];
}

interface BeliefCell {
  /** Null if the node has reported no verdict. */
  readonly verdict: Verdict | 'tie' | null;
  /** The node's true state, in place of a verdict. */
  readonly look?: NodeLook;
  readonly label: string;
  /** Whether the verdict is wrong. */
  readonly isHighlighted?: boolean;
}

/** @param sides the ids on each side of the teacher's partition, if there is one. Rows are grouped by side */
export function beliefTable(
  unsortedNodes: readonly ObservedNode[],
  beliefs: ClassBeliefs,
  sides: readonly (readonly string[])[] = [],
): BeliefTable {
  const sideIndexOf = ({ id }: { readonly id: string }) => sides.findIndex((side) => side.includes(id));
  const nodes = unsortedNodes.toSorted((a, b) => sideIndexOf(a) - sideIndexOf(b));
  const majorityById = new Map(majorityVerdicts(beliefs).map((majority) => [majority.id, majority]));
  const columns = nodes.map((node) => columnOf(node, majorityById.get(node.id) ?? null));
  const rows = nodes.map((node, i) => {
    const { id, name } = node;
    const startsGroup = i > 0 && sideIndexOf(node) !== sideIndexOf(nodes[i - 1]!);
    const verdicts = beliefs.get(id);
    const cells = columns.map((column): BeliefCell | null => {
      if (column.id === id) return null;
      const verdict = verdicts?.get(column.id) ?? null;
      return { verdict, label: cellLabel(name, column.name, verdict), isHighlighted: isWrong(verdict, column.isAlive) };
    });
    return { id, name, isStale: verdicts === undefined, startsGroup, cells };
  });
  const majorityCells = columns.map((column): BeliefCell => {
    const verdict = column.majority && (column.majority.verdict ?? 'tie');
    return { verdict, label: majorityLabel(column), isHighlighted: column.isMistaken };
  });
  const truthCells = columns.map(({ name, look }) => ({
    verdict: null,
    look,
    label: `${name}: ${LOOK_WORDS[look]}`,
  }));
  const totals = [
    { id: 'majority', name: 'Majority', cells: majorityCells },
    { id: 'above', name: 'From above', cells: truthCells },
  ];
  return { columns, rows, totals };
}

function columnOf(node: ObservedNode, majority: MajorityVerdict | null): BeliefColumn {
  const isAlive = isReallyAlive(node);
  const { id, name } = node;
  const isMistaken = isWrong(majority?.verdict ?? null, isAlive);
  return { id, name, majority, look: lookOfObserved(node), isAlive, isMistaken };
}

const isWrong = (verdict: Verdict | null, isAlive: boolean | null): boolean =>
  (isAlive === true && verdict === 'dead') || (isAlive === false && verdict === 'alive');

/**
 * Null for a node that doesn't report: it may be dead, or only unreachable. `watched` says that this page has a link to
 * the node, and `present` that the server has.
 */
function isReallyAlive({ state, watched, present }: ObservedNode): boolean | null {
  if (state === 'crashed') return false;
  if (state === 'asleep' || (watched && state !== null)) return true;
  return watched || present ? null : false;
}

/** The summary has a sentence for this many cases, and only counts the nodes of the rest. */
const MAX_DESCRIBED_CASES = 2;

const NUMBER_WORDS = 'none one two three four five six seven eight nine ten eleven twelve'.split(' ');

function numberWord(count: number): string {
  return NUMBER_WORDS[count] ?? String(count);
}

/** A case: nodes with the same number of votes for each verdict, which share a sentence. `column` is the first's. */
interface SameVerdicts {
  readonly names: string[];
  readonly column: BeliefColumn;
}

/** Notable beliefs, in a sentence or two: 'Seven of eight think Otter is dead; Heron thinks it’s alive.' */
export function beliefSummary(table: BeliefTable): string {
  const judgedColumns = table.columns.filter(({ majority }) => majority !== null);
  if (judgedColumns.length === 0) return 'No node has said yet which others it believes to be there.';
  const cases = groupByVerdicts(judgedColumns);
  if (cases.length === 0) {
    const deadNames = judgedColumns.filter(({ isAlive }) => isAlive === false).map(({ name }) => name);
    const exception =
      deadNames.length === 0
        ? ''
        : `, though ${shortNameList(deadNames)} no longer ${deadNames.length === 1 ? 'lives' : 'live'}`;
    return `Everybody thinks that everybody is alive${exception}.`;
  }
  const namesById = new Map(table.rows.map(({ id, name }) => [id, name] as const));
  const sentences = cases
    .slice(0, MAX_DESCRIBED_CASES)
    .map((sameVerdicts) => sentenceOf(sameVerdicts, (id) => namesById.get(id) ?? 'somebody who has left'));
  const remainingCount = cases.slice(MAX_DESCRIBED_CASES).flatMap(({ names }) => names).length;
  if (remainingCount > 0) {
    const verb = remainingCount === 1 ? 'is' : 'are';
    sentences.push(`${capitalised(numberWord(remainingCount))} more ${verb} in doubt or believed dead.`);
  }
  return sentences.join(' ');
}

/**
 * Groups the nodes that somebody suspects or has declared dead into cases. The most interesting comes first: where the
 * majority is wrong, then where nodes disagree, then by the share that say dead.
 */
function groupByVerdicts(columns: readonly BeliefColumn[]): SameVerdicts[] {
  const cases = new Map<string, SameVerdicts>();
  for (const column of columns) {
    const { votes } = column.majority!;
    if (votes.dead.length + votes.suspect.length === 0) continue;
    const key = [...voteCounts(column), column.isAlive].join();
    const existing = cases.get(key);
    if (existing) existing.names.push(column.name);
    else cases.set(key, { names: [column.name], column });
  }
  const weight = ({ column }: SameVerdicts): number => {
    const [alive, suspect, dead] = voteCounts(column);
    const doubt = (dead + suspect / 2) / (alive + suspect + dead);
    // `doubt` is at most 1, so each term outweighs all that follow it.
    return (column.isMistaken ? 4 : 0) + (column.majority!.disputed ? 2 : 0) + doubt;
  };
  return [...cases.values()].sort((a, b) => weight(b) - weight(a));
}

function voteCounts({ majority }: BeliefColumn): [alive: number, suspect: number, dead: number] {
  const { alive, suspect, dead } = majority!.votes;
  return [alive.length, suspect.length, dead.length];
}

function sentenceOf({ names, column }: SameVerdicts, nameOf: (id: NodeId) => string): string {
  const { votes } = column.majority!;
  const [alive, suspect, dead] = voteCounts(column);
  const voterCount = alive + suspect + dead;
  const subjects = shortNameList(names);
  const pronoun = names.length === 1 ? 'it' : 'them';
  const verb = names.length === 1 ? 'is' : 'are';
  /** A single voter is only named in a sentence about one node, because each of several may have a different one. */
  const votersText = (ids: readonly NodeId[]): string =>
    ids.length === 1 && names.length === 1 ? nameOf(ids[0]!) : numberWord(ids.length);
  const mainClause =
    dead > 0
      ? `${capitalised(shareText(dead, voterCount, votersText(votes.dead)))} ${dead === 1 ? 'thinks' : 'think'} ${subjects} ${verb} dead`
      : `${capitalised(shareText(suspect, voterCount, votersText(votes.suspect)))} ${suspect === 1 ? 'suspects' : 'suspect'} ${subjects}`;
  const otherClauses = [
    dead > 0 && suspect > 0 ? `${votersText(votes.suspect)} ${suspect === 1 ? 'suspects' : 'suspect'} ${pronoun}` : '',
    alive > 0
      ? `${votersText(votes.alive)} ${alive === 1 ? 'thinks' : 'think'} ${pronoun === 'it' ? 'it’s' : 'they’re'} alive`
      : '',
  ].filter((words) => words !== '');
  const truthClause =
    column.isMistaken && column.isAlive === true ? `, though ${pronoun === 'it' ? 'it lives' : 'they live'}` : '';
  return `${[mainClause + truthClause, ...otherClauses].join('; ')}.`;
}

/** Says how many of the voters agree: 'all seven', 'seven of eight', 'Heron alone'. */
function shareText(count: number, voterCount: number, votersText: string): string {
  if (count === voterCount)
    return voterCount === 1 ? votersText : voterCount === 2 ? 'both' : `all ${numberWord(voterCount)}`;
  if (votersText !== numberWord(count)) return `${votersText} alone`;
  return `${numberWord(count)} of ${numberWord(voterCount)}`;
}

function capitalised(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}

function cellLabel(believer: string, subject: string, verdict: Verdict | null): string {
  if (verdict === null) return `${believer} has said nothing of ${subject}`;
  return verdict === 'suspect' ? `${believer} suspects ${subject}` : `${believer} thinks that ${subject} is ${verdict}`;
}

function majorityLabel({ name, majority, isMistaken, isAlive }: BeliefColumn): string {
  if (majority === null) return `Nobody says anything of ${name}`;
  const { alive, suspect, dead } = majority.votes;
  const votes = `${alive.length} alive, ${suspect.length} suspected, ${dead.length} dead`;
  const verdictText = majority.verdict === 'suspect' ? 'suspected' : (majority.verdict ?? 'no majority');
  const truthClause = isMistaken ? `; but it ${isAlive === true ? 'lives' : 'does not live'}` : '';
  return `${name}: ${verdictText} (${votes})${truthClause}`;
}
