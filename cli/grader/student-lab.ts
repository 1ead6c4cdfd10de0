import type { AnyLab } from '#src/lesson/lab-kit/lab.ts';
import { studentLab } from '#src/workshop/student-code/lab/calls.ts';
import type { ProtocolCode } from '#client/sandbox/requests.ts';
import { refuseAsync } from '#client/sandbox/script.ts';
import { DESCRIPTION_FILES, sourcesOf } from '#client/sandbox/sources.ts';
import guest from './guest/lab.ts?sandboxed';
import { QuickJsSandbox } from './sandbox/sandbox.ts';

/** More nodes than the simulator uses to test an exercise in any lab. */
const MAX_NODES = 16;

export interface StudentLab {
  readonly lab: AnyLab;
  readonly sandbox: QuickJsSandbox;
}

/**
 * A copy of a lab (one of the course's experiments) whose nodes run a student's protocol in QuickJS. The student's
 * files replace the lab's own, except those that describe the lab and its checks. Call `sandbox.beginRun()` before each
 * run.
 */
export async function openLab(builtInLab: AnyLab, studentFiles: ProtocolCode): Promise<StudentLab> {
  const protocolFiles = Object.entries(studentFiles).filter(([file]) => !DESCRIPTION_FILES.includes(file));
  const code = Object.fromEntries([...(await sourcesOf(builtInLab.name)), ...protocolFiles]);
  refuseAsync(code);
  const sandbox = await QuickJsSandbox.open({
    guestScript: guest,
    code,
    loadArguments: [builtInLab.name],
    maxNodes: MAX_NODES,
  });
  return { lab: studentLab(builtInLab, sandbox.loadResult(), (host) => sandbox.connect(host.self)), sandbox };
}
