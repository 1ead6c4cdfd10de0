import * as v from 'valibot';
import type { Schemas } from '../../../lesson/lab-kit/lab.ts';
import { checked, checkedType } from '../checks.ts';
import { UNREADABLE } from '../mistake.ts';

/**
 * A network silently drops a message that doesn't fit its schema. These checks throw, so that its author notices. They
 * run twice: beside the code with the student's own schemas, which are code too, and in the node with those that it trusts.
 */

export function checkedMessage(messages: Schemas, anyType: unknown, body: unknown): [type: string, body: object] {
  const type = checkedType(messages, anyType);
  return [type, checkedBody(`‘${type}’ can’t be sent like this.`, messages[type]![0], body)];
}

export const checkedAnswer = (messages: Schemas, type: string, body: unknown): object =>
  checkedBody(`‘${type}’ can’t be answered like this.`, messages[type]?.[1] ?? {}, body);

const checkedBody = (problem: string, fields: v.ObjectEntries, body: unknown): object =>
  checked(problem, v.object(fields), body);

const names = v.array(v.string());
const outlineSchema = v.array(v.tuple([v.string(), names, v.nullable(names)]));

/** As much of the student's schemas as can cross: each type, with the names of its fields and of its answer's. */
export const outlineOf = (messages: Schemas): v.InferOutput<typeof outlineSchema> =>
  Object.entries(messages).map(([type, [body, answer]]) => [
    type,
    Object.keys(body),
    answer ? Object.keys(answer) : null,
  ]);

/** Schemas that accept any value in the fields of an outline. */
export function schemasOf(outline: unknown): Schemas {
  const anyValues = (all: readonly string[]) => Object.fromEntries(all.map((name) => [name, v.optional(v.unknown())]));
  return Object.fromEntries(
    checked(UNREADABLE, outlineSchema, outline).map(([type, body, answer]) => [
      type,
      answer ? [anyValues(body), anyValues(answer)] : [anyValues(body)],
    ]),
  );
}
