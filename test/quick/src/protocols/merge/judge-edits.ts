import type { FieldContent, EngineName } from '#src/protocols/merge/engine.ts';
import { LedgerKeeper, type EditRecord, type Ledger } from '#src/protocols/merge/comparison/ledger.ts';

/** The ledger of a keeper that gets all edits at once. */
export function ledgerOf(
  engine: EngineName,
  records: Iterable<EditRecord>,
  fields: readonly Pick<FieldContent, 'atoms' | 'hidden'>[],
): Ledger {
  const keeper = new LedgerKeeper(engine);
  for (const record of records) keeper.add(record);
  return keeper.ledger(fields);
}
