import type { Milliseconds } from '#src/node/vocabulary.ts';

/** What a node knows about its latest pause. */
export interface PauseStory {
  readonly pausedMs: Milliseconds;
  /** The worst that its neighbours have said about it since the pause began. */
  readonly verdict: 'dead' | 'suspect' | null;
  /** A link that is known to work has carried its refutation. */
  readonly hasRefuted: boolean;
}

export function pauseSentences({ pausedMs, verdict, hasRefuted }: PauseStory): string {
  const seconds = Math.round(pausedMs / 1_000);
  const paused = `You were paused for ${seconds < 120 ? `${seconds} seconds` : `${Math.round(seconds / 60)} minutes`}.`;
  if (verdict === null) return paused;
  const accused = verdict === 'dead' ? 'The others declared you dead' : 'The others suspected that you were dead';
  return `${paused} ${accused}${hasRefuted ? ', and you’ve told them otherwise' : ''}.`;
}
