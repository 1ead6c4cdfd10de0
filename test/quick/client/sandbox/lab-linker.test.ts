import { expect, test } from 'vitest';
import { linkLab } from '#client/sandbox/lab-linker.ts';
import { type Module, PROTOCOL_GLOBALS } from '#src/student-code/globals.ts';

/** What a file in the folder of this lab gets when it imports the path. */
function imported(lab: string, path: string): object {
  let module = {};
  const moduleOf = (file: string): Module | undefined => {
    if (file !== 'lab.ts') return undefined;
    return (exports, require) => {
      module = require(path);
      Object.assign(exports, { default: {} });
    };
  };
  linkLab(lab, moduleOf, PROTOCOL_GLOBALS);
  return module;
}

test.each([
  ['../lab.ts', 'messagesOf'],
  ['../board-round.ts', 'playOnBoard'],
  ['../property.ts', 'always'],
  ['./assumptions.ts', 'isSafe'],
  ['../../merge/ledger.ts', 'LedgerKeeper'],
  ['../../merge/intent.ts', 'MAX_EDITS'],
  ['../../clocks/logical-clocks.ts', 'VectorClock'],
])('code that a student has saved may still import %s', (path, name) => {
  expect(imported('pick-your-model', path)).toHaveProperty(name);
});

test('a lab can’t import the rest of the core', () => {
  expect(() => imported('two-generals', '../../runtime/node.ts')).toThrowErrorMatchingInlineSnapshot(
    `[Error: There’s no ‘../../runtime/node.ts’ to import.]`,
  );
});
