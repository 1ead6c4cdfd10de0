import * as v from 'valibot';
import type { Host, Persisted, Raft } from '../../../protocols/raft/contract.ts';
import { entrySchema } from '../../../protocols/raft/messages.ts';
import { checked, checkedMember, checkedType } from '../checks.ts';
import { type Calls, type Connect, type Contract, Dispatcher } from '../dispatcher.ts';
import { Mistake, UNREADABLE } from '../mistake.ts';
import type { RaftHostFields } from './host.ts';

/** All that a student's Raft may ask of its node, with the checks and their messages. */

const count = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const entries = v.array(entrySchema);

const QUESTIONS = {
  vote: v.object({ term: count, lastIndex: count, lastTerm: count }),
  append: v.object({ term: count, prevIndex: count, prevTerm: count, entries, commit: count }),
};

const yesOrNo = v.object({ term: count, yes: v.boolean() });
const ANSWERS = {
  vote: yesOrNo,
  append: yesOrNo,
  command: v.object({ done: v.boolean(), value: v.string(), leader: v.nullable(v.string()) }),
};

/** A class's disks keep nothing else, because they're shared with the class's own Raft. */
const changesSchema = v.partial(
  v.strictObject({ term: count, votedFor: v.nullable(v.string()), log: entries }, 'It isn’t one of these.'),
);

const newsSchema = v.object({
  leads: v.exactOptional(v.boolean()),
  applied: v.exactOptional(v.number()),
  command: v.exactOptional(v.string()),
});

const HOW_TO_REPORT = 'Report an entry like this: host.report({ applied: index, command: `${client}/${number}` }).';

function callsOf(host: Host, dispatcher: Dispatcher): Calls {
  let log = host.persisted.log ?? [];
  return {
    ...dispatcher.basicCalls(host),

    ask(onAnswer, to, anyType, anyBody) {
      const type = checkedType(QUESTIONS, anyType);
      const body = checked<object>(`‘${type}’ can’t be asked like this.`, QUESTIONS[type], anyBody);
      host.ask(checkedMember(host.group, to), type, body as never, dispatcher.callback(onAnswer));
    },

    /** The new log is the first `kept` entries of the old one, and then those in `changes`. */
    persist(anyChanges, kept) {
      const changes = checked('host.persist takes term, votedFor and log.', changesSchema, anyChanges);
      if (changes.log) log = [...log.slice(0, checked(UNREADABLE, count, kept)), ...changes.log];
      host.persist((changes.log ? { ...changes, log } : changes) as Partial<Persisted>);
    },

    report(anyNews) {
      const news = checked(HOW_TO_REPORT, newsSchema, anyNews);
      const { applied, command = '' } = news;
      if (applied !== undefined && !(Number.isInteger(applied) && /.\/\d+$/.test(command)))
        throw new Mistake(HOW_TO_REPORT);
      host.report(news);
    },
  };
}

/** A Raft whose nodes run a student's code, wherever `connectTo` finds that. */
export function studentRaft(connectTo: (host: Host) => Connect): Raft {
  return (host) => {
    const { self, group, others, persisted } = host;
    const contract: Contract = {
      hostFields: { self, group, others, persisted } satisfies RaftHostFields,
      messageTypes: Object.keys(ANSWERS),
      callsOf: (dispatcher) => callsOf(host, dispatcher),
      checkedAnswer: (type: keyof typeof ANSWERS, body) =>
        checked<object>(`‘${type}’ can’t be answered like this.`, ANSWERS[type], body),
    };
    return new Dispatcher(contract, connectTo(host)).player;
  };
}
