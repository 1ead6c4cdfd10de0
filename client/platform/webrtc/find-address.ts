import type { Milliseconds } from '#src/node/vocabulary.ts';

/** A server answers within milliseconds, but this leaves time to resend a lost packet four times. */
const TIMEOUT_MS: Milliseconds = 5_000;

/** Tests whether ICE gathers a candidate of this kind from these servers: `srflx` from STUN, or `relay` from TURN. */
export async function findsAddress(kind: 'srflx' | 'relay', iceServers: RTCIceServer[]): Promise<boolean> {
  const connection = new RTCPeerConnection({ iceServers, iceTransportPolicy: kind === 'relay' ? 'relay' : 'all' });
  /** Phones give their real address instead of an mDNS name, and then leave out the one from STUN if it's the same. */
  let revealsOwnAddress = false;
  const gathering = new Promise<boolean>((resolve) => {
    setTimeout(() => resolve(false), TIMEOUT_MS);
    connection.onicecandidate = ({ candidate }) => {
      if (candidate === null) resolve(kind === 'srflx' && revealsOwnAddress && iceServers.length > 0);
      else if (candidate.type === kind) resolve(true);
      else if (candidate.type === 'host') revealsOwnAddress ||= !candidate.address?.endsWith('.local');
    };
  });
  connection.createDataChannel('');
  await connection.setLocalDescription();
  const isFound = await gathering;
  connection.close();
  return isFound;
}
