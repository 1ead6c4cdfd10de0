import type { Cancel } from '../../node/runtime/host.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Command, Entry, Host, Messages, Player } from './contract.ts';

/**
 * Raft: leader election and log replication, with the names of figure 2 in its paper (Ongaro and Ousterhout, 2014).
 * Every phone runs it: `grid/grid-raft.ts` for the live class, and `member.ts` for a lab's group. It's also the model
 * solution of the students' project. The set of nodes never changes, and the log is never compacted.
 *
 * No variable has a node's role. It leads while `leader` is itself, and is a candidate while it counts its votes.
 *
 * It keeps the invariants of figure 3:
 * - Each term has one leader at most.
 * - If two logs have an entry with the same index and term, they are the same up to there.
 * - Every later leader has every committed entry, so no two nodes apply different entries at the same index.
 */

const HEARTBEAT_MS: Milliseconds = 150;

/** An election timeout is between this and twice as long. It's random, so that two nodes seldom time out at once. */
const MIN_ELECTION_TIMEOUT_MS: Milliseconds = 600;

const MAX_ENTRIES_PER_REQUEST = 50;

/** After a refusal, the paper goes back one entry. Going back further finds the last common entry sooner. */
const BACK_UP_BY = 10;

export default function raft(host: Host): Player {
  const { self, group, others } = host;

  // Persistent state on all servers. Log indexes begin at 1.

  let currentTerm = host.persisted.term ?? 0;
  let votedFor = host.persisted.votedFor ?? null;
  const log = [...(host.persisted.log ?? [])];
  const save = () => host.persist({ term: currentTerm, votedFor, log });
  const termAt = (index: number) => log[index - 1]?.term ?? 0;

  // Volatile state on all servers. It always holds that lastApplied ≤ commitIndex ≤ log.length.

  let leader: NodeId | null = null;
  let commitIndex = 0;
  let lastApplied = 0;

  // Volatile state on leaders, for each follower

  /** The next entry to send. That's a guess, which a refusal corrects. */
  const nextIndex = new Map<NodeId, number>();
  /** The last entry that the follower is known to have. It only rises within a term. */
  const matchIndex = new Map<NodeId, number>();
  /** The number of the request whose reply the leader awaits before it sends more entries. */
  const inFlight = new Map<NodeId, number>();
  let requestCount = 0;

  // Leader election (section 5.2)

  /** There's one timer: a leader's is for the next heartbeat, and everybody else's is the election timeout. */
  let cancelTimer: Cancel = () => {};

  const setTimer = (ms: Milliseconds, callback: () => void) => {
    cancelTimer();
    cancelTimer = host.after(ms, callback);
  };

  const resetElectionTimer = () => setTimer(MIN_ELECTION_TIMEOUT_MS * (1 + host.random()), becomeCandidate);

  /** Stops leading, notes who leads instead (null if that isn't known), and restarts the election timeout. */
  const follow = (newLeader: NodeId | null) => {
    if (leader === self) host.report({ leads: false });
    leader = newLeader;
    resetElectionTimer();
  };

  /** A node that sees a newer term, in any request or reply, becomes a follower. */
  const observeTerm = (term: number) => {
    if (term <= currentTerm) return;
    currentTerm = term;
    votedFor = null;
    save();
    if (leader === self) follow(null);
    else leader = null;
  };

  const becomeCandidate = () => {
    currentTerm += 1;
    votedFor = self;
    save();
    follow(null);
    const request = { term: currentTerm, lastIndex: log.length, lastTerm: termAt(log.length) };
    let votesGranted = 1;
    const countVotes = () => {
      if (currentTerm === request.term && leader !== self && votesGranted > group.length / 2) becomeLeader();
    };
    // `ask` sends a request, and calls back once at most, with its reply.
    for (const id of others)
      host.ask(id, 'vote', request, (reply) => {
        observeTerm(reply.term);
        if (reply.yes) votesGranted += 1;
        countVotes();
      });
    countVotes();
  };

  const becomeLeader = () => {
    leader = self;
    inFlight.clear();
    for (const id of others) {
      nextIndex.set(id, log.length + 1);
      matchIndex.set(id, 0);
    }
    sendHeartbeats();
    host.report({ leads: true });
  };

  // Log replication (section 5.3)

  const sendHeartbeats = () => {
    setTimer(HEARTBEAT_MS, sendHeartbeats);
    for (const id of others) sendAppendEntries(id, inFlight.has(id) ? 0 : MAX_ENTRIES_PER_REQUEST);
  };

  /** New entries wait until at most half of the followers have a request in flight, so that they share the next one. */
  const sendNewEntries = () => {
    if (inFlight.size > others.length / 2) return;
    for (const id of others) if (!inFlight.has(id) && matchIndex.get(id)! < log.length) sendAppendEntries(id);
  };

  const sendAppendEntries = (id: NodeId, maxEntries = MAX_ENTRIES_PER_REQUEST) => {
    requestCount += 1;
    const number = requestCount;
    if (maxEntries > 0) inFlight.set(id, number);
    const term = currentTerm;
    const prevIndex = nextIndex.get(id)! - 1;
    const entries = log.slice(prevIndex, prevIndex + maxEntries);
    host.ask(id, 'append', { term, prevIndex, prevTerm: termAt(prevIndex), entries, commit: commitIndex }, (reply) => {
      // A reply to this request also ends the wait for any earlier one, which may have been lost.
      if (inFlight.get(id)! <= number) inFlight.delete(id);
      observeTerm(reply.term);
      if (currentTerm !== term || leader !== self) return;
      if (reply.yes) {
        matchIndex.set(id, Math.max(matchIndex.get(id)!, prevIndex + entries.length));
        nextIndex.set(id, matchIndex.get(id)! + 1);
        advanceCommitIndex();
        sendNewEntries();
      } else if (nextIndex.get(id) === prevIndex + 1) {
        // Their logs differ at prevIndex, and no other reply has moved nextIndex since. So try from further back.
        nextIndex.set(id, Math.max(1, prevIndex - BACK_UP_BY));
        sendAppendEntries(id);
      }
    });
  };

  /** Only an entry of the current term is committed by counting. Earlier ones are committed with it (figure 8). */
  const advanceCommitIndex = () => {
    const longestFirst = [log.length, ...matchIndex.values()].sort((a, b) => b - a);
    const onMajority = longestFirst[Math.floor(group.length / 2)]!;
    if (onMajority > commitIndex && termAt(onMajority) === currentTerm) commitUpTo(onMajority);
  };

  const commitUpTo = (index: number) => {
    commitIndex = Math.max(commitIndex, index);
    while (lastApplied < commitIndex) {
      lastApplied += 1;
      const { command, term } = log[lastApplied - 1]!;
      host.report({ applied: lastApplied, command: `${command.client}/${command.number}` });
      const value = execute(command);
      const client = waitingClients.get(lastApplied);
      waitingClients.delete(lastApplied);
      // If the term differs, another leader has replaced that client's entry.
      client?.answer(client.term === term ? { done: true, value, leader } : { done: false, value: '', leader });
    }
  };

  // The state machine: a store that executes each command once (section 8)

  const store = new Map<string, string>();
  /** For each client, its latest command and the result. A retry gets the same result again. */
  const sessions = new Map<string, { number: number; value: string }>();
  /** The clients that await a reply, by the log index of their command. */
  const waitingClients = new Map<number, { term: number; answer: (answer: Messages['command'][1]) => void }>();

  const execute = ({ client, number, does, key, value }: Command): string => {
    const session = sessions.get(client);
    if (session && session.number >= number) return session.value;
    const old = store.get(key) ?? '';
    if (does === 'put') store.set(key, value);
    if (does === 'append') store.set(key, old + value);
    const result = does === 'get' ? old : '';
    sessions.set(client, { number, value: result });
    return result;
  };

  return {
    start: () => follow(null),

    /** RequestVote. In the reply, `yes` is the paper's voteGranted. */
    vote(candidateId, { term, lastIndex: lastLogIndex, lastTerm: lastLogTerm }, answer) {
      observeTerm(term);
      const ownLastTerm = termAt(log.length);
      const isUpToDate = lastLogTerm > ownLastTerm || (lastLogTerm === ownLastTerm && lastLogIndex >= log.length);
      const voteGranted = term === currentTerm && isUpToDate && (votedFor === null || votedFor === candidateId);
      if (voteGranted) {
        votedFor = candidateId;
        save();
        follow(null);
      }
      answer({ term: currentTerm, yes: voteGranted });
    },

    /** AppendEntries. In the reply, `yes` is the paper's success. */
    append(leaderId, { term, prevIndex: prevLogIndex, prevTerm: prevLogTerm, entries, commit: leaderCommit }, answer) {
      observeTerm(term);
      if (term < currentTerm) return answer({ term: currentTerm, yes: false });
      follow(leaderId);
      const isConsistent = prevLogIndex <= log.length && termAt(prevLogIndex) === prevLogTerm;
      if (!isConsistent) return answer({ term: currentTerm, yes: false });
      // Only a conflict removes entries. A request that was delayed mustn't remove those of a later one.
      entries.forEach((entry: Entry, i) => {
        const index = prevLogIndex + 1 + i;
        if (termAt(index) !== entry.term) log.splice(index - 1, Infinity, entry);
      });
      if (entries.length > 0) save();
      // Beyond the last new entry, this log may still have entries of a deposed leader.
      commitUpTo(Math.min(leaderCommit, prevLogIndex + entries.length));
      answer({ term: currentTerm, yes: true });
    },

    command(_client, command, answer) {
      if (leader !== self) return answer({ done: false, value: '', leader });
      log.push({ term: currentTerm, command });
      save();
      waitingClients.set(log.length, { term: currentTerm, answer });
      sendNewEntries();
      advanceCommitIndex();
    },
  };
}
