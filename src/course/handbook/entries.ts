/// <reference types="vite/types/importMeta.d.ts" />
import { OWN_ENTRIES } from '../own-labs.ts';
import type { HandbookEntry } from './entry.ts';

const ENTRIES = import.meta.glob<HandbookEntry>(['../labs/*/handbook.ts', '../class-labs/*-handbook.ts'], {
  eager: true,
  import: 'default',
});

/** By the names of their labs. They aren't listed in `contents.ts`, because every student's phone loads that. */
export const HANDBOOK: ReadonlyMap<string, HandbookEntry> = new Map(
  Object.entries(ENTRIES).map(([path, entry]) => [path.split('/')[2]!.replace('-handbook.ts', ''), entry]),
);

/** A lecturer's own lab needn't have an entry, and only has it once it has loaded. */
export const entryOf = (name: string): HandbookEntry | undefined => HANDBOOK.get(name) ?? OWN_ENTRIES.get(name);
