import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';

/**
 * Gives the measured code and the benchmark separate heaps. A section starts its own file again as processes,
 * each with a role, and asks them questions.
 */
export class Child {
  readonly #process: ChildProcess;

  private constructor(process: ChildProcess) {
    this.#process = process;
    process.once('exit', (code) => {
      // Rejects any call that still waits for an answer.
      process.emit('error', new Error(`a process of the bench ended with ${code}`));
    });
  }

  /** @param section its `import.meta.url` */
  static async start(section: string, role: string): Promise<Child> {
    const execArgv = ['--expose-gc', '--max-old-space-size=12000'];
    const child = new Child(fork(fileURLToPath(section), [role], { execArgv }));
    await once(child.#process, 'message');
    return child;
  }

  async ask<Answer>(question: string, argument: unknown = null): Promise<Answer> {
    this.#process.send({ question, argument });
    const [answer] = await once(this.#process, 'message');
    return answer as Answer;
  }

  async stop(): Promise<void> {
    this.#process.removeAllListeners('exit');
    this.#process.disconnect();
    await once(this.#process, 'exit');
  }
}

/** The questions that a process answers, by name. */
type Answers = Readonly<Record<string, (argument: never) => unknown>>;

/** Call this at the end of a section. It plays the role for which this process was started, if any. */
export async function play(section: string, roles: Readonly<Record<string, () => Promise<Answers>>>): Promise<void> {
  if (process.argv[1] !== fileURLToPath(section)) return;
  const answers = await roles[process.argv[2]!]!();
  process.on('message', ({ question, argument }: { question: string; argument: never }) => {
    void Promise.resolve(answers[question]!(argument)).then((value) => process.send!(value ?? null));
  });
  process.once('disconnect', () => process.exit());
  process.send!('ready');
}

/** The CPU time that this process has used, in milliseconds of one core. */
export function cpuMs(): number {
  const { user, system } = process.cpuUsage();
  return (user + system) / 1_000;
}
