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
    source: (code?: string, file: string = workbench.editableFileNames[0]!): string => {
      if (!workbench.editableFileNames.includes(file))
        throw new Error(`There’s no ‘${file}’ here, but ${workbench.editableFileNames.join(', ')}.`);
      if (code !== undefined) {
        workbench.setFile(file, code);
        onChange();
      }
      return workbench.code[file]!;
    },
    /** Replaces the code with the built-in protocol, one with a planted bug, or an empty one. */
    begin: async (starter: StarterKind): Promise<void> => {
      await workbench.startFrom(starter);
      onChange();
    },
    /**
     * Tests the code in simulated classes, in each variant of the lab's settings. `measures` are numbers that must stay
     * within limits, and `shortest` is the smallest counterexample.
     */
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
    /** Replays the smallest counterexample, or else a small class, with changes to single messages. */
    whatIf: async (requestedChanges?: unknown) => {
      const changes = requestedChanges ? checkedChanges(requestedChanges) : workbench.whatIfRound?.changes;
      const whatIfResult = await workbench.playWhatIf(changes ?? [], /* baselineChanges */ null);
      if (whatIfResult === null) throw new Error('The code stopped. `try()` says why.');
      return { result: whatIfResult.result, messages: whatIfResult.messages };
    },
    /** Sets whether the student's node runs this code in class. */
    use: (isUsed = true): boolean => {
      workbench.setUsedInClass(isUsed);
      return workbench.isUsedInClass;
    },
  };
}
