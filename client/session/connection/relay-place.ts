import type { IceAdvice } from '#src/node/wire/signaling-messages.ts';

/**
 * Where the TURN relay runs that carries links between tabs which can't connect directly: in Netsplit's server, which
 * may be on this very computer, or in a separate TURN server that the operator has set up ('site').
 */
export type RelayPlace = 'this computer' | 'server' | 'site';

export function relayPlaceOf(ice: IceAdvice | undefined): RelayPlace {
  if (!ice?.relay) return 'site';
  return ice.relay.isOnThisComputer ? 'this computer' : 'server';
}
