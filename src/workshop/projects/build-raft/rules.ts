import { checkLinearizability } from '../../../simulator/checkers/linearizability.ts';
import type { Operation } from '../../../simulator/checkers/history.ts';
import { type CellAction, keyValueModel } from '../../../simulator/checkers/models.ts';
import type { Command, Entry } from '../../../protocols/raft/contract.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { RaftFact, FactOf } from './facts.ts';

/**
 * The safety and liveness properties that a student's Raft must keep. A rule sees only facts (`facts.ts`): events that
 * can be observed from outside, such as a vote leaving a node. The fact `leads` is an `append` (AppendEntries) that a
 * leader has sent, `saves` is a log written to disk, and `asks` and `is answered` are a client's command and its
 * result.
 *
 * Liveness rules count from `stabilisation`, the fact after which no new faults begin. That's 'faults end' if all were
 * healed, or 'faults stay' if they last but leave a majority connected. The last fact of a run is 'end'.
 */

/** A violation of a rule: a sentence for the student, and the few facts that show it, each with a caption. */
export interface BrokenRule {
  readonly message: string;
  readonly moments: readonly (readonly [fact: RaftFact, caption: string])[];
}

/** Makes a checker for one run. The checker gets every fact, in order, and the first violation ends the run. */
export type RaftRule = (context: {
  readonly nodes: readonly NodeId[];
  readonly nameOf: (id: NodeId) => string;
}) => (fact: RaftFact) => BrokenRule | null;

/** How long a group without faults may take to elect a leader, even if the first election is a split vote. */
const ELECTION_DEADLINE_MS: Milliseconds = 5_000;

/** A leader that sends nothing for this long no longer counts as leading. A follower may lag behind for as long. */
const MAX_SILENCE_MS: Milliseconds = 2_000;

/** The most messages that each node may send in a second without faults. */
const MAX_MESSAGES_PER_SECOND = 60;

/** A leader counts as stuck after this many refusals in a row of the same `append`. */
const MAX_REFUSALS = 20;

/** The memory for the linearizability check: enough to try all orders of a run's commands. */
const MAX_MEMO_BYTES = 2 ** 26;

const formatSeconds = (ms: Milliseconds) => `${(ms / 1_000).toFixed(1)} s`;

/** Puts a command's id, `client/number`, into words. The client is a node's id with a suffix, such as `ID.2`. */
const describeCommand = (commandId: string, nameOf: (id: NodeId) => string) => {
  const [client = '', number] = commandId.split('/');
  return `${nameOf(client.split('.')[0] as NodeId)}’s command ${number}`;
};

const commandIdOf = ({ client, number }: Command) => `${client}/${number}`;

const oneVotePerTerm: RaftRule = ({ nameOf }) => {
  /** Each node's first vote in each term. */
  const firstVotes = new Map<string, FactOf<'votes'>>();
  const lastCrashes = new Map<NodeId, RaftFact>();
  return (fact) => {
    if (fact.kind === 'crashes') lastCrashes.set(fact.nodeId, fact);
    if (fact.kind !== 'votes') return null;
    const { nodeId, term } = fact;
    const first = firstVotes.get(`${nodeId} ${term}`);
    firstVotes.set(`${nodeId} ${term}`, first ?? fact);
    if (!first || first.candidate === fact.candidate) return null;
    const [name, a, b] = [nodeId, first.candidate, fact.candidate].map(nameOf);
    const crash = lastCrashes.get(nodeId);
    const hasForgotten = crash !== undefined && crash.at >= first.at;
    return {
      message: `${name} voted twice in term ${term}: for ${a} and for ${b}${hasForgotten ? ', because it had forgotten the first vote in a crash' : ''}.`,
      moments: [
        [first, `${name} voted for ${a} in term ${term}.`],
        ...(hasForgotten ? [[crash, `${name} crashed.`] as const] : []),
        [fact, `${name} voted for ${b} in the same term.`],
      ],
    };
  };
};

/** The paper's Election Safety. */
const oneLeaderPerTerm: RaftRule = ({ nameOf }) => {
  const firstAppendByTerm = new Map<number, RaftFact>();
  return (fact) => {
    if (fact.kind !== 'leads') return null;
    const { nodeId, term } = fact;
    const first = firstAppendByTerm.get(term);
    firstAppendByTerm.set(term, first ?? fact);
    if (!first || first.nodeId === nodeId) return null;
    return {
      message: `${nameOf(first.nodeId)} and ${nameOf(nodeId)} both led term ${term}.`,
      moments: [
        [first, `${nameOf(first.nodeId)} leads term ${term}.`],
        [fact, `${nameOf(nodeId)} leads term ${term}, too.`],
      ],
    };
  };
};

const electedByMajority: RaftRule = ({ nodes, nameOf }) => {
  const votes: FactOf<'votes'>[] = [];
  const checkedLeaderships = new Set<string>();
  return (fact) => {
    if (fact.kind === 'votes') votes.push(fact);
    if (fact.kind !== 'leads' || checkedLeaderships.has(`${fact.nodeId} ${fact.term}`)) return null;
    const { nodeId, term } = fact;
    checkedLeaderships.add(`${nodeId} ${term}`);
    const votesForLeader = votes.filter((vote) => vote.candidate === nodeId);
    const voters = new Set([nodeId, ...votesForLeader.filter((vote) => vote.term === term).map((vote) => vote.nodeId)]);
    if (voters.size > nodes.length / 2) return null;
    const olderVote = votesForLeader.findLast((vote) => vote.term < term && vote.nodeId !== nodeId);
    return {
      message: `${nameOf(nodeId)} leads term ${term} with ${voters.size} of ${nodes.length} votes.`,
      moments: [
        ...(olderVote
          ? [
              [
                olderVote,
                `${nameOf(olderVote.nodeId)} votes for ${nameOf(nodeId)}, but in term ${olderVote.term}.`,
              ] as const,
            ]
          : []),
        [fact, `${nameOf(nodeId)} leads term ${term}. Voted for: ${[...voters].map(nameOf).join(', ')}.`],
      ],
    };
  };
};

/** Liveness: once the faults are over, a node leads in time. */
const leaderInTime: RaftRule = ({ nameOf }) => {
  let stabilisation: RaftFact | null = null;
  let lastAppend: FactOf<'leads'> | null = null;
  let staleLeader: FactOf<'leads'> | null = null;
  const candidacies: FactOf<'votes'>[] = [];
  return (fact) => {
    if (fact.kind === 'faults end' || fact.kind === 'faults stay') stabilisation = fact;
    if (
      fact.kind === 'votes' &&
      fact.candidate === fact.nodeId &&
      !candidacies.some((earlier) => earlier.nodeId === fact.nodeId && earlier.term === fact.term)
    )
      candidacies.push(fact);
    if (fact.kind === 'leads' && lastAppend !== null && fact.term < lastAppend.term) staleLeader = fact;
    else if (fact.kind === 'leads') lastAppend = fact;
    if (fact.kind !== 'end' || stabilisation === null || fact.at - stabilisation.at < ELECTION_DEADLINE_MS) return null;
    if (lastAppend !== null && lastAppend.at >= fact.at - MAX_SILENCE_MS) return null;
    const candidates = candidacies.filter(({ at }) => at > stabilisation!.at).slice(-2);
    const candidacyMoments = candidates.map((candidacy): BrokenRule['moments'][number] => {
      const rivals = candidates.filter(({ term, nodeId }) => term === candidacy.term && nodeId !== candidacy.nodeId);
      return [
        candidacy,
        `${nameOf(candidacy.nodeId)} wants to lead term ${candidacy.term}${rivals.length > 0 ? ', too' : ''}.`,
      ];
    });
    const activeStaleLeader = staleLeader !== null && staleLeader.at > stabilisation.at ? staleLeader : null;
    return {
      message: `Nobody led, although nothing had gone wrong for ${formatSeconds(fact.at - stabilisation.at)}.`,
      moments: [
        ...(lastAppend ? [[lastAppend, `${nameOf(lastAppend.nodeId)} was the last to lead.`] as const] : []),
        ...(activeStaleLeader
          ? [
              [
                activeStaleLeader,
                `${nameOf(activeStaleLeader.nodeId)} still sends ‘append’ for term ${activeStaleLeader.term}, which is over.`,
              ] as const,
            ]
          : candidacyMoments),
        ...(lastAppend === null && candidacyMoments.length === 0
          ? [[stabilisation, 'From here on, nothing went wrong, and nobody stood for election.'] as const]
          : []),
      ],
    };
  };
};

/** Once the faults are over, no node replaces a leader that works. */
const lastingLeader: RaftRule = ({ nameOf }) => {
  let stabilisation: RaftFact | null = null;
  let lastAppend: FactOf<'leads'> | null = null;
  return (fact) => {
    if (fact.kind === 'faults end' || fact.kind === 'faults stay') stabilisation = fact;
    if (fact.kind !== 'leads' || (lastAppend !== null && fact.term < lastAppend.term)) return null;
    const previousAppend = lastAppend;
    lastAppend = fact;
    if (
      !stabilisation ||
      !previousAppend ||
      fact.at < stabilisation.at + ELECTION_DEADLINE_MS ||
      fact.term === previousAppend.term
    )
      return null;
    return {
      message: `${nameOf(previousAppend.nodeId)} led term ${previousAppend.term}, and nothing was wrong. Still, ${nameOf(fact.nodeId)} took over.`,
      moments: [
        [previousAppend, `${nameOf(previousAppend.nodeId)} leads term ${previousAppend.term}.`],
        [fact, `${nameOf(fact.nodeId)} leads term ${fact.term}.`],
      ],
    };
  };
};

const fewMessages: RaftRule = ({ nodes }) => {
  let stabilisation: RaftFact | null = null;
  return (fact) => {
    if (fact.kind === 'faults end') stabilisation = fact;
    if (fact.kind !== 'end' || !stabilisation) return null;
    const messagesPerSecond = (1_000 * fact.messageCount) / (fact.at - stabilisation.at) / nodes.length;
    if (messagesPerSecond <= MAX_MESSAGES_PER_SECOND) return null;
    return {
      message: `Without any faults, each node sent ${Math.round(messagesPerSecond)} messages a second. ${MAX_MESSAGES_PER_SECOND} are enough.`,
      moments: [[stabilisation, 'From here on, nothing went wrong.']],
    };
  };
};

/**
 * A leader must try an earlier index after a refusal. If it repeats the same `append` instead, it floods the network,
 * so this rule ends the run early.
 */
const backsUpWhenRefused: RaftRule = ({ nameOf }) => {
  /** For each leader and follower: the `append` that the leader is trying, and the refusals of it so far. */
  const attemptsByLink = new Map<string, { readonly append: FactOf<'leads'>; readonly refusals: RaftFact[] }>();
  return (fact) => {
    if (fact.kind === 'leads') {
      const append = attemptsByLink.get(`${fact.nodeId} ${fact.to}`)?.append;
      if (append?.term !== fact.term || append.prevIndex !== fact.prevIndex)
        attemptsByLink.set(`${fact.nodeId} ${fact.to}`, { append: fact, refusals: [] });
    }
    // From the beginning of the log, there's nowhere to back up to.
    if (fact.kind !== 'is refused' || fact.prevIndex === 0) return null;
    const attempt = attemptsByLink.get(`${fact.nodeId} ${fact.follower}`);
    if (attempt?.append.prevIndex !== fact.prevIndex) return null;
    const { append, refusals } = attempt;
    // A refusal only counts if the leader sent its `append` after it had received the previous refusal.
    if (fact.askedAt >= (refusals.at(-1) ?? append).at) refusals.push(fact);
    if (refusals.length < MAX_REFUSALS) return null;
    const [leader, follower] = [nameOf(fact.nodeId), nameOf(fact.follower)];
    return {
      message: `${leader} repeats itself for ever. ${MAX_REFUSALS} times in a row, ${follower} refused its ‘append’ with prevIndex ${fact.prevIndex}, but ${leader} never tried an earlier entry.`,
      moments: [
        [append, `${leader} sends ‘append’ with prevIndex ${fact.prevIndex}.`],
        [refusals[0]!, `${leader} hears that ${follower} refuses it.`],
        [fact, `${leader} has sent the same again and again, and is still refused.`],
      ],
    };
  };
};

/** Part of the paper's Log Matching: two entries with the same index and term have the same command. */
const matchingLogs: RaftRule = ({ nameOf }) => {
  /** By index and term: the first `append` that carried that entry, and the id of its command. */
  const firstSends = new Map<string, { readonly source: RaftFact; readonly command: string }>();
  return (fact) => {
    if (fact.kind !== 'leads') return null;
    for (const [i, { term, command }] of fact.entries.entries()) {
      const index = fact.prevIndex + 1 + i;
      const commandId = commandIdOf(command);
      const first = firstSends.get(`${index} ${term}`);
      if (!first) firstSends.set(`${index} ${term}`, { source: fact, command: commandId });
      if (!first || first.command === commandId) continue;
      const [a, b] = [first.command, commandId].map((id) => describeCommand(id, nameOf));
      const [firstSender, secondSender] = [first.source, fact].map(({ nodeId }) => nameOf(nodeId));
      return {
        message: `Entry ${index} of term ${term} is ${a} in ${firstSender}’s log, and ${b} in ${secondSender}’s.`,
        moments: [
          [first.source, `${firstSender} sends entry ${index}: ${a}.`],
          [fact, `${secondSender} sends entry ${index}: ${b}.`],
        ],
      };
    }
    return null;
  };
};

/**
 * The paper's State Machine Safety and Leader Completeness: all nodes apply the same commands in the same order, and
 * every later leader has the entries that any node has applied.
 */
const sameOrder: RaftRule = ({ nameOf }) => {
  /** By index: the first time that a node applied the entry, and the newest term by then. */
  const applied: { readonly source: FactOf<'applies'>; readonly term: number }[] = [];
  /** The index that each node must apply next. */
  const nextIndexes = new Map<NodeId, number>();
  let newestTerm = 0;
  const findLostEntry = (fact: FactOf<'leads'>): BrokenRule | null => {
    for (const [i, { command }] of fact.entries.entries()) {
      const index = fact.prevIndex + 1 + i;
      const first = applied[index];
      if (!first || fact.term <= first.term || first.source.command === commandIdOf(command)) continue;
      const [name, applier] = [nameOf(fact.nodeId), nameOf(first.source.nodeId)];
      const [leadersCommand, appliedCommand] = [commandIdOf(command), first.source.command].map((id) =>
        describeCommand(id, nameOf),
      );
      return {
        message: `${name} leads term ${fact.term}, but its entry ${index} is ${leadersCommand}. ${applier} had already applied ${appliedCommand} there, so that was lost.`,
        moments: [
          [first.source, `${applier} applies entry ${index}: ${appliedCommand}.`],
          [fact, `${name} leads, and has another entry ${index}.`],
        ],
      };
    }
    return null;
  };
  return (fact) => {
    if (fact.kind === 'restarts') nextIndexes.delete(fact.nodeId);
    if (fact.kind === 'leads') {
      newestTerm = Math.max(newestTerm, fact.term);
      return findLostEntry(fact);
    }
    if (fact.kind !== 'applies') return null;
    const { nodeId, index, command } = fact;
    const expectedIndex = nextIndexes.get(nodeId) ?? 1;
    nextIndexes.set(nodeId, index + 1);
    if (index !== expectedIndex)
      return {
        message: `${nameOf(nodeId)} applied entry ${index}, but entry ${expectedIndex} was next.`,
        moments: [[fact, `${nameOf(nodeId)} applies entry ${index}.`]],
      };
    const { source: first } = (applied[index] ??= { source: fact, term: newestTerm });
    if (first.command === command) return null;
    const [a, b] = [first.command, command].map((id) => describeCommand(id, nameOf));
    return {
      message: `Entry ${index} is ${a} for ${nameOf(first.nodeId)}, but ${b} for ${nameOf(nodeId)}.`,
      moments: [
        [first, `${nameOf(first.nodeId)} applies ${a}.`],
        [fact, `${nameOf(nodeId)} applies ${b} instead.`],
      ],
    };
  };
};

/** Once any node has applied an entry, no node that has it in its log may drop it. */
const keepsApplied: RaftRule = ({ nameOf }) => {
  /**
   * By index: the first time that a node applied the entry. A retried command can be in two entries, so the whole entry
   * is kept, with its term.
   */
  const applied: { readonly source: FactOf<'applies'>; readonly entry: Entry }[] = [];
  const savedLogs = new Map<NodeId, readonly Entry[]>();
  return (fact) => {
    const oldLog = savedLogs.get(fact.nodeId) ?? [];
    if (fact.kind === 'applies') {
      const entry = oldLog[fact.index - 1];
      if (entry) applied[fact.index] ??= { source: fact, entry };
    }
    // A crash may lose writes that weren't durable yet, which doesn't count as dropping entries.
    if (fact.kind === 'crashes') savedLogs.delete(fact.nodeId);
    if (fact.kind !== 'saves') return null;
    savedLogs.set(fact.nodeId, fact.log);
    const isSameEntry = (a: Entry | undefined, b: Entry) =>
      a !== undefined && a.term === b.term && commandIdOf(a.command) === commandIdOf(b.command);
    const droppedIndex = oldLog.findIndex((entry, i) => {
      const newEntry = fact.log[i];
      return newEntry !== entry && !isSameEntry(newEntry, entry) && isSameEntry(applied[i + 1]?.entry, entry);
    });
    if (droppedIndex < 0) return null;
    const { source: first } = applied[droppedIndex + 1]!;
    const [name, commandText] = [nameOf(fact.nodeId), describeCommand(first.command, nameOf)];
    return {
      message: `${name} dropped entry ${droppedIndex + 1} from its log: ${commandText}. But ${nameOf(first.nodeId)} had already applied it.`,
      moments: [
        [first, `${nameOf(first.nodeId)} applies entry ${droppedIndex + 1}: ${commandText}.`],
        [fact, `${name} has it, and drops it.`],
      ],
    };
  };
};

/** Liveness: once the faults are over, every client's command is answered. */
const allAnswered: RaftRule = ({ nameOf }) => {
  const openCommands = new Map<NodeId, FactOf<'asks'>>();
  let stabilisation: RaftFact | null = null;
  return (fact) => {
    if (fact.kind === 'faults end') stabilisation = fact;
    if (fact.kind === 'crashes' || fact.kind === 'is answered') openCommands.delete(fact.nodeId);
    if (fact.kind === 'asks') openCommands.set(fact.nodeId, fact);
    if (fact.kind !== 'end' || !stabilisation) return null;
    const [oldest] = [...openCommands.values()].sort((a, b) => a.at - b.at);
    if (!oldest || fact.at - Math.max(oldest.at, stabilisation.at) < ELECTION_DEADLINE_MS) return null;
    const commandText = describeCommand(commandIdOf(oldest.command), nameOf);
    return {
      message: `${commandText} had no answer after ${formatSeconds(fact.at - oldest.at)}, although there were no faults any more.`,
      moments: [[oldest, `${nameOf(oldest.nodeId)} asks for the first time.`]],
    };
  };
};

/** A client is only told that its command is done if the command was applied, and in the end every node applies it. */
const allApplied: RaftRule = ({ nodes, nameOf }) => {
  const indexByCommand = new Map<string, number>();
  const lastAppliedIndexes = new Map<NodeId, number>();
  let stabilisation: RaftFact | null = null;
  let latestAnswer: { readonly source: FactOf<'is answered'>; readonly index: number } | null = null;
  return (fact) => {
    if (fact.kind === 'faults end') stabilisation = fact;
    if (fact.kind === 'restarts') lastAppliedIndexes.delete(fact.nodeId);
    if (fact.kind === 'applies') {
      lastAppliedIndexes.set(fact.nodeId, fact.index);
      if (!indexByCommand.has(fact.command)) indexByCommand.set(fact.command, fact.index);
    }
    // A `get` is exempt, because a leader may answer reads without putting them into its log.
    if (fact.kind === 'is answered' && fact.command.does !== 'get') {
      const index = indexByCommand.get(commandIdOf(fact.command));
      const commandText = describeCommand(commandIdOf(fact.command), nameOf);
      if (index === undefined)
        return {
          message: `${commandText} was answered, but nobody had applied it.`,
          moments: [[fact, `${nameOf(fact.nodeId)} is told that it’s done.`]],
        };
      if (latestAnswer === null || index > latestAnswer.index) latestAnswer = { source: fact, index };
    }
    if (fact.kind !== 'end' || !stabilisation || !latestAnswer) return null;
    const { source, index } = latestAnswer;
    const laggingNode = nodes.find((id) => (lastAppliedIndexes.get(id) ?? 0) < index);
    if (laggingNode === undefined || fact.at - source.at < MAX_SILENCE_MS) return null;
    const appliedCount = lastAppliedIndexes.get(laggingNode);
    return {
      message: `${nameOf(laggingNode)} has applied ${appliedCount ? `only ${appliedCount} of ${index} entries` : 'nothing'}, ${formatSeconds(fact.at - source.at)} after the last answer to a client.`,
      moments: [[source, `${nameOf(source.nodeId)} is told that entry ${index} is done.`]],
    };
  };
};

/** Clients append to a value for a whole run, so a violation only quotes its end, which is the newest part. */
const MAX_SHOWN_LETTERS = 24;
const tailOf = (text: string) => (text.length > MAX_SHOWN_LETTERS ? `…${text.slice(-MAX_SHOWN_LETTERS)}` : text);

/** A command as the linearizability checker's model reads it. `readValue` is the result of a `get`, once it's known. */
const cellActionOf = ({ does, key, value }: Command, readValue?: string): CellAction => {
  if (does === 'get') return { kind: 'read', key, ...(readValue !== undefined && { value: readValue }) };
  return { kind: does === 'put' ? 'write' : 'append', key, value };
};

/** Linearizability: all answers fit a single store that serves one command at a time. */
const linearizableStore: RaftRule = ({ nameOf }) => {
  type ClientOperation = Operation<CellAction> & { readonly call: RaftFact; readonly reply: RaftFact };
  const operations = new Map<string, ClientOperation>();
  return (fact) => {
    if (fact.kind === 'asks') {
      const { command, at } = fact;
      const noReplyYet = { outcome: 'unknown', calledAt: at, returnedAt: Infinity } as const;
      operations.set(commandIdOf(command), {
        process: command.client,
        action: cellActionOf(command),
        ...noReplyYet,
        call: fact,
        reply: fact,
      });
    }
    if (fact.kind === 'is answered') {
      const { command, value, at } = fact;
      const operation = operations.get(commandIdOf(command))!;
      const action = cellActionOf(command, value);
      operations.set(commandIdOf(command), { ...operation, action, outcome: 'ok', returnedAt: at, reply: fact });
    }
    if (fact.kind !== 'end') return null;
    const result = checkLinearizability([...operations.values()], keyValueModel, MAX_MEMO_BYTES);
    if (result.verdict !== 'not linearizable') return null;
    // `order` is the longest valid order that was found, `state` is the key's value after it, and `unexplained` fits
    // nowhere in it.
    const { state, order } = result.witness;
    const unexplained = result.witness.unexplained as ClientOperation;
    const isEarlierWrite = ({ action, returnedAt }: Operation<CellAction>) =>
      action.kind !== 'read' && returnedAt <= unexplained.calledAt;
    const lastWrite = order.findLast(isEarlierWrite) as ClientOperation | undefined;
    const name = nameOf(unexplained.reply.nodeId);
    const { action } = unexplained;
    const outcomeText = action.kind === 'read' ? `read ‘${tailOf(action.value ?? '')}’` : `changed ${action.key}`;
    return {
      message: `${name} ${outcomeText}, but by then the store must have held ‘${tailOf(state ?? '')}’.`,
      moments: [
        ...(lastWrite
          ? [
              [
                lastWrite.reply,
                `${nameOf(lastWrite.reply.nodeId)}’s change of ${lastWrite.action.key} is done.`,
              ] as const,
            ]
          : []),
        [unexplained.call, `${name} asks.`],
        [unexplained.reply, `${name} ${outcomeText}.`],
      ],
    };
  };
};

/** By the name that students see. */
export type RaftRules = { readonly [name: string]: RaftRule };

export const ELECTION_RULES: RaftRules = {
  'one vote in each term': oneVotePerTerm,
  'a majority elects the leader': electedByMajority,
  'one leader in each term': oneLeaderPerTerm,
  'a new leader within five seconds': leaderInTime,
  'a leader that works stays': lastingLeader,
  'few messages': fewMessages,
};

export const LOG_RULES: RaftRules = {
  ...ELECTION_RULES,
  'a refused leader backs up': backsUpWhenRefused,
  'logs match': matchingLogs,
  'nothing applied is dropped': keepsApplied,
  'the same order for all': sameOrder,
  'every command is answered': allAnswered,
  'what is answered is applied by all': allApplied,
};

export const STORE_RULES: RaftRules = { ...LOG_RULES, 'as if there were one store': linearizableStore };
