import type { OwnLabFile } from '#src/course/own-lab-files.ts';
import { download } from '../../platform/download.ts';

/** Reads the list of a lecturer's own labs, which the command has written into the document (`cli/own-labs/site.ts`). */

interface OwnLabList {
  /** It changes with any of the labs. */
  readonly version: string;
  /** An address is relative to the document. */
  readonly labs: readonly (Omit<OwnLabFile, 'load'> & { readonly address: string })[];
}

/** A worker has no document. It gets its page's list as its name, which it can read before any message arrives. */
function ownLabList(): OwnLabList {
  const { document, name } = globalThis as { document?: Document; name?: string };
  const text = document ? document.querySelector<HTMLMetaElement>('meta[name=own-labs]')?.content : name;
  if (!text) return { version: '', labs: [] };
  const { version, labs } = JSON.parse(text) as OwnLabList;
  return { version, labs: labs.map((lab) => ({ ...lab, address: new URL(lab.address, location.href).href })) };
}

export const ownLabsVersion = (): string => ownLabList().version;

/** A worker with this name has the same labs as this page, in the same versions. */
export const workerName = (): string => JSON.stringify(ownLabList());

export const ownLabFiles = (): readonly OwnLabFile[] =>
  ownLabList().labs.map(({ address, ...lab }) => ({
    ...lab,
    load: () => download(address).then(() => import(/* @vite-ignore */ address)),
  }));
