import type { Concept, Story, StoryBuilder, ArrowLabels } from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import type { LabTypes } from './beliefs.ts';

/**
 * Explains a finished round of the failure-detector lab with a timeline, a table, and three `moments`: each a node, a
 * time and a sentence. `shownFromMoment` hides a cell until the projector reaches its moment. Each follower has
 * `reported` its vote on the leader (`isDead`), and whether it really got no heartbeats from it (`isSilent`). The
 * setting `deaf` is the share of followers that can't hear the leader, and `cut` says whether it can hear them.
 */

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
  // Students may vote as they like, so the timeline shows a follower that really got no heartbeats.
  const deafFollowers = followers.filter(({ reported }) => reported.isSilent);
  const deafDeadVoters = deafFollowers.filter(({ reported }) => reported.isDead);
  const shownFollower =
    deafDeadVoters.find(({ id }) => id === decidingHeartbeat?.from) ?? deafDeadVoters[0] ?? deafFollowers[0];
  // A message's `arrivesAt` is null if it was lost.
  const lostHeartbeats = heartbeats.filter(
    ({ from, to, arrivesAt }) => from === leader.id && to === shownFollower?.id && arrivesAt === null,
  );
  if (!shownFollower || !lostHeartbeats[0]) return 'Everybody heard the leader this time. Play it again.';

  const leaderName = nameOf(leader.id);
  const isOneWay = cut === 'one way';
  const endedAt = Math.max(
    lostHeartbeats[0].sentAt,
    stepDown?.at ?? Math.max(...followers.map(({ reportedAt }) => reportedAt.isDead ?? 0)),
  );
  // Followers that have left aren't in `deadVoters`, although their votes counted in the round.
  const votersText =
    stepDown && 2 * deadVoters.length <= followers.length ? 'Several' : `${deadVoters.length} of ${followers.length}`;
  const endText = stepDown
    ? `That’s a majority. When they told ${leaderName}, it had to step down.`
    : `That’s no majority, so ${leaderName} stayed the leader.`;
  // One row for the followers that couldn't hear the leader, and one for those that could.
  const rows = [true, false].flatMap((isSilent) => {
    const rowNodes = followers.filter(({ reported }) => reported.isSilent === isSilent);
    const votes = [true, false].flatMap((isDead) => {
      const count = rowNodes.filter(({ reported }) => reported.isDead === isDead).length;
      const voteText = `${count < rowNodes.length ? `${count}: ` : ''}‘${leaderName} is ${isDead ? 'dead' : 'alive'}’`;
      return count > 0 ? shownFromMoment(2, (isDead ? wrongEntry : plainEntry)(voteText)) : [];
    });
    const hearingCell = (canHear: boolean) => (canHear ? highlightedEntry('yes') : wrongEntry('no'));
    return rowNodes.length > 0
      ? tableRow(
          `${rowNodes.length} of you`,
          shownFromMoment(0, hearingCell(!isSilent)),
          shownFromMoment(1, hearingCell(isOneWay || !isSilent)),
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
    shownNodes: [...new Set([shownFollower.id, leader.id, decidingHeartbeat?.from ?? leader.id])],
    messages: [...lostHeartbeats, ...(decidingHeartbeat ? [decidingHeartbeat] : [])],
    diagram: tableDiagram({
      title: '',
      columns: [`Do they hear ${leaderName}?`, `Does ${leaderName} hear them?`, 'They say'],
      rows,
      verdict,
    }),
    stateLabel: (id, { leads, isDead }) => {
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
  const linkTitle = 'Bailis and Kingsbury, The Network is Reliable, 2014';
  const href = 'https://queue.acm.org/detail.cfm?id=2655736';
  if (deaf === 'half')
    return { name: 'a quorum', definition: 'fewer than half can’t decide anything', linkTitle, href };
  return {
    name: cut === 'one way' ? 'an asymmetric partition' : 'a partial partition',
    definition:
      cut === 'one way'
        ? 'messages get through in one direction, but not in the other'
        : 'two nodes can’t reach each other, but others can reach both',
    linkTitle,
    href,
  };
};

export const labels: ArrowLabels<LabTypes> = {
  beat: ({ deadVoteCount }) => (deadVoteCount > 0 ? `${deadVoteCount} say you’re dead` : 'I’m here'),
  vote: ({ isDead }) => (isDead ? 'it’s dead' : 'it’s alive'),
};
