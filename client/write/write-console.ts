import { assertChanges } from '#src/simulator/changes.ts';
import type { MessageFault } from '#src/simulator/steering.ts';
import type { Starter } from './starters.ts';
import type { Workbench } from './workbench.svelte.ts';

/** `netsplit.write`: see CONSOLE.md. All values are JSON. */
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
    begin: async (how: Starter): Promise<void> => {
      await workbench.begin(how);
      onChange();
    },
    try: async ({ runs, seed }: { readonly runs?: number; readonly seed?: number } = {}) => {
      const { done, problem, verdicts, shortest } = await workbench.try(runs, seed);
      return {
        runs: done,
        problem: problem && { line: problem.line, message: problem.message },
        measures: verdicts.map(({ round, name, value, theory, broken, isOut }) => ({
          variant: round,
          name,
          value,
          theory,
          holds: broken === 0 && !isOut,
        })),
        shortest: shortest && { nodes: shortest.nodes, messages: shortest.messages },
      };
    },
    whatIf: async (changes?: readonly MessageFault[]) => {
      if (changes) assertChanges(changes);
      const told = await workbench.playAgain(changes ?? workbench.round?.changes ?? [], null);
      if (told === null) throw new Error('The code stopped. `try()` says why.');
      return { result: told.result, messages: told.messages };
    },
    use: (isUsed = true): boolean => {
      workbench.use(isUsed);
      return workbench.isUsed;
    },
  };
}
