/// <reference types="vite/types/importMeta.d.ts" />
import type { HandbookEntry } from './entry.ts';

const ENTRIES = import.meta.glob<HandbookEntry>(['../labs/*/handbook.ts', '../class-labs/*-handbook.ts'], {
  eager: true,
  import: 'default',
});

/** By the names of their labs. They aren't listed in `contents.ts`, because every student's phone loads that. */
export const HANDBOOK: ReadonlyMap<string, HandbookEntry> = new Map(
  Object.entries(ENTRIES).map(([path, entry]) => [path.split('/')[2]!.replace('-handbook.ts', ''), entry]),
);
