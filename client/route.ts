import { type Milliseconds, parseRoomCode, type RoomCode } from '#src/node/vocabulary.ts';

/**
 * The page that an address leads to. 'keyless' is the teacher's address without its key, and 'nowhere' an unknown one.
 */
export type PageRoute =
  | { readonly page: 'lobby' }
  | { readonly page: 'student'; readonly code: RoomCode }
  | { readonly page: 'teacher'; readonly code: RoomCode; readonly key: string }
  | { readonly page: 'keyless'; readonly code: RoomCode }
  | { readonly page: 'nowhere' };

/** The teacher's key: 128 bits in hexadecimal. It's in the fragment, so that it never reaches a server's log. */
const KEY = /^#([0-9a-f]{32})$/;

function routeOf({ pathname, hash }: Pick<Location, 'pathname' | 'hash'>): PageRoute {
  if (pathname === '/') return { page: 'lobby' };
  const [, typed, teach] = /^\/r\/([^/]+)(\/teach)?\/?$/.exec(pathname) ?? [];
  const code = typed === undefined ? undefined : parseRoomCode(typed);
  if (code === undefined) return { page: 'nowhere' };
  if (teach === undefined) return { page: 'student', code };
  const key = KEY.exec(hash)?.[1];
  return key === undefined ? { page: 'keyless', code } : { page: 'teacher', code, key };
}

export interface Addresses {
  /** Whether other devices can open these addresses, and join. False in the demo, which has no server. */
  readonly isShared: boolean;
  readonly home: string;
  readonly replay: string;
  readonly check: string;
  readonly playground: string;
  readonly plan: string;
  readonly learn: string;
  /** With `#NAME` after it, that puzzle is open. */
  readonly puzzles: string;
  readonly sandbox: string;
  readonly student: (code: string) => string;
  readonly teacher: (code: string, key: string) => string;
  readonly write: (lab: string) => string;
  /** What students download to build a project in their own editor. */
  readonly folder: (project: string) => string;
  readonly routeOf: (address: Pick<Location, 'pathname' | 'hash'>) => PageRoute;
  /** The lab whose protocol is written on this page. */
  readonly labOf: (address: Pick<Location, 'pathname' | 'hash'>) => string;
}

/** The part of a socket.io socket that a tab uses, so that a server inside the page can stand in for it. */
export interface TabLink {
  /** The server's name for this connection. Undefined while there is none. */
  readonly id: string | undefined;
  readonly connected: boolean;
  on(event: string, listener: (...args: unknown[]) => void): unknown;
  connect(): unknown;
  disconnect(): unknown;
  emit(event: string, ...args: unknown[]): unknown;
  timeout(ms: Milliseconds): { emit(event: string, ...args: unknown[]): unknown };
}

export type LobbyOutcome<Value> =
  { readonly ok: true; readonly value: Value } | { readonly ok: false; readonly problem: string };

export interface RoomOptions {
  /** False for a room that ends with the page that makes it. */
  readonly isKept: boolean;
}

/** Adds the replacements for the server's work, for pages that run without one. They're null if there's a server. */
interface Site extends Addresses {
  readonly connect: (() => TabLink) | null;
  readonly createRoom:
    ((options: RoomOptions) => Promise<LobbyOutcome<{ readonly code: RoomCode; readonly key: string }>>) | null;
}

/** The site's addresses. The demo replaces them before anything else runs (`client/demo/begin.ts`). */
export const site: Site = {
  isShared: true,
  home: '/',
  replay: '/replay',
  check: '/check',
  playground: '/merge',
  plan: '/plan',
  learn: '/learn',
  puzzles: '/puzzles',
  sandbox: '/sandbox.html',
  student: (code) => `/r/${code}`,
  teacher: (code, key) => `/r/${code}/teach#${key}`,
  write: (lab) => `/write/${lab}`,
  folder: (project) => `/${project}.zip`,
  routeOf,
  labOf: ({ pathname }) => pathname.split('/')[2] ?? '',
  connect: null,
  createRoom: null,
};
