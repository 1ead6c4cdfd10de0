/** For `stand-ins.test.ts`: the product's code that lies directly on a stand-in. */

export { linkToServer, SignalingClient } from '#client/platform/signaling/signaling-client.ts';
export { TabTimers } from '#client/platform/time/timers.ts';
export { webRtc } from '#client/platform/webrtc/data-channels.ts';
export { shelf } from '../../bare-pages/disk-shelf.ts';
