import type { AnyLab } from '#src/lesson/lab-kit/lab.ts';
import { studentLab } from '#src/workshop/student-code/lab/calls.ts';
import type { ProtocolCode } from '#client/sandbox/protocol-code.ts';
import { refuseAsync } from '#client/sandbox/script.ts';
import { DESCRIPTION_FILES, sourcesOf } from '#client/sandbox/sources.ts';
import guest from './guest/lab.ts?sandboxed';
import { Sandbox } from './sandbox/sandbox.ts';

/** More than the largest class that ‘Try it’ plays in any lab. */
const MAX_NODES = 16;

export interface StudentLab {
  readonly lab: AnyLab;
  readonly sandbox: Sandbox;
}

/** The same lab, but its nodes run a student's protocol in QuickJS. Call `sandbox.beginRun()` before each class. */
export async function openLab(builtIn: AnyLab, changed: ProtocolCode): Promise<StudentLab> {
  const own = Object.entries(changed).filter(([file]) => !DESCRIPTION_FILES.includes(file));
  const code = Object.fromEntries([...(await sourcesOf(builtIn.name)), ...own]);
  refuseAsync(code);
  const sandbox = await Sandbox.open({ guest, code, load: [builtIn.name], nodes: MAX_NODES });
  return { lab: studentLab(builtIn, sandbox.describe(), (host) => sandbox.connect(host.self)), sandbox };
}
