import type { Milliseconds } from '#src/node/vocabulary.ts';

/** What a node knows about its latest pause, such as the time for which its phone was locked. */
export interface PauseFacts {
  readonly pausedMs: Milliseconds;
  /** The worst verdict of its neighbours' failure detectors since the pause began. Null if there was none. */
  readonly verdict: 'dead' | 'suspect' | null;
  /** Whether the node has a working link again, and so has told the others that it's alive. */
  readonly hasRefuted: boolean;
}

export function pauseSentences({ pausedMs, verdict, hasRefuted }: PauseFacts): string {
  const seconds = Math.round(pausedMs / 1_000);
  const pauseSentence = `You were paused for ${seconds < 120 ? `${seconds} seconds` : `${Math.round(seconds / 60)} minutes`}.`;
  if (verdict === null) return pauseSentence;
  const accusation = verdict === 'dead' ? 'The others declared you dead' : 'The others suspected that you were dead';
  return `${pauseSentence} ${accusation}${hasRefuted ? ', and you’ve told them otherwise' : ''}.`;
}
