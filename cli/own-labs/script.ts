import { SourceMap, type SourceMapPayload } from 'node:module';
import { relative, sep } from 'node:path';
import { runInThisContext } from 'node:vm';
import type { HandbookEntry } from '#src/course/handbook/entry.ts';
import type { OwnLabScript } from '#src/course/own-lab-files.ts';
import type { DefinedLab } from '#src/lesson/lab-kit/kinds.ts';
import * as kit from '#src/lesson/lab-kit/lab.ts';

/** Runs the script of a lecturer's lab in Node.js, and traces its errors back to the lecturer's files. */

export interface Script {
  readonly name: string;
  /** An `OwnLabScript`, as the text of a function. */
  readonly code: string;
  /** Its sources are absolute paths. */
  readonly map: SourceMapPayload;
}

/** The script's name in a stack trace. */
const FILENAME = 'own-lab';

/** Nothing has checked what it returns, unless the script is that of a `CheckedLab`. */
export function runScript({ code }: Script) {
  const script = runInThisContext(code, { filename: FILENAME }) as OwnLabScript;
  return script(() => kit) as { readonly lab: DefinedLab; readonly handbook?: HandbookEntry };
}

/** From the current folder if the file is in that, so that it's short, and a terminal can open it. */
export function shownPath(file: string): string {
  const path = relative('.', file);
  return path.startsWith('..') ? file : path;
}

/** The innermost line of the lecturer's in an error's stack, as `FILE:LINE`. Undefined if there is none. */
export function placeOf(error: unknown, { map }: Script): string | undefined {
  const sourceMap = new SourceMap(map);
  const stack = (error instanceof Error && error.stack) || '';
  for (const [, line, column] of stack.matchAll(new RegExp(`${FILENAME}:(\\d+):(\\d+)`, 'g'))) {
    const entry = sourceMap.findEntry(Number(line) - 1, Number(column) - 1);
    if ('originalSource' in entry && !entry.originalSource.includes(`${sep}node_modules${sep}`))
      return `${shownPath(entry.originalSource)}:${entry.originalLine + 1}`;
  }
  return undefined;
}
