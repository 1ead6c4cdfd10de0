import { checkLinearizability } from '../../../simulator/checkers/linearizability.ts';
import type { Operation } from '../../../simulator/checkers/history.ts';
import { type CellAction, keyValueModel } from '../../../simulator/checkers/models.ts';
import type { Command, Entry } from '../../../protocols/raft/contract.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { RaftFact, FactOf } from './facts.ts';

/** What went wrong, and the one to three moments that show it. */
export interface BrokenRule {
  readonly says: string;
  readonly moments: readonly (readonly [fact: RaftFact, says: string])[];
}

/** Sees everything that happens in a run, in order. The first rule that finds something ends the run. */
export type ProjectRule = (context: {
  readonly nodes: readonly NodeId[];
  readonly nameOf: (id: NodeId) => string;
}) => (fact: RaftFact) => BrokenRule | null;

/** How long a group without faults may take to elect a leader, even if the first election is a split vote. */
const ELECTED_MS: Milliseconds = 5_000;

/** A leader that sends nothing for this long no longer counts as leading. */
const SILENT_MS: Milliseconds = 2_000;

/** The most messages that each node may send in a second without faults. */
const MAX_MESSAGES = 60;

/**
 * After a refused `append`, a leader should try an earlier index. One that gets this many refusals in a row never will.
 */
const MAX_REFUSALS = 20;

/** The memory for the linearizability check: enough to try all orders of a run's commands. */
const MAX_MEMO_BYTES = 2 ** 26;

const seconds = (ms: Milliseconds) => `${(ms / 1_000).toFixed(1)} s`;

/**
 * Puts a command's id into words. The id is `client/number`, and the client is a node's id with a suffix, such as
 * `ID.2`.
 */
const nameOfCommand = (command: string, nameOf: (id: NodeId) => string) => {
  const [client = '', number] = command.split('/');
  return `${nameOf(client.split('.')[0] as NodeId)}’s command ${number}`;
};

const idOf = ({ client, number }: Command) => `${client}/${number}`;

const oneVote: ProjectRule = ({ nameOf }) => {
  const votes = new Map<string, FactOf<'votes'>>();
  const crashes = new Map<NodeId, RaftFact>();
  return (fact) => {
    if (fact.kind === 'crashes') crashes.set(fact.id, fact);
    if (fact.kind !== 'votes') return null;
    const { id, term } = fact;
    const first = votes.get(`${id} ${term}`);
    votes.set(`${id} ${term}`, first ?? fact);
    if (!first || first.for === fact.for) return null;
    const [who, a, b] = [id, first.for, fact.for].map(nameOf);
    const crash = crashes.get(id);
    const hasForgotten = crash !== undefined && crash.at >= first.at;
    return {
      says: `${who} voted twice in term ${term}: for ${a} and for ${b}${hasForgotten ? ', because it had forgotten the first vote in a crash' : ''}.`,
      moments: [
        [first, `${who} voted for ${a} in term ${term}.`],
        ...(hasForgotten ? [[crash, `${who} crashed.`] as const] : []),
        [fact, `${who} voted for ${b} in the same term.`],
      ],
    };
  };
};

const oneLeader: ProjectRule = ({ nameOf }) => {
  const leaders = new Map<number, RaftFact>();
  return (fact) => {
    if (fact.kind !== 'leads') return null;
    const { id, term } = fact;
    const first = leaders.get(term);
    leaders.set(term, first ?? fact);
    if (!first || first.id === id) return null;
    return {
      says: `${nameOf(first.id)} and ${nameOf(id)} both led term ${term}.`,
      moments: [
        [first, `${nameOf(first.id)} leads term ${term}.`],
        [fact, `${nameOf(id)} leads term ${term}, too.`],
      ],
    };
  };
};

const elected: ProjectRule = ({ nodes, nameOf }) => {
  const votes: FactOf<'votes'>[] = [];
  const seen = new Set<string>();
  return (fact) => {
    if (fact.kind === 'votes') votes.push(fact);
    if (fact.kind !== 'leads' || seen.has(`${fact.id} ${fact.term}`)) return null;
    const { id, term } = fact;
    seen.add(`${id} ${term}`);
    const own = votes.filter((vote) => vote.for === id);
    const voters = new Set([id, ...own.filter((vote) => vote.term === term).map((vote) => vote.id)]);
    if (voters.size > nodes.length / 2) return null;
    const older = own.findLast((vote) => vote.term < term && vote.id !== id);
    return {
      says: `${nameOf(id)} leads term ${term} with ${voters.size} of ${nodes.length} votes.`,
      moments: [
        ...(older ? [[older, `${nameOf(older.id)} votes for ${nameOf(id)}, but in term ${older.term}.`] as const] : []),
        [fact, `${nameOf(id)} leads term ${term}. Voted for: ${[...voters].map(nameOf).join(', ')}.`],
      ],
    };
  };
};

/** Without faults, somebody leads in time. */
const leaderInTime: ProjectRule = ({ nameOf }) => {
  let calm: RaftFact | null = null;
  let last: FactOf<'leads'> | null = null;
  let staleLeader: FactOf<'leads'> | null = null;
  const candidacies: FactOf<'votes'>[] = [];
  return (fact) => {
    if (fact.kind === 'calm' || fact.kind === 'stays so') calm = fact;
    if (
      fact.kind === 'votes' &&
      fact.for === fact.id &&
      !candidacies.some((one) => one.id === fact.id && one.term === fact.term)
    )
      candidacies.push(fact);
    if (fact.kind === 'leads' && last !== null && fact.term < last.term) staleLeader = fact;
    else if (fact.kind === 'leads') last = fact;
    if (fact.kind !== 'end' || calm === null || fact.at - calm.at < ELECTED_MS) return null;
    if (last !== null && last.at >= fact.at - SILENT_MS) return null;
    const candidates = candidacies.filter(({ at }) => at > calm!.at).slice(-2);
    const rivals = candidates.map((one): BrokenRule['moments'][number] => {
      const others = candidates.filter(({ term, id }) => term === one.term && id !== one.id);
      return [one, `${nameOf(one.id)} wants to lead term ${one.term}${others.length > 0 ? ', too' : ''}.`];
    });
    const zombie = staleLeader !== null && staleLeader.at > calm.at ? staleLeader : null;
    return {
      says: `Nobody led, although nothing had gone wrong for ${seconds(fact.at - calm.at)}.`,
      moments: [
        ...(last ? [[last, `${nameOf(last.id)} was the last to lead.`] as const] : []),
        ...(zombie
          ? [[zombie, `${nameOf(zombie.id)} still sends ‘append’ for term ${zombie.term}, which is over.`] as const]
          : rivals),
        ...(last === null && rivals.length === 0
          ? [[calm, 'From here on, nothing went wrong, and nobody stood for election.'] as const]
          : []),
      ],
    };
  };
};

/** Without faults, nobody replaces a leader that works. */
const lastingLeader: ProjectRule = ({ nameOf }) => {
  let calm: RaftFact | null = null;
  let last: FactOf<'leads'> | null = null;
  return (fact) => {
    if (fact.kind === 'calm' || fact.kind === 'stays so') calm = fact;
    if (fact.kind !== 'leads' || (last !== null && fact.term < last.term)) return null;
    const before = last;
    last = fact;
    if (!calm || !before || fact.at < calm.at + ELECTED_MS || fact.term === before.term) return null;
    return {
      says: `${nameOf(before.id)} led term ${before.term}, and nothing was wrong. Still, ${nameOf(fact.id)} took over.`,
      moments: [
        [before, `${nameOf(before.id)} leads term ${before.term}.`],
        [fact, `${nameOf(fact.id)} leads term ${fact.term}.`],
      ],
    };
  };
};

const fewMessages: ProjectRule = ({ nodes }) => {
  let calm: RaftFact | null = null;
  return (fact) => {
    if (fact.kind === 'calm') calm = fact;
    if (fact.kind !== 'end' || !calm) return null;
    const rate = (1_000 * fact.messages) / (fact.at - calm.at) / nodes.length;
    if (rate <= MAX_MESSAGES) return null;
    return {
      says: `Without any faults, each node sent ${Math.round(rate)} messages a second. ${MAX_MESSAGES} are enough.`,
      moments: [[calm, 'From here on, nothing went wrong.']],
    };
  };
};

/** A leader that answers each refusal with the same question floods the network, so this ends the run early. */
const backsUp: ProjectRule = ({ nameOf }) => {
  /** By leader and follower: what the leader sent last, and the refusals of that. */
  const attempts = new Map<string, { readonly sent: FactOf<'leads'>; readonly refusals: RaftFact[] }>();
  return (fact) => {
    if (fact.kind === 'leads') {
      const sent = attempts.get(`${fact.id} ${fact.to}`)?.sent;
      if (sent?.term !== fact.term || sent.prevIndex !== fact.prevIndex)
        attempts.set(`${fact.id} ${fact.to}`, { sent: fact, refusals: [] });
    }
    // From the beginning of the log, there's nowhere to back up to.
    if (fact.kind !== 'is refused' || fact.prevIndex === 0) return null;
    const attempt = attempts.get(`${fact.id} ${fact.by}`);
    if (attempt?.sent.prevIndex !== fact.prevIndex) return null;
    const { sent, refusals } = attempt;
    // A question only counts if the leader asked it when it already knew of the last refusal.
    if (fact.askedAt >= (refusals.at(-1) ?? sent).at) refusals.push(fact);
    if (refusals.length < MAX_REFUSALS) return null;
    const [leader, follower] = [nameOf(fact.id), nameOf(fact.by)];
    return {
      says: `${leader} repeats itself for ever. ${MAX_REFUSALS} times in a row, ${follower} refused its ‘append’ with prevIndex ${fact.prevIndex}, but ${leader} never tried an earlier entry.`,
      moments: [
        [sent, `${leader} sends ‘append’ with prevIndex ${fact.prevIndex}.`],
        [refusals[0]!, `${leader} hears that ${follower} refuses it.`],
        [fact, `${leader} has sent the same again and again, and is still refused.`],
      ],
    };
  };
};

/** If two logs have an entry with the same index and term, it's the same command. */
const matchingLogs: ProjectRule = ({ nameOf }) => {
  const known = new Map<string, { readonly by: RaftFact; readonly command: string }>();
  return (fact) => {
    if (fact.kind !== 'leads') return null;
    for (const [i, { term, command }] of fact.entries.entries()) {
      const index = fact.prevIndex + 1 + i;
      const text = idOf(command);
      const first = known.get(`${index} ${term}`);
      if (!first) known.set(`${index} ${term}`, { by: fact, command: text });
      if (!first || first.command === text) continue;
      const [a, b] = [first.command, text].map((one) => nameOfCommand(one, nameOf));
      const [one, other] = [first.by, fact].map(({ id }) => nameOf(id));
      return {
        says: `Entry ${index} of term ${term} is ${a} in ${one}’s log, and ${b} in ${other}’s.`,
        moments: [
          [first.by, `${one} sends entry ${index}: ${a}.`],
          [fact, `${other} sends entry ${index}: ${b}.`],
        ],
      };
    }
    return null;
  };
};

/** Everybody applies the same commands in the same order. What one node has applied, every later leader has. */
const sameOrder: ProjectRule = ({ nameOf }) => {
  /** By index: who applied it first, and the newest term by then. */
  const applied: { readonly by: FactOf<'applies'>; readonly term: number }[] = [];
  const next = new Map<NodeId, number>();
  let newest = 0;
  const lost = (fact: FactOf<'leads'>): BrokenRule | null => {
    for (const [i, { command }] of fact.entries.entries()) {
      const index = fact.prevIndex + 1 + i;
      const first = applied[index];
      if (!first || fact.term <= first.term || first.by.command === idOf(command)) continue;
      const [who, other] = [nameOf(fact.id), nameOf(first.by.id)];
      const [has, had] = [idOf(command), first.by.command].map((one) => nameOfCommand(one, nameOf));
      return {
        says: `${who} leads term ${fact.term}, but its entry ${index} is ${has}. ${other} had already applied ${had} there, so that was lost.`,
        moments: [
          [first.by, `${other} applies entry ${index}: ${had}.`],
          [fact, `${who} leads, and has another entry ${index}.`],
        ],
      };
    }
    return null;
  };
  return (fact) => {
    if (fact.kind === 'restarts') next.delete(fact.id);
    if (fact.kind === 'leads') {
      newest = Math.max(newest, fact.term);
      return lost(fact);
    }
    if (fact.kind !== 'applies') return null;
    const { id, index, command } = fact;
    const expected = next.get(id) ?? 1;
    next.set(id, index + 1);
    if (index !== expected)
      return {
        says: `${nameOf(id)} applied entry ${index}, but entry ${expected} was next.`,
        moments: [[fact, `${nameOf(id)} applies entry ${index}.`]],
      };
    const { by: first } = (applied[index] ??= { by: fact, term: newest });
    if (first.command === command) return null;
    const [a, b] = [first.command, command].map((one) => nameOfCommand(one, nameOf));
    return {
      says: `Entry ${index} is ${a} for ${nameOf(first.id)}, but ${b} for ${nameOf(id)}.`,
      moments: [
        [first, `${nameOf(first.id)} applies ${a}.`],
        [fact, `${nameOf(id)} applies ${b} instead.`],
      ],
    };
  };
};

/** A node that has an entry which anybody has applied never drops it. */
const keepsApplied: ProjectRule = ({ nameOf }) => {
  /** A command that was asked for twice can be two entries, so the term counts, too. */
  const applied: { readonly by: FactOf<'applies'>; readonly entry: Entry }[] = [];
  const logs = new Map<NodeId, readonly Entry[]>();
  return (fact) => {
    const before = logs.get(fact.id) ?? [];
    if (fact.kind === 'applies') {
      const entry = before[fact.index - 1];
      if (entry) applied[fact.index] ??= { by: fact, entry };
    }
    // What wasn't on disk yet is gone.
    if (fact.kind === 'crashes') logs.delete(fact.id);
    if (fact.kind !== 'saves') return null;
    logs.set(fact.id, fact.log);
    const isLike = (a: Entry | undefined, b: Entry) =>
      a !== undefined && a.term === b.term && idOf(a.command) === idOf(b.command);
    const dropped = before.findIndex((entry, i) => {
      const now = fact.log[i];
      return now !== entry && !isLike(now, entry) && isLike(applied[i + 1]?.entry, entry);
    });
    if (dropped < 0) return null;
    const { by: first } = applied[dropped + 1]!;
    const [who, what] = [nameOf(fact.id), nameOfCommand(first.command, nameOf)];
    return {
      says: `${who} dropped entry ${dropped + 1} from its log: ${what}. But ${nameOf(first.id)} had already applied it.`,
      moments: [
        [first, `${nameOf(first.id)} applies entry ${dropped + 1}: ${what}.`],
        [fact, `${who} has it, and drops it.`],
      ],
    };
  };
};

const allAnswered: ProjectRule = ({ nameOf }) => {
  const open = new Map<NodeId, FactOf<'asks'>>();
  let calm: RaftFact | null = null;
  return (fact) => {
    if (fact.kind === 'calm') calm = fact;
    if (fact.kind === 'crashes' || fact.kind === 'is answered') open.delete(fact.id);
    if (fact.kind === 'asks') open.set(fact.id, fact);
    if (fact.kind !== 'end' || !calm) return null;
    const [oldest] = [...open.values()].sort((a, b) => a.at - b.at);
    if (!oldest || fact.at - Math.max(oldest.at, calm.at) < ELECTED_MS) return null;
    const what = nameOfCommand(idOf(oldest.command), nameOf);
    return {
      says: `${what} had no answer after ${seconds(fact.at - oldest.at)}, although there were no faults any more.`,
      moments: [[oldest, `${nameOf(oldest.id)} asks for the first time.`]],
    };
  };
};

/** A client is only told that its command is done if the command was applied, and in the end every node applies it. */
const allApplied: ProjectRule = ({ nodes, nameOf }) => {
  const applied = new Map<string, number>();
  const upTo = new Map<NodeId, number>();
  let calm: RaftFact | null = null;
  let last: { readonly by: FactOf<'is answered'>; readonly index: number } | null = null;
  return (fact) => {
    if (fact.kind === 'calm') calm = fact;
    if (fact.kind === 'restarts') upTo.delete(fact.id);
    if (fact.kind === 'applies') {
      upTo.set(fact.id, fact.index);
      if (!applied.has(fact.command)) applied.set(fact.command, fact.index);
    }
    // A leader may know how to answer reads without its log.
    if (fact.kind === 'is answered' && fact.command.does !== 'get') {
      const index = applied.get(idOf(fact.command));
      const what = nameOfCommand(idOf(fact.command), nameOf);
      if (index === undefined)
        return {
          says: `${what} was answered, but nobody had applied it.`,
          moments: [[fact, `${nameOf(fact.id)} is told that it’s done.`]],
        };
      if (last === null || index > last.index) last = { by: fact, index };
    }
    if (fact.kind !== 'end' || !calm || !last) return null;
    const { by, index } = last;
    const late = nodes.find((id) => (upTo.get(id) ?? 0) < index);
    if (late === undefined || fact.at - by.at < SILENT_MS) return null;
    const had = upTo.get(late);
    return {
      says: `${nameOf(late)} has applied ${had ? `only ${had} of ${index} entries` : 'nothing'}, ${seconds(fact.at - by.at)} after the last answer to a client.`,
      moments: [[by, `${nameOf(by.id)} is told that entry ${index} is done.`]],
    };
  };
};

/** A value grows for a whole run, so only its end is shown, which is the newest part. */
const SHOWN_LETTERS = 24;
const shown = (text: string) => (text.length > SHOWN_LETTERS ? `…${text.slice(-SHOWN_LETTERS)}` : text);

const actionOf = ({ does, key, value }: Command, read?: string): CellAction => {
  if (does === 'get') return { kind: 'read', key, ...(read !== undefined && { value: read }) };
  return { kind: does === 'put' ? 'write' : 'append', key, value };
};

/** All answers fit one store that serves one client at a time. */
const oneStore: ProjectRule = ({ nameOf }) => {
  type ClientOperation = Operation<CellAction> & { readonly call: RaftFact; readonly reply: RaftFact };
  const all = new Map<string, ClientOperation>();
  return (fact) => {
    if (fact.kind === 'asks') {
      const { command, at } = fact;
      const open = { outcome: 'unknown', calledAt: at, returnedAt: Infinity } as const;
      all.set(idOf(command), { process: command.client, action: actionOf(command), ...open, call: fact, reply: fact });
    }
    if (fact.kind === 'is answered') {
      const { command, value, at } = fact;
      const asked = all.get(idOf(command))!;
      const action = actionOf(command, value);
      all.set(idOf(command), { ...asked, action, outcome: 'ok', returnedAt: at, reply: fact });
    }
    if (fact.kind !== 'end') return null;
    const result = checkLinearizability([...all.values()], keyValueModel, MAX_MEMO_BYTES);
    if (result.verdict !== 'not linearizable') return null;
    const { state, order } = result.witness;
    const unexplained = result.witness.unexplained as ClientOperation;
    const isBefore = ({ action, returnedAt }: Operation<CellAction>) =>
      action.kind !== 'read' && returnedAt <= unexplained.calledAt;
    const last = order.findLast(isBefore) as ClientOperation | undefined;
    const who = nameOf(unexplained.reply.id);
    const { action } = unexplained;
    const got = action.kind === 'read' ? `read ‘${shown(action.value ?? '')}’` : `changed ${action.key}`;
    return {
      says: `${who} ${got}, but by then the store must have held ‘${shown(state ?? '')}’.`,
      moments: [
        ...(last ? [[last.reply, `${nameOf(last.reply.id)}’s change of ${last.action.key} is done.`] as const] : []),
        [unexplained.call, `${who} asks.`],
        [unexplained.reply, `${who} ${got}.`],
      ],
    };
  };
};

export type Rules = { readonly [name: string]: ProjectRule };

export const ELECTION_RULES: Rules = {
  'one vote in each term': oneVote,
  'a majority elects the leader': elected,
  'one leader in each term': oneLeader,
  'a new leader within five seconds': leaderInTime,
  'a leader that works stays': lastingLeader,
  'few messages': fewMessages,
};

export const LOG_RULES: Rules = {
  ...ELECTION_RULES,
  'a refused leader backs up': backsUp,
  'logs match': matchingLogs,
  'nothing applied is dropped': keepsApplied,
  'the same order for all': sameOrder,
  'every command is answered': allAnswered,
  'what is answered is applied by all': allApplied,
};

export const STORE_RULES: Rules = { ...LOG_RULES, 'as if there were one store': oneStore };
