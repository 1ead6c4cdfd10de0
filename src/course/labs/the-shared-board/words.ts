import type { EngineName } from '../../../protocols/merge/engine.ts';
import { ENGINE_WORDS } from '../../../protocols/merge/words.ts';

/**
 * The result of the lab ‘The shared board’, such as ‘Last write wins lost 31 of 212 edits. The other ways of merging
 * lost none.’ `lossCounts` says how many edits each merge engine has lost, and 'lww' is last write wins.
 */
export function lossText(lossCounts: readonly (readonly [EngineName, number])[], editCount: number): string {
  if (editCount === 0) return 'Nothing on the board yet.';
  const totalText = `${editCount} ${editCount === 1 ? 'edit' : 'edits'}`;
  const losers = lossCounts.filter(([, count]) => count > 0);
  if (losers.length === 0) return `You made ${totalText}, and no way of merging lost any.`;
  const sentences = losers.map(([name, count], index) => {
    return `${ENGINE_WORDS[name].subject} lost ${count}${index === 0 ? ` of ${totalText}` : ''}.`;
  });
  if (losers.every(([name]) => name === 'lww')) sentences.push('The other ways of merging lost none.');
  return sentences.join(' ');
}
