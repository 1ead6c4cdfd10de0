import { TabTimers } from '#client/platform/time/timers.ts';
import type { PeerNetwork } from '#client/platform/webrtc/connection.ts';
import { DataChannels, webRtc } from '#client/platform/webrtc/data-channels.ts';
import { RemoteConnection, serveConnection } from '#client/platform/worker/remote-connection.ts';
import { transportCompliance, type TransportHarness } from '../../compliance/transport.ts';
import { meshHarness } from '../meshes.ts';

/** The transport suite over real data channels: several meshes in one page, each with its own connections to the others. */

const stunPort = new URLSearchParams(location.search).get('stun');
const timers = new TabTimers();
timers.start();

/** Timers that keep waking the page. An open link mustn't have any: a class has dozens of links. */
const repeating = new Set<unknown>();
const [setInterval, clearInterval] = [window.setInterval, window.clearInterval];
window.setInterval = ((handler: TimerHandler, everyMs?: number): number => {
  const id = setInterval(handler, everyMs);
  repeating.add(id);
  return id;
}) as typeof window.setInterval;
window.clearInterval = (id) => {
  repeating.delete(id);
  clearInterval(id);
};

/** Data channels as a worker uses them. */
const webRtcThroughPorts: PeerNetwork = {
  ...webRtc,
  connectTo: () => (isCaller, configuration, listener) => {
    const { port1, port2 } = new MessageChannel();
    serveConnection(port1, timers, (pageListener) => new DataChannels(isCaller, configuration, pageListener));
    return new RemoteConnection(port2, listener);
  },
};

export interface Variant {
  readonly isRuled: boolean;
  readonly isThroughPorts: boolean;
}

function harnessOf({ isRuled, isThroughPorts }: Variant): TransportHarness {
  const harness = meshHarness({
    timers,
    pass: (ms) => new Promise((resolve) => setTimeout(resolve, ms)),
    networkOf: () => (isThroughPorts ? webRtcThroughPorts : webRtc),
    ice: { direct: { iceServers: [{ urls: `stun:${location.hostname}:${stunPort}` }] }, relayed: null },
    isRuled,
  });
  return {
    ...harness,
    async mesh(listeners) {
      const transports = await harness.mesh(listeners);
      if (repeating.size > 0) throw new Error(`open links keep ${repeating.size} timers running`);
      return transports;
    },
  };
}

declare global {
  interface Window {
    /** Runs one case of the suite. Returns null, or what went wrong. */
    runCase?: (title: string, variant: Variant) => Promise<string | null>;
  }
}

window.runCase = async (title, variant) => {
  const found = transportCompliance.find((each) => each.title === title);
  if (!found) return `no case of this title: ${title}`;
  try {
    await found.run(harnessOf(variant));
    return null;
  } catch (error) {
    return String(error);
  }
};
