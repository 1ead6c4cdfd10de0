import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './member.ts';

/** The story of a round: the picture, and up to three moments with a sentence each, that explain its result. */

/** The moment that says ‘Now there are two leaders’ comes this long after the second one took over. */
const BOTH_LEAD_MS = 1_500;

/** A class of up to this size fits into the picture. */
const MAX_ROWS = 7;

/** Heartbeats that leave within this time of each other belong to one broadcast. */
const AT_ONCE_MS = 5;

/** Shows the first leader, and the node that took over because it couldn’t hear that leader. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { breaks, by, asks },
): Story<LabTypes> | string => {
  const oldLeader = all.find(({ id, reported }) => reported.firstLeader === id);
  const heartbeats = messages.filter(({ type }) => type === 'leads' || type === 'heartbeat');
  const firstLostHeartbeat = heartbeats.find(({ from, arrivesAt }) => from === oldLeader?.id && arrivesAt === null);
  const faultAt = (breaks === 'the class' ? firstLostHeartbeat?.sentAt : oldLeader?.downAt) ?? Infinity;
  const takeovers = reports.filter(({ id, at, reported }) => reported.leads && id !== oldLeader?.id && at > faultAt);
  const takeover =
    takeovers.find(({ id }) => all.some(({ reported }) => reported.leaderAfterFault === id)) ?? takeovers[0];
  if (!oldLeader || !takeover) return 'The others chose no new leader this time. Play it again.';

  const [oldName, newName] = [nameOf(oldLeader.id), nameOf(takeover.id)];
  const followerIds = (leader: string) =>
    all.flatMap(({ id, reported }) => (reported.leaderAfterFault === leader && id !== leader ? id : []));
  const isLeaderDown = breaks !== 'the class';
  const logTruncation = reports.find(
    ({ id, reported }) => id === oldLeader.id && reported.lostEntryCount !== undefined,
  );
  if (!isLeaderDown && by === 'a majority' && asks === 'what’s in the log') {
    if (!logTruncation) return 'The last entry had reached everyone before the split this time. Play it again.';
    return {
      who: [
        ...new Set([
          oldLeader.id,
          ...followerIds(oldLeader.id).slice(0, 1),
          takeover.id,
          ...followerIds(takeover.id).slice(0, 1),
        ]),
      ],
      messages: heartbeats.filter(({ sentAt }) => Math.abs(sentAt - faultAt) < AT_ONCE_MS),
      shows: (_id, { lastLogTerm }) => (lastLogTerm === undefined ? null : `newest entry: term ${lastLogTerm}`),
      moments: [
        [
          oldLeader.id,
          faultAt,
          `The class is split. ${oldName} leads, and writes one more entry. Only the smaller side gets it.`,
        ],
        [
          takeover.id,
          takeover.at,
          `The larger side elects ${newName}, who writes other entries: term ${takeover.reported.wonTerm}.`,
        ],
        [
          oldLeader.id,
          logTruncation.at,
          `The split is over. ${oldName} follows ${newName} and copies ${newName}’s log. ${oldName}’s last entry isn’t in it, so it’s gone.`,
        ],
      ],
    };
  }
  const bystander = all.find(({ id }) => id !== oldLeader.id && id !== takeover.id);
  const everyone = [oldLeader.id, ...followerIds(oldLeader.id), takeover.id, ...followerIds(takeover.id)];
  const shownIds = isLeaderDown
    ? [oldLeader.id, takeover.id, ...(bystander ? [bystander.id] : [])]
    : everyone.length <= MAX_ROWS
      ? everyone
      : [oldLeader.id, ...followerIds(oldLeader.id).slice(0, 1), takeover.id, ...followerIds(takeover.id).slice(0, 2)];
  const stepDown = reports.find(({ id, at, reported }) => id === oldLeader.id && at > faultAt && !reported.leads);
  const handBack = reports.find(
    ({ id, at, reported }) =>
      id === takeover.id && at > (oldLeader.upAt ?? Infinity) && reported.leader === oldLeader.id,
  );
  const lastMoment: readonly [at: number, text: string] =
    breaks === 'a pause'
      ? [
          oldLeader.upAt ?? takeover.at,
          `${oldName} wakes up and still believes that it leads, until it hears of ${newName}.`,
        ]
      : isLeaderDown
        ? [
            handBack?.at ?? oldLeader.upAt ?? takeover.at,
            handBack
              ? `${oldName} is back. It has the highest id, so it leads again.`
              : `${oldName} is back, and follows ${newName}.`,
          ]
        : by === 'a majority' && stepDown
          ? [stepDown.at, `${oldName} can’t reach a majority any more, so it steps down.`]
          : [takeover.at + BOTH_LEAD_MS, `${oldName} hasn’t noticed anything. Now there are two leaders.`];
  return {
    who: [...new Set(shownIds)],
    // Messages to a crashed node say nothing new.
    messages: isLeaderDown ? heartbeats.filter(({ arrivesAt }) => arrivesAt !== null) : heartbeats,
    shows: (_id, { leader, leads }) => (leader ? `${leads ? 'leads:' : 'follows'} ${nameOf(leader)}` : 'no leader'),
    moments: [
      [
        oldLeader.id,
        faultAt,
        breaks === 'a pause'
          ? `${oldName} leads, and falls asleep.`
          : isLeaderDown
            ? `${oldName} leads, and crashes.`
            : `${oldName} leads. Then the class is split, and some of you can’t hear ${oldName} any more.`,
      ],
      [
        takeover.id,
        takeover.at,
        by === 'a majority'
          ? `${newName} gets the votes of a majority, and leads.`
          : `${newName} hears no leader. Has ${oldName} crashed? ${newName} can’t know, and takes over.`,
      ],
      [oldLeader.id, ...lastMoment],
    ],
  };
};

export const concept = ({ by, breaks, asks }: LabTypes['settings']): Concept => {
  const raftPaper = 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014';
  if (breaks === 'a pause')
    return {
      name: 'a process pause',
      more: 'a term number gives the old leader away',
      read: 'Kleppmann, How to do distributed locking, 2016',
      href: 'https://martin.kleppmann.com/2016/02/08/how-to-do-distributed-locking.html',
      source: ddiaChapter(8),
    };
  if (by === 'a majority' && asks === 'what’s in the log' && breaks === 'the class')
    return {
      name: 'log replication',
      more: 'an entry counts once a majority has it',
      read: raftPaper,
      href: 'https://raft.github.io/raft.pdf',
    };
  if (breaks === 'the leader')
    return { name: 'failover', read: 'Failover', href: 'https://en.wikipedia.org/wiki/Failover' };
  return by === 'a majority'
    ? { name: 'a quorum', read: raftPaper, href: 'https://raft.github.io/raft.pdf' }
    : {
        name: 'split brain',
        more: 'each side of a split has a leader, and each leader thinks that it’s the only one',
        read: raftPaper,
        href: 'https://raft.github.io/raft.pdf',
      };
};

export const labels: Labels<LabTypes> = {
  leads: 'I lead',
  heartbeat: ({ term }) => `I lead, term ${term}`,
  vote: ({ term }) => `vote for me, term ${term}`,
  'vote-answer': ({ yes }) => (yes ? 'yes' : 'no'),
};
