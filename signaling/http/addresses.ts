import type { IncomingHttpHeaders } from 'node:http';
import { isIP } from 'node:net';
import type { NetworkInterfaceInfo } from 'node:os';
import { ipv6Bytes } from '../stun/stun-message.ts';

/** Bridges, tunnels and the like. No student's tab is on them. */
const VIRTUAL_INTERFACE = /^(docker|br-|veth|virbr|vmnet|vboxnet|vethernet|utun|tun|tap|wg|zt|tailscale)/i;

/** The most common private addresses in schools first. */
const PRIVATE = [/^192\.168\./, /^10\./, /^172\.(1[6-9]|2\d|3[01])\./];
const SELF_ASSIGNED = /^169\.254\./;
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
      const likelihood = PRIVATE.findIndex((range) => range.test(address));
      const rank = likelihood < 0 ? PRIVATE.length : likelihood;
      candidates.push({ address, rank: VIRTUAL_INTERFACE.test(name) ? RANK_OF_VIRTUAL : rank });
    }
  }
  const likely = candidates.filter(({ rank }) => rank < RANK_OF_VIRTUAL);
  return (likely.length > 0 ? likely : candidates).sort((a, b) => a.rank - b.rank).map(({ address }) => address);
}

/**
 * Where others can open the pages, the most likely first: where this page was opened. If that only works on this
 * machine, it's the machine's other addresses. Public domain names have no alternatives.
 */
export function publicOrigins(origin: string | undefined, own: readonly string[]): readonly string[] {
  const asked = origin && URL.canParse(origin) ? new URL(origin) : null;
  if (!asked?.host || LOOPBACK.test(asked.hostname)) return own;
  return own.includes(asked.origin) ? [asked.origin, ...own.filter((other) => other !== asked.origin)] : [asked.origin];
}

/** Browsers send the page's origin. Tools don't. */
export function sameOrigin(origin: string | undefined, host: string | undefined): boolean {
  if (origin === undefined) return true;
  return URL.canParse(origin) && new URL(origin).host === host?.toLowerCase();
}

/**
 * Any website can rename itself to this machine's address (DNS rebinding), but then its own name is still in the Host
 * header.
 */
export function isAllowedHost(host: string | undefined, allowed: readonly string[]): boolean {
  if (host === undefined || !URL.canParse(`http://${host}`)) return false;
  const { hostname } = new URL(`http://${host}`);
  return IP_ADDRESS.test(hostname) || allowed.includes(hostname);
}

/** Where a request comes from. Visitors can forge all forwarded addresses but the last one, which the proxy saw. */
export function visitorAddress(headers: IncomingHttpHeaders, remote: string | undefined, behindProxy: boolean): string {
  const forwarded = behindProxy ? String(headers['x-forwarded-for'] ?? '') : '';
  return forwarded.split(',').at(-1)?.trim() || (remote ?? '');
}

/** Some proxies add the visitor's port, which is another one for each connection. */
const WITH_PORT = /^\[(.+)\](?::\d+)?$|^([\d.]+):\d+$/;

/**
 * Limits count for each subscriber: an IPv4 address, or an IPv6 network of 64 bits, because one household has all of
 * that. Everything that is no address counts as one subscriber.
 */
export function subscriberOf(visitor: string): string {
  const [, ipv6, ipv4] = WITH_PORT.exec(visitor) ?? [];
  const address = (ipv6 ?? ipv4 ?? visitor).replace(/^::ffff:(?=[\d.]+$)/i, '');
  if (isIP(address) === 4) return address;
  return (isIP(address) === 6 && ipv6Bytes(address)?.toString('hex', 0, 8)) || 'unknown';
}
