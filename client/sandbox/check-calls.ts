import * as v from 'valibot';
import type { AnyLab, AnyLabTypes, LabProtocol } from '#src/lab-kit/lab.ts';
import { reportSchemaOf } from '#src/lab-kit/report.ts';
import type { NodeId } from '#src/vocabulary.ts';

/** The network silently drops invalid messages. This throws, so that a protocol's author notices. */
export function checkMessage(
  { messages }: Pick<LabProtocol<AnyLabTypes>, 'messages'>,
  group: readonly NodeId[],
  to: readonly NodeId[],
  type: string,
  body: unknown,
): void {
  const schema = Object.hasOwn(messages, type) ? messages[type] : undefined;
  if (!schema) throw new Error(`There’s no message ‘${type}’, only ${Object.keys(messages).join(', ')}.`);
  const outsider = to.find((id) => !group.includes(id));
  if (to.length > 0 && (outsider !== undefined || to.includes(undefined as never)))
    throw new Error(`You can’t send to ‘${outsider}’: it isn’t in your group.`);
  const problem = problemWith(v.object(schema[0]), body);
  if (problem) throw new Error(`‘${type}’ can’t be sent like this. ${problem}`);
}

/** Throws if a report doesn't match the lab's schema. A class would silently go on without the node that sent it. */
export function checkReport(lab: AnyLab, report: unknown): void {
  const problem = problemWith(reportSchemaOf(lab), report);
  if (problem) throw new Error(`This can’t be reported. ${problem}`);
}

function problemWith(schema: v.GenericSchema, value: unknown): string | null {
  const [issue] = v.safeParse(schema, value).issues ?? [];
  return issue ? `${v.getDotPath(issue) ?? 'Its body'}: ${issue.message}` : null;
}
