import * as v from 'valibot';
import type { MessageSchemas } from '../../../lesson/lab-kit/protocol.ts';
import { checked, checkedType } from '../checks.ts';
import { UNREADABLE } from '../mistake.ts';

/**
 * Checks the messages of a student's protocol for a lab. A node silently drops a message that doesn't fit its schema,
 * but these checks throw, so that the student notices. They run twice: in the sandbox with the student's own schemas,
 * and in the node, which can't trust the sandbox.
 */

export function checkedMessage(
  messages: MessageSchemas,
  uncheckedType: unknown,
  body: unknown,
): [type: string, body: object] {
  const type = checkedType(messages, uncheckedType);
  return [type, checkedBody(`‘${type}’ can’t be sent like this.`, messages[type]!.body, body)];
}

export const checkedAnswer = (messages: MessageSchemas, type: string, body: unknown): object =>
  checkedBody(`‘${type}’ can’t be answered like this.`, messages[type]?.answer ?? {}, body);

const checkedBody = (errorPrefix: string, fields: v.ObjectEntries, body: unknown): object =>
  checked(errorPrefix, v.object(fields), body);

const fieldNamesSchema = v.array(v.string());
const outlineSchema = v.array(v.tuple([v.string(), fieldNamesSchema, v.nullable(fieldNamesSchema)]));

/**
 * Schemas are code, so they can't leave the sandbox. Their outline can: each type of message, with the names of its
 * fields and of its answer's fields.
 */
export const outlineOf = (messages: MessageSchemas): v.InferOutput<typeof outlineSchema> =>
  Object.entries(messages).map(([type, { body, answer }]) => [
    type,
    Object.keys(body),
    answer ? Object.keys(answer) : null,
  ]);

/** Schemas that accept any value in the fields of an outline. */
export function schemasOf(outline: unknown): MessageSchemas {
  const permissiveFields = (fieldNames: readonly string[]) =>
    Object.fromEntries(fieldNames.map((name) => [name, v.optional(v.unknown())]));
  return Object.fromEntries(
    checked(UNREADABLE, outlineSchema, outline).map(([type, body, answer]) => [
      type,
      { body: permissiveFields(body), ...(answer && { answer: permissiveFields(answer) }) },
    ]),
  );
}
