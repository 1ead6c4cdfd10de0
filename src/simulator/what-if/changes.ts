import * as v from 'valibot';
import { AT_A_NODE, ON_THE_WAY, type MessageAction } from '../../lab-kit/action.ts';

const message = v.pipe(v.number(), v.integer(), v.minValue(0));
const changesSchema = v.array(
  v.union([
    v.strictObject({ message, does: v.picklist(ON_THE_WAY) }),
    v.strictObject({ message, does: v.picklist(AT_A_NODE), node: v.picklist(['sender', 'receiver']) }),
  ]),
);

/** Checks the argument of the console's `whatIf`. Throws a `TypeError` that says how to write it. */
export function assertChanges(changes: unknown): asserts changes is readonly MessageAction[] {
  if (v.is(changesSchema, changes)) return;
  const inQuotes = (all: readonly string[]) => all.map((one) => `'${one}'`).join(', ');
  throw new TypeError(
    `Write whatIf([{ message: 3, does: 'lose' }]). It can do one of these: ${inQuotes(ON_THE_WAY)}; ` +
      `or with node: 'sender' or 'receiver', one of these: ${inQuotes(AT_A_NODE)}.`,
  );
}
