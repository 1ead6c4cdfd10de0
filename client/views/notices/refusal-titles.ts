import type { RefusalCode } from '#src/node/wire/refusals.ts';

/** The heading of the page that a tab shows when the server has refused it. The server sends the explanation. */
const TITLES: { readonly [Code in RefusalCode]?: string } = {
  'unknown-room': 'No such room',
  'room-full': 'The room is full',
  'room-locked': 'The room is locked',
  'room-ended': 'The room has ended',
  'too-many-rooms': 'No more rooms',
  'server-full': 'The server is full',
  // Observers are tabs that watch the whole class. The teacher can forbid that to students ('god-view-off').
  'too-many-observers': 'Too many watch already',
  'wrong-key': 'Not the teacher’s key',
  'god-view-off': 'Not to be seen from above',
  'id-taken': 'This id is taken',
  superseded: 'Open in another tab',
  removed: 'Out of the room',
  // The server couldn't read or write its store of rooms.
  'not-saved': 'Not saved',
  'too-fast': 'Too fast',
  closing: 'The server is closing',
};

/** For codes that only a bug in the page can cause. */
const FALLBACK_TITLE = 'The server said no';

export function refusalTitle(code: RefusalCode): string {
  return TITLES[code] ?? FALLBACK_TITLE;
}

/** Whether trying again is pointless, because the room doesn't exist. */
export function isPermanent(code: RefusalCode): boolean {
  return code === 'unknown-room' || code === 'room-ended';
}
