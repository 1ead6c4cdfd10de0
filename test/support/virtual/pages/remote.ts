import { RemoteSession } from '#client/session/remote/remote.svelte.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';

/** What the teacher's phone runs below its components. */
export function startRemote(code: RoomCode, key: string): RemoteSession {
  const session = new RemoteSession(code, key);
  session.start();
  return session;
}
