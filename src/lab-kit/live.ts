import type { LabTypes, PlayerView } from './lab.ts';

/** The one number that a team's card shows while it plays, such as ‘3 of 7’ and ‘know the rumour’. */
export type LiveValue = readonly [value: number | string, label: string];

/** How many of these players have reported this field, with anything but `false` or `null`. */
export function haveReported<T extends LabTypes>(players: readonly PlayerView<T>[], field: keyof T['reported']) {
  const some = players.filter(({ reported }) => (reported[field] ?? false) !== false);
  return `${some.length} of ${players.length}`;
}

/** The sum of a number that each of these players reports. */
export function totalReported<T extends LabTypes>(players: readonly PlayerView<T>[], field: keyof T['reported']) {
  return players.reduce((sum, { reported }) => sum + Number(reported[field] ?? 0), 0);
}
