import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { ddiaChapter } from '../../../lesson/lab-kit/sources.ts';
import type { LabTypes } from './member.ts';

/** How long there have been two leaders when the picture says so. */
const BOTH_LEAD_MS = 1_500;

/** A class of up to this size fits into the picture. */
const MAX_SHOWN = 7;

/** Heartbeats to everyone leave together. */
const AT_ONCE_MS = 5;

/** The first leader, and the one that took over because it couldn't hear it. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { breaks, by, asks },
): Story<LabTypes> | string => {
  const old = all.find(({ id, reported }) => reported.first === id);
  const beats = messages.filter(({ type }) => type === 'leads' || type === 'heartbeat');
  const unheard = beats.find(({ from, arrivesAt }) => from === old?.id && arrivesAt === null);
  const brokeAt = (breaks === 'the class' ? unheard?.sentAt : old?.downAt) ?? Infinity;
  const later = reports.filter(({ id, at, reported }) => reported.leads && id !== old?.id && at > brokeAt);
  const next = later.find(({ id }) => all.some(({ reported }) => reported.last === id)) ?? later[0];
  if (!old || !next) return 'The others chose no new leader this time. Play it again.';

  const [name, other] = [nameOf(old.id), nameOf(next.id)];
  const follows = (id: string) => all.flatMap((one) => (one.reported.last === id && one.id !== id ? one.id : []));
  const isCrash = breaks !== 'the class';
  const cut = reports.find(({ id, reported }) => id === old.id && reported.lost !== undefined);
  if (!isCrash && by === 'a majority' && asks === 'what’s in the log') {
    if (!cut) return 'The last entry had reached everyone before the split this time. Play it again.';
    return {
      who: [...new Set([old.id, ...follows(old.id).slice(0, 1), next.id, ...follows(next.id).slice(0, 1)])],
      messages: beats.filter(({ sentAt }) => Math.abs(sentAt - brokeAt) < AT_ONCE_MS),
      shows: (_id, { newest }) => (newest === undefined ? null : `newest entry: term ${newest}`),
      moments: [
        [
          old.id,
          brokeAt,
          `The class is split. ${name} leads, and writes one more entry. Only the smaller side gets it.`,
        ],
        [next.id, next.at, `The larger side elects ${other}, who writes other entries: term ${next.reported.won}.`],
        [
          old.id,
          cut.at,
          `The split is over. ${name} follows ${other} and copies ${other}’s log. ${name}’s last entry isn’t in it, so it’s gone.`,
        ],
      ],
    };
  }
  const witness = all.find(({ id }) => id !== old.id && id !== next.id);
  const everyone = [old.id, ...follows(old.id), next.id, ...follows(next.id)];
  const sides = isCrash
    ? [old.id, next.id, ...(witness ? [witness.id] : [])]
    : everyone.length <= MAX_SHOWN
      ? everyone
      : [old.id, ...follows(old.id).slice(0, 1), next.id, ...follows(next.id).slice(0, 2)];
  const quit = reports.find(({ id, at, reported }) => id === old.id && at > brokeAt && !reported.leads);
  const again = reports.find(
    ({ id, at, reported }) => id === next.id && at > (old.upAt ?? Infinity) && reported.leader === old.id,
  );
  const end: readonly [number, string] =
    breaks === 'a pause'
      ? [old.upAt ?? next.at, `${name} wakes up and still believes that it leads, until it hears of ${other}.`]
      : isCrash
        ? [
            again?.at ?? old.upAt ?? next.at,
            again
              ? `${name} is back. It has the highest id, so it leads again.`
              : `${name} is back, and follows ${other}.`,
          ]
        : by === 'a majority' && quit
          ? [quit.at, `${name} can’t reach a majority any more, so it steps down.`]
          : [next.at + BOTH_LEAD_MS, `${name} hasn’t noticed anything. Now there are two leaders.`];
  return {
    who: [...new Set(sides)],
    // Messages to a crashed node say nothing new.
    messages: isCrash ? beats.filter(({ arrivesAt }) => arrivesAt !== null) : beats,
    shows: (_id, { leader, leads }) => (leader ? `${leads ? 'leads:' : 'follows'} ${nameOf(leader)}` : 'no leader'),
    moments: [
      [
        old.id,
        brokeAt,
        breaks === 'a pause'
          ? `${name} leads, and falls asleep.`
          : isCrash
            ? `${name} leads, and crashes.`
            : `${name} leads. Then the class is split, and some of you can’t hear ${name} any more.`,
      ],
      [
        next.id,
        next.at,
        by === 'a majority'
          ? `${other} gets the votes of a majority, and leads.`
          : `${other} hears no leader. Has ${name} crashed? ${other} can’t know, and takes over.`,
      ],
      [old.id, ...end],
    ],
  };
};

export const concept = ({ by, breaks, asks }: LabTypes['settings']): Concept => {
  const read = 'Ongaro and Ousterhout, In Search of an Understandable Consensus Algorithm, 2014';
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
      read,
      href: 'https://raft.github.io/raft.pdf',
    };
  if (breaks === 'the leader')
    return { name: 'failover', read: 'Failover', href: 'https://en.wikipedia.org/wiki/Failover' };
  return by === 'a majority'
    ? { name: 'a quorum', read, href: 'https://raft.github.io/raft.pdf' }
    : {
        name: 'split brain',
        more: 'each side of a split has a leader, and each leader thinks that it’s the only one',
        read,
        href: 'https://raft.github.io/raft.pdf',
      };
};

export const labels: Labels<LabTypes> = {
  leads: 'I lead',
  heartbeat: ({ term }) => `I lead, term ${term}`,
  vote: ({ term }) => `vote for me, term ${term}`,
  'vote-answer': ({ yes }) => (yes ? 'yes' : 'no'),
};
