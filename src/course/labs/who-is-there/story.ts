import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { LabTypes } from './beliefs.ts';

/** The story of a round: the picture, and up to three moments with a sentence each, that explain its result. */

/** Shows which followers could hear the leader, whether it could hear them, and what the majority decided. */
export const story: StoryBuilder<LabTypes> = (
  [leader, ...followers],
  { messages, reports, nameOf },
  { cut, deaf: deafShare },
): Story<LabTypes> | string => {
  const deadVoters = followers.filter(({ reported }) => reported.isDead);
  const stepDown = reports.find(({ id, reported }) => id === leader.id && reported.leads === false);
  const heartbeats = messages.filter(({ type }) => type === 'beat');
  // The heartbeat that told the leader how many had declared it dead.
  const decidingHeartbeat = stepDown?.cause ?? undefined;
  // Students may vote as they like, so the example is a follower that really got no heartbeats.
  const deafFollowers = followers.filter(({ reported }) => reported.isSilent);
  const deafDeadVoters = deafFollowers.filter(({ reported }) => reported.isDead);
  const example =
    deafDeadVoters.find(({ id }) => id === decidingHeartbeat?.from) ?? deafDeadVoters[0] ?? deafFollowers[0];
  const lostHeartbeats = heartbeats.filter(
    ({ from, to, arrivesAt }) => from === leader.id && to === example?.id && arrivesAt === null,
  );
  if (!example || !lostHeartbeats[0]) return 'Everybody heard the leader this time. Play it again.';

  const leaderName = nameOf(leader.id);
  const isOneWay = cut === 'one way';
  const endedAt = Math.max(
    lostHeartbeats[0].sentAt,
    stepDown?.at ?? Math.max(...followers.map(({ at }) => at.isDead ?? 0)),
  );
  // Votes of those who have left counted in the round, but aren't known here.
  const votersText =
    stepDown && 2 * deadVoters.length <= followers.length ? 'Several' : `${deadVoters.length} of ${followers.length}`;
  const endText = stepDown
    ? `That’s a majority. When they told ${leaderName}, it had to step down.`
    : `That’s no majority, so ${leaderName} stayed the leader.`;
  const rows = [true, false].flatMap((isSilent) => {
    const side = followers.filter(({ reported }) => reported.isSilent === isSilent);
    const votes = [true, false].flatMap((isDead) => {
      const { length } = side.filter(({ reported }) => reported.isDead === isDead);
      const voteText = `${length < side.length ? `${length}: ` : ''}‘${leaderName} is ${isDead ? 'dead' : 'alive'}’`;
      return length > 0 ? shownAt(2, (isDead ? wrong : plain)(voteText)) : [];
    });
    const hearingCell = (canHear: boolean) => (canHear ? marked('yes') : wrong('no'));
    return side.length > 0
      ? row(
          `${side.length} of you`,
          shownAt(0, hearingCell(!isSilent)),
          shownAt(1, hearingCell(isOneWay || !isSilent)),
          votes,
        )
      : [];
  });
  const verdict =
    deafShare === 'half'
      ? 'Silence doesn’t show who has failed. So it takes more than half to declare a leader dead.'
      : isOneWay
        ? `Messages got lost in one direction only. Hearing the others didn’t tell ${leaderName} whether they heard it.`
        : `Only some links were cut. So the decision could still reach ${leaderName}, through those who heard it.`;
  return {
    who: [...new Set([example.id, leader.id, decidingHeartbeat?.from ?? leader.id])],
    messages: [...lostHeartbeats, ...(decidingHeartbeat ? [decidingHeartbeat] : [])],
    diagram: holdings({
      title: '',
      columns: [`Do they hear ${leaderName}?`, `Does ${leaderName} hear them?`, 'They say'],
      rows,
      verdict,
    }),
    shows: (id, { leads, isDead }) => {
      if (id === leader.id) return leads ? 'leads' : 'steps down';
      return isDead === undefined ? null : `says ‘${isDead ? 'dead' : 'alive'}’`;
    },
    moments: [
      [
        leader.id,
        lostHeartbeats[0].sentAt,
        `Every second, ${leaderName}, the leader, said ‘I’m here’. ${deafFollowers.length} of you couldn’t hear it.`,
      ],
      [
        leader.id,
        (lostHeartbeats[0].sentAt + endedAt) / 2,
        isOneWay
          ? `${leaderName} still heard everybody, so it thought that all was well.`
          : `${leaderName} couldn’t hear them either.`,
      ],
      [leader.id, endedAt, `${votersText} declared ${leaderName} dead. ${endText}`],
    ],
  };
};

export const concept = ({ deaf, cut }: LabTypes['settings']): Concept => {
  const read = 'Bailis and Kingsbury, The Network is Reliable, 2014';
  const href = 'https://queue.acm.org/detail.cfm?id=2655736';
  if (deaf === 'half') return { name: 'a quorum', more: 'fewer than half can’t decide anything', read, href };
  return {
    name: cut === 'one way' ? 'an asymmetric partition' : 'a partial partition',
    more:
      cut === 'one way'
        ? 'messages get through in one direction, but not in the other'
        : 'two nodes can’t reach each other, but others can reach both',
    read,
    href,
  };
};

export const labels: Labels<LabTypes> = {
  beat: ({ deadVoteCount }) => (deadVoteCount > 0 ? `${deadVoteCount} say you’re dead` : 'I’m here'),
  vote: ({ isDead }) => (isDead ? 'it’s dead' : 'it’s alive'),
};
