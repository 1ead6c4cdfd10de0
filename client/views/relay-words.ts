import type { Path } from '#src/wire/link-messages.ts';
import type { RelayPlace } from '../session/snapshots.ts';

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

/** Of the links whose path is known, from 0 to 1. */
export function relayedShareOf(links: readonly { readonly path: Path | null }[]): number {
  const known = links.filter(({ path }) => path !== null);
  return known.length === 0 ? 0 : known.filter(({ path }) => path === 'relay').length / known.length;
}
