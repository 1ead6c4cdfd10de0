import { expect, onTestFinished, test, vi } from 'vitest';
import { LabWorkbench } from '#client/pages/write/lab/workbench.svelte.ts';
import { codeInUse } from '#client/sandbox/own-code.ts';
import { WebStorage } from '../../../../support/virtual/globals.ts';

const LAB = 'undo-the-coffee';

test('code in another format is only used once its student has brought it back', async () => {
  vi.stubGlobal('localStorage', new WebStorage());
  // Its sandboxes make their frames at once, but nothing runs in them here.
  vi.stubGlobal('document', { createElement: () => ({ sandbox: new Set() }), body: { append() {} } });
  onTestFinished(() => void vi.unstubAllGlobals());
  const changed = { 'saga.ts': '// Mine.' };
  localStorage.setItem(`netsplit.code.${LAB}`, JSON.stringify({ changed, hadBug: false, isUsed: true }));
  const workbench = new LabWorkbench(LAB);
  await workbench.load();
  expect([workbench.changedFiles, codeInUse(LAB)]).toEqual([{}, null]);
  expect(workbench.storageProblem).toMatch(/^You saved your code in another version of Netsplit/);

  workbench.restoreReplacedCode();
  workbench.setUsedInClass(true);
  expect([codeInUse(LAB), workbench.storageProblem]).toEqual([changed, null]);
});
