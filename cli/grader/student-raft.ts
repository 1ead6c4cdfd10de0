import * as v from 'valibot';
import type { Cancel } from '#src/runtime/host.ts';
import type { Entry, Raft } from '#src/services/raft/contract.ts';
import type { NodeId } from '#src/vocabulary.ts';
import guest from './guest/raft.ts?sandboxed';
import { delaySchema, Sandbox, checkedCall } from './sandbox/sandbox.ts';

/** The largest group that a run has. */
const MAX_NODES = 5;

/** The simulated group checks messages, entries and reports itself, and says what's wrong with them. */
const checkedLater = v.any();

const changeSchema = v.looseObject({ log: v.nullish(v.object({ from: v.number(), entries: v.array(checkedLater) })) });

export interface StudentRaft {
  readonly raft: Raft;
  readonly sandbox: Sandbox;
}

/**
 * A Raft whose nodes run a student's file in a sandbox. Call `sandbox.beginRun()` before each run.
 *
 * @param print gets what the code prints while the sandbox is tracing
 */
export async function openRaft(
  file: string,
  text: string,
  print: (id: NodeId, line: string) => void = () => {},
): Promise<StudentRaft> {
  const sandbox = await Sandbox.open({ guest, code: { [file]: text }, load: [], nodes: MAX_NODES });
  const raft: Raft = (host) => {
    const { self, group, others, persisted } = host;
    const timers = new Map<number, Cancel>();
    const answers: ((reply: never) => void)[] = [];
    let log: readonly Entry[] = persisted.log ?? [];
    const enter = sandbox.incarnate(self, {
      random: () => host.random(),
      monotonic: () => host.monotonic(),
      after: checkedCall([v.number(), delaySchema], (timer, delayMs) => {
        const cancel = host.after(delayMs, () => enter(timer));
        timers.set(timer, cancel);
      }),
      cancel: checkedCall([v.number()], (timer) => timers.get(timer)?.()),
      persist: checkedCall([changeSchema], ({ log: change, ...rest }) => {
        if (change) log = [...log.slice(0, change.from), ...change.entries];
        host.persist(change ? { ...rest, log } : rest);
      }),
      ask: checkedCall([v.number(), checkedLater, checkedLater, checkedLater], (callback, to, type, body) =>
        host.ask(to, type, body, (answer) => enter(callback, answer)),
      ),
      answer: checkedCall([v.pipe(v.number(), v.integer()), checkedLater], (question, reply) =>
        answers[question]?.(reply as never),
      ),
      report: checkedCall([v.looseObject({})], (news) => host.report(news)),
      print: checkedCall([v.string()], (line) => print(self, line)),
    });
    enter('create', { self, group, others, persisted });
    const hear = (type: string) => (from: NodeId, body: object, answer: (reply: never) => void) =>
      void enter('hear', type, from, body, answers.push(answer) - 1);
    return { start: () => void enter('start'), vote: hear('vote'), append: hear('append'), command: hear('command') };
  };
  return { raft, sandbox };
}
