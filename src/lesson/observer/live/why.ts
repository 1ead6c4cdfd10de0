import type { VersionVector } from '../../../node/replica.ts';
import { type Copy, isOnListAt, type LibraryList } from '../../../protocols/list/library-list.ts';
import type { Write } from '../../../protocols/list/lww-list.ts';
import type { Move } from '../../../protocols/list/moves.ts';
import type { SharedList } from '../../../protocols/list/shared-list.ts';
import { isSharedThing, SHARED_THINGS, type ThingId, type ThingName } from '../../../protocols/list/things.ts';
import { areConcurrent, type Edit } from '../../../protocols/merge/edit.ts';
import { compareByWallClock } from '../../../protocols/merge/last-write-wins.ts';
import { ENGINE_WORDS } from '../../../protocols/merge/words.ts';
import type { ListEngine, ListLibrary } from '../../../room/live/live-class.ts';
import type { Tone } from '../../../room/slides/slide.ts';
import { say, who } from '../../../room/slides/words.ts';
import { leftEdgeOf, type LiveFacts } from './live-facts.ts';
import type { LensView, ShownCopy, ShownInsertion } from './live-view.ts';

/** ‘Why?’ under the lens ‘Merge’: what one engine stores of two concurrent moves. All engines show the same two. */

/** Both have inserted a copy that is still on the list. */
interface Conflict {
  readonly earlier: Move;
  readonly later: Move;
  readonly toneOf: (move: Move) => Tone;
}

type MovedCopy = Copy & { readonly move: Move };

/** Null while this page lacks the engine, or is catching up. */
export function whyView(facts: LiveFacts, engine: ListEngine, seen: VersionVector): LensView | null {
  const list = facts.listWith([seen]);
  const yjs = list?.library('yjs');
  if (!list || !yjs || (engine !== 'lww' && !list.library(engine))) return null;
  const conflict = conflictIn(facts, list, yjs, seen);
  if (conflict === null)
    return {
      says: say`No two things on the list were put there concurrently, so there’s no conflict to explain.`,
      panel: null,
    };
  return engine === 'lww'
    ? writesView(list, conflict, seen)
    : copiesView(list.library(engine)!, engine, conflict, seen);
}

/** In the list's order. */
const movedCopiesOf = (library: LibraryList, seen: VersionVector): MovedCopy[] =>
  library.ids
    .map((id) => library.copyOf(id)!)
    .filter((copy): copy is MovedCopy => copy.move !== null && isOnListAt(seen, copy));

const hasSameNeighbours = (a: Copy, b: Copy) => a.after === b.after && a.before === b.before;

/** The pair that explains most: a duplicate, best of the thing that the projector asks for. Else one that has cost last write wins a thing. */
function conflictIn({ activity }: LiveFacts, list: SharedList, yjs: LibraryList, seen: VersionVector): Conflict | null {
  const keptEdits = new Set<Edit>();
  for (let write = list.lww.winnerAt(seen); write !== null; write = write.base) keptEdits.add(write.move.edit);
  const isMissing = ({ kind, thing }: Move) => kind === 'on' && !list.lww.thingsAt(seen).includes(thing);
  const automerge = list.library('automerge');
  const copies = movedCopiesOf(yjs, seen)
    .filter(({ move }) => automerge?.wasGiven(move) ?? true)
    .sort((a, b) => compareByWallClock(a.move.edit, b.move.edit));

  let best: { readonly earlier: Move; readonly later: Move; readonly score: number } | null = null;
  for (const [index, a] of copies.entries()) {
    const [isLost, isDropped] = [isMissing(a.move), !keptEdits.has(a.move.edit)];
    for (const b of copies.slice(index + 1)) {
      if (!areConcurrent(a.move.edit, b.move.edit)) continue;
      const isDuplicate = a.thing === b.thing;
      const isAskedFor = isDuplicate && a.thing === SHARED_THINGS[0];
      const byWeight = [
        isDuplicate,
        isAskedFor,
        isLost,
        hasSameNeighbours(a, b),
        isDropped,
        keptEdits.has(b.move.edit),
      ];
      const score = byWeight.reduce((sum, has) => 2 * sum + Number(has), 0);
      if (score >= (best?.score ?? 0)) best = { earlier: a.move, later: b.move, score };
    }
  }
  if (best === null) return null;
  const { earlier, later } = best;
  const columnOf = ({ edit }: Move) => leftEdgeOf(activity, [edit.author.node]);
  const left = columnOf(earlier) <= columnOf(later) ? earlier : later;
  return { earlier, later, toneOf: ({ edit }) => (edit === left.edit ? 'blue' : 'pink') };
}

const authorOf = ({ edit }: Move) => who(edit.author.node);

function writesView(list: SharedList, { earlier, later, toneOf }: Conflict, seen: VersionVector): LensView {
  const lastMoves = list.lastMovesAt(seen);
  const nameOf = (thing: ThingId) => (isSharedThing(thing) ? thing : lastMoves.get(thing)!.name);
  const shown = ({ move, timestamp, things }: Write) => ({
    by: move.edit.author.node,
    tone: toneOf(move),
    timeMs: timestamp.timeMs,
    things: things.map((thing) => ({ name: nameOf(thing), tone: thing === move.thing ? toneOf(move) : undefined })),
  });
  const what =
    earlier.thing === later.thing
      ? say`${authorOf(later)} and ${authorOf(earlier)} both moved the ${[later.name]}, and each wrote a whole list.`
      : say`${authorOf(later)} and ${authorOf(earlier)} each wrote a whole list, without the other’s edit.`;
  return {
    says: say`${what} Last write wins keeps one of them.`,
    panel: {
      kind: 'writes',
      writes: [later, earlier].map((move) => shown(list.lww.writeOf(move))),
      isLatest: list.lww.winnerAt(seen)?.move.edit === later.edit,
    },
  };
}

function copiesView(list: LibraryList, library: ListLibrary, conflict: Conflict, seen: VersionVector): LensView | null {
  const { earlier, later, toneOf } = conflict;
  const [first, second] = movedCopiesOf(list, seen).filter(({ move }) =>
    [earlier.edit, later.edit].includes(move.edit),
  );
  if (!first || !second) return null;
  const shownCopy = (copy: Copy): ShownCopy => ({
    id: copy.id,
    name: copy.move?.name ?? (copy.thing as ThingName),
    isTombstone: !isOnListAt(seen, copy),
  });
  const shown = (copy: MovedCopy): ShownInsertion => ({
    by: copy.move.edit.author.node,
    tone: toneOf(copy.move),
    copy: shownCopy(copy),
    after: copy.after && shownCopy(copy.after),
    before: copy.before && shownCopy(copy.before),
    replaced: copy.replaces[0] ? shownCopy(copy.replaces[0]) : null,
  });
  const [name, a, b] = [ENGINE_WORDS[library].name, first.move, second.move];
  return {
    says:
      a.kind === 'front' && a.thing === b.thing
        ? say`${[name]} has no move. ${authorOf(a)} and ${authorOf(b)} each deleted the ${[a.name]} and inserted a copy, and both copies stay.`
        : say`${[name]} keeps ${authorOf(a)}’s ${[a.name]} and ${authorOf(b)}’s ${[b.name]}. Each has its own id, and names where it was inserted.`,
    panel: {
      kind: 'copies',
      library,
      insertions: [shown(first), shown(second)],
      isOrderedById: hasSameNeighbours(first, second),
      tombstoneCount: list.tombstoneCountAt(seen),
    },
  };
}
