import { checkedChanges } from '#src/simulator/what-if/changes.ts';
import type { StarterKind } from './starters.ts';
import { isBroken, type LabWorkbench } from './workbench.svelte.ts';

/**
 * The object `netsplit.write` in the browser's console, with which a script can edit and test a lab's protocol. Its
 * names are fixed by docs/console.md, and all its values are JSON.
 *
 * @param onChange called after the code was replaced, so that the editor can show it
 */
export function writeConsole(workbench: LabWorkbench, onChange: () => void) {
  return {
    source: (code?: string, file: string = workbench.files[0]!): string => {
      if (!workbench.files.includes(file))
        throw new Error(`There’s no ‘${file}’ here, but ${workbench.files.join(', ')}.`);
      if (code !== undefined) {
        workbench.setFile(file, code);
        onChange();
      }
      return workbench.code[file]!;
    },
    begin: async (starter: StarterKind): Promise<void> => {
      await workbench.startFrom(starter);
      onChange();
    },
    try: async ({ runs, seed }: { readonly runs?: number; readonly seed?: number } = {}) => {
      const { playedCount, problem, measures, properties, shortest } = await workbench.try(runs, seed);
      const holdsAllProperties = (variant: string) =>
        properties.every((verdict) => verdict.variant !== variant || !isBroken(verdict));
      return {
        runs: playedCount,
        problem: problem && { line: problem.line, message: problem.message },
        properties: properties.map((verdict) => ({
          variant: verdict.variant,
          name: verdict.name,
          holds: !isBroken(verdict),
        })),
        measures: measures.map(({ variant, name, value, theory, isBeyondLimits }) => ({
          variant,
          name,
          value,
          theory,
          holds: !isBeyondLimits && holdsAllProperties(variant),
        })),
        shortest: shortest && { nodes: shortest.nodes, messages: shortest.messageCount },
      };
    },
    whatIf: async (requestedChanges?: unknown) => {
      const changes = requestedChanges ? checkedChanges(requestedChanges) : workbench.round?.changes;
      const whatIfResult = await workbench.playAgain(changes ?? [], null);
      if (whatIfResult === null) throw new Error('The code stopped. `try()` says why.');
      return { result: whatIfResult.result, messages: whatIfResult.messages };
    },
    use: (isUsed = true): boolean => {
      workbench.setUsed(isUsed);
      return workbench.isUsed;
    },
  };
}
