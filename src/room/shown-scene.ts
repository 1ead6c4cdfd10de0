import type { NodeId } from '../node/vocabulary.ts';
import type { BoardScene } from './board-scene.ts';
import type { RoomChoices } from './choices.ts';
import type { RoomState } from './room-state.ts';

/** What every tab knows of the board's scene from its first load on, because the wall must hold for its first link. */

/** The scene that the class is in, unless something else hides it. */
export function shownScene({ boardScene, boardEdition, watching, exercise, lesson }: RoomChoices): BoardScene | null {
  const isOnPhones = watching === 'board' && !exercise && !lesson?.lab;
  return isOnPhones && boardScene?.isShown && boardScene.edition === boardEdition ? boardScene : null;
}

/** The state with the scene's faults for one node. They aren't stored, so they can't outlast the scene. */
export function withSceneFaults(roomState: RoomState, self: NodeId): RoomState {
  const { choices, rules, conditions } = roomState;
  const scene = shownScene(choices);
  if (!scene?.wall) return roomState;
  // A latecomer is kept from both sides until it has one, so it can't be a bridge between them.
  const beyond = Object.values(scene.sides).flatMap((side) => (side.includes(self) ? [] : side));
  const cuts = beyond.flatMap((other) => [
    { from: self, to: other, cut: true },
    { from: other, to: self, cut: true },
  ]);
  const wallOffsetMs = scene.sides.blue.includes(self) ? scene.wall.blueAheadMs : 0;
  const own = { ...conditions.find(({ id }) => id === self), id: self, ...(wallOffsetMs > 0 && { wallOffsetMs }) };
  return { ...roomState, rules: [...rules, ...cuts], conditions: [own] };
}
