import type { TeamEnding } from '#src/room/activity/activity.ts';

/**
 * A sentence that says how many teams' rounds had the same outcome as this team's. An outcome is the answer to the
 * lab's question that a round has shown. The sentence is empty if this round showed none, because such rounds needn't
 * be alike.
 */
export function alikeTeamsSentence(endings: readonly TeamEnding[], { outcome }: TeamEnding): string {
  if (outcome === null) return '';
  const alikeCount = endings.filter((each) => each.outcome === outcome).length;
  if (alikeCount === endings.length) return `The same in ${alikeCount === 2 ? 'both' : `all ${alikeCount}`} teams.`;
  return alikeCount === 1
    ? `Only in this one of ${endings.length} teams.`
    : `The same in ${alikeCount} of ${endings.length} teams.`;
}
