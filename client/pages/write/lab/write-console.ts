import { checkedChanges } from '#src/simulator/what-if/changes.ts';
import type { Starter } from './starters.ts';
import { isBroken, type Workbench } from './workbench.svelte.ts';

/** `netsplit.write`: see docs/console.md. All values are JSON. */
export function writeConsole(workbench: Workbench, onChange: () => void) {
  return {
    source: (code?: string, file: string = workbench.files[0]!): string => {
      if (!workbench.files.includes(file))
        throw new Error(`There’s no ‘${file}’ here, but ${workbench.files.join(', ')}.`);
      if (code !== undefined) {
        workbench.write(file, code);
        onChange();
      }
      return workbench.code[file]!;
    },
    begin: async (starter: Starter): Promise<void> => {
      await workbench.begin(starter);
      onChange();
    },
    try: async ({ runs, seed }: { readonly runs?: number; readonly seed?: number } = {}) => {
      const { done, problem, measures, properties, shortest } = await workbench.try(runs, seed);
      const holdsAllProperties = (variant: string) =>
        properties.every((each) => each.variant !== variant || !isBroken(each));
      return {
        runs: done,
        problem: problem && { line: problem.line, message: problem.message },
        properties: properties.map((each) => ({ variant: each.variant, name: each.name, holds: !isBroken(each) })),
        measures: measures.map(({ variant, name, value, theory, isBeyondLimits }) => ({
          variant,
          name,
          value,
          theory,
          holds: !isBeyondLimits && holdsAllProperties(variant),
        })),
        shortest: shortest && { nodes: shortest.nodes, messages: shortest.messages },
      };
    },
    whatIf: async (given?: unknown) => {
      const changes = given ? checkedChanges(given) : workbench.round?.changes;
      const replayed = await workbench.playAgain(changes ?? [], null);
      if (replayed === null) throw new Error('The code stopped. `try()` says why.');
      return { result: replayed.result, messages: replayed.messages };
    },
    use: (isUsed = true): boolean => {
      workbench.use(isUsed);
      return workbench.isUsed;
    },
  };
}
