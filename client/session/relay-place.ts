import type { IceAdvice } from '#src/wire/signaling-messages.ts';
import type { RelayPlace } from './snapshots.ts';

export function relayPlaceOf(ice: IceAdvice | undefined): RelayPlace {
  if (!ice?.relay) return 'site';
  return ice.relay.isOnThisComputer ? 'this computer' : 'server';
}
