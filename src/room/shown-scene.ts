import type { NodeId } from '../node/vocabulary.ts';
import type { BoardScene } from './board-scene.ts';
import type { ProtocolOptions } from './protocol-options.ts';
import type { RoomState } from './room-state.ts';

/**
 * The board's scene is a guided exercise that splits the class into a blue and a pink side; its `wall` is that split.
 * Every tab loads this part of it at once, because the split must already apply to the tab's first link.
 */

/** The scene, if phones show it now. Null if they show something else, or if its board has been wiped since. */
export function shownScene({
  boardScene,
  boardEdition,
  watching,
  exercise,
  lesson: activity,
}: ProtocolOptions): BoardScene | null {
  const isOnPhones = watching === 'board' && !exercise && !activity?.lab;
  return isOnPhones && boardScene?.isShown && boardScene.edition === boardEdition ? boardScene : null;
}

/**
 * Adds the scene's faults for one node: the cuts to the other side, and the blue side's wrong clock. They're derived
 * and never stored, so they can't outlast the scene.
 */
export function withSceneFaults(roomState: RoomState, self: NodeId): RoomState {
  const { choices, rules, conditions } = roomState;
  const scene = shownScene(choices);
  if (!scene?.wall) return roomState;
  // A latecomer is cut off from both sides until it's given one, so it can't be a bridge between them.
  const unreachableIds = Object.values(scene.sides).flatMap((side) => (side.includes(self) ? [] : side));
  const cuts = unreachableIds.flatMap((other) => [
    { from: self, to: other, cut: true },
    { from: other, to: self, cut: true },
  ]);
  const wallOffsetMs = scene.sides.blue.includes(self) ? scene.wall.blueAheadMs : 0;
  const ownCondition = {
    ...conditions.find(({ id }) => id === self),
    id: self,
    ...(wallOffsetMs > 0 && { wallOffsetMs }),
  };
  return { ...roomState, rules: [...rules, ...cuts], conditions: [ownCondition] };
}
