import type { Verdict } from '#src/services/membership/peer.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { type MajorityVerdict, majorityVerdicts } from '../../session/beliefs.ts';
import type { Beliefs, ObservedNode } from '../../session/snapshots.ts';
import { LOOK_WORDS, lookOfObserved, type NodeLook } from '../../views/marks/node-look.ts';
import { shortNameList } from '../../views/words.ts';

/** A table of beliefs. Each row is a believer, each column the node that it's about. */
interface BeliefTable {
  /** The same nodes as the rows, in the same order. */
  readonly columns: readonly BeliefColumn[];
  readonly rows: readonly BeliefRow[];
  /** The majority's belief, and the truth. */
  readonly totals: readonly BeliefRow<string>[];
}

interface BeliefColumn {
  readonly id: NodeId;
  readonly name: string;
  /** The class's verdict. Null while nobody reports one. */
  readonly majority: MajorityVerdict | null;
  /** The node's true state. */
  readonly look: NodeLook;
  /** Whether it lives, as seen from above; null where that is not known. */
  readonly lives: boolean | null;
  /** The majority holds it for what it is not. */
  readonly mistaken: boolean;
}

interface BeliefRow<Id = NodeId> {
  readonly id: Id;
  readonly name: string;
  /** It says nothing: it has crashed, or is out of sight. */
  readonly isAway?: boolean;
  /** It's on another side of a wall than the row above. */
  readonly isApart?: boolean;
  /** One a column; null of itself. */
  readonly cells: readonly (BeliefCell | null)[];
}

interface BeliefCell {
  /** Null where nothing is said. */
  readonly verdict: Verdict | 'tie' | null;
  /** In place of a verdict, what is seen from above. */
  readonly look?: NodeLook;
  readonly says: string;
  /** It's false. */
  readonly isLit?: boolean;
}

/** @param sides of a wall, if there is one. Nodes on the same side are next to each other */
export function beliefTable(
  all: readonly ObservedNode[],
  beliefs: Beliefs,
  sides: readonly (readonly string[])[] = [],
): BeliefTable {
  const sideOf = ({ id }: { readonly id: string }) => sides.findIndex((side) => side.includes(id));
  const nodes = all.toSorted((a, b) => sideOf(a) - sideOf(b));
  const majority = new Map(majorityVerdicts(beliefs).map((each) => [each.id, each]));
  const columns = nodes.map((node) => columnOf(node, majority.get(node.id) ?? null));
  const rows = nodes.map((node, i) => {
    const { id, name } = node;
    const isApart = i > 0 && sideOf(node) !== sideOf(nodes[i - 1]!);
    const held = beliefs.get(id);
    const cells = columns.map((of): BeliefCell | null => {
      if (of.id === id) return null;
      const verdict = held?.get(of.id) ?? null;
      return { verdict, says: cellWords(name, of.name, verdict), isLit: isFalse(verdict, of.lives) };
    });
    return { id, name, isAway: held === undefined, isApart, cells };
  });
  const most = columns.map((column): BeliefCell => {
    const verdict = column.majority && (column.majority.verdict ?? 'tie');
    return { verdict, says: majorityWords(column), isLit: column.mistaken };
  });
  const seen = columns.map(({ name, look }) => ({
    verdict: null,
    look,
    says: `${name}: ${LOOK_WORDS[look]}`,
  }));
  const totals = [
    { id: 'majority', name: 'Majority', cells: most },
    { id: 'above', name: 'From above', cells: seen },
  ];
  return { columns, rows, totals };
}

function columnOf(node: ObservedNode, majority: MajorityVerdict | null): BeliefColumn {
  const lives = livesOf(node);
  const { id, name } = node;
  const mistaken = isFalse(majority?.verdict ?? null, lives);
  return { id, name, majority, look: lookOfObserved(node), lives, mistaken };
}

const isFalse = (verdict: Verdict | null, lives: boolean | null): boolean =>
  (lives === true && verdict === 'dead') || (lives === false && verdict === 'alive');

/** A node that cannot be seen may be dead, or only far away. */
function livesOf({ state, watched, present }: ObservedNode): boolean | null {
  if (state === 'crashed') return false;
  if (watched && state !== null) return true;
  return watched || present ? null : false;
}

/** More sentences than this are not read; the table has all. */
const MAX_SENTENCES = 2;

const NUMBERS = 'none one two three four five six seven eight nine ten eleven twelve'.split(' ');

/** 'seven', '13' */
function numberWord(count: number): string {
  return NUMBERS[count] ?? String(count);
}

/** Nodes of which the class holds the same, by the same count. */
interface Case {
  readonly names: string[];
  readonly column: BeliefColumn;
}

/** Notable beliefs, in a sentence or two: 'Seven of eight think Otter is dead; Heron thinks it’s alive.' */
export function beliefSummary(table: BeliefTable): string {
  const reported = table.columns.filter(({ majority }) => majority !== null);
  if (reported.length === 0) return 'No node has said yet which others it believes to be there.';
  const cases = casesOf(reported);
  if (cases.length === 0) {
    const gone = reported.filter(({ lives }) => lives === false).map(({ name }) => name);
    const but =
      gone.length === 0 ? '' : `, though ${shortNameList(gone)} no longer ${gone.length === 1 ? 'lives' : 'live'}`;
    return `Everybody thinks that everybody is alive${but}.`;
  }
  const nameOf = new Map(table.rows.map(({ id, name }) => [id, name] as const));
  const sentences = cases
    .slice(0, MAX_SENTENCES)
    .map((each) => sentenceOf(each, (id) => nameOf.get(id) ?? 'somebody who has left'));
  const rest = cases.slice(MAX_SENTENCES).flatMap(({ names }) => names).length;
  if (rest > 0) {
    const are = rest === 1 ? 'is' : 'are';
    sentences.push(`${capital(numberWord(rest))} more ${are} in doubt or believed dead.`);
  }
  return sentences.join(' ');
}

/** In the order in which they matter: where most are mistaken, where not all agree, where most are dead. */
function casesOf(columns: readonly BeliefColumn[]): Case[] {
  const cases = new Map<string, Case>();
  for (const column of columns) {
    const { votes } = column.majority!;
    if (votes.dead.length + votes.suspect.length === 0) continue;
    const key = [...counts(column), column.lives].join();
    const there = cases.get(key);
    if (there) there.names.push(column.name);
    else cases.set(key, { names: [column.name], column });
  }
  const weight = ({ column }: Case): number => {
    const [alive, suspect, dead] = counts(column);
    const doubt = (dead + suspect / 2) / (alive + suspect + dead);
    return (column.mistaken ? 4 : 0) + (column.majority!.disputed ? 2 : 0) + doubt;
  };
  return [...cases.values()].sort((a, b) => weight(b) - weight(a));
}

function counts({ majority }: BeliefColumn): [alive: number, suspect: number, dead: number] {
  const { alive, suspect, dead } = majority!.votes;
  return [alive.length, suspect.length, dead.length];
}

function sentenceOf({ names, column }: Case, nameOf: (id: NodeId) => string): string {
  const { votes } = column.majority!;
  const [alive, suspect, dead] = counts(column);
  const all = alive + suspect + dead;
  const them = shortNameList(names);
  const it = names.length === 1 ? 'it' : 'them';
  const are = names.length === 1 ? 'is' : 'are';
  /** One that is alone can be named, if it is the same one in every column of the case. */
  const who = (ids: readonly NodeId[]): string =>
    ids.length === 1 && names.length === 1 ? nameOf(ids[0]!) : numberWord(ids.length);
  const main =
    dead > 0
      ? `${capital(share(dead, all, who(votes.dead)))} ${dead === 1 ? 'thinks' : 'think'} ${them} ${are} dead`
      : `${capital(share(suspect, all, who(votes.suspect)))} ${suspect === 1 ? 'suspects' : 'suspect'} ${them}`;
  const others = [
    dead > 0 && suspect > 0 ? `${who(votes.suspect)} ${suspect === 1 ? 'suspects' : 'suspect'} ${it}` : '',
    alive > 0
      ? `${who(votes.alive)} ${alive === 1 ? 'thinks' : 'think'} ${it === 'it' ? 'it’s' : 'they’re'} alive`
      : '',
  ].filter((words) => words !== '');
  const truth = column.mistaken && column.lives === true ? `, though ${it === 'it' ? 'it lives' : 'they live'}` : '';
  return `${[main + truth, ...others].join('; ')}.`;
}

/** 'all seven', 'seven of eight', 'Heron alone' */
function share(count: number, all: number, who: string): string {
  if (count === all) return all === 1 ? who : all === 2 ? 'both' : `all ${numberWord(all)}`;
  if (who !== numberWord(count)) return `${who} alone`;
  return `${numberWord(count)} of ${numberWord(all)}`;
}

function capital(words: string): string {
  return words.charAt(0).toUpperCase() + words.slice(1);
}

function cellWords(by: string, of: string, verdict: Verdict | null): string {
  if (verdict === null) return `${by} has said nothing of ${of}`;
  return verdict === 'suspect' ? `${by} suspects ${of}` : `${by} thinks that ${of} is ${verdict}`;
}

/** Describes a whole column. */
function majorityWords({ name, majority, mistaken, lives }: BeliefColumn): string {
  if (majority === null) return `Nobody says anything of ${name}`;
  const { alive, suspect, dead } = majority.votes;
  const votes = `${alive.length} alive, ${suspect.length} suspected, ${dead.length} dead`;
  const most = majority.verdict === 'suspect' ? 'suspected' : (majority.verdict ?? 'no majority');
  const wrong = mistaken ? `; but it ${lives === true ? 'lives' : 'does not live'}` : '';
  return `${name}: ${most} (${votes})${wrong}`;
}
