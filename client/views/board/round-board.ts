import { splitKey } from '#src/lesson/lab-kit/board-round.ts';
import type { BoardFocus } from '#src/lesson/lab-kit/lab.ts';
import {
  compare,
  type ComparedPart,
  type Comparison,
  type CompareOptions,
  type Fold,
} from '#src/protocols/merge/comparison/comparison.ts';
import type { MergeEngine } from '#src/protocols/merge/engine.ts';
import { idOf, knows, type Edit } from '#src/protocols/merge/edit.ts';
import type { Merged } from '#src/protocols/merge/comparison/replay.ts';
import { EVERYBODY } from '#src/protocols/merge/comparison/scene.ts';
import type { WatchedBoards } from '#src/protocols/board/watched.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import type { AuthorOf } from './authors.ts';

/** The comparison at the end of a lab's round: on the projector, on a phone and in the saved lesson. */

export interface RoundBoard {
  /** Everything that one team has, in causal order. */
  readonly edits: readonly Edit[];
  /** The team's first node. It makes the opening edits, which every board of the round begins with. */
  readonly opener: NodeId;
  /** Null for all fields. */
  readonly focus: BoardFocus | null;
}

/** The edits that these nodes had at `time`, as an observer knows them `now`. */
export function editsOfTeam(boards: WatchedBoards, team: readonly NodeId[], time: Milliseconds, now = time): Edit[] {
  const edition = boards.editionAt(time);
  if (edition === null) return [];
  const board = boards.edition(edition);
  const known = board.seenBy(team, time);
  return board.edits(now).filter((edit) => knows(known, edit));
}

/** Shows the round's opening edits without an author. */
export const withPlainOpening =
  (authorOf: AuthorOf): AuthorOf =>
  (node) =>
    node === EVERYBODY ? null : authorOf(node);

/** Like `compare`, but only for this round's fields. Their keys have the round's tag, which is left out. */
export function compareRound(
  { edits, opener, focus }: RoundBoard,
  merged: readonly Merged[],
  orderingEngine: MergeEngine,
  options: CompareOptions,
): Comparison {
  if (focus === null) return compare(merged, orderingEngine, options);
  const tagOf = ({ action }: Edit) => splitKey(action.key).tag;
  const latest = edits.findLast((edit) => edit.author.node === opener && tagOf(edit) !== '');
  const tag = latest && tagOf(latest);
  const opening = new Set(
    edits
      .filter((edit) => tagOf(edit) === tag)
      .slice(0, focus.openingEdits)
      .map(idOf),
  );
  const comparison = compare(merged, orderingEngine, {
    ...options,
    folds: false,
    wasShared: (edit) => opening.has(idOf(edit)),
  });
  const isExcerpt = focus.isBelowDiagram && options.folds !== false;
  const fields = comparison.fields
    .filter(({ key }) => splitKey(key).tag === tag)
    .map(({ kind, key, results }) => {
      const shown = (parts: readonly (ComparedPart | Fold)[]) => {
        const plain = (parts as readonly ComparedPart[])
          .map((part) => (part.isShared ? { ...part, author: EVERYBODY } : part))
          .filter(({ isShared, text }) => !(isShared && kind === 'counter' && text === '0'));
        // Lost increments go last, so that the class can add up the others.
        if (kind === 'counter') return plain.sort((a, b) => Number(a.mark === 'lost') - Number(b.mark === 'lost'));
        return kind === 'text' && isExcerpt ? excerptOf(plain) : plain;
      };
      return {
        kind,
        key: splitKey(key).name,
        results: results.map((result) => ({ ...result, versions: result.versions.map(shown) })),
      };
    });
  return { ...comparison, fields };
}

/** About two lines on the projector. */
const EXCERPT_LETTERS = 90;

/** The beginning of a text, as one line. Lost letters count, too, so all engines show the same stretch. */
function excerptOf(parts: readonly ComparedPart[]): (ComparedPart | Fold)[] {
  const whole = parts.map(({ text }) => text).join('');
  if (whole.length <= EXCERPT_LETTERS) return parts.map(inOneLine);
  const space = whole.lastIndexOf(' ', EXCERPT_LETTERS);
  const end = space > EXCERPT_LETTERS / 2 ? space : EXCERPT_LETTERS;
  let at = 0;
  const shown = parts.flatMap((part) => {
    const text = part.text.slice(0, Math.max(0, end - at));
    at += part.text.length;
    return text === '' ? [] : inOneLine({ ...part, text });
  });
  return [...shown, { count: whole.length - end }];
}

const inOneLine = (part: ComparedPart): ComparedPart => ({ ...part, text: part.text.replaceAll('\n', ' ¶ ') });
