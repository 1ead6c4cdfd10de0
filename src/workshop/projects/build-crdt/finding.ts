import { type BoardAction, type Edit, keyOf } from '../../../protocols/merge/edit.ts';
import { writerId } from '../../../protocols/merge/comparison/scene.ts';
import { shortened } from '../../../node/trace/shortened.ts';
import type { CrdtAction, CrdtType } from '../../student-code/crdt/contract.ts';
import type { StoryEdit } from './meanings.ts';
import { type CrdtResult, type LetterTrace, resultOf } from './result.ts';
import type { CrdtStep, Law } from './steps.ts';
import { changedBy, editsKnownTo, quoted, sentenceOf, type Story, type Violation } from './story.ts';

/** A story that breaks a student's CRDT, as plain data that a page can draw. Nodes are indexes of `NODE_NAMES`. */
export interface CrdtFinding {
  /** Null if the code stopped, or didn't keep to the contract. */
  readonly law: Law | null;
  /** What is wrong after the last event. */
  readonly says: string;
  /** The calls that show it, in a sentence. It may be empty. */
  readonly evidence: string;
  /** The line of the student's file at which the code stopped. Null if it didn't stop, or the line is unknown. */
  readonly line: number | null;
  readonly events: readonly ToldEvent[];
  /** False if a shorter story may exist. */
  readonly isShortest: boolean;
  /** What the nodes that are wrong show in the end, as rows of the comparison. */
  readonly results: readonly { readonly node: number; readonly result: CrdtResult }[];
}

/** An event of a story, put into words. */
export interface ToldEvent {
  readonly says: string;
  /** The nodes that it has changed, as they are afterwards. */
  readonly nodes: readonly { readonly node: number; readonly shows: string; readonly state: string }[];
}

export function findingOf(
  { type, depth }: CrdtStep,
  story: Story,
  { law, says, evidence, nodes }: Violation,
): CrdtFinding {
  const events = toldEvents(story);
  const results = nodes.map((node) => {
    const edits = editsKnownTo(story, node);
    const value = story.nodes[node]!.shown;
    const trace = type === 'text' ? traceOf(edits, String(value)) : null;
    return {
      node,
      result: resultOf(
        type,
        edits.map((edit) => boardEditOf(type, edit)),
        { value, trace },
      ),
    };
  });
  return { law, says, evidence, line: null, events, isShortest: events.length <= depth + 1, results };
}

export function toldEvents(story: Story): ToldEvent[] {
  if (story.last === null) return [];
  const { before, event } = story.last;
  const nodes = changedBy(event).map((node) => {
    const { shown, state } = story.nodes[node]!;
    return { node, shows: quoted(shown), state: shortened(state.json) };
  });
  return [...toldEvents(before), { says: sentenceOf(before, event), nodes }];
}

function boardEditOf(key: CrdtType, { author, vector, action }: StoryEdit): Edit {
  const replicaOf = (node: number) => ({ node: writerId(node), incarnation: 1 });
  const seen = new Map(vector.map((count, node) => [keyOf(replicaOf(node)), count]));
  return { author: replicaOf(author), number: vector[author]!, seen, wall: 0, action: boardActionOf(key, action) };
}

function boardActionOf(key: string, action: CrdtAction): BoardAction {
  if ('by' in action) return { do: 'increment', key, by: action.by };
  if ('value' in action) return { do: 'set', key, value: action.value };
  if ('item' in action) return { do: action.do, key, item: action.item };
  if (action.do === 'erase') return { do: 'erase', key, position: action.at, count: 1 };
  return { do: 'type', key, position: action.at, text: action.letter };
}

/**
 * Matches a text's letters to the edits that typed them. Equal letters can't be told apart, so each takes the first
 * such edit that is still unmatched.
 */
function traceOf(edits: readonly StoryEdit[], text: string): LetterTrace {
  const typed = edits.flatMap(({ action }) => ('letter' in action ? action.letter : []));
  const taken = new Set<number>();
  const take = (letter: string) => {
    const free = typed.findIndex((other, nth) => other === letter && !taken.has(nth));
    taken.add(free);
    return free < 0 ? typed.indexOf(letter) : free;
  };
  const erased = edits.flatMap(({ action, before }) =>
    'do' in action && action.do === 'erase' ? take(String(before).charAt(action.at)) : [],
  );
  return { erased, shown: text.split('').map(take) };
}
