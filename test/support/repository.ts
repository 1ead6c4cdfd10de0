import { readdirSync } from 'node:fs';
import { join, posix } from 'node:path';
import { fileURLToPath } from 'node:url';

/** The root folder of this repository. */
export const REPOSITORY = fileURLToPath(new URL('../..', import.meta.url));

/** What is installed, built or stored, and Git's own. */
const NOT_OURS = /^(node_modules|dist(\..*)?|data|rehearsals|test-results|\.svelte-check|\.git)$/;

/** Their paths from the root, with slashes. It works without Git, as in a downloaded archive. */
export function repositoryFiles(folder = ''): string[] {
  return readdirSync(join(REPOSITORY, folder), { withFileTypes: true })
    .filter(({ name }) => !NOT_OURS.test(name))
    .flatMap((entry) => {
      const path = posix.join(folder, entry.name);
      return entry.isDirectory() ? repositoryFiles(path) : [path];
    });
}
