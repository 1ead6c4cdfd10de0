import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Mistake } from './mistake.ts';

/**
 * Checks the arguments with which a student's code (a Raft, or a lab's protocol) calls its `host`, the object that
 * gives it timers, messages and a disk. Each check returns a value that can be trusted, or throws a `Mistake` that
 * tells the student what's wrong.
 */

/** @param errorPrefix the first sentence of the error message */
export function checked<Output>(errorPrefix: string, schema: v.GenericSchema<unknown, Output>, value: unknown): Output {
  const result = v.safeParse(schema, value);
  if (result.success) return result.output;
  const [issue] = result.issues;
  const path = v.getDotPath(issue);
  throw new Mistake(`${errorPrefix} ${path === null ? '' : `${path}: `}${issue.message}`);
}

/** JSON has turned a missing argument into null, so an error message writes null as undefined. */
const formatArgument = (value: unknown) =>
  typeof value === 'number' ? `${value}` : JSON.stringify(value ?? undefined);

export function checkedDelay(callName: string, delayMs: unknown): Milliseconds {
  if (typeof delayMs === 'number' && delayMs >= 0) return delayMs;
  throw new Mistake(`host.${callName} can’t wait for ${formatArgument(delayMs)} ms.`);
}

/** Checks a message's receiver. A node may send to itself: in a Raft the message arrives, and in a lab it's lost. */
export function checkedMember(group: readonly NodeId[], id: unknown): NodeId {
  if (group.includes(id as NodeId)) return id as NodeId;
  throw new Mistake(`You can’t send to ${formatArgument(id)}: it isn’t in your group.`);
}

export function checkedType<Messages extends object>(messages: Messages, type: unknown): keyof Messages & string {
  if (typeof type === 'string' && Object.hasOwn(messages, type)) return type as keyof Messages & string;
  throw new Mistake(`You can’t send the message ${formatArgument(type)}, only ${Object.keys(messages).join(', ')}.`);
}
