import { type Face, FACES } from '#src/node/faces.ts';
import { freeName } from '#src/room/identity/names.ts';
import type { ServerRoomRecord } from './stored-room.ts';

type AdmittedTab = Pick<ServerRoomRecord['admitted'][number], 'animal' | 'seatedAs'>;

/**
 * A face and a default name for a new node. It gets the face that the fewest seated nodes have. Among those, it gets the
 * one with which no tab has taken a seat for longest, because a tab that has just left may only be reloading.
 *
 * @param admitted the tabs that the room remembers, the one that last took a seat last
 */
export function dealAnimal(
  admitted: readonly AdmittedTab[],
  takenNames: readonly string[],
): { face: Face; name: string } {
  const seated = admitted.flatMap(({ animal, seatedAs }) => (animal && seatedAs === 'node' ? animal : []));
  const uses = FACES.map((face) => ({
    face,
    count: seated.filter((animal) => animal.face === face).length,
    lastIndex: admitted.findLastIndex(({ animal }) => animal?.face === face),
  }));
  const { face } = uses.sort((a, b) => a.count - b.count || a.lastIndex - b.lastIndex)[0]!;
  // After a restart of the server, `takenNames` lacks those of the nodes that haven't reconnected yet.
  return { face, name: freeName(face, [...takenNames, ...seated.map(({ name }) => name)]) };
}
