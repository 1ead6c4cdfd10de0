import type { Node } from '#src/node/runtime/node.ts';
import type { Raft } from '#src/protocols/raft/contract.ts';
import type { ActivityTab } from './tab-activity.ts';

/** The live class's election, which can run on a student's Raft. */
interface RaftUser {
  useStudentRaft(raft: Raft): void;
  /** The teacher has gone back to ours. */
  useOwnRaft(): void;
  onFailed(problem: string): void;
}

/** Keeps a protocol of one incarnation on the Raft that the teacher has chosen. A student's runs in a sandbox. */
export class RaftSwitch {
  readonly #node: Node;
  readonly #device: ActivityTab['device'];
  readonly #user: RaftUser;
  /** `code` is null for our own Raft. */
  #chosen: { readonly code: string | null; end: () => void } = { code: null, end: () => {} };

  constructor(node: Node, device: ActivityTab['device'], user: RaftUser) {
    this.#node = node;
    this.#device = device;
    this.#user = user;
  }

  choose(code: string | null): void {
    if (code === this.#chosen.code) return;
    this.stop();
    const chosen = (this.#chosen = { code, end: () => {} });
    const runAsStep = (act: () => void) => void (this.#chosen === chosen && this.#node.dispatch(act));
    if (code === null) return runAsStep(() => this.#user.useOwnRaft());
    const loading = Promise.all([import('../../sandbox/own-raft.ts'), this.#device.loadSandbox()]);
    void loading.then(([{ sandboxedRaft }, newSandbox]) => {
      if (this.#chosen !== chosen) return;
      const { raft, end } = sandboxedRaft({
        code,
        sandbox: newSandbox(),
        runAsStep,
        onFailed: ({ message, line }) => this.#user.onFailed(line === null ? message : `Line ${line}: ${message}`),
      });
      chosen.end = end;
      runAsStep(() => this.#user.useStudentRaft(raft));
    });
  }

  stop(): void {
    this.#chosen.end();
    this.#chosen = { code: null, end: () => {} };
  }
}
