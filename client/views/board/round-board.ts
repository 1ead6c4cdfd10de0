import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
import type { BoardFocus } from '#src/lesson/lab-kit/services.ts';
import {
  compare,
  type ComparedPart,
  type Comparison,
  type CompareOptions,
  type Fold,
} from '#src/protocols/merge/comparison/comparison.ts';
import type { MergeEngine } from '#src/protocols/merge/engine.ts';
import { editIdOf, hasSeenEdit, type Edit } from '#src/protocols/merge/edit.ts';
import type { MergeResult } from '#src/protocols/merge/comparison/replay.ts';
import { INITIAL_AUTHOR } from '#src/protocols/merge/comparison/merge-case.ts';
import type { WatchedBoards } from '#src/protocols/board/watched.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { AuthorOf } from './authors.ts';

/**
 * Prepares the comparison of merge engines (last write wins and several CRDTs) after a lab's round on the shared board,
 * a replicated document with named fields. A round begins with setup edits, which give a team its initial content.
 */

export interface RoundToCompare {
  /** All edits that one team's nodes have received, in causal order. */
  readonly edits: readonly Edit[];
  /** The team's first node, which makes the setup edits. */
  readonly opener: NodeId;
  /** How the lab wants its result shown. */
  readonly focus: BoardFocus;
}

/** A round can end before its nodes have reported the edits of the last merge. They do so within this time. */
const REPORTED_WITHIN_MS: Milliseconds = 1_000;

/**
 * The edits that this team had at `time`. They come from the edition of the board that was in use then: each reset of
 * the board starts a new edition.
 */
export function editsOfTeam(boards: WatchedBoards, team: readonly NodeId[], time: Milliseconds): Edit[] {
  const edition = boards.editionAt(time);
  if (edition === null) return [];
  const board = boards.edition(edition);
  const teamVersion = board.seenBy(team, time + REPORTED_WITHIN_MS);
  return board.edits.filter((edit) => hasSeenEdit(teamVersion, edit));
}

/** Wraps `authorOf`, so that the initial content, which `compareRound` gives to `INITIAL_AUTHOR`, has no author. */
export const withoutInitialAuthor =
  (authorOf: AuthorOf): AuthorOf =>
  (node) =>
    node === INITIAL_AUTHOR ? null : authorOf(node);

/**
 * Like `compare`, but only for this round's fields. Their keys end in a tag that is unique to the team and the round,
 * as in 'goals #k3x9'. The result's keys lack the tag. `referenceEngine` decides where lost letters are drawn.
 */
export function compareRound(
  { edits, opener, focus }: RoundToCompare,
  mergeResults: readonly MergeResult[],
  referenceEngine: MergeEngine,
  options: CompareOptions,
): Comparison {
  const tagOf = ({ action }: Edit) => splitKey(action.key).tag;
  const latestTaggedEdit = edits.findLast((edit) => edit.author.node === opener && tagOf(edit) !== '');
  const roundTag = latestTaggedEdit && tagOf(latestTaggedEdit);
  const setupEditIds = new Set(
    edits
      .filter((edit) => tagOf(edit) === roundTag)
      .slice(0, focus.setupEditCount)
      .map(editIdOf),
  );
  // `compare` mustn't fold (collapse) anything. The parts from the setup edits get `isBeforeSplit`.
  const comparison = compare(mergeResults, referenceEngine, {
    ...options,
    shouldFold: false,
    precedesSplit: (edit) => setupEditIds.has(editIdOf(edit)),
  });
  const fields = comparison.fields
    .filter(({ key }) => splitKey(key).tag === roundTag)
    .map(({ kind, key, results }) => {
      const partsToShow = (parts: readonly (ComparedPart | Fold)[]) => {
        // Content from the setup edits loses its author, and a counter's initial 0 is left out.
        const plainParts = (parts as readonly ComparedPart[])
          .map((part) => (part.isBeforeSplit ? { ...part, author: INITIAL_AUTHOR } : part))
          .filter(({ isBeforeSplit, text }) => !(isBeforeSplit && kind === 'counter' && text === '0'));
        // Lost increments go last, so that the class can add up the others.
        if (kind === 'counter') return plainParts.sort((a, b) => Number(a.mark === 'lost') - Number(b.mark === 'lost'));
        return plainParts;
      };
      return {
        kind,
        key: splitKey(key).name,
        results: results.map((result) => ({ ...result, versions: result.versions.map(partsToShow) })),
      };
    });
  return { ...comparison, fields };
}
