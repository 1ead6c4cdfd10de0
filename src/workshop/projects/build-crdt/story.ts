import type { CheckedCrdt, State } from './checked-crdt.ts';
import type { CrdtAction, CrdtValue } from '../../student-code/crdt/contract.ts';
import { type Meaning, NODE_NAMES, type StoryEdit } from './meanings.ts';
import type { Law } from './steps.ts';

/** Three nodes that edit and merge, one event after another, and the laws that must hold after each. */

export type StoryEvent =
  | { readonly does: 'edit'; readonly node: number; readonly action: CrdtAction }
  /** In an exchange, two messages cross, so each node merges what the other had before. */
  | { readonly does: 'receive' | 'exchange'; readonly node: number; readonly from: number };

interface NodeCopy {
  readonly state: State;
  readonly shown: CrdtValue;
  /** How many edits of each node it has. */
  readonly vector: readonly number[];
  /** The two states that it was merged from. Null if it comes from `start` or `edit`. */
  readonly parts: readonly [mine: State, theirs: State] | null;
}

/** Stories never change, so longer ones share their beginnings. */
export interface Story {
  readonly meaning: Meaning;
  readonly nodes: readonly NodeCopy[];
  /** In the order in which they were made. */
  readonly edits: readonly StoryEdit[];
  /** For each node, its own edits as text. */
  readonly editKeys: readonly string[];
  /** Null before the first event. */
  readonly last: { readonly event: StoryEvent; readonly before: Story } | null;
}

export interface Violation {
  readonly law: Law;
  readonly says: string;
  /** The calls that show which law is broken, in a sentence. Empty if the story says it all. */
  readonly evidence: string;
  /** The nodes that show something wrong. */
  readonly nodes: readonly number[];
}

const NODES = [...NODE_NAMES.keys()];

export function emptyStory(crdt: CheckedCrdt, meaning: Meaning): Story {
  const state = crdt.start();
  const copy = { state, shown: crdt.value(state), vector: NODES.map(() => 0), parts: null };
  return { meaning, nodes: NODES.map(() => copy), edits: [], editKeys: NODES.map(() => ''), last: null };
}

export function editsAt({ meaning, nodes }: Story, node: number): StoryEvent[] {
  const { shown, vector } = nodes[node]!;
  return meaning.actions(shown, node, vector[node]!).map((action) => ({ does: 'edit', node, action }));
}

/** A late message needs no event of its own: the third node can hold an old state, and pass it on later. */
export const MESSAGES: readonly StoryEvent[] = (['receive', 'exchange'] as const).flatMap((does) =>
  NODES.flatMap((from) =>
    NODES.filter((node) => (does === 'receive' ? node !== from : node > from)).map((node) => ({ does, node, from })),
  ),
);

export function eventsAfter(story: Story): StoryEvent[] {
  return [...NODES.flatMap((node) => editsAt(story, node)), ...MESSAGES];
}

/** The nodes whose state an event replaces. */
export function changedBy(event: StoryEvent): readonly number[] {
  return event.does === 'exchange' ? [event.from, event.node] : [event.node];
}

export function continued(crdt: CheckedCrdt, before: Story, event: StoryEvent): Story {
  const { meaning } = before;
  const nodes = [...before.nodes];
  const last = { event, before };
  if (event.does === 'edit') {
    const { node, action } = event;
    const own = before.nodes[node]!;
    const state = crdt.edit(own.state, action, NODE_NAMES[node]!);
    const vector = own.vector.with(node, own.vector[node]! + 1);
    nodes[node] = { state, shown: crdt.value(state), vector, parts: null };
    const edit = { author: node, vector, action, before: own.shown };
    const editKeys = before.editKeys.with(
      node,
      `${before.editKeys[node]}${Object.values(action)} ${vector} ${own.shown};`,
    );
    return { meaning, nodes, edits: [...before.edits, edit], editKeys, last };
  }
  for (const node of changedBy(event)) {
    const [mine, theirs] = [before.nodes[node]!, before.nodes[senderTo(node, event)]!];
    const state = crdt.merge(mine.state, theirs.state);
    const vector = mine.vector.map((count, author) => Math.max(count, theirs.vector[author]!));
    nodes[node] = { state, shown: crdt.value(state), vector, parts: [mine.state, theirs.state] };
  }
  return { meaning, nodes, edits: before.edits, editKeys: before.editKeys, last };
}

function senderTo(receiver: number, { node, from }: Extract<StoryEvent, { from: number }>): number {
  return receiver === node ? from : node;
}

/** Equal for stories that can only go on in the same ways, such as two with unrelated events in another order. */
export function keyOf({ nodes, editKeys }: Story): string {
  return `${nodes.map(({ state, vector }) => `${state.id} ${vector}`).join(' ')} ${editKeys.join('|')}`;
}

export function editsKnownTo({ nodes, edits }: Story, node: number): StoryEdit[] {
  const known = nodes[node]!.vector;
  return edits.filter(({ author, vector }) => vector[author]! <= known[author]!);
}

/** What the last event has broken, if anything. */
export function violationIn(crdt: CheckedCrdt, story: Story): Violation | null {
  for (const node of story.last ? changedBy(story.last.event) : [0]) {
    const violation = violationAt(crdt, story, node);
    if (violation) return violation;
  }
  return null;
}

function violationAt(crdt: CheckedCrdt, story: Story, node: number): Violation | null {
  const name = NODE_NAMES[node];
  const now = story.nodes[node]!;
  const objection = () => story.meaning.objection(now.shown, editsKnownTo(story, node));
  const objectionText = (objection: string) => `${name} shows ${quoted(now.shown)}, but ${objection}.`;
  if (story.last === null || story.last.event.does === 'edit') {
    const found = objection();
    if (found === null) return null;
    return { law: 'edits mean what they said', says: objectionText(found), evidence: '', nodes: [node] };
  }

  const { event, before } = story.last;
  const [mine, theirs] = [before.nodes[node]!, before.nodes[senderTo(node, event)]!];
  const violation = (says: string, nodes: readonly number[]): Violation => ({
    ...brokenLaw(crdt, mine, theirs, objection() !== null),
    says,
    nodes,
  });
  if (haveSameEdits(now, mine)) {
    if (!areEqual(now.shown, mine.shown))
      return violation(`${name} got nothing new, but went from ${quoted(mine.shown)} to ${quoted(now.shown)}.`, [node]);
    if (sizeOf(now.state) > sizeOf(mine.state) && sizeOf(crdt.merge(now.state, theirs.state)) > sizeOf(now.state))
      return {
        law: 'merging is idempotent',
        says: `${name} got nothing new, but its state grew.`,
        evidence: 'It grows again each time that the same message comes.',
        nodes: [],
      };
  } else {
    const found = objection();
    if (found !== null) return violation(objectionText(found), [node]);
  }
  const other = story.nodes.findIndex((copy) => haveSameEdits(copy, now) && !areEqual(copy.shown, now.shown));
  if (other < 0) return null;
  const [otherName, otherShown] = [NODE_NAMES[other], quoted(story.nodes[other]!.shown)];
  return violation(
    `${name} and ${otherName} have the same edits, but ${name} shows ${quoted(now.shown)} and ${otherName} shows ${otherShown}.`,
    [node, other],
  );
}

/** Finds out why a merge went wrong, by trying the laws on its two states. */
function brokenLaw(
  crdt: CheckedCrdt,
  mine: NodeCopy,
  theirs: NodeCopy,
  isMeaningBroken: boolean,
): Pick<Violation, 'law' | 'evidence'> {
  const merged = (a: NodeCopy, b: NodeCopy) => crdt.value(crdt.merge(a.state, b.state));
  const shareAnEdit = mine.vector.some((count, author) => count > 0 && theirs.vector[author]! > 0);
  const unstable = [theirs, mine].find((copy) => shareAnEdit && !areEqual(merged(copy, copy), copy.shown));
  if (unstable) {
    const evidence = `A state that shows ${quoted(unstable.shown)}, merged with itself, shows ${quoted(merged(unstable, unstable))}.`;
    return { law: 'merging is idempotent', evidence };
  }
  const [oneWay, otherWay] = [merged(mine, theirs), merged(theirs, mine)];
  if (!areEqual(oneWay, otherWay)) {
    const evidence = `The last merge shows ${quoted(oneWay)}. With its two states swapped, it shows ${quoted(otherWay)}.`;
    return { law: 'merging is commutative', evidence };
  }
  const regrouped = [
    ...(mine.parts?.map((part, nth, parts) => crdt.merge(part, crdt.merge(parts[1 - nth]!, theirs.state))) ?? []),
    ...(theirs.parts?.map((part, nth, parts) => crdt.merge(crdt.merge(mine.state, part), parts[1 - nth]!)) ?? []),
  ].find((state) => !areEqual(crdt.value(state), oneWay));
  if (regrouped) {
    const evidence = `The last two merges show ${quoted(oneWay)}. With their three states grouped in another way, they show ${quoted(crdt.value(regrouped))}.`;
    return { law: 'merging is associative', evidence };
  }
  if (isMeaningBroken) return { law: 'edits mean what they said', evidence: '' };
  return { law: 'merging is associative', evidence: 'The same edits were merged along two routes, with two results.' };
}

const haveSameEdits = (a: NodeCopy, b: NodeCopy) => a.vector.every((count, author) => count === b.vector[author]);

const areEqual = (a: CrdtValue, b: CrdtValue) => a === b || JSON.stringify(a) === JSON.stringify(b);

/** Roughly the number of entries. A number that merely gets more digits doesn't count. */
const sizeOf = ({ json }: State) => json.split(',').length;

/** A value within a sentence. */
export function quoted(value: CrdtValue): string {
  if (typeof value === 'number') return `${value}`;
  if (value.length === 0) return 'nothing';
  return typeof value === 'string' ? `‘${value}’` : `[${value.join(', ')}]`;
}

export function sentenceOf(before: Story, event: StoryEvent): string {
  const name = NODE_NAMES[event.node];
  if (event.does === 'edit')
    return `${name} ${before.meaning.describe(event.action, before.nodes[event.node]!.shown)}.`;
  const sender = NODE_NAMES[event.from];
  if (event.does === 'exchange') return `${sender} and ${name} send each other their states at the same time.`;
  const isRepeated = before.last?.event === event;
  return `${name} gets ${sender}’s state${isRepeated ? ' again' : ''}, and merges it.`;
}
