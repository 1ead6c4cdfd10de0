import { DELAY_MS, type MessageAction, PAUSE, RELOAD, REPEAT_AFTER_MS } from '../lesson/lab-kit/action.ts';
import type { Milliseconds } from '../node/vocabulary.ts';

/** What the faults that are aimed at one message do to it. Labs and Build Raft both steer their messages with this. */

export const faultsAt = (number: number, all: readonly MessageAction[]): readonly MessageAction[] =>
  all.filter(({ message }) => message === number);

interface Unsteered {
  /** When the message would arrive without these faults. Empty if it would be lost. */
  readonly arrivals: readonly Milliseconds[];
  /** When it would arrive if it weren't lost. */
  readonly unlostAt: Milliseconds;
  readonly isStream: boolean;
}

/** When a message with these faults arrives. Their order doesn't matter. */
export function arrivalsWith(
  faults: readonly MessageAction[],
  { arrivals, unlostAt, isStream }: Unsteered,
): readonly Milliseconds[] {
  if (faults.length === 0) return arrivals;
  const names = faults.map((fault) => fault.do);
  if (names.includes('lose') && !isStream) return [];
  let times = names.includes('deliver') && arrivals.length === 0 ? [unlostAt] : arrivals;
  if (names.includes('delay')) times = times.map((at) => at + DELAY_MS);
  if (names.includes('repeat') && !isStream) times = times.flatMap((at) => [at, at + REPEAT_AFTER_MS]);
  return times;
}

/** What happens to the message's sender when it has left, or to its receiver when it has first arrived. */
export const nodeFaultsOf = (faults: readonly MessageAction[], node: 'sender' | 'receiver') =>
  faults
    .filter((fault) => 'node' in fault && fault.node === node)
    .map((fault) => (fault.do === 'crash' ? RELOAD : PAUSE));
