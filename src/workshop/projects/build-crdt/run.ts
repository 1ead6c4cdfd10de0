import type { CheckedCrdt, InternedState } from './checked-crdt.ts';
import type { CrdtAction, CrdtValue } from '../../student-code/crdt/contract.ts';
import { type Specification, NODE_NAMES, type RunEdit } from './specifications.ts';
import type { Law } from './steps.ts';

/**
 * A run of a student's state-based CRDT: three nodes edit and merge, one event after another. After each event,
 * `violationIn` checks the nodes' values against the specification, and against the laws of merging. Nodes are indexes
 * of `NODE_NAMES`.
 */

export type RunEvent =
  | { readonly kind: 'edit'; readonly node: number; readonly action: CrdtAction }
  /** `node` merges the state of `sender`. In an exchange, two messages cross, so each merges what the other had. */
  | { readonly kind: 'receive' | 'exchange'; readonly node: number; readonly sender: number };

/** One node, at one point of a run. */
interface RunNode {
  readonly state: InternedState;
  /** What the CRDT's `value` function returns for `state`. */
  readonly shownValue: CrdtValue;
  /** How many edits of each node have reached this one. */
  readonly vectorClock: readonly number[];
  /** The two states that `state` was merged from. Null if it comes from `start` or `edit`. */
  readonly mergedFrom: readonly [mine: InternedState, theirs: InternedState] | null;
}

/** Runs are immutable, so a longer run shares its beginning with the run that it continues. */
export interface CrdtRun {
  /** Says which edits to try, and which value a node may show after them. */
  readonly specification: Specification;
  readonly nodes: readonly RunNode[];
  /** In the order in which they were made. */
  readonly edits: readonly RunEdit[];
  /** For each node, its own edits as one text, for `runKeyOf`. */
  readonly editKeys: readonly string[];
  /** The latest event, and the run before it. Null before the first event. */
  readonly last: { readonly event: RunEvent; readonly runBefore: CrdtRun } | null;
}

export interface LawViolation {
  readonly law: Law;
  readonly message: string;
  /** A sentence about the calls that show which law is broken. Empty if the run itself shows that. */
  readonly evidence: string;
  /** The nodes that show something wrong. */
  readonly nodes: readonly number[];
}

const NODE_INDEXES = [...NODE_NAMES.keys()];

export function emptyRun(crdt: CheckedCrdt, specification: Specification): CrdtRun {
  const state = crdt.start();
  const runNode = { state, shownValue: crdt.value(state), vectorClock: NODE_INDEXES.map(() => 0), mergedFrom: null };
  return {
    specification,
    nodes: NODE_INDEXES.map(() => runNode),
    edits: [],
    editKeys: NODE_INDEXES.map(() => ''),
    last: null,
  };
}

export function possibleEdits({ specification, nodes }: CrdtRun, node: number): RunEvent[] {
  const { shownValue, vectorClock } = nodes[node]!;
  return specification
    .possibleActions(shownValue, node, vectorClock[node]!)
    .map((action) => ({ kind: 'edit', node, action }));
}

/**
 * Every way to deliver a state. A late message needs no event of its own: the third node can hold an old state, and
 * pass it on later.
 */
export const MESSAGE_EVENTS: readonly RunEvent[] = (['receive', 'exchange'] as const).flatMap((kind) =>
  NODE_INDEXES.flatMap((sender) =>
    NODE_INDEXES.filter((node) => (kind === 'receive' ? node !== sender : node > sender)).map((node) => ({
      kind,
      node,
      sender,
    })),
  ),
);

export function possibleEvents(run: CrdtRun): RunEvent[] {
  return [...NODE_INDEXES.flatMap((node) => possibleEdits(run, node)), ...MESSAGE_EVENTS];
}

/** The nodes whose state an event replaces. */
export function nodesChangedBy(event: RunEvent): readonly number[] {
  return event.kind === 'exchange' ? [event.sender, event.node] : [event.node];
}

export function applyEvent(crdt: CheckedCrdt, runBefore: CrdtRun, event: RunEvent): CrdtRun {
  const { specification } = runBefore;
  const nodes = [...runBefore.nodes];
  const last = { event, runBefore };
  if (event.kind === 'edit') {
    const { node, action } = event;
    const editingNode = runBefore.nodes[node]!;
    const state = crdt.edit(editingNode.state, action, NODE_NAMES[node]!);
    const vectorClock = editingNode.vectorClock.with(node, editingNode.vectorClock[node]! + 1);
    nodes[node] = { state, shownValue: crdt.value(state), vectorClock, mergedFrom: null };
    const edit = { author: node, vectorClock, action, valueBefore: editingNode.shownValue };
    const editKeys = runBefore.editKeys.with(
      node,
      `${runBefore.editKeys[node]}${Object.values(action)} ${vectorClock} ${editingNode.shownValue};`,
    );
    return { specification, nodes, edits: [...runBefore.edits, edit], editKeys, last };
  }
  for (const node of nodesChangedBy(event)) {
    const [mine, theirs] = [runBefore.nodes[node]!, runBefore.nodes[senderTo(node, event)]!];
    const state = crdt.merge(mine.state, theirs.state);
    const vectorClock = mine.vectorClock.map((count, author) => Math.max(count, theirs.vectorClock[author]!));
    nodes[node] = { state, shownValue: crdt.value(state), vectorClock, mergedFrom: [mine.state, theirs.state] };
  }
  return { specification, nodes, edits: runBefore.edits, editKeys: runBefore.editKeys, last };
}

function senderTo(receiver: number, { node, sender }: Extract<RunEvent, { sender: number }>): number {
  return receiver === node ? sender : node;
}

/** Equal for runs that can only go on in the same ways, such as two with unrelated events in another order. */
export function runKeyOf({ nodes, editKeys }: CrdtRun): string {
  return `${nodes.map(({ state, vectorClock }) => `${state.id} ${vectorClock}`).join(' ')} ${editKeys.join('|')}`;
}

export function editsKnownTo({ nodes, edits }: CrdtRun, node: number): RunEdit[] {
  const nodeClock = nodes[node]!.vectorClock;
  return edits.filter(({ author, vectorClock }) => vectorClock[author]! <= nodeClock[author]!);
}

/** The law that the run's last event has broken, or null. An empty run is checked at one node, since all are equal. */
export function violationIn(crdt: CheckedCrdt, run: CrdtRun): LawViolation | null {
  for (const node of run.last ? nodesChangedBy(run.last.event) : [0]) {
    const violation = violationAt(crdt, run, node);
    if (violation) return violation;
  }
  return null;
}

function violationAt(crdt: CheckedCrdt, run: CrdtRun, node: number): LawViolation | null {
  const name = NODE_NAMES[node];
  const current = run.nodes[node]!;
  const findMismatch = () => run.specification.findMismatch(current.shownValue, editsKnownTo(run, node));
  const mismatchText = (mismatch: string) => `${name} shows ${formatValue(current.shownValue)}, but ${mismatch}.`;
  if (run.last === null || run.last.event.kind === 'edit') {
    const mismatch = findMismatch();
    if (mismatch === null) return null;
    return { law: 'edits mean what they said', message: mismatchText(mismatch), evidence: '', nodes: [node] };
  }

  const { event, runBefore } = run.last;
  const [mine, theirs] = [runBefore.nodes[node]!, runBefore.nodes[senderTo(node, event)]!];
  const violation = (message: string, nodes: readonly number[]): LawViolation => ({
    ...brokenLaw(crdt, mine, theirs, findMismatch() !== null),
    message,
    nodes,
  });
  if (haveSameEdits(current, mine)) {
    if (!areEqual(current.shownValue, mine.shownValue))
      return violation(
        `${name} got nothing new, but went from ${formatValue(mine.shownValue)} to ${formatValue(current.shownValue)}.`,
        [node],
      );
    if (
      entryCountOf(current.state) > entryCountOf(mine.state) &&
      entryCountOf(crdt.merge(current.state, theirs.state)) > entryCountOf(current.state)
    )
      return {
        law: 'merging is idempotent',
        message: `${name} got nothing new, but its state grew.`,
        evidence: 'It grows again each time that the same message comes.',
        nodes: [],
      };
  } else {
    const mismatch = findMismatch();
    if (mismatch !== null) return violation(mismatchText(mismatch), [node]);
  }
  const otherNode = run.nodes.findIndex(
    (runNode) => haveSameEdits(runNode, current) && !areEqual(runNode.shownValue, current.shownValue),
  );
  if (otherNode < 0) return null;
  const [otherName, otherValue] = [NODE_NAMES[otherNode], formatValue(run.nodes[otherNode]!.shownValue)];
  return violation(
    `${name} and ${otherName} have the same edits, but ${name} shows ${formatValue(current.shownValue)} and ${otherName} shows ${otherValue}.`,
    [node, otherNode],
  );
}

/** Finds out why a merge went wrong, by trying the laws on its two states. */
function brokenLaw(
  crdt: CheckedCrdt,
  mine: RunNode,
  theirs: RunNode,
  breaksSpecification: boolean,
): Pick<LawViolation, 'law' | 'evidence'> {
  const mergedValue = (a: RunNode, b: RunNode) => crdt.value(crdt.merge(a.state, b.state));
  const shareAnEdit = mine.vectorClock.some((count, author) => count > 0 && theirs.vectorClock[author]! > 0);
  const notIdempotent = [theirs, mine].find(
    (runNode) => shareAnEdit && !areEqual(mergedValue(runNode, runNode), runNode.shownValue),
  );
  if (notIdempotent) {
    const evidence = `A state that shows ${formatValue(notIdempotent.shownValue)}, merged with itself, shows ${formatValue(mergedValue(notIdempotent, notIdempotent))}.`;
    return { law: 'merging is idempotent', evidence };
  }
  const [oneWay, otherWay] = [mergedValue(mine, theirs), mergedValue(theirs, mine)];
  if (!areEqual(oneWay, otherWay)) {
    const evidence = `The last merge shows ${formatValue(oneWay)}. With its two states swapped, it shows ${formatValue(otherWay)}.`;
    return { law: 'merging is commutative', evidence };
  }
  // If either state came from a merge, there are three states, which can be merged in other groupings.
  const regrouped = [
    ...(mine.mergedFrom?.map((part, nth, parts) => crdt.merge(part, crdt.merge(parts[1 - nth]!, theirs.state))) ?? []),
    ...(theirs.mergedFrom?.map((part, nth, parts) => crdt.merge(crdt.merge(mine.state, part), parts[1 - nth]!)) ?? []),
  ].find((state) => !areEqual(crdt.value(state), oneWay));
  if (regrouped) {
    const evidence = `The last two merges show ${formatValue(oneWay)}. With their three states grouped in another way, they show ${formatValue(crdt.value(regrouped))}.`;
    return { law: 'merging is associative', evidence };
  }
  if (breaksSpecification) return { law: 'edits mean what they said', evidence: '' };
  return { law: 'merging is associative', evidence: 'The same edits were merged along two routes, with two results.' };
}

const haveSameEdits = (a: RunNode, b: RunNode) =>
  a.vectorClock.every((count, author) => count === b.vectorClock[author]);

const areEqual = (a: CrdtValue, b: CrdtValue) => a === b || JSON.stringify(a) === JSON.stringify(b);

/** Roughly the number of entries in a state. A number that merely gets more digits doesn't count. */
const entryCountOf = ({ json }: InternedState) => json.split(',').length;

/** Writes a value for use within a sentence. */
export function formatValue(value: CrdtValue): string {
  if (typeof value === 'number') return `${value}`;
  if (value.length === 0) return 'nothing';
  return typeof value === 'string' ? `‘${value}’` : `[${value.join(', ')}]`;
}

export function describeEvent(runBefore: CrdtRun, event: RunEvent): string {
  const name = NODE_NAMES[event.node];
  if (event.kind === 'edit')
    return `${name} ${runBefore.specification.describe(event.action, runBefore.nodes[event.node]!.shownValue)}.`;
  const sender = NODE_NAMES[event.sender];
  if (event.kind === 'exchange') return `${sender} and ${name} send each other their states at the same time.`;
  const isRepeated = runBefore.last?.event === event;
  return `${name} gets ${sender}’s state${isRepeated ? ' again' : ''}, and merges it.`;
}
