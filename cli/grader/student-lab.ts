import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { studentLab } from '#src/workshop/student-code/lab/calls.ts';
import type { ProtocolCode } from '#client/sandbox/requests.ts';
import { refuseAsync } from '#client/sandbox/script.ts';
import { NON_PROTOCOL_FILES, sourcesOf } from '#client/sandbox/sources.ts';
import guestScript from './guest/lab.ts?sandboxed';
import { QuickJsSandbox } from './sandbox/sandbox.ts';

/** More nodes than the simulator uses to test an exercise in any lab. */
const MAX_NODES = 16;

export interface StudentLab {
  readonly lab: TeamLab;
  readonly sandbox: QuickJsSandbox;
}

/**
 * A copy of a lab whose nodes run a student's protocol in QuickJS. The student's files replace the lab's own, except
 * those that describe the lab and its checks. Call `sandbox.beginRun()` before each run.
 */
export async function loadStudentLab(builtInLab: TeamLab, studentFiles: ProtocolCode): Promise<StudentLab> {
  const protocolFiles = Object.entries(studentFiles).filter(([file]) => !NON_PROTOCOL_FILES.includes(file));
  const code = Object.fromEntries([...(await sourcesOf(builtInLab.name)), ...protocolFiles]);
  // A simulation can't wait for promises, so this throws if the code has `async`.
  refuseAsync(code);
  const sandbox = await QuickJsSandbox.open({
    guestScript,
    code,
    loadArguments: [builtInLab.name],
    maxNodes: MAX_NODES,
  });
  const messageTypesAndFields = sandbox.loadResult();
  return { lab: studentLab(builtInLab, messageTypesAndFields, (host) => sandbox.connect(host.self)), sandbox };
}
