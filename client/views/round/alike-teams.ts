import type { TeamEnding } from '#src/room/activity/activity.ts';

/**
 * When a class plays a lab in teams, this says how many had the same outcome as one team. An outcome is the answer to
 * the lab's question that a team's round has shown. If this team's has shown none, the sentence is empty.
 */
export function alikeTeamsSentence(endings: readonly TeamEnding[], { outcome }: TeamEnding): string {
  if (outcome === null) return '';
  const alikeCount = endings.filter((each) => each.outcome === outcome).length;
  if (alikeCount === endings.length) return `The same in ${alikeCount === 2 ? 'both' : `all ${alikeCount}`} teams.`;
  return alikeCount === 1
    ? `Only in this one of ${endings.length} teams.`
    : `The same in ${alikeCount} of ${endings.length} teams.`;
}
