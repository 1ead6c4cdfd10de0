import type { EngineName } from '../../../protocols/merge/engine.ts';
import { ENGINE_WORDS } from '../../../protocols/merge/words.ts';

/** Sentences about what the ways of merging have lost. */

/**
 * For example: ‘The last write wins’ lost 31 of 212 writes. Siblings and CRDTs lost none.
 * @param lost how many writes each way of merging has lost
 */
export function lossWords(lost: readonly (readonly [EngineName, number])[], writes: number): string {
  if (writes === 0) return 'Nothing on the board yet.';
  const all = `${writes} ${writes === 1 ? 'edit' : 'edits'}`;
  const losers = lost.filter(([, count]) => count > 0);
  if (losers.length === 0) return `You made ${all}, and no way of merging lost any.`;
  const reported = losers.map(([name, count], nth) => {
    return `${ENGINE_WORDS[name].subject} lost ${count}${nth === 0 ? ` of ${all}` : ''}.`;
  });
  if (losers.every(([name]) => name === 'lww')) reported.push('The other ways of merging lost none.');
  return reported.join(' ');
}
