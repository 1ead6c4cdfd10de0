import * as v from 'valibot';
import { AT_A_NODE, type MessageAction } from '../../lesson/lab-kit/action.ts';
import { ON_THE_WAY } from '../../node/network/fault.ts';

const message = v.pipe(v.number(), v.integer(), v.minValue(0));
const changesSchema = v.array(
  v.union([
    v.strictObject({ message, do: v.picklist(ON_THE_WAY) }),
    v.strictObject({ message, do: v.picklist(AT_A_NODE), node: v.picklist(['sender', 'receiver']) }),
  ]),
);

/** Reads the argument of the console's `whatIf`. Throws a `TypeError` that says how to write it. */
export function checkedChanges(changes: unknown): readonly MessageAction[] {
  const checked = v.safeParse(changesSchema, changes);
  if (checked.success) return checked.output;
  const inQuotes = (all: readonly string[]) => all.map((one) => `'${one}'`).join(', ');
  throw new TypeError(
    `Write whatIf([{ message: 3, do: 'lose' }]). It can do one of these: ${inQuotes(ON_THE_WAY)}; ` +
      `or with node: 'sender' or 'receiver', one of these: ${inQuotes(AT_A_NODE)}.`,
  );
}
