import type { RelayPlace } from '../../session/connection/relay-place.ts';

/**
 * Tells a class that its Wi-Fi doesn't let devices reach each other, so that links go through a TURN relay.
 *
 * @param place where the relay runs: `site` is a separate TURN server, and the others are Netsplit's own server
 * @param hasDirectLinks whether only some links are relayed. Those are marked with ◇ in a node's list of links
 */
export function relaySentence(place: RelayPlace, hasDirectLinks = false): string {
  const [devices, subject] = hasDirectLinks ? ['some devices', 'their links (◇) run'] : ['devices', 'the class runs'];
  const opening = `This network keeps ${devices} apart, so ${subject} through`;
  if (place === 'site') return `${opening} a relay, and will stop if the relay does.`;
  return `${opening} ${place === 'this computer' ? place : 'the computer that runs Netsplit'}, and will stop with the server.`;
}
