import type * as bundler from 'rolldown';
import { vi } from 'vitest';
import { type Misprint, withMisprint } from '../../tools/misprint.ts';
import type { Check } from './checks.ts';

/** One deliberate bug in a module. Only tests can switch it in. */
export interface Mutant {
  readonly name: string;
  /** Relative to `src/`. */
  readonly module: string;
  readonly caughtBy: Check;
  /** Whether the same check also finds it without faults. */
  readonly withFaultsOff: 'caught' | 'missed';
  readonly replace: (original: unknown) => object;
  /** See `textMutant`. */
  readonly change?: Misprint;
}

/**
 * A bug in a module's text: replaces `from`, which must occur exactly once, with `to`. So it also affects
 * calls within the module.
 */
export function textMutant(description: Omit<Mutant, 'replace'>, from: string, to: string): Mutant {
  return { ...description, replace: (changed) => changed as object, change: [from, to] };
}

/** @param replace gets the module's exports, and returns those that differ */
export function mutant<Module extends object>(
  description: Omit<Mutant, 'replace'>,
  replace: (original: Module) => Partial<Module>,
): Mutant {
  return { ...description, replace: (original) => replace(original as Module) };
}

/** From now on, every import of the module gets the mutant. */
export function switchIn({ module, replace, change }: Mutant): void {
  const path = pathOf(module);
  vi.doMock(path, async (importOriginal) => {
    // `misprints` in vitest.config.ts changes the text.
    const query = `?misprint=${encodeURIComponent(JSON.stringify(change))}`;
    const original = change ? await import(path + query) : await importOriginal<object>();
    return { ...original, ...replace(original) };
  });
  if (change === undefined) return;
  // The virtual class bundles the product by itself.
  const transform = (code: string, id: string) => (id === path ? withMisprint(code, path, change) : null);
  vi.doMock('rolldown', async (importOriginal) => {
    const { rolldown } = await importOriginal<typeof bundler>();
    return {
      rolldown: (options: bundler.InputOptions) =>
        rolldown({ ...options, plugins: [{ name: 'misprint', transform }, options.plugins] }),
    };
  });
}

export function switchOut({ module }: Mutant): void {
  vi.doUnmock(pathOf(module));
  vi.doUnmock('rolldown');
}

function pathOf(module: string): string {
  return new URL(`../../../src/${module}`, import.meta.url).pathname;
}
