import { type LobbyOutcome, type NewRoomOptions, site } from '../../route.ts';
import * as v from 'valibot';
import { roomCodeSchema } from '#src/node/wire/signaling-messages.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';

/** What the start page asks the server over HTTP, before it joins a room. */
export interface Lobby {
  createRoom(options?: NewRoomOptions): Promise<LobbyOutcome<NewRoom>>;
  findRoom(code: RoomCode): Promise<LobbyOutcome<FoundRoom>>;
}

const newRoomSchema = v.object({
  code: roomCodeSchema,
  /** The teacher's secret key: 128 bits in hexadecimal. */
  key: v.pipe(v.string(), v.regex(/^[0-9a-f]{32}$/)),
});
export type NewRoom = v.InferOutput<typeof newRoomSchema>;

const foundRoomSchema = v.object({
  code: roomCodeSchema,
  name: v.string(),
  locked: v.boolean(),
  full: v.boolean(),
  ended: v.boolean(),
});
export type FoundRoom = v.InferOutput<typeof foundRoomSchema>;

const refusalSchema = v.object({ message: v.string() });

/** A server on the same network replies in milliseconds. */
const TIMEOUT_MS = 8000;

const NO_ANSWER_TEXT = 'The server does not answer. Check that it runs and that this device is in its network.';
const NOT_UNDERSTOOD_TEXT = 'The server answered something else than expected. Reload this page.';

export const lobby: Lobby = {
  // `site.createRoom` is only set where the signalling server runs inside the page, as in the static demo.
  createRoom: (options = { isPersistent: true }) =>
    site.createRoom?.(options) ?? fetchJson('/rooms', { method: 'POST' }, newRoomSchema),
  findRoom: (code) => fetchJson(`/rooms/${code}`, {}, foundRoomSchema),
};

async function fetchJson<Schema extends v.GenericSchema>(
  path: string,
  request: RequestInit,
  schema: Schema,
): Promise<LobbyOutcome<v.InferOutput<Schema>>> {
  let response: Response;
  let body: unknown;
  try {
    response = await fetch(path, { ...request, signal: AbortSignal.timeout(TIMEOUT_MS) });
    body = await response.json();
  } catch {
    return { ok: false, problem: NO_ANSWER_TEXT };
  }
  if (!response.ok) {
    const refusal = v.safeParse(refusalSchema, body);
    return { ok: false, problem: refusal.success ? refusal.output.message : NOT_UNDERSTOOD_TEXT };
  }
  const answer = v.safeParse(schema, body);
  return answer.success ? { ok: true, value: answer.output } : { ok: false, problem: NOT_UNDERSTOOD_TEXT };
}
