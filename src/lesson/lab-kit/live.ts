import type { LabTypes } from './protocol.ts';
import type { PlayerView } from './players.ts';

/** Helpers for a lab's `live` value: the one number that the projector shows for each team while it plays. */

/** A text such as ‘3 of 7’: how many of these players have reported this field, with anything but `false` or `null`. */
export function reportedCountText<T extends LabTypes>(players: readonly PlayerView<T>[], field: keyof T['reported']) {
  const reporters = players.filter(({ reported }) => (reported[field] ?? false) !== false);
  return `${reporters.length} of ${players.length}`;
}

export function totalReported<T extends LabTypes>(players: readonly PlayerView<T>[], field: keyof T['reported']) {
  return players.reduce((sum, { reported }) => sum + Number(reported[field] ?? 0), 0);
}
