import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';

/** Up to this many players, the class can follow their messages in the mesh. */
const MAX_PLAYERS_IN_MESH = 12;

/** Whether a round is too large for the mesh, so that each team gets a picture or a card. */
export const isShownAsTeams = (groups: readonly (readonly NodeId[])[]): boolean =>
  groups.length > 1 && groups.flat().length > MAX_PLAYERS_IN_MESH;

/**
 * A team's picture only changes once a second, so nodes may report their messages this much later. An observer pays far
 * more for a batch than for an event in it.
 */
export const TEAM_MESSAGES_WAIT_MS: Milliseconds = 400;
