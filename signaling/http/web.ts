import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import type { IncomingMessage, RequestListener, ServerResponse } from 'node:http';
import { join, sep } from 'node:path';
import { lookup } from 'mrmime';
import { type Milliseconds, parseRoomCode, type RoomCode } from '#src/node/vocabulary.ts';
import { type RefusalCode, REFUSALS } from '#src/node/wire/refusals.ts';
import { isAllowedHost, sameOrigin } from './addresses.ts';
import type { Connections } from '../transport/connections.ts';
import { AddressBuckets, type Limits } from '../limits/limits.ts';
import type { Census, Metrics, RouteName } from './metrics.ts';
import type { Counters } from '../counters.ts';
import type { Rooms } from '../rooms/rooms.ts';

export interface WebOptions {
  readonly rooms: Rooms;
  readonly counters: Counters;
  readonly metrics: Metrics;
  readonly pages: PageHandler;
  readonly limits: Limits;
  readonly allowedHosts: readonly string[];
  readonly version: string;
  readonly clock: () => Milliseconds;
  readonly startedAt: Milliseconds;
  census(): Census;
  readonly stunPort: number | null;
  joinUrls(origin: string | undefined, code: string): readonly string[];
  isClosing(): boolean;
  readonly connections: Connections;
  readonly caught: (error: unknown) => void;
}

type Handler = (request: IncomingMessage, response: ServerResponse, path: string) => void | Promise<void>;

const NOT_BUILT = 'The pages of Netsplit have not been built. Start the server with "npm start", which builds them.\n';
const NOT_FOUND = 'There is nothing here. The lobby is at /\n';

/**
 * The answer to a request under a host name that is not allowed. It speaks to students, and to the person who runs the
 * server.
 */
const refusedName = (
  host: string,
) => `Netsplit can't be used under the name ${host}. Ask your teacher for another address.

If this is your server, and the name is its own, allow it: start with the option --allowed-hosts ${host}
`;

/** Programs that watch the server may use any name for it. */
const FOR_ANY_NAME: ReadonlySet<RouteName> = new Set(['health', 'metrics']);

export function makeWebHandler(options: WebOptions): RequestListener {
  const creators = new AddressBuckets(options.limits.roomsPerAddress);
  const handlers: Record<RouteName, Handler> = {
    health: (_request, response) => {
      const { rooms, nodes, observers } = options.census();
      sendJson(response, 200, {
        ok: true,
        version: options.version,
        uptimeSeconds: Math.floor((options.clock() - options.startedAt) / 1_000),
        rooms,
        members: nodes + observers,
        stunPort: options.stunPort,
      });
    },

    metrics: async (_request, response) =>
      send(response, 200, options.metrics.contentType, await options.metrics.text()),

    'create-room': createRoom,

    room: (_request, response, path) => describeRoom(response, parseRoomCode(path.slice('/rooms/'.length))),

    page: servePage,
    asset: servePage,
    nowhere: (_request, response) => send(response, 404, 'text/plain; charset=utf-8', NOT_FOUND),
  };

  return (request, response) => {
    if (!options.connections.admit(request, response)) return;
    answer(request, response).catch((error: unknown) => {
      options.caught(error);
      response.destroy();
    });
  };

  async function answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const [path = ''] = (request.url ?? '').split('?', 1);
    const route = findRoute(request.method ?? '', path);
    setSecurityHeaders(request, response);
    response.once('finish', () => options.metrics.countRequest(route, response.statusCode));
    const { host = '' } = request.headers;
    if (FOR_ANY_NAME.has(route) || isAllowedHost(host, options.allowedHosts))
      await handlers[route](request, response, path);
    else send(response, 403, 'text/plain; charset=utf-8', refusedName(host.replace(/:\d+$/, '')));
  }

  function servePage(request: IncomingMessage, response: ServerResponse, path: string): void {
    request.url = documentOf(path) ?? request.url ?? '/';
    options.pages(request, response, () => handlers.nowhere(request, response, path));
  }

  async function createRoom(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { origin, host } = request.headers;
    if (!sameOrigin(origin, host))
      return send(response, 403, 'text/plain; charset=utf-8', 'Open this from its own page.\n');
    if (options.isClosing()) return sendRefusal(response, 503, 'closing');
    const [subscriber] = options.connections.of(request).holder;
    if (!creators.take(subscriber, options.clock())) return sendRefusal(response, 429, 'too-fast');
    const room = await options.rooms.create(options.clock(), subscriber).catch(() => null);
    if (room === null) return sendRefusal(response, 503, 'not-saved');
    if (room === 'full') return sendRefusal(response, 503, 'too-many-rooms');
    const [joinUrl] = options.joinUrls(origin, room.code);
    const { code, key } = room;
    sendJson(response, 201, { code, key, joinUrl, teachUrl: `${joinUrl}/teach#${key}` });
  }

  async function describeRoom(response: ServerResponse, code: RoomCode | undefined): Promise<void> {
    const found = code && (await options.rooms.find(code, options.clock()).catch(() => null));
    if (found === null) return sendRefusal(response, 503, 'not-saved');
    if (!found) return sendRefusal(response, 404, 'unknown-room');
    const { full, ended } = found.room;
    const { name, locked } = found.room.info();
    sendJson(response, 200, { code, name, locked, full, ended });
  }

  function sendRefusal(response: ServerResponse, status: number, code: RefusalCode): void {
    options.counters.refuse(code);
    sendJson(response, status, { code, message: REFUSALS[code] });
  }
}

function findRoute(method: string, path: string): RouteName {
  if (method === 'POST') return path === '/rooms' ? 'create-room' : 'nowhere';
  if (method !== 'GET' && method !== 'HEAD') return 'nowhere';
  if (path === '/health') return 'health';
  if (path === '/metrics') return 'metrics';
  if (path.startsWith('/rooms/')) return 'room';
  return documentOf(path) ? 'page' : 'asset';
}

function sendJson(response: ServerResponse, status: number, body: object): void {
  send(response, status, 'application/json', JSON.stringify(body));
}

function send(response: ServerResponse, status: number, type: string, body: string): void {
  response.setHeader('Content-Type', type);
  response.setHeader('Cache-Control', 'no-store');
  response.writeHead(status).end(body);
}

const HASHED_FILES = '/assets/';
const CACHE_FOR_EVER = 'public, max-age=31536000, immutable';

const DOCUMENTS: readonly (readonly [RegExp, string])[] = [
  [/^\/$/, '/index.html'],
  [/^\/check(\/[\w-]{1,32})?\/?$/, '/index.html'],
  [/^\/replay\/?$/, '/replay.html'],
  [/^\/merge\/?$/, '/merge.html'],
  [/^\/plan\/?$/, '/plan.html'],
  [/^\/learn\/?$/, '/learn.html'],
  [/^\/puzzles\/?$/, '/puzzles.html'],
  [/^\/write\/[a-z-]{1,40}\/?$/, '/write.html'],
  [/^\/r\/[\w-]{1,32}\/?$/, '/student.html'],
  [/^\/r\/[\w-]{1,32}\/teach\/?$/, '/teacher.html'],
];

function documentOf(path: string): string | undefined {
  return DOCUMENTS.find(([pattern]) => pattern.test(path))?.[1];
}

export type PageHandler = (request: IncomingMessage, response: ServerResponse, next: () => void) => void;

/** The build has compressed copies, so the server never has to compress. */
const ENCODINGS = [
  ['br', '.br'],
  ['gzip', '.gz'],
] as const;

/**
 * Serves the built pages from memory, about 12 MB. So a newer build can't take away files that open tabs may still
 * need.
 */
export function builtPages(directory: string): PageHandler {
  const files = readFiles(directory);
  return (request, response, next) => {
    if (files.size === 0) return send(response, 503, 'text/plain; charset=utf-8', NOT_BUILT);
    const [path = ''] = request.url!.split('?', 1);
    const accepted = String(request.headers['accept-encoding']);
    const encoding = ENCODINGS.find(([name, suffix]) => accepted.includes(name) && files.has(path + suffix));
    const file = files.get(encoding ? path + encoding[1] : path);
    if (!file) return next();
    response.setHeader('Cache-Control', path.startsWith(HASHED_FILES) ? CACHE_FOR_EVER : 'no-cache');
    response.setHeader('ETag', file.etag);
    response.setHeader('Vary', 'Accept-Encoding');
    if (request.headers['if-none-match'] === file.etag) return void response.writeHead(304).end();
    if (encoding) response.setHeader('Content-Encoding', encoding[0]);
    response.setHeader('Content-Type', lookup(path) ?? 'application/octet-stream');
    response.setHeader('Content-Length', file.bytes.length);
    response.end(file.bytes);
  };
}

interface PageFile {
  readonly bytes: Buffer;
  readonly etag: string;
}

/** By path. Empty if there's no build. */
function readFiles(directory: string): ReadonlyMap<string, PageFile> {
  const files = new Map<string, PageFile>();
  if (!existsSync(join(directory, 'index.html'))) return files;
  for (const name of readdirSync(directory, { recursive: true, encoding: 'utf8' })) {
    const path = join(directory, name);
    if (name.startsWith('.') || !statSync(path).isFile()) continue;
    const bytes = readFileSync(path);
    const etag = `"${createHash('sha256').update(bytes).digest('base64url')}"`;
    files.set(`/${name.replaceAll(sep, '/')}`, { bytes, etag });
  }
  return files;
}

/** A Host header that is safe to copy into the Content-Security-Policy: nothing in it can end a directive. */
const HOST = /^[\w.-]+(:\d+)?$|^\[[\da-f:]+\](:\d+)?$/i;

/** Students' code runs in this page. Its own policy lets it compile code, but not reach anything. */
const SANDBOX = '/sandbox.html';

function setSecurityHeaders({ headers, url }: IncomingMessage, response: ServerResponse): void {
  response.setHeader('X-Content-Type-Options', 'nosniff');
  response.setHeader('Referrer-Policy', 'no-referrer');
  if (url?.split('?')[0] === SANDBOX)
    return void response.setHeader('Content-Security-Policy', "sandbox allow-scripts; frame-ancestors 'self'");
  // In Safari before 16, 'self' doesn't include WebSockets.
  const sockets = HOST.test(headers.host ?? '') ? ` ws://${headers.host} wss://${headers.host}` : '';
  response.setHeader(
    'Content-Security-Policy',
    [
      "default-src 'none'",
      // The shared board's Automerge is WebAssembly.
      "script-src 'self' 'wasm-unsafe-eval'",
      "style-src 'self'",
      "img-src 'self' data:",
      "font-src 'self'",
      // The silent video that keeps a phone's screen on.
      'media-src data:',
      `connect-src 'self'${sockets}`,
      "worker-src 'self'",
      "frame-src 'self'",
      "manifest-src 'self'",
      "base-uri 'none'",
      "form-action 'none'",
      "frame-ancestors 'none'",
    ].join('; '),
  );
}
