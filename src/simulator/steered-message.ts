import { DELAY_MS, type MessageAction, PAUSE, RELOAD, REPEAT_AFTER_MS } from '../lesson/lab-kit/action.ts';
import type { Milliseconds } from '../node/vocabulary.ts';

/**
 * Applies faults that are aimed at one message of a simulation, such as 'lose message 3' or 'crash its sender'. Such a
 * fault is a `MessageAction`: `message` is the message's number, and `do` the kind of fault.
 */

export const faultsAimedAt = (messageNumber: number, faults: readonly MessageAction[]): readonly MessageAction[] =>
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
export function arrivalsWithFaults(
  faults: readonly MessageAction[],
  { arrivals, intactArrival, isStream }: PlannedDelivery,
): readonly Milliseconds[] {
  if (faults.length === 0) return arrivals;
  const faultKinds = faults.map((fault) => fault.do);
  if (faultKinds.includes('lose') && !isStream) return [];
  // 'deliver' undoes a loss: the message arrives although the network would have dropped it.
  let times = faultKinds.includes('deliver') && arrivals.length === 0 ? [intactArrival] : arrivals;
  if (faultKinds.includes('delay')) times = times.map((at) => at + DELAY_MS);
  if (faultKinds.includes('repeat') && !isStream) times = times.flatMap((at) => [at, at + REPEAT_AFTER_MS]);
  return times;
}

/**
 * The crashes and pauses that hit the sender once the message has left, or the receiver once its first copy arrives.
 * Such a crash is a reload of the page: the node soon restarts with its disk.
 */
export const nodeFaultsOf = (faults: readonly MessageAction[], node: 'sender' | 'receiver') =>
  faults
    .filter((fault) => 'node' in fault && fault.node === node)
    .map((fault) => (fault.do === 'crash' ? RELOAD : PAUSE));
