import { randomBytes } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type Server } from 'node:http';
import { type AddressInfo, isIP } from 'node:net';
import { hostname, networkInterfaces } from 'node:os';
import type { Milliseconds } from '#src/node/vocabulary.ts';
import { TokenBucket } from '#src/node/network/token-bucket.ts';
import { lanAddresses, publicOrigins } from './http/addresses.ts';
import { Connections } from './transport/connections.ts';
import { type ServerContext, refusal, connectedTabs } from './handlers/server-context.ts';
import { type DiskOptions, openDiskStore } from './stores/disk-store.ts';
import {
  DEFAULT_LIMITS,
  ERROR_REPORT_RATE,
  KEEP_ALIVE_MS,
  type Limits,
  LISTEN_BACKLOG,
  MAX_HEADER_BYTES,
} from './limits/limits.ts';
import { type Census, makeMetrics } from './http/metrics.ts';
import { type SiteIceServer, siteServersFor } from './relay/credentials.ts';
import { Relay } from './relay/relay.ts';
import { serveTurn } from './relay/tcp.ts';
import { Rooms } from './rooms/rooms.ts';
import { SharedRate, Shares } from './limits/shares.ts';
import { addressOf, makeSocketServer, serveTabs, tabsOf } from './transport/socket-io.ts';
import { sweep } from './handlers/sockets.ts';
import type { Store } from './stores/store.ts';
import { DEFAULT_STUN_PORT, startStun } from './stun/stun-server.ts';
import { Counters } from './counters.ts';
import { FairQueue } from './transport/fair-queue.ts';
import { nativeEd25519 } from './native-ed25519.ts';
import { notifyTabs } from './handlers/notify.ts';
import { builtPages, makeWebHandler, type PageHandler } from './http/web.ts';

export interface ServerOptions {
  /** Tried in order. 0 means any free port. */
  readonly ports: readonly number[];
  readonly host: string;
  /** More names under which browsers may use it, in lower case. */
  readonly allowedHosts?: readonly string[];
  /** The folder for rooms, unless `redis` is set. */
  readonly data: string;
  /** The address of a Redis that several servers share. */
  readonly redis?: string | undefined;
  /** A proxy serves https for the first of `allowedHosts`, and reports each visitor's address. */
  readonly behindProxy?: boolean;
  /** The folder of the built client, or a handler in its place. */
  readonly pages: string | PageHandler;
  readonly version?: string;
  readonly stunPort?: number;
  /** Leaves tabs without a link if they have no direct path. */
  readonly withoutRelay?: boolean;
  readonly iceServers?: readonly SiteIceServer[];
  readonly limits?: Partial<Limits>;
  /** True milliseconds since 1970 that never jump. */
  readonly clock?: () => Milliseconds;
  /** Gets a sentence about each problem that the server survived. */
  readonly report?: (problem: string) => void;
}

export type SignalingServer = Awaited<ReturnType<typeof startServer>>;

export async function startServer(options: ServerOptions) {
  const limits = { ...DEFAULT_LIMITS, ...options.limits };
  // This clock never jumps. But several servers must agree on the time, so they use the system's clock.
  const steady = () => performance.timeOrigin + performance.now();
  const clock = options.clock ?? (options.redis === undefined ? steady : Date.now);
  const report = options.report ?? (() => undefined);
  const startedAt = clock();
  const behindProxy = options.behindProxy ?? false;
  const counters = new Counters();
  const errorReports = new TokenBucket(ERROR_REPORT_RATE, startedAt);
  const caught = (error: unknown): void => {
    counters.errors++;
    if (!errorReports.take(1, clock())) return;
    report(`Netsplit goes on after an error. Please report it:\n${error instanceof Error ? error.stack : error}`);
  };

  const store = await openStore(options, { limits, report, clock });
  const fairQueue = new FairQueue(caught);
  const rooms = new Rooms({
    takeTurn: (owner) => fairQueue.take(`rooms of ${owner}`),
    store,
    limits,
    counters,
    clock,
    randomBytes,
    report,
    caught,
    tell: (before, after) => notifyTabs(context, before, after),
  });

  const http = createServer({
    maxHeaderSize: MAX_HEADER_BYTES,
    headersTimeout: limits.requestWithinMs,
    requestTimeout: limits.requestWithinMs,
    connectionsCheckingInterval: limits.sweepEveryMs,
    keepAliveTimeout: KEEP_ALIVE_MS,
  }).setTimeout(limits.requestWithinMs);
  const relay = hasOwnRelay(options)
    ? new Relay({ limits, clock, hasSeat: (room, id) => rooms.hasSeat(room, id) })
    : null;
  const connections: Connections = new Connections(http, {
    limits,
    counters,
    fairQueue,
    behindProxy,
    serveTurn: relay && ((connection) => serveTurn(connection, { relay, connections, limits })),
  });
  const stun = await startStun({
    relay,
    host: options.host,
    port: options.stunPort ?? DEFAULT_STUN_PORT,
    clock,
    caught,
    count: (outcome) => {
      if (outcome === 'answered') counters.stunAnswered++;
      else counters.stunIgnored++;
    },
  });
  const stunPort = stun?.port ?? null;
  let isClosing = false;

  const ownName = hostname()
    .toLowerCase()
    .replace(/\.local$/, '');
  const ownNames = ['localhost', ownName, `${ownName}.local`, options.host.toLowerCase()];
  const allowedHosts = [...ownNames, ...(options.allowedHosts ?? [])];
  const addresses = ownAddresses();
  let urls: readonly string[] = [];
  const census = () => takeCensus(context, io.engine.clientsCount);
  // Must come before the sockets, because socket.io intercepts its own requests from existing listeners.
  http.on(
    'request',
    makeWebHandler({
      rooms,
      counters,
      metrics: makeMetrics(counters, census, relay),
      pages: typeof options.pages === 'string' ? builtPages(options.pages) : options.pages,
      limits,
      allowedHosts,
      version: options.version ?? '0',
      clock,
      startedAt,
      census,
      stunPort,
      joinUrls: (origin, code) => context.joinUrls(origin, code),
      isClosing: () => isClosing,
      connections,
      caught,
    }),
  );
  const io = makeSocketServer(http, { limits, allowedHosts, connections, fairQueue, counters });
  if (store.adapter) io.adapter(store.adapter);
  const context: ServerContext = {
    tabs: tabsOf(io, connections),
    ed25519: nativeEd25519,
    rooms,
    store,
    counters,
    limits,
    clock,
    ice(socket, room, id) {
      const address = addressOf(socket, behindProxy);
      return {
        stunPort,
        relay: relay && {
          ...relay.credentialsFor(room, id, address),
          instance: relay.instance,
          isOnThisComputer: addresses.has(address),
        },
        servers: siteServersFor(options.iceServers ?? [], id),
      };
    },
    caught,
    work: new SharedRate(limits.workRate, startedAt),
    seated: new Shares(),
    waiting: new Map(),
    joinUrls: (origin, code) => publicOrigins(origin, urls).map((url) => `${url}/r/${code}`),
    get closing() {
      return isClosing;
    },
  };
  serveTabs(io, context, connections);

  const { port, host } = await listen(http, options.ports, options.host).catch(async (error) => {
    await stun?.close();
    await store.close();
    throw error;
  });
  // Accepting a connection can fail, for example if the system has no files left.
  http.on('error', caught);
  urls = ownUrls(host, port);
  const sweepAll = (): void => {
    try {
      connections.sweep();
      sweep(context);
      relay?.sweep();
    } catch (error) {
      caught(error);
    }
  };
  const sweeping = setInterval(sweepAll, limits.sweepEveryMs);

  return {
    port,
    stunPort,
    /** Where others on the network can probably reach it, the most likely first. At least one. */
    urls,
    counters,
    census,
    /** The links of the room that the server prints at its start. */
    async house() {
      const room = await rooms.house(clock());
      // Behind a proxy, nobody can open the server's own addresses.
      const domain = behindProxy ? options.allowedHosts?.[0] : undefined;
      const joinUrls = context.joinUrls(domain && `https://${domain}`, room.code);
      return { joinUrls, teachUrl: `${joinUrls[0]}/teach#${room.key}` };
    },
    /** Ends what has timed out. It runs every second by itself. */
    sweep: sweepAll,
    /** Tells the tabs, then closes everything. */
    async close() {
      if (isClosing) return;
      isClosing = true;
      clearInterval(sweeping);
      io.local.emit('refused', refusal('closing'));
      await rooms.settle();
      const closed = io.close();
      relay?.close();
      const hanging = setTimeout(() => {
        connections.closeAll();
        relay?.close();
      }, limits.shutdownMs);
      await closed;
      clearTimeout(hanging);
      await stun?.close();
      await rooms.settle();
      await store.close();
    },
  };
}

/**
 * Both ends of a link must reach the same process, which isn't certain with several servers. And our relay can't pass
 * packets to a site's own, so tabs only get one of the two.
 */
function hasOwnRelay({ withoutRelay, redis, iceServers = [] }: ServerOptions): boolean {
  const hasSiteRelay = iceServers.flatMap(({ urls }) => urls).some((url) => url.startsWith('turn'));
  return withoutRelay !== true && redis === undefined && !hasSiteRelay;
}

/** Asking the system takes a while, and a whole class may join at once. So this is as it was at the start. */
function ownAddresses(): ReadonlySet<string> {
  const addresses = Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address));
  return new Set(addresses.flatMap((address) => [address, `::ffff:${address}`]));
}

function ownUrls(host: string, port: number): readonly string[] {
  const everywhere = host === '::' || host === '0.0.0.0';
  const loopback = host === '127.0.0.1' || host === '::1';
  const names = everywhere ? lanAddresses(networkInterfaces()) : loopback ? [] : [host];
  return (names.length > 0 ? names : ['localhost']).map(
    (name) => `http://${isIP(name) === 6 ? `[${name}]` : name}:${port}`,
  );
}

/** The numbers of several servers can be added up. */
function takeCensus(context: ServerContext, sockets: number): Census {
  const census = {
    rooms: 0,
    sockets,
    nodes: 0,
    observers: 0,
    attempts: 0,
  };
  for (const { room, attempts } of context.rooms.all()) {
    const connected = connectedTabs(context, room);
    const nodes = connected.filter(({ data }) => room.seat(data.place!.id)?.post === 'node').length;
    if (connected.length > 0) census.rooms++;
    census.nodes += nodes;
    census.observers += connected.length - nodes;
    census.attempts += attempts.size;
  }
  return census;
}

type StoreUse = Omit<DiskOptions, 'directory'>;

async function openStore({ redis, data }: ServerOptions, use: StoreUse): Promise<Store> {
  if (redis === undefined) return openDiskStore({ ...use, directory: data });
  const { openRedisStore } = await import('./stores/redis-store.ts');
  return openRedisStore({ ...use, url: redis });
}

/** Its message is for the person who started the server. */
export class ListenError extends Error {
  override readonly name = 'ListenError';
}

const WITHOUT_IPV6 = new Set(['EAFNOSUPPORT', 'EADDRNOTAVAIL', 'EINVAL']);

/** `::` also serves IPv4, and becomes `0.0.0.0` without IPv6. */
async function listen(http: Server, ports: readonly number[], host: string): Promise<{ port: number; host: string }> {
  for (const port of ports) {
    const outcome = await tryPort(http, port, host);
    if (typeof outcome !== 'string') return outcome;
    if (outcome !== 'EADDRINUSE') throw new ListenError(explainListenError(outcome, port, host));
  }
  throw new ListenError(
    `Port ${ports.join(', ')} is taken by another program. Stop it, or choose another with --port N.`,
  );
}

async function tryPort(http: Server, port: number, host: string): Promise<{ port: number; host: string } | string> {
  try {
    http.listen({ port, host, backlog: LISTEN_BACKLOG });
    await once(http, 'listening');
    return { port: (http.address() as AddressInfo).port, host };
  } catch (error) {
    const code = (error as NodeJS.ErrnoException).code ?? String(error);
    if (host === '::' && WITHOUT_IPV6.has(code)) return tryPort(http, port, '0.0.0.0');
    return code;
  }
}

function explainListenError(code: string, port: number, host: string): string {
  if (code === 'EACCES')
    return `Port ${port} needs more rights than this program has. Choose one above 1023 with --port N.`;
  return `The server cannot listen at ${host} (${code}). Choose another address with --host H.`;
}
