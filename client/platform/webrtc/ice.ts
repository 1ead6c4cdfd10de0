import type { IceAdvice } from '#src/node/wire/signaling-messages.ts';

/** How a tab looks for paths to another: first for a direct one, and then through a relay. */
export interface IceSetup {
  readonly direct: RTCConfiguration;
  /** Null if there's no relay. */
  readonly relayed: RTCConfiguration | null;
}

export const WITHOUT_SERVERS: IceSetup = { direct: { iceServers: [] }, relayed: null };

type Address = Pick<URL, 'protocol' | 'hostname' | 'port'>;

export const isTurn = ({ urls }: RTCIceServer) => String(urls).startsWith('turn');

/**
 * The ICE servers to use: our own, and those that the site adds. No others are contacted: a school may have no
 * internet, and students may want to stay unknown. Each entry of `iceServers` has one URL.
 */
export function iceSetupFor({ stunPort, relay, servers }: IceAdvice, server: Address): IceSetup {
  const ofSite = servers.flatMap(({ urls, ...login }) => [urls].flat().map((url) => ({ ...login, urls: url })));
  const ownStun = stunPort === null ? [] : [{ urls: `stun:${server.hostname}:${stunPort}` }];
  const all = [...ownStun, ...ofSite];
  const direct = { iceServers: all.filter((each) => !isTurn(each)) };
  if (relay === null) return { direct, relayed: all.some(isTurn) ? { iceServers: all } : null };

  const [scheme, usualPort] = server.protocol === 'https:' ? ['turns', 443] : ['turn', 80];
  const overTcp = `${scheme}:${server.hostname}:${server.port || usualPort}?transport=tcp`;
  const overUdp = stunPort === null ? [] : [`turn:${server.hostname}:${stunPort}?transport=udp`];
  const { username, credential } = relay;
  const iceServers = [...overUdp, overTcp].map((urls) => ({ urls, username, credential }));
  // The relay's addresses are made up. Without this policy, browsers would also send packets straight to them.
  return { direct, relayed: { iceServers, iceTransportPolicy: 'relay' } };
}

/** The page's own address. For localhost, it's the server's network address, because WebRTC finds no paths there. */
export function serverAddress(page: Address, joinUrls: readonly string[]): Address {
  const isLoopback = ({ hostname }: Address) => /^(localhost|127\.[\d.]+|\[::1\])$/.test(hostname);
  return (isLoopback(page) && joinUrls.map((url) => new URL(url)).find((url) => !isLoopback(url))) || page;
}

/** Whether a link of this tab has needed the relay. It's kept over reloads. */
export interface RelayMemory {
  readonly wasNeeded: boolean;
  remember(): void;
}

const KEY = 'netsplit.needed-relay';

export const relayMemory: RelayMemory = {
  get wasNeeded() {
    return sessionStorage.getItem(KEY) !== null;
  },
  remember: () => sessionStorage.setItem(KEY, 'yes'),
};
