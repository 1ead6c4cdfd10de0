import type { Host } from '../../node/runtime/host.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { keyOfEntry } from './commands.ts';
import { checksumOf, type Tree } from './tree.ts';

export const MAX_REPORTED_KEYS = 12;

/** How much of each value is reported. A checksum shows whether the rest is the same. */
export const REPORTED_CHARACTERS = 60;

export const REPORT_EVERY_MS: Milliseconds = 100;

/**
 * Records in the trace what this node's copy of the key-value store holds, so that the teacher's page can show how the
 * copies differ. Each `holds` event has a key, the start of its value as `text`, a checksum (`sum`), and the number of
 * `keys` in the store.
 */
export class HoldingsReporter {
  constructor(tree: Tree, host: Pick<Host<never>, 'after' | 'record' | 'incarnation'>) {
    /** By the name of a key's entry under `/kv`: the JSON that was last reported, or null for a deleted key. */
    const lastReported = new Map<string, string | null>();
    let isScheduled = false;
    const report = () => {
      isScheduled = false;
      const names = tree.childrenOf('/kv');
      for (const name of new Set([...lastReported.keys(), ...names])) {
        const value = tree.get(`/kv/${name}`);
        const text = value === null ? null : JSON.stringify(value);
        if (lastReported.get(name) === text || (!lastReported.has(name) && lastReported.size >= MAX_REPORTED_KEYS))
          continue;
        lastReported.set(name, text);
        const summary = {
          key: keyOfEntry(name),
          text: text?.slice(0, REPORTED_CHARACTERS) ?? null,
          sum: checksumOf(text),
        };
        host.record('holds', { ...summary, keys: names.length, incarnation: host.incarnation });
      }
    };
    // The listener gets the path that has changed, or null if everything may have.
    tree.listeners.push((path) => {
      if (isScheduled || (path !== null && !path.startsWith('/kv/'))) return;
      isScheduled = true;
      host.after(REPORT_EVERY_MS, report);
    });
  }
}
