import type { BoardAction, Edit } from '../../../protocols/merge/edit.ts';
import { replicaKeyOf } from '../../../node/replica.ts';
import { writerId } from '../../../protocols/merge/comparison/merge-case.ts';
import { shortened } from '../../../node/trace/shortened.ts';
import type { CrdtAction, CrdtType } from '../../student-code/crdt/contract.ts';
import type { RunEdit } from './specifications.ts';
import { type CrdtResult, type LetterIndexes, crdtResultOf } from './result.ts';
import type { CrdtStep, Law } from './steps.ts';
import { nodesChangedBy, editsKnownTo, formatValue, describeEvent, type CrdtRun, type LawViolation } from './run.ts';

/**
 * A run (a sequence of edits and merges at three nodes) that breaks a student's CRDT, as plain data that a page can
 * draw. Nodes are indexes of `NODE_NAMES`. The console returns these fields by these names.
 */
export interface CrdtFinding {
  /** The broken law, such as commutativity. Null if the code threw, never ended, or broke the contract. */
  readonly law: Law | null;
  /** A sentence that says what is wrong after the last event. */
  readonly says: string;
  /** A sentence about the calls that show the mistake. It may be empty. */
  readonly evidence: string;
  /** The line of the student's file at which the code stopped. Null if it didn't stop, or the line is unknown. */
  readonly line: number | null;
  readonly events: readonly DescribedEvent[];
  /** False if a shorter run may exist. */
  readonly isShortest: boolean;
  /** The final value of each node that is wrong, with its letters or items marked as lost, doubled and so on. */
  readonly results: readonly { readonly node: number; readonly result: CrdtResult }[];
}

/** An event of a run, put into words. `says` is the sentence that describes it. */
export interface DescribedEvent {
  readonly says: string;
  /** The nodes that the event has changed, each with its new value (`shows`) and its new state, as text. */
  readonly nodes: readonly { readonly node: number; readonly shows: string; readonly state: string }[];
}

export function findingOf(
  { type, depth }: CrdtStep,
  run: CrdtRun,
  { law, message, evidence, nodes }: LawViolation,
): CrdtFinding {
  const events = describeEvents(run);
  const results = nodes.map((node) => {
    const edits = editsKnownTo(run, node);
    const value = run.nodes[node]!.shownValue;
    const letterIndexes = type === 'text' ? letterIndexesOf(edits, String(value)) : null;
    return {
      node,
      result: crdtResultOf(
        type,
        edits.map((edit) => boardEditOf(type, edit)),
        { value, letterIndexes },
      ),
    };
  });
  // Every run of up to `depth` events has been played, so a failed run with at most one more is a shortest one.
  return { law, says: message, evidence, line: null, events, isShortest: events.length <= depth + 1, results };
}

/** A run is a linked list: `last` has its latest event, and the run before that. */
export function describeEvents(run: CrdtRun): DescribedEvent[] {
  if (run.last === null) return [];
  const { runBefore, event } = run.last;
  const nodes = nodesChangedBy(event).map((node) => {
    const { shownValue, state } = run.nodes[node]!;
    return { node, shows: formatValue(shownValue), state: shortened(state.json) };
  });
  return [...describeEvents(runBefore), { says: describeEvent(runBefore, event), nodes }];
}

/** Converts an edit to the shared board's format, which `crdtResultOf` reads. The type serves as the field's key. */
function boardEditOf(key: CrdtType, { author, vectorClock, action }: RunEdit): Edit {
  const replicaOf = (node: number) => ({ node: writerId(node), incarnation: 1 });
  const versionVector = new Map(vectorClock.map((count, node) => [replicaKeyOf(replicaOf(node)), count]));
  return {
    author: replicaOf(author),
    number: vectorClock[author]!,
    seen: versionVector,
    wallClockMs: 0,
    action: boardActionOf(key, action),
  };
}

function boardActionOf(key: string, action: CrdtAction): BoardAction {
  if ('by' in action) return { do: 'increment', key, by: action.by };
  if ('value' in action) return { do: 'set', key, value: action.value };
  if ('item' in action) return { do: action.do, key, item: action.item };
  if (action.do === 'erase') return { do: 'erase', key, position: action.at, count: 1 };
  return { do: 'type', key, position: action.at, text: action.letter };
}

/**
 * Finds, for each letter of a text, the edit that typed it. Equal letters can't be told apart, so each is matched to
 * the first edit with that letter that is still unmatched.
 */
function letterIndexesOf(edits: readonly RunEdit[], text: string): LetterIndexes {
  const typedLetters = edits.flatMap(({ action }) => ('letter' in action ? action.letter : []));
  const matchedIndexes = new Set<number>();
  const matchLetter = (letter: string) => {
    const unmatchedIndex = typedLetters.findIndex((other, nth) => other === letter && !matchedIndexes.has(nth));
    matchedIndexes.add(unmatchedIndex);
    return unmatchedIndex < 0 ? typedLetters.indexOf(letter) : unmatchedIndex;
  };
  const erased = edits.flatMap(({ action, valueBefore }) =>
    'do' in action && action.do === 'erase' ? matchLetter(String(valueBefore).charAt(action.at)) : [],
  );
  return { erased, visible: text.split('').map(matchLetter) };
}
