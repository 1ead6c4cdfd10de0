import type { EditOutcome, EngineOperation, FieldContent } from '#src/protocols/merge/engine.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import type { Edit, FieldKind } from '#src/protocols/merge/edit.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';

/** The name of the field that the engine can't cope with. */
export const FATAL_KEY = 'fatal';

export const WAYS_TO_THROW = ['applying', 'receiving', 'reading', 'ending a transaction'] as const;

/** Yjs, with a bug that shows at one moment. */
export function throwingEngine(moment: (typeof WAYS_TO_THROW)[number]): EngineFactory {
  class Throwing extends YjsEngine {
    #hasMetFatalKey = false;

    override applyWithDifference(edit: Edit): EditOutcome {
      this.#reach('applying', edit);
      return super.applyWithDifference(edit);
    }

    override receive(edit: Edit, operation: EngineOperation): boolean {
      this.#reach('receiving', edit);
      return super.receive(edit, operation);
    }

    override read(field: string, kind: FieldKind): FieldContent {
      this.#reach('reading');
      return super.read(field, kind);
    }

    override inTransaction<Result>(receive: () => Result): Result {
      const result = super.inTransaction(receive);
      this.#reach('ending a transaction');
      return result;
    }

    #reach(now: typeof moment, edit?: Edit): void {
      this.#hasMetFatalKey ||= edit?.action.key === FATAL_KEY;
      if (this.#hasMetFatalKey && now === moment) throw new Error('out of order');
    }
  }
  return (world) => new Throwing(world);
}
