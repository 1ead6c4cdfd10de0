import type { Entry, Host, Persisted } from '../../../protocols/raft/contract.ts';
import { runModule, type CompiledModule, PROTOCOL_GLOBALS } from '../globals.ts';
import { Mistake } from '../mistake.ts';
import type { StudentProgram, Stub } from '../stub.ts';
import { studentHost } from './call-until.ts';

/**
 * The host that a student's Raft gets inside its sandbox: its only access to time, the disk and the network. Each
 * method sends its call to the node, where `calls.ts` checks it and carries it out. Callbacks stay in the `Stub`, and
 * only their ids are sent.
 */

/** The members of the host that are plain data. */
export type RaftHostFields = Pick<Host, 'self' | 'group' | 'others' | 'persisted'>;

/** The student's file is run again for each incarnation of each node, so that no two share a variable. */
export const raftProgram = (module: CompiledModule): StudentProgram => ({
  create(stub, fields: RaftHostFields) {
    const raft = runModule(module, PROTOCOL_GLOBALS)['default'];
    if (typeof raft !== 'function') throw new Mistake('Export your Raft: export default function raft(host) { … }');
    // `studentHost` adds the helper `callUntil`.
    return Reflect.apply(raft, undefined, [studentHost(createHost(stub, fields))]);
  },
});

function createHost(stub: Stub, fields: RaftHostFields): Host {
  const { transport } = stub;
  const savedLog = (fields.persisted.log ?? []).map(copyOfEntry);
  return {
    ...fields,
    ...stub.basicHost(),
    ask: (to, type, body, onAnswer) => transport.post('ask', [stub.registerOnce('ask', onAnswer), to, type, body]),
    report: (report) => transport.post('report', [report]),
    persist(changes) {
      Object.assign(fields.persisted, changes);
      const outgoing: { -readonly [Field in keyof Persisted]?: unknown } = { ...changes };
      // JSON would leave out an undefined vote, and so keep the old one.
      if ('votedFor' in outgoing) outgoing.votedFor ??= null;
      if (!Array.isArray(outgoing.log)) return transport.post('persist', [outgoing, /* keptEntryCount */ 0]);
      // Most Rafts save their whole log for each new entry, so only the entries from the first change on are sent, with
      // the number of entries before them.
      const keptEntryCount = commonPrefixLength(outgoing.log, savedLog);
      const entries: Entry[] = outgoing.log.slice(keptEntryCount);
      savedLog.splice(keptEntryCount, Infinity, ...entries.map(copyOfEntry));
      transport.post('persist', [{ ...outgoing, log: entries }, keptEntryCount]);
    },
  };
}

/** This and `commonPrefixLength` tolerate malformed entries, so that `calls.ts` can tell the student what's wrong. */
const copyOfEntry = (entry: Entry | undefined) => ({ term: entry?.term, command: { ...entry?.command } }) as Entry;

function commonPrefixLength(log: readonly (Entry | undefined)[], saved: readonly Entry[]): number {
  const minLength = Math.min(log.length, saved.length);
  for (let i = 0; i < minLength; i++) {
    const entry = log[i];
    const newCommand = entry?.command;
    const { term, command: savedCommand } = saved[i]!;
    if (
      !newCommand ||
      entry.term !== term ||
      newCommand.number !== savedCommand.number ||
      newCommand.client !== savedCommand.client
    )
      return i;
    if (
      newCommand.does !== savedCommand.does ||
      newCommand.key !== savedCommand.key ||
      newCommand.value !== savedCommand.value
    )
      return i;
  }
  return minLength;
}
