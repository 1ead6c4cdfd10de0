import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';

/**
 * All processes of one browser, found by a switch that only this browser got. A browser is a dozen processes;
 * freezing or killing just one of them isn't what happens to a laptop.
 */
export class BrowserProcesses {
  /** Pass this to the browser, which ignores switches it doesn't know. */
  readonly mark = `--netsplit-test=${randomBytes(8).toString('hex')}`;

  freeze(): void {
    this.#signal('SIGSTOP');
  }

  thaw(): void {
    this.#signal('SIGCONT');
  }

  /**
   * @returns a function that kills all processes running now; finding them takes too long at the moment of the
   * kill
   */
  aim(): () => void {
    const pids = this.#pids();
    return () => send(pids, 'SIGKILL');
  }

  #signal(signal: NodeJS.Signals): void {
    send(this.#pids(), signal);
  }

  /** The browser itself comes first, so that it doesn't see its children change. */
  #pids(): number[] {
    const processes = running();
    const root = processes.find(({ command }) => command.includes(this.mark));
    if (root === undefined) throw new Error(`no browser runs with ${this.mark}`);
    const pids = [root.pid];
    for (const parent of pids) pids.push(...processes.filter((each) => each.parent === parent).map(({ pid }) => pid));
    return pids;
  }
}

function send(pids: readonly number[], signal: NodeJS.Signals): void {
  for (const pid of pids) {
    try {
      process.kill(pid, signal);
    } catch (error) {
      // It ended with its parent.
      if ((error as NodeJS.ErrnoException).code !== 'ESRCH') throw error;
    }
  }
}

interface Running {
  readonly pid: number;
  readonly parent: number;
  readonly command: string;
}

function running(): Running[] {
  const text = execFileSync('ps', ['-A', '-ww', '-o', 'pid=,ppid=,args='], {
    encoding: 'utf8',
    maxBuffer: 16 * 1024 * 1024,
  });
  return [...text.matchAll(/^\s*(\d+)\s+(\d+)\s+(.*)$/gm)].map(([, pid, parent, command]) => ({
    pid: Number(pid),
    parent: Number(parent),
    command: command!,
  }));
}
