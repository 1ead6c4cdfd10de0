import type { NodeId } from '../node/vocabulary.ts';
import type { BoardScene } from './board-scene.ts';
import type { ProtocolOptions } from './protocol-options.ts';
import type { RoomState } from './room-state.ts';

/**
 * The board's scene is a guided exercise that splits the class into a blue and a pink side; its `wall` is that split.
 * This file is loaded before the rest of the scene, because the split must already apply to a tab's first link.
 */

/**
 * The scene, if students' phones show it now. An open lab or a solo `exercise` takes the place of the view that they're
 * `watching`. Wiping the board raises `boardEdition`, which ends the scene.
 */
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
  const { choices: options, rules: linkRules, conditions: nodeFaults } = roomState;
  const scene = shownScene(options);
  if (!scene?.wall) return roomState;
  // A latecomer is cut off from both sides until it's given one, so it can't be a bridge between them.
  const unreachableIds = Object.values(scene.sides).flatMap((side) => (side.includes(self) ? [] : side));
  const cuts = unreachableIds.flatMap((other) => [
    { from: self, to: other, cut: true },
    { from: other, to: self, cut: true },
  ]);
  // `wallOffsetMs` is the offset of the wall clock, and isn't named after the scene's `wall`.
  const wallOffsetMs = scene.sides.blue.includes(self) ? scene.wall.blueAheadMs : 0;
  const ownFaults = {
    ...nodeFaults.find(({ id }) => id === self),
    id: self,
    ...(wallOffsetMs > 0 && { wallOffsetMs }),
  };
  return { ...roomState, rules: [...linkRules, ...cuts], conditions: [ownFaults] };
}
