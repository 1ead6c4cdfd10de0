import type { Content, EngineName } from '#src/protocols/merge/engine.ts';
import { LedgerKeeper, type ClockOff, type EditRecord, type Ledger } from '#src/protocols/merge/comparison/ledger.ts';

/** The ledger of a keeper that gets all edits at once. */
export function ledgerOf(
  engine: EngineName,
  records: Iterable<EditRecord>,
  fields: readonly Pick<Content, 'atoms' | 'hidden'>[],
  clockOff?: ClockOff,
): Ledger {
  const keeper = new LedgerKeeper(engine);
  for (const record of records) keeper.add(record);
  return keeper.ledger(fields, clockOff);
}
