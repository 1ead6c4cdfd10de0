import type { IceAdvice } from '#src/node/wire/signaling-messages.ts';

/** Where relayed links pass: through the server, which may run on this computer, or through a relay of the site. */
export type RelayPlace = 'this computer' | 'server' | 'site';

export function relayPlaceOf(ice: IceAdvice | undefined): RelayPlace {
  if (!ice?.relay) return 'site';
  return ice.relay.isOnThisComputer ? 'this computer' : 'server';
}
