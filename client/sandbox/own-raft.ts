import * as v from 'valibot';
import { checkedAnswer, checkedLog, checkedQuestion } from '#src/projects/build-raft/checked-messages.ts';
import type { Host, Messages, Persisted, Player, Raft } from '#src/services/raft/contract.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { type Deeds, type Line, type LineOptions, openLine } from './line.ts';
import type { RaftPlayOrder } from './player-messages.ts';
import { Sandbox } from './sandbox.ts';

/** A student's Raft plays in a sandbox in everybody's tab, since nobody else has checked it. */

interface OwnRaftOptions extends Pick<LineOptions, 'within' | 'onFailed'> {
  readonly code: string;
}

/** @returns a Raft for every group that this node enters, and a function that ends it */
export function ownRaft({ code, ...rest }: OwnRaftOptions): { readonly raft: Raft; readonly end: () => void } {
  const sandbox = new Sandbox();
  let last: Line | null = null;
  const raft: Raft = (host) => {
    last?.end();
    const { self, group, others, persisted } = host;
    const order: RaftPlayOrder = { does: 'play raft', code, self, group, others, persisted: { ...persisted } };
    const clocks = () => [host.monotonic(), 0] as const;
    const does = (line: Line) => deedsOf(host, line);
    const line = openLine({ sandbox, order: () => order, does, clocks, ...rest });
    last = line;
    const hear =
      <M extends keyof Messages>(type: M): NonNullable<Player[M]> =>
      (from: NodeId, body: object, answer: (said: never) => void) =>
        line.tell(type, [from, body], (said) => answer(checkedAnswer(type, said) as never));
    return {
      start: () => line.tell('start', []),
      vote: hear('vote'),
      append: hear('append'),
      command: hear('command'),
    };
  };
  const end = () => {
    last?.end();
    sandbox.remove();
  };
  return { raft, end };
}

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const persistedSchema = v.partial(v.object({ term: count, votedFor: v.nullable(v.string()), log: v.array(v.any()) }));

function deedsOf(host: Host, { cancels, back }: Line): Deeds {
  let log = host.persisted.log ?? [];
  return {
    after: (callback, delay) => cancels.set(callback, host.after(delay, back(callback))),
    persist: (_callback, some: Partial<Persisted>) => {
      if (!v.is(persistedSchema, some)) throw new Error('host.persist takes term, votedFor and log.');
      if (some.log) log = checkedLog(some.log, log);
      host.persist(some.log ? { ...some, log } : some);
    },
    report: (_callback, news) => host.report(news),
    ask: (callback, to: NodeId, type: 'vote' | 'append', body: never) => {
      if (!host.others.includes(to)) throw new Error(`You can’t ask ‘${to}’: it isn’t in your group.`);
      host.ask(to, type, checkedQuestion(type, body) as never, back(callback));
    },
  };
}
