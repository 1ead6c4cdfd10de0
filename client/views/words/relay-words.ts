import type { RelayPlace } from '../../session/connection/relay-place.ts';

/**
 * What it means for a class that the network keeps devices apart.
 *
 * @param isPartly whether some links are still direct
 */
export function relaySentence(place: RelayPlace, isPartly = false): string {
  const [devices, what] = isPartly ? ['some devices', 'their links (◇) run'] : ['devices', 'the class runs'];
  const apart = `This network keeps ${devices} apart, so ${what} through`;
  if (place === 'site') return `${apart} a relay, and will stop if the relay does.`;
  return `${apart} ${place === 'this computer' ? place : 'the computer that runs Netsplit'}, and will stop with the server.`;
}
