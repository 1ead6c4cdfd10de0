// The texts of those refusals that a page may have to show without asking the server. The others are in `refusals.ts`,
// and come in the server's replies, so no tab has to load them.

export const ROOM_FULL_TEXT = 'This room is full. Ask your teacher to raise its size.';
export const ROOM_LOCKED_TEXT = 'This room is locked. Ask your teacher to unlock it, then try again.';
export const ROOM_ENDED_TEXT = 'This room has ended. Ask your teacher for a new code.';
export const NAME_TAKEN_TEXT = 'Somebody in this room has that name. Choose another.';
export const BAD_NAME_TEXT =
  'A name needs a letter or a digit, and only the teacher may be called Teacher. Choose another.';
export const TOO_LARGE_TEXT = 'This message is too large for the server.';

export const SUPERSEDED_TEXT = 'This node now runs in another tab, so you can close this one.';
