import { DELAY_MS, type MessageAction, PAUSE, RELOAD, REPEAT_AFTER_MS } from '../lesson/lab-kit/action.ts';
import type { Milliseconds } from '../node/vocabulary.ts';

/**
 * Applies faults that are aimed at one message of a simulation, such as 'lose message 3' or 'crash its sender'. The
 * simulated rounds of labs and the student project Build Raft share this.
 */

/** The faults that are aimed at the message with this number. */
export const faultsAt = (messageNumber: number, faults: readonly MessageAction[]): readonly MessageAction[] =>
  faults.filter(({ message }) => message === messageNumber);

interface PlannedDelivery {
  /** When each copy of the message would arrive without these faults. Empty if it would be lost. */
  readonly arrivals: readonly Milliseconds[];
  /** When it would arrive if it weren't lost. */
  readonly intactArrival: Milliseconds;
  /** Whether it travels on a reliable stream, which can delay a message, but never loses or repeats it. */
  readonly isStream: boolean;
}

/** When each copy of a message arrives with these faults. The order of the faults doesn't matter. */
export function arrivalsWith(
  faults: readonly MessageAction[],
  { arrivals, intactArrival, isStream }: PlannedDelivery,
): readonly Milliseconds[] {
  if (faults.length === 0) return arrivals;
  const faultKinds = faults.map((fault) => fault.do);
  if (faultKinds.includes('lose') && !isStream) return [];
  let times = faultKinds.includes('deliver') && arrivals.length === 0 ? [intactArrival] : arrivals;
  if (faultKinds.includes('delay')) times = times.map((at) => at + DELAY_MS);
  if (faultKinds.includes('repeat') && !isStream) times = times.flatMap((at) => [at, at + REPEAT_AFTER_MS]);
  return times;
}

/**
 * The crashes and pauses among these faults that hit the message's sender once it has left, or its receiver once it has
 * first arrived. Such a crash is a reload of the page: the node soon restarts with its disk.
 */
export const nodeFaultsOf = (faults: readonly MessageAction[], node: 'sender' | 'receiver') =>
  faults
    .filter((fault) => 'node' in fault && fault.node === node)
    .map((fault) => (fault.do === 'crash' ? RELOAD : PAUSE));
