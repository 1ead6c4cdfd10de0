import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { Answers, LabHost, LabProtocol, Player } from '../../../lesson/lab-kit/lab.ts';
import { Member, messages, reports, type LabTypes } from './member.ts';

type Host = LabHost<LabTypes>;
type Replies = Answers<LabTypes, 'vote' | 'heartbeat'>;

/** How often a leader sends heartbeats. */
const HEARTBEAT_MS: Milliseconds = 300;

/** The election timeout. It's random, so two nodes rarely start an election at the same time. */
const timeout = ({ random }: Host): Milliseconds => 1_000 + 1_000 * random();

/** How long a bully waits for a higher node to reply: longer than a round trip. */
const ANSWER_MS: Milliseconds = 500;

/** Three ways to elect a leader, from the most obvious one to one that's right. */
export const elections: LabProtocol<LabTypes> = {
  lane: 'datagram',
  messages,
  reports,
  recovers: true,
  create: (host) => WAYS[host.settings.by](host, new Member(host)),
};

const WAYS = { 'no heartbeat': naive, 'the highest id': bully, 'a majority': raft };

/** A node that hears no leader becomes one. */
function naive(host: Host, member: Member): Player<LabTypes> {
  const lead = () => {
    for (const id of host.others) host.send(id, 'leads', {});
    member.follow(host.self, HEARTBEAT_MS, lead);
  };
  return {
    start: () => member.follow(null, timeout(host), lead),
    leads(from) {
      // If two nodes lead, the one with the lower id steps down.
      if (!member.leads || from > host.self) member.follow(from, timeout(host), lead);
    },
  };
}

/** The bully algorithm (Garcia-Molina, 1982): of the nodes that reply, the one with the highest id leads. */
function bully(host: Host, member: Member): Player<LabTypes> {
  const higher = host.others.filter((id) => id > host.self);
  const isAny = ({ size }: Answers<LabTypes, 'election'>) => size > 0;

  const elect = () => {
    const waitForLeader = () => member.follow(null, timeout(host), elect);
    const asked = host.callUntil(isAny, higher, 'election', {}, waitForLeader);
    member.follow(null, ANSWER_MS, lead, asked);
  };
  const lead = () => {
    for (const id of host.others) host.send(id, 'leads', {});
    member.follow(host.self, HEARTBEAT_MS, lead);
  };
  return {
    start: () => member.follow(null, timeout(host), elect),
    leads(from) {
      // Don't follow a node with a lower id. Then this node soon holds an election, and may win it.
      if (from > host.self) member.follow(from, timeout(host), elect);
    },
    election(_from, _body, answer) {
      answer({});
      // A node without a leader is already trying to elect one.
      if (member.leader !== null && !member.leads) elect();
    },
  };
}

/** Raft (Ongaro and Ousterhout, 2014, section 5). The real one doesn't send its whole log each time. */
function raft(host: Host, member: Member): Player<LabTypes> {
  const { self, group, others, persisted } = host;
  if (persisted.term === undefined) host.persist({ term: 0, votedFor: null, log: [] });

  const beFollower = (leader: NodeId | null) => member.follow(leader, timeout(host), beCandidate);

  const beCandidate = () => {
    const term = persisted.term! + 1;
    host.persist({ term, votedFor: self });
    const asked = askAll('vote', () => {
      host.report({ won: term });
      lead();
    });
    member.follow(null, timeout(host), beCandidate, asked);
  };

  /** A leader that can't reach a majority steps down: there may be another one (Ongaro's thesis, 6.2). */
  const lead = () => {
    write([...persisted.log!, persisted.term!]);
    const asked = askAll('heartbeat', () => member.follow(self, HEARTBEAT_MS, lead));
    member.follow(self, timeout(host), () => beFollower(null), asked);
  };

  /** Goes on once a majority of the whole group has said yes. This node counts, too. */
  const askAll = (type: 'vote' | 'heartbeat', onYes: () => void) => {
    const { term, log } = persisted as Required<typeof persisted>;
    const newest = (all: Replies) => Math.max(...[...all.values()].map((reply) => reply.term));
    const yes = (all: Replies) => 1 + [...all.values()].filter((reply) => reply.yes).length;
    const isEnough = (all: Replies) => newest(all) > term || yes(all) > group.length / 2;
    return host.callUntil(isEnough, others, type, { term, log: [...log] }, (all) => {
      if (!isBehind(newest(all))) onYes();
    });
  };

  /** A node that hears of a newer term becomes a follower, whatever it was before. */
  const isBehind = (term: number): boolean => {
    if (term <= persisted.term!) return false;
    host.persist({ term, votedFor: null });
    beFollower(null);
    return true;
  };

  const write = (log: readonly number[]) => {
    host.persist({ log });
    host.report({ newest: log.at(-1)! });
  };

  /** Takes over the leader's log. If an entry differs, it's gone, and so are all after it. */
  const copy = (log: readonly number[]) => {
    const own = persisted.log!;
    const same = own.findIndex((entry, i) => i < log.length && entry !== log[i]);
    if (same >= 0) host.report({ lost: own.length - same });
    if (same >= 0 || log.length > own.length) write(log);
  };

  /** A leader must know everything that a majority has, so nobody votes for a node that knows less. */
  const knowsLess = (log: readonly number[]) => {
    const [theirs = 0, own = 0] = [log.at(-1), persisted.log!.at(-1)];
    return theirs < own || (theirs === own && log.length < persisted.log!.length);
  };

  return {
    start: () => beFollower(null),
    vote(from, { term, log }, answer) {
      isBehind(term);
      const yes = term === persisted.term && (persisted.votedFor ?? from) === from && !knowsLess(log);
      if (yes) host.persist({ votedFor: from });
      member.reportVote();
      answer({ term: persisted.term!, yes });
    },
    heartbeat(from, { term, log }, answer) {
      isBehind(term);
      const yes = term === persisted.term;
      if (yes) {
        beFollower(from);
        copy(log);
      }
      answer({ term: persisted.term!, yes });
    },
  };
}
