import { site } from '../../route.ts';
import { REFUSALS } from '#src/node/wire/refusals.ts';
import { PageLink } from '#signaling/in-page/tabs.ts';
import { randomBytes } from '../random.ts';

/** Makes this page use a signaling server of its own. Every page of the demo does, and so does ‘Learn on your own’. */

let started: ReturnType<typeof start> | null = null;

/** The first call decides whether the rooms are kept, and shared with the browser's other tabs. */
const server = (isKept = true) => (started ??= start(isKept));

async function start(isKept: boolean) {
  const { startServer } = await import('#signaling/in-page/page-server.ts');
  const route = site.routeOf(location);
  return startServer({
    isKept,
    taught: route.page === 'teacher' ? route : null,
    joinUrlOf: (code) => new URL(site.student(code), location.href).href,
    randomBytes,
  });
}

const FULL = { ok: false, problem: REFUSALS['too-many-rooms'] } as const;
const FAILED = {
  ok: false,
  problem: 'That didn’t work. Reload this page, and try again.',
} as const;

Object.assign(site, {
  connect: () => new PageLink(server().then(({ tabs }) => tabs)),
  async createRoom({ isKept }) {
    try {
      const { rooms, clock } = await server(isKept);
      const room = await rooms.create(clock());
      return room === 'full' ? FULL : { ok: true, value: { code: room.code, key: room.key } };
    } catch (error) {
      reportError(error);
      return FAILED;
    }
  },
} satisfies Partial<typeof site>);
