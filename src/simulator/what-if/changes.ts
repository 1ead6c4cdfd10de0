import * as v from 'valibot';
import { NODE_FAULTS, type MessageAction } from '../../lesson/lab-kit/action.ts';
import { MESSAGE_FAULTS } from '../../node/network/fault.ts';

/**
 * Validates the argument of `whatIf` in the browser's console, which replays a round with some messages changed. A
 * change names a message by its number, and either does something to it on the way, or crashes or pauses its sender or
 * receiver.
 */

const messageNumber = v.pipe(v.number(), v.integer(), v.minValue(0));
const changesSchema = v.array(
  v.union([
    v.strictObject({ message: messageNumber, do: v.picklist(MESSAGE_FAULTS) }),
    v.strictObject({ message: messageNumber, do: v.picklist(NODE_FAULTS), node: v.picklist(['sender', 'receiver']) }),
  ]),
);

/** Throws a `TypeError` that says how to write the changes. */
export function checkedChanges(changes: unknown): readonly MessageAction[] {
  const checked = v.safeParse(changesSchema, changes);
  if (checked.success) return checked.output;
  const inQuotes = (names: readonly string[]) => names.map((name) => `'${name}'`).join(', ');
  throw new TypeError(
    `Write whatIf([{ message: 3, do: 'lose' }]). It can do one of these: ${inQuotes(MESSAGE_FAULTS)}; ` +
      `or with node: 'sender' or 'receiver', one of these: ${inQuotes(NODE_FAULTS)}.`,
  );
}
