import { site } from '../../route.ts';
import { nextTask } from '../time/next-task.ts';
import type { PeerNetwork } from '../webrtc/connection.ts';
import { webRtc } from '../webrtc/data-channels.ts';
import { InPageNetwork } from './in-page-network.ts';

/** The in-memory network of this page's main thread. It links the page to its simulated students. */
export const inPageNetwork = new InPageNetwork(nextTask);

/**
 * The network of a page with simulated students: in memory to them, and WebRTC to all others. If the signalling server
 * runs in the page too (`site.connect`), it's usable without WebRTC.
 */
export function pageNetwork(): PeerNetwork {
  return { ...inPageNetwork.withFallback(webRtc), isAvailable: webRtc.isAvailable || site.connect !== null };
}
