import { mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { unzipSync } from 'fflate';
import { onTestFinished } from 'vitest';

export type Files = Readonly<Record<string, string>>;

/** A folder with these files, deleted after the test. */
export function tempFolder(files: Files = {}): string {
  const folder = realpathSync(mkdtempSync(join(tmpdir(), 'netsplit-launch-')));
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }));
  addFiles(folder, files);
  return folder;
}

/** A folder with the files of this ZIP archive, deleted after the test. */
export function unzippedFolder(archive: string): string {
  const files = Object.entries(unzipSync(readFileSync(archive)));
  return tempFolder(Object.fromEntries(files.map(([path, bytes]) => [path, Buffer.from(bytes).toString()])));
}

export function addFiles(folder: string, files: Files): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text);
  }
}
