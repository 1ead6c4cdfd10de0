import { type AnyLab, type AnyLabTypes, type Groups, isComplete, startingSettings } from '../labs/lab.ts';
import { brokenProperties } from '../labs/property.ts';
import type { AnyPuzzle } from '../labs/puzzle.ts';
import type { NodeId } from '../vocabulary.ts';
import { type PlayedRound, playRound } from './lab-round.ts';
import type { MessageAction } from '../labs/action.ts';
import { type SimulatedRound, type WhatIf, whatIf } from './what-if.ts';

export interface PlayedPuzzle extends WhatIf {
  readonly isSolved: boolean;
}

/**
 * The picture has all messages, because any of them may be next.
 *
 * @param before the changes of the round to compare it with. If left out, all but the last one
 */
export function playPuzzle(
  puzzle: AnyPuzzle,
  lab: AnyLab,
  changes: readonly MessageAction[],
  before: readonly MessageAction[] | null = changes.length > 0 ? changes.slice(0, -1) : null,
): PlayedPuzzle {
  const round = roundOf(puzzle, lab, changes);
  const { isSolved, groups, nameOf } = tryPuzzle(puzzle, lab, changes);
  // A lab's own story would only show the messages that matter for it.
  const { story, ...told } = whatIf(
    { ...lab, story: () => '' },
    round,
    before ? { ...round, changes: before } : undefined,
  );
  /** Each node's role before anything has happened, such as 'the ticket shop'. */
  const parts = new Map(
    groups.flat().map((seen) => {
      const { title } = lab.role({ ...seen, reported: {} }, round.settings, nameOf);
      return [seen.id, title.replace(/^./, (first) => first.toLowerCase())];
    }),
  );
  const areEqual = new Set(parts.values()).size === 1;
  const partOf = (id: NodeId) => (areEqual ? null : (parts.get(id) ?? null));
  const rows = story?.rows.map((row) => ({ ...row, part: row.part ?? partOf(row.id) })) ?? [];
  return { ...told, story: story && { ...story, rows }, isSolved };
}

/** Much quicker than `playPuzzle`, because it tells no story. */
export function tryPuzzle(
  puzzle: AnyPuzzle,
  lab: AnyLab,
  changes: readonly MessageAction[],
): PlayedRound & { readonly isSolved: boolean } {
  const { settings, nodes, seed } = roundOf(puzzle, lab, changes);
  const conditions = { nodes, notesLost: 0, isBrief: true, actions: changes };
  const played = playRound(lab, settings, seed, conditions);
  const { stuckAt, groups } = played;
  // It's no solution to reload the page of a node that can't go on.
  const hasEnded = stuckAt === null && groups.length > 0 && groups.every(isComplete);
  return { ...played, isSolved: hasEnded && reachesGoal(puzzle, lab, groups as Groups<AnyLabTypes>, settings) };
}

function reachesGoal(puzzle: AnyPuzzle, lab: AnyLab, groups: Groups<AnyLabTypes>, settings: object): boolean {
  if ('isSolved' in puzzle) return puzzle.isSolved(groups, settings);
  return brokenProperties(lab, settings, groups).some(({ name }) => name === puzzle.breaks);
}

const roundOf = (
  { settings, nodes, seed }: AnyPuzzle,
  lab: AnyLab,
  changes: readonly MessageAction[],
): SimulatedRound => ({ settings: { ...startingSettings(lab), ...(settings as object) }, nodes, seed, changes });
