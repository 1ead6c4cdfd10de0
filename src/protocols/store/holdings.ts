import type { Host } from '../../node/runtime/host.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { keyIn } from './commands.ts';
import { digestOf, type Tree } from './tree.ts';

export const MAX_REPORTED_KEYS = 12;

/** How much of each value is reported. A checksum shows whether the rest is the same. */
export const REPORTED_CHARACTERS = 60;

export const REPORT_EVERY_MS: Milliseconds = 100;

/** Notes what this node's copy of the store holds, key by key: KV-18 to KV-20 in README.md. */
export class Holdings {
  constructor(tree: Tree, host: Pick<Host<never>, 'after' | 'record' | 'incarnation'>) {
    const reported = new Map<string, string | null>();
    let isWaiting = false;
    const report = () => {
      isWaiting = false;
      const names = tree.childrenOf('/kv');
      for (const name of new Set([...reported.keys(), ...names])) {
        const value = tree.get(`/kv/${name}`);
        const text = value === null ? null : JSON.stringify(value);
        if (reported.get(name) === text || (!reported.has(name) && reported.size >= MAX_REPORTED_KEYS)) continue;
        reported.set(name, text);
        const shown = { key: keyIn(name), text: text?.slice(0, REPORTED_CHARACTERS) ?? null, sum: digestOf(text) };
        host.record('holds', { ...shown, keys: names.length, incarnation: host.incarnation });
      }
    };
    tree.listeners.push((path) => {
      if (isWaiting || (path !== null && !path.startsWith('/kv/'))) return;
      isWaiting = true;
      host.after(REPORT_EVERY_MS, report);
    });
  }
}
