import { site } from '../../route.ts';
import { REFUSALS } from '#src/node/wire/refusals.ts';
import { PageClientSocket } from '#signaling/in-page/tabs.ts';
import { randomBytes } from '../random.ts';

/**
 * Importing this module makes the page run a signalling server of its own, by setting two hooks in the global
 * object `site`. Every page of the demo (the build for static hosts) imports it, and so does ‘Learn on your own’.
 */

let startingServer: ReturnType<typeof start> | null = null;

/** The first call decides whether rooms are stored, and shared with the browser's other tabs. */
const startServerOnce = (isPersistent = true) => (startingServer ??= start(isPersistent));

async function start(isPersistent: boolean) {
  const { startPageServer } = await import('#signaling/in-page/page-server.ts');
  const route = site.routeOf(location);
  return startPageServer({
    isPersistent,
    // On a teacher's page, the room's code and key from the address.
    teachersRoom: route.page === 'teacher' ? route : null,
    joinUrlOf: (code) => new URL(site.student(code), location.href).href,
    randomBytes,
  });
}

const TOO_MANY_ROOMS = { ok: false, problem: REFUSALS['too-many-rooms'] } as const;
const CREATION_FAILED = {
  ok: false,
  problem: 'That didn’t work. Reload this page, and try again.',
} as const;

Object.assign(site, {
  // `tabs` is the side of the server that accepts sockets.
  connect: () => new PageClientSocket(startServerOnce().then(({ tabs }) => tabs)),
  async createRoom({ isPersistent }) {
    try {
      const { rooms, clock } = await startServerOnce(isPersistent);
      const room = await rooms.create(clock());
      return room === 'full' ? TOO_MANY_ROOMS : { ok: true, value: { code: room.code, key: room.teacherKey } };
    } catch (error) {
      reportError(error);
      return CREATION_FAILED;
    }
  },
} satisfies Partial<typeof site>);
