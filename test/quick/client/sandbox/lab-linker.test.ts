import { expect, test } from 'vitest';
import { linkLab } from '#client/sandbox/lab-linker.ts';
import { type CompiledModule, PROTOCOL_GLOBALS } from '#src/workshop/student-code/globals.ts';

/** What a file in the folder of this lab gets when it imports the path. */
function imported(lab: string, path: string): object {
  let module = {};
  const moduleOf = (file: string): CompiledModule | undefined => {
    if (file !== 'lab.ts') return undefined;
    return (exports, require) => {
      module = require(path);
      Object.assign(exports, { default: {} });
    };
  };
  linkLab(lab, moduleOf, PROTOCOL_GLOBALS);
  return module;
}

test('a lab can import the kit', () => {
  expect(imported('two-generals', '../../../lesson/lab-kit/lab.ts')).toHaveProperty('defineMessages');
});

test('a lab can’t import the rest of the core', () => {
  expect(() => imported('two-generals', '../../../node/runtime/node.ts')).toThrowErrorMatchingInlineSnapshot(
    `[Error: There’s no ‘../../../node/runtime/node.ts’ to import.]`,
  );
});
