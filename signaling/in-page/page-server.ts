import { bytesToHex } from '@noble/hashes/utils.js';
import type { ServerContext } from '../handlers/server-context.ts';
import { DEFAULT_LIMITS, type Limits } from '../limits/limits.ts';
import { receive } from '../handlers/messages.ts';
import { lose } from '../handlers/join.ts';
import { Room } from '../rooms/room.ts';
import { Rooms } from '../rooms/rooms.ts';
import { SharedRate, Shares } from '../limits/shares.ts';
import { sweep, welcome } from '../handlers/sockets.ts';
import { newRoom } from '../rooms/stored-room.ts';
import type { Store } from '../stores/store.ts';
import { Counters } from '../counters.ts';
import { notifyTabs } from '../handlers/notify.ts';
import { portableEd25519 } from '#src/node/runtime/key-pair.ts';
import type { Milliseconds, RoomCode } from '#src/node/vocabulary.ts';
import { makeMemoryStore, openBrowserStore } from './browser-store.ts';
import { Channel } from './channel.ts';
import { PageTabs } from './tabs.ts';

/** A browser stores few rooms, and deletes them after a month. */
const LIMITS: Limits = { ...DEFAULT_LIMITS, rooms: 50, forgetRoomAfterMs: 30 * 24 * 3_600_000 };

/**
 * Of the database and the broadcast channel. It includes the path, because another copy of the demo on the same site
 * has its own rooms.
 */
const NAME = `netsplit ${new URL('.', location.href).pathname}`;

export interface PageServerOptions {
  /** False for a room that ends with this page. */
  readonly isKept: boolean;
  /** The room that this page's address names, if it's a teacher's page. */
  readonly taught: { readonly code: RoomCode; readonly key: string } | null;
  readonly joinUrlOf: (code: string) => string;
  readonly randomBytes: (count: number) => Uint8Array;
}

/** Runs the signaling server in this page. Every page of the browser does so, and they share their rooms. */
export async function startServer({ isKept, taught, joinUrlOf, randomBytes }: PageServerOptions) {
  const clock = () => performance.timeOrigin + performance.now();
  const channel = new Channel(NAME, bytesToHex(randomBytes(8)));
  const options = { name: NAME, channel, limits: LIMITS, clock };
  const kept = isKept ? await openBrowserStore(options).catch(() => null) : null;
  const store = kept ?? makeMemoryStore(channel.page);
  const { tabs, rooms } = serveRooms({ channel, store, limits: LIMITS, clock, joinUrlOf, randomBytes });
  // A page that closes has no time to write that its nodes have left, so the others do.
  channel.onClosed = (page) => {
    for (const replica of rooms.all())
      replica.change((room) => {
        for (const { id, session } of [...room.seats()]) if (session?.server === page) room.leave(id);
      });
  };
  addEventListener('pagehide', () => channel.close());
  // After ‘Back’, the page may come from the browser's cache, with its channel closed.
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
  // Without storage, the previous page could only pass on the new room in the address, so create it again.
  if (!kept && taught) await store.write(new Room(newRoom(taught.code, taught.key, false, clock()), LIMITS), 0);
  return { tabs, rooms, clock };
}

interface ServingOptions extends Pick<PageServerOptions, 'joinUrlOf' | 'randomBytes'> {
  readonly channel: Channel;
  readonly store: Store;
  readonly limits: Limits;
  readonly clock: () => Milliseconds;
}

/** The server's rooms and handlers, without its network. Tabs connect through `tabs.accept`. */
export function serveRooms({ channel, store, limits, clock, joinUrlOf, randomBytes }: ServingOptions) {
  const tabs = new PageTabs(channel);
  const counters = new Counters();
  const rooms = new Rooms({
    // Changes never wait for their turn here: a page that is closing must still store its last ones.
    takeTurn: async () => {},
    store,
    limits,
    counters,
    clock,
    randomBytes,
    report: reportError,
    caught: (error) => reportError(error),
    tell: (before, after) => notifyTabs(context, before, after),
  });
  const context: ServerContext = {
    tabs,
    rooms,
    store,
    limits,
    clock,
    counters,
    caught: (error) => reportError(error),
    waiting: new Map(),
    ed25519: portableEd25519,
    ice: () => ({ stunPort: null, relay: null, servers: [] }),
    work: new SharedRate(limits.workRate, clock()),
    seated: new Shares(),
    joinUrls: (_origin, code) => [joinUrlOf(code)],
    closing: false,
  };
  tabs.handlers = {
    connected: (socket) => welcome(context, socket, 'this page'),
    received: (socket, event, args) => receive(context, socket, event, args),
    lost: (socket) => lose(context, socket),
  };
  setInterval(() => sweep(context), limits.sweepEveryMs);
  return { tabs, rooms };
}
