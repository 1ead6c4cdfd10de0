import type { TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { WatchedLog } from '../../protocols/board/watched-log.ts';
import { hasSeenEdit, type Edit } from '../../protocols/merge/edit.ts';
import { parseReplicaKey, type VersionVector } from '../../node/replica.ts';
import { boardsOf } from './class-boards.ts';
import { isRunning, type ObservedNode } from './observed.ts';
import type { ClassRound } from '../../room/activity/class-round.ts';
import type { Slide } from '../../room/slides/slide.ts';
import { type ClassPlay, type ClassSeen, MERGING_TEXT, sideOf } from '../lab-kit/class-play.ts';

/** A replay only has the ids. */
type KnownNode = Pick<ObservedNode, 'id'> & Partial<Pick<ObservedNode, 'state' | 'present'>>;

/** The shared board, in the form that a class lab reads. */
export function classSeenIn(traceIndex: TraceIndex, round: ClassRound, nodes: readonly KnownNode[]): ClassSeen {
  const board = boardsOf(traceIndex).edition(round.edition);
  const running = nodes.flatMap(({ id, state = 'joined' }) => (isRunning({ state }) ? id : []));
  // A page that has just been reloaded has heard from no node yet, but the server has told it who is there.
  const notYetHeard = nodes.flatMap(({ id, state, present }) => (state === null && present ? id : []));
  const isUnplugged = (id: NodeId, at: Milliseconds) => traceIndex.faultsAt(id, at).node['unplugged'] === true;
  let countedEdits;
  return {
    edits: board.edits,
    records: board.log.edits.records,
    awake: [...running, ...notYetHeard],
    madeAt: (edit) => board.madeAt(edit),
    wasUnplugged: (edit) => isUnplugged(edit.author.node, board.madeAt(edit)),
    isCounted: (edit) => hasSeenEdit((countedEdits ??= countedEditsOf(board.log, round, running)), edit),
  };
}

export const withEditsWhere = (seen: ClassSeen, isWanted: (edit: Edit) => boolean): ClassSeen => ({
  ...seen,
  edits: seen.edits.filter(isWanted),
  records: seen.records.filter(({ edit }) => isWanted(edit)),
});

/** What the projector shows while a class lab is played. While the sides merge, the last step's picture stays. */
export function liveSlideOf({ steps }: ClassPlay, step: number, round: ClassRound, seen: ClassSeen): Slide {
  return steps[step]?.slide(round, seen) ?? { ...steps.at(-1)!.slide(round, seen), says: [MERGING_TEXT] };
}

/**
 * The edits that a node other than their author has witnessed. Somebody who is alone on their side can't have a witness
 * before the heal, so their own word has to do.
 */
function countedEditsOf({ edits, witnessed }: WatchedLog, round: ClassRound, awake: readonly NodeId[]): VersionVector {
  const isAlone = (author: NodeId) =>
    sideOf(round, author) !== null && awake.every((id) => id === author || sideOf(round, id) !== sideOf(round, author));
  const ofLoneAuthors = [...edits.seen].filter(([key]) => isAlone(parseReplicaKey(key).node));
  return edits.causalPastOf([...witnessed, ...ofLoneAuthors]);
}
