import { build, mergeConfig, type Rolldown } from 'vite';
import { nodeProgram } from '../../vite.config.ts';

/** The text of `try.mjs`, which students download: `try.ts` with all that it imports. */
export async function bundleTry(): Promise<string> {
  const built = await build(
    mergeConfig(nodeProgram(), {
      configFile: false,
      logLevel: 'warn',
      build: {
        write: false,
        minify: true,
        rolldownOptions: { input: 'grader/try.ts', output: { codeSplitting: false } },
      },
    }),
  );
  const { output } = built as Rolldown.RolldownOutput;
  return output[0].code;
}
