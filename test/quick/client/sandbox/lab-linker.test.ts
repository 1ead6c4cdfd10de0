import { expect, test } from 'vitest';
import { linkLab } from '#client/sandbox/lab-linker.ts';
import { type CompiledModule, PROTOCOL_GLOBALS } from '#src/workshop/student-code/globals.ts';

test('a lab can’t import the rest of the core', () => {
  const labFile: CompiledModule = (_exports, load) => void load('../../../node/runtime/node.ts');
  const moduleOf = (file: string) => (file === 'lab.ts' ? labFile : undefined);
  expect(() => linkLab('two-generals', moduleOf, PROTOCOL_GLOBALS)).toThrowErrorMatchingInlineSnapshot(
    `[Error: There’s no ‘../../../node/runtime/node.ts’ to import.]`,
  );
});
