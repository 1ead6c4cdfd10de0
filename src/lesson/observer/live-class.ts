import type { TraceIndex } from '../../node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { WatchedLog } from '../../protocols/board/watched-log.ts';
import { hasSeenEdit, parseReplicaKey, type VersionVector } from '../../protocols/merge/edit.ts';
import type { BoardScene } from '../../room/board-scene.ts';
import type { LiveClass } from '../board-scene/picture.ts';
import { sideOf } from '../board-scene/steps.ts';
import { boardsOf } from './class-boards.ts';
import { isRunning, type ObservedNode } from './observed.ts';

/** The shared board, in the form that the guided exercise on it (`../board-scene/`) reads. */
export function liveClassOf(
  traceIndex: TraceIndex,
  scene: BoardScene,
  nodes: readonly ObservedNode[],
  now: Milliseconds,
): LiveClass {
  const board = boardsOf(traceIndex).edition(scene.edition);
  const awake = nodes.filter(isRunning).map(({ id }) => id);
  // An unplugged node is cut off from all others by a simulated fault.
  const pluggedIds = nodes.flatMap(({ id, plugged: isPlugged }) => (isPlugged ? id : []));
  let editsSeenByPlugged, countedEdits;
  return {
    edits: board.edits,
    records: board.log.signed.edits.records,
    awake,
    madeAt: (edit) => board.madeAt(edit),
    wasUnplugged: (edit) => traceIndex.faultsAt(edit.author.node, board.madeAt(edit)).node['unplugged'] === true,
    hasArrived: (edit) =>
      !board.log.signed.hasForked(edit.author) &&
      hasSeenEdit((editsSeenByPlugged ??= board.seenBy(pluggedIds, now)), edit),
    isCounted: (edit) => hasSeenEdit((countedEdits ??= countedEditsOf(board.log, scene, awake)), edit),
  };
}

/**
 * The edits that a node other than their author has witnessed. Somebody who is alone on their side can't have a witness
 * before the heal, so their own word has to do.
 */
function countedEditsOf({ signed, witnessed }: WatchedLog, scene: BoardScene, awake: readonly NodeId[]): VersionVector {
  const isAlone = (author: NodeId) =>
    sideOf(scene, author) !== null && awake.every((id) => id === author || sideOf(scene, id) !== sideOf(scene, author));
  const ofLoneAuthors = [...signed.edits.seen].filter(([key]) => isAlone(parseReplicaKey(key).node));
  return signed.edits.causalPastOf([...witnessed, ...ofLoneAuthors]);
}
