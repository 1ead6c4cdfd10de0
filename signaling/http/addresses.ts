import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import type { NetworkInterfaceInfo } from 'node:os';
import { ipv6Bytes } from '../stun/stun-message.ts';

/** IP addresses and host names: where the server can be reached, which names it accepts, and who sends a request. */

/** Bridges, tunnels and the like. No student's tab is on them. */
const VIRTUAL_INTERFACE = /^(docker|br-|veth|virbr|vmnet|vboxnet|vethernet|utun|tun|tap|wg|zt|tailscale)/i;

/** The private ranges of RFC 1918, the most common in schools first. */
const PRIVATE_RANGES = [/^192\.168\./, /^10\./, /^172\.(1[6-9]|2\d|3[01])\./];
const SELF_ASSIGNED = /^169\.254\./;
/** A lower rank is preferred, so this puts virtual interfaces after all physical ones. */
const RANK_OF_VIRTUAL = 10;

/** An IP address as URLs write it, with IPv6 in brackets. */
const IP_ADDRESS = /^(\[.+\]|[\d.]+)$/;
const LOOPBACK = /^(localhost|127\..*|\[::1\])$/;

/**
 * @returns the IPv4 addresses where others can probably reach this machine, the most likely first. Bridges and tunnels
 *   are only included if there's nothing else.
 */
export function lanAddresses(
  interfaces: Readonly<Record<string, readonly NetworkInterfaceInfo[] | undefined>>,
): readonly string[] {
  const candidates: { address: string; rank: number }[] = [];
  for (const [name, addresses = []] of Object.entries(interfaces)) {
    for (const { address, family, internal } of addresses) {
      if (internal || family !== 'IPv4' || SELF_ASSIGNED.test(address)) continue;
      const rangeIndex = PRIVATE_RANGES.findIndex((range) => range.test(address));
      const rank = rangeIndex < 0 ? PRIVATE_RANGES.length : rangeIndex;
      candidates.push({ address, rank: VIRTUAL_INTERFACE.test(name) ? RANK_OF_VIRTUAL : rank });
    }
  }
  const physical = candidates.filter(({ rank }) => rank < RANK_OF_VIRTUAL);
  return (physical.length > 0 ? physical : candidates).sort((a, b) => a.rank - b.rank).map(({ address }) => address);
}

/**
 * The origins at which others can open the pages, the most likely first. The asking page's `origin` leads, unless it's
 * a loopback address. If it isn't among `ownOrigins`, as with a proxy's domain, it's returned alone.
 */
export function publicOrigins(origin: string | undefined, ownOrigins: readonly string[]): readonly string[] {
  const pageUrl = origin && URL.canParse(origin) ? new URL(origin) : null;
  if (!pageUrl?.host || LOOPBACK.test(pageUrl.hostname)) return ownOrigins;
  return ownOrigins.includes(pageUrl.origin)
    ? [pageUrl.origin, ...ownOrigins.filter((other) => other !== pageUrl.origin)]
    : [pageUrl.origin];
}

/** A request without an Origin header passes, because it can't be another website's WebSocket or POST. */
export function isSameOrigin(origin: string | undefined, host: string | undefined): boolean {
  if (origin === undefined) return true;
  return URL.canParse(origin) && new URL(origin).host === host?.toLowerCase();
}

/**
 * Guards against DNS rebinding: any website can point its own name at this machine, but that name is then still in the
 * Host header. Plain IP addresses are always allowed.
 */
export function isAllowedHost(host: string | undefined, allowedHosts: readonly string[]): boolean {
  if (host === undefined || !URL.canParse(`http://${host}`)) return false;
  const { hostname } = new URL(`http://${host}`);
  return IP_ADDRESS.test(hostname) || allowedHosts.includes(hostname);
}

/**
 * The IP address that a request comes from. A client can forge every entry of X-Forwarded-For but the last, which the
 * proxy adds.
 */
export function clientAddress(
  headers: IncomingHttpHeaders,
  socketAddress: string | undefined,
  behindProxy: boolean,
): string {
  const forwarded = behindProxy ? String(headers['x-forwarded-for'] ?? '') : '';
  return forwarded.split(',').at(-1)?.trim() || (socketAddress ?? '');
}

/** Some proxies add the client's port, which differs for each connection. */
const ADDRESS_WITH_PORT = /^\[(.+)\](?::\d+)?$|^([\d.]+):\d+$/;

/**
 * The unit for which limits count: a whole IPv4 address, or the first 64 bits of an IPv6 address, because one household
 * gets a whole /64. Anything that isn't an address shares the prefix 'unknown'.
 */
export function ipPrefixOf(addressAndPort: string): string {
  const [, ipv6, ipv4] = ADDRESS_WITH_PORT.exec(addressAndPort) ?? [];
  const address = (ipv6 ?? ipv4 ?? addressAndPort).replace(/^::ffff:(?=[\d.]+$)/i, '');
  if (isIP(address) === 4) return address;
  return (isIP(address) === 6 && ipv6Bytes(address)?.toString('hex', 0, 8)) || 'unknown';
}
