import { build, mergeConfig, type Rolldown } from 'vite';
import { nodeProgramConfig } from '../../vite.config.ts';

/** Bundles `try.ts` and its imports into the text of `try.mjs`, which students download to test their code at home. */
export async function bundleTryProgram(): Promise<string> {
  const built = await build(
    mergeConfig(nodeProgramConfig(), {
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
