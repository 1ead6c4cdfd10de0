import { site } from '../../route.ts';
import { nextTask } from '../time/timers.ts';
import type { PeerNetwork } from '../webrtc/connection.ts';
import { webRtc } from '../webrtc/data-channels.ts';
import { InPageNetwork } from './in-page-network.ts';

export const memoryOfPage = new InPageNetwork(nextTask);

/** For a page with simulated students. If its room is in the page too, it works without WebRTC. */
export function pageNetwork(): PeerNetwork {
  return { ...memoryOfPage.before(webRtc), isAvailable: webRtc.isAvailable || site.connect !== null };
}
