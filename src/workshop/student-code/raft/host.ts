import type { Entry, Host, Persisted } from '../../../protocols/raft/contract.ts';
import { exportsOf, type Module, PROTOCOL_GLOBALS } from '../globals.ts';
import { Mistake } from '../mistake.ts';
import type { Program, Stub } from '../stub.ts';
import { studentHost } from './call-until.ts';

/** The host that a student's Raft gets, in every place. `calls.ts` checks its calls and carries them out. */

export type RaftHostFields = Pick<Host, 'self' | 'group' | 'others' | 'persisted'>;

/** The file is run again for each incarnation of each node, so they share no variables. */
export const raftProgram = (module: Module): Program => ({
  create(stub, fields: RaftHostFields) {
    const raft = exportsOf(module, PROTOCOL_GLOBALS)['default'];
    if (typeof raft !== 'function') throw new Mistake('Export your Raft: export default function raft(host) { … }');
    return Reflect.apply(raft, undefined, [studentHost(hostOf(stub, fields))]);
  },
});

function hostOf(stub: Stub, fields: RaftHostFields): Host {
  const { transport } = stub;
  const savedLog = (fields.persisted.log ?? []).map(copyOfEntry);
  return {
    ...fields,
    ...stub.basicHost(),
    ask: (to, type, body, onAnswer) => transport.post('ask', [stub.once('ask', onAnswer), to, type, body]),
    report: (news) => transport.post('report', [news]),
    persist(changes) {
      Object.assign(fields.persisted, changes);
      const crossing: { -readonly [Field in keyof Persisted]?: unknown } = { ...changes };
      // JSON would leave out an undefined vote, and so keep the old one.
      if ('votedFor' in crossing) crossing.votedFor ??= null;
      if (!Array.isArray(crossing.log)) return transport.post('persist', [crossing, 0]);
      // Most Rafts save their whole log for each new entry, so only the entries from the first change on cross.
      const kept = commonLength(crossing.log, savedLog);
      const entries: Entry[] = crossing.log.slice(kept);
      savedLog.splice(kept, Infinity, ...entries.map(copyOfEntry));
      transport.post('persist', [{ ...crossing, log: entries }, kept]);
    },
  };
}

/** These two get entries that nobody has checked yet. It's for `calls.ts` to say what's wrong with one. */
const copyOfEntry = (entry: Entry | undefined) => ({ term: entry?.term, command: { ...entry?.command } }) as Entry;

function commonLength(log: readonly (Entry | undefined)[], saved: readonly Entry[]): number {
  const shorter = Math.min(log.length, saved.length);
  for (let i = 0; i < shorter; i++) {
    const entry = log[i];
    const now = entry?.command;
    const { term, command: before } = saved[i]!;
    if (!now || entry.term !== term || now.number !== before.number || now.client !== before.client) return i;
    if (now.does !== before.does || now.key !== before.key || now.value !== before.value) return i;
  }
  return shorter;
}
