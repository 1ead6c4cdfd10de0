import { MOVE_EVERY_MS } from '#src/protocols/list/moves.ts';

/** A little longer than a phone's wait, so that no move is refused. */
export const THING_EVERY_MS = MOVE_EVERY_MS + 500;
