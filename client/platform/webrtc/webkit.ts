import { TaskQueue } from '#src/node/runtime/task-queue.ts';
import type { Milliseconds } from '#src/node/vocabulary.ts';

/** Ways around two faults in Safari's WebRTC. Both are known from its bug reports, and were never seen on a device here. */

/** The first candidate comes within milliseconds. A connection that finds none mustn't hold up the others for long. */
export const MAX_TURN_MS: Milliseconds = 100;

const turns = new TaskQueue();

/**
 * If n connections begin to gather candidates at once, WebKit opens n² sockets (its bug 321225). Gathering begins with
 * the local description, so that waits until the connection before has its first candidate. It's the same for answers,
 * which no `Pacer` holds back.
 */
export function gatherInTurn(connection: RTCPeerConnection): void {
  const setLocalDescription = connection.setLocalDescription.bind(connection);
  const firstCandidate = () =>
    new Promise((resolve) => {
      connection.addEventListener('icecandidate', resolve);
      setTimeout(resolve, MAX_TURN_MS);
    });
  connection.setLocalDescription = (description?: RTCLocalSessionDescriptionInit) =>
    new Promise((resolve) => {
      void turns.add(() => {
        resolve(setLocalDescription(description));
        return firstCandidate();
      });
    });
}

/** Some builds throw on `?transport=` in a TURN address. Without it, `turn:` means UDP, and `turns:` means TCP. */
export function withoutTransports(configuration: RTCConfiguration): RTCConfiguration {
  const { iceServers = [] } = configuration;
  const plain = iceServers.map((server) => ({ ...server, urls: String(server.urls).split('?')[0]! }));
  return { ...configuration, iceServers: plain };
}
