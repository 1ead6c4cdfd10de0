import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/**
 * Workarounds for two bugs in Safari's WebRTC. Both are known from WebKit's bug reports, and were only tested against a
 * fake, never on a device.
 */

/** The first candidate comes within milliseconds. A connection that finds none mustn't hold up the others for long. */
export const MAX_GATHERING_WAIT_MS: Milliseconds = 100;

const gatheringQueue = new TaskQueue();

/**
 * Makes this connection wait for its turn to gather ICE candidates. If n connections begin at once, WebKit opens n²
 * sockets (its bug 321225). Gathering begins with `setLocalDescription`, so that call waits until the previous
 * connection has its first candidate. Limiting offers isn't enough, because answers gather candidates too.
 */
export function gatherOneAtATime(connection: RTCPeerConnection): void {
  const setLocalDescription = connection.setLocalDescription.bind(connection);
  const firstCandidate = () =>
    new Promise((resolve) => {
      connection.addEventListener('icecandidate', resolve);
      setTimeout(resolve, MAX_GATHERING_WAIT_MS);
    });
  connection.setLocalDescription = (description?: RTCLocalSessionDescriptionInit) =>
    new Promise((resolve) => {
      void gatheringQueue.add(() => {
        resolve(setLocalDescription(description));
        return firstCandidate();
      });
    });
}

/**
 * Some builds of WebKit throw on `?transport=` in a TURN URL. Without it, `turn:` means UDP, and `turns:` means TCP. So
 * a page that is served over plain http then only reaches the relay through UDP.
 */
export function withoutTransports(configuration: RTCConfiguration): RTCConfiguration {
  const { iceServers = [] } = configuration;
  const plainServers = iceServers.map((server) => ({ ...server, urls: String(server.urls).split('?')[0]! }));
  return { ...configuration, iceServers: plainServers };
}
