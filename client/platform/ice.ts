import type { IceAdvice } from '#src/wire/signaling-messages.ts';

/**
 * Our own servers, at the hostname that this page used, and those that the site adds. No others are contacted: a school
 * may have no internet, and students may want to stay unknown.
 */
export function iceServersFor({ stunPort, relay, servers }: IceAdvice, hostname = location.hostname): RTCIceServer[] {
  const own: RTCIceServer[] = stunPort === null ? [] : [{ urls: `stun:${hostname}:${stunPort}` }];
  if (relay !== null) {
    const { port, ...credentials } = relay;
    const urls = ['udp', 'tcp'].map((by) => `turn:${hostname}:${port}?transport=${by}`);
    own.push({ urls, ...credentials });
  }
  const added = servers.map((server) => ({
    ...server,
    urls: typeof server.urls === 'string' ? server.urls : [...server.urls],
  }));
  return [...own, ...added];
}
