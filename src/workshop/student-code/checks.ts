import * as v from 'valibot';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import { Mistake } from './mistake.ts';

/** The checks that the tables of calls share. Each returns a value that can be trusted, or throws a `Mistake`. */

/** @param problem the first sentence of the error */
export function checked<Output>(problem: string, schema: v.GenericSchema<unknown, Output>, value: unknown): Output {
  const result = v.safeParse(schema, value);
  if (result.success) return result.output;
  const [issue] = result.issues;
  const path = v.getDotPath(issue);
  throw new Mistake(`${problem} ${path === null ? '' : `${path}: `}${issue.message}`);
}

/** A missing argument arrives as null. */
const shown = (value: unknown) => (typeof value === 'number' ? `${value}` : JSON.stringify(value ?? undefined));

export function checkedDelay(call: string, delayMs: unknown): Milliseconds {
  if (typeof delayMs === 'number' && delayMs >= 0) return delayMs;
  throw new Mistake(`host.${call} can’t wait for ${shown(delayMs)} ms.`);
}

/** A node is in its own group, so it may send to itself. A Raft's message then arrives, and a lab's is lost. */
export function checkedMember(group: readonly NodeId[], id: unknown): NodeId {
  if (group.includes(id as NodeId)) return id as NodeId;
  throw new Mistake(`You can’t send to ${shown(id)}: it isn’t in your group.`);
}

export function checkedType<Messages extends object>(messages: Messages, type: unknown): keyof Messages & string {
  if (typeof type === 'string' && Object.hasOwn(messages, type)) return type as keyof Messages & string;
  throw new Mistake(`You can’t send the message ${shown(type)}, only ${Object.keys(messages).join(', ')}.`);
}
