import type { Ending } from '#src/room/lesson/lesson.ts';

/** In how many teams the round ended as in this one. Empty if it confirmed no answer: then they needn't be alike. */
export function alikeTeams(endings: readonly Ending[], { outcome }: Ending): string {
  if (outcome === null) return '';
  const alike = endings.filter((each) => each.outcome === outcome).length;
  if (alike === endings.length) return `The same in ${alike === 2 ? 'both' : `all ${alike}`} teams.`;
  return alike === 1
    ? `Only in this one of ${endings.length} teams.`
    : `The same in ${alike} of ${endings.length} teams.`;
}
