import * as v from 'valibot';
import { checkedAnswer, checkedLog, checkedQuestion } from '#src/projects/build-raft/checked-messages.ts';
import type { Host, Messages, Persisted, Player, Raft } from '#src/services/raft/contract.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { type CallHandlers, type Channel, type ChannelOptions, openChannel } from './channel.ts';
import type { RaftPlayRequest } from './player-messages.ts';

/** A student's Raft plays in a sandbox in everybody's tab, since nobody else has checked it. */

interface OwnRaftOptions extends Pick<ChannelOptions, 'sandbox' | 'within' | 'onFailed'> {
  readonly code: string;
}

/** @returns a Raft to start in each configuration that this node enters, and a function that removes its sandbox */
export function ownRaft({ code, sandbox, ...rest }: OwnRaftOptions): { readonly raft: Raft; readonly end: () => void } {
  let currentChannel: Channel | null = null;
  const raft: Raft = (host) => {
    currentChannel?.end();
    const { self, group, others, persisted } = host;
    const order: RaftPlayRequest = { does: 'play raft', code, self, group, others, persisted: { ...persisted } };
    const clocks = () => [host.monotonic(), 0] as const;
    const handlersFor = (channel: Channel) => callHandlersOf(host, channel);
    const channel = openChannel({ sandbox, order: () => order, handlersFor, clocks, ...rest });
    currentChannel = channel;
    const receiverOf =
      <M extends keyof Messages>(type: M): NonNullable<Player[M]> =>
      (from: NodeId, body: object, answer: (reply: never) => void) =>
        channel.deliver(type, [from, body], (reply) => answer(checkedAnswer(type, reply) as never));
    return {
      start: () => channel.deliver('start', []),
      vote: receiverOf('vote'),
      append: receiverOf('append'),
      command: receiverOf('command'),
    };
  };
  const end = () => {
    currentChannel?.end();
    sandbox.remove();
  };
  return { raft, end };
}

const countSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const persistedSchema = v.partial(
  v.object({ term: countSchema, votedFor: v.nullable(v.string()), log: v.array(v.any()) }),
);

function callHandlersOf(host: Host, { cancels, callbackFor }: Channel): CallHandlers {
  let log = host.persisted.log ?? [];
  return {
    after: (callback, delay) => cancels.set(callback, host.after(delay, callbackFor(callback))),
    persist: (_callback, fields: Partial<Persisted>) => {
      if (!v.is(persistedSchema, fields)) throw new Error('host.persist takes term, votedFor and log.');
      if (fields.log) log = checkedLog(fields.log, log);
      host.persist(fields.log ? { ...fields, log } : fields);
    },
    report: (_callback, report) => host.report(report),
    ask: (callback, to: NodeId, type: 'vote' | 'append', body: never) => {
      if (!host.others.includes(to)) throw new Error(`You can’t ask ‘${to}’: it isn’t in your group.`);
      host.ask(to, type, checkedQuestion(type, body) as never, callbackFor(callback));
    },
  };
}
