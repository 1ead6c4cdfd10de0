import * as v from 'valibot';
import type { Host, Persisted, Raft } from '../../../protocols/raft/contract.ts';
import { entrySchema } from '../../../protocols/raft/messages.ts';
import { checked, checkedMember, checkedType } from '../checks.ts';
import { type CallTable, type Connect, type HostContract, Dispatcher } from '../dispatcher.ts';
import { Mistake, UNREADABLE } from '../mistake.ts';
import type { RaftHostFields } from './host.ts';

/**
 * The trusted side of the calls that a student's Raft makes to its host. Each call comes from `host.ts` in the sandbox
 * with unknown arguments, is checked, and then goes to the real host.
 */

const countSchema = v.pipe(v.number(), v.safeInteger(), v.minValue(0));
const entries = v.array(entrySchema);

/** The paper's RequestVote and AppendEntries. `commit` is its leaderCommit. */
const REQUEST_SCHEMAS = {
  vote: v.object({ term: countSchema, lastIndex: countSchema, lastTerm: countSchema }),
  append: v.object({ term: countSchema, prevIndex: countSchema, prevTerm: countSchema, entries, commit: countSchema }),
};

const yesOrNoSchema = v.object({ term: countSchema, yes: v.boolean() });
const ANSWER_SCHEMAS = {
  vote: yesOrNoSchema,
  append: yesOrNoSchema,
  command: v.object({ done: v.boolean(), value: v.string(), leader: v.nullable(v.string()) }),
};

/** Other fields are refused, because a class can switch to the built-in Raft, which reads the same disk. */
const changesSchema = v.partial(
  v.strictObject({ term: countSchema, votedFor: v.nullable(v.string()), log: entries }, 'It isn’t one of these.'),
);

/** A Raft tells its host whether it leads, or the index of an entry that it has applied, with the id of its command. */
const reportSchema = v.object({
  leads: v.exactOptional(v.boolean()),
  applied: v.exactOptional(v.number()),
  command: v.exactOptional(v.string()),
});

const HOW_TO_REPORT = 'Report an entry like this: host.report({ applied: index, command: `${client}/${number}` }).';

function callsOf(host: Host, dispatcher: Dispatcher): CallTable {
  let log = host.persisted.log ?? [];
  return {
    ...dispatcher.basicCalls(host),

    ask(callbackId, to, uncheckedType, uncheckedBody) {
      const type = checkedType(REQUEST_SCHEMAS, uncheckedType);
      const body = checked<object>(`‘${type}’ can’t be asked like this.`, REQUEST_SCHEMAS[type], uncheckedBody);
      host.ask(checkedMember(host.group, to), type, body as never, dispatcher.remoteCallback(callbackId));
    },

    /** The new log is the first `keptEntryCount` entries of the old one, and then the entries in `changes.log`. */
    persist(uncheckedChanges, keptEntryCount) {
      const changes = checked('host.persist takes term, votedFor and log.', changesSchema, uncheckedChanges);
      if (changes.log) log = [...log.slice(0, checked(UNREADABLE, countSchema, keptEntryCount)), ...changes.log];
      host.persist((changes.log ? { ...changes, log } : changes) as Partial<Persisted>);
    },

    report(uncheckedReport) {
      const report = checked(HOW_TO_REPORT, reportSchema, uncheckedReport);
      const { applied, command = '' } = report;
      // `command` must be an id of the form `client/number`.
      if (applied !== undefined && !(Number.isInteger(applied) && /.\/\d+$/.test(command)))
        throw new Mistake(HOW_TO_REPORT);
      host.report(report);
    },
  };
}

/** A Raft whose nodes run a student's code, each in the sandbox that `connectTo` leads to. */
export function studentRaft(connectTo: (host: Host) => Connect): Raft {
  return (host) => {
    const { self, group, others, persisted } = host;
    const contract: HostContract = {
      hostFields: { self, group, others, persisted } satisfies RaftHostFields,
      messageTypes: Object.keys(ANSWER_SCHEMAS),
      callsOf: (dispatcher) => callsOf(host, dispatcher),
      checkedAnswer: (type: keyof typeof ANSWER_SCHEMAS, body) =>
        checked<object>(`‘${type}’ can’t be answered like this.`, ANSWER_SCHEMAS[type], body),
    };
    return new Dispatcher(contract, connectTo(host)).handlers;
  };
}
