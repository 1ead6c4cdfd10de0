import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { Standing } from '../../../protocols/raft/grid/standing.ts';
import { majorityOf } from '../../../protocols/raft/roles.ts';
import { isNodeDown } from '../../../room/live/seating.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import type { LiveFacts } from './live-facts.ts';
import type { Camp, LensView } from './live-view.ts';

/** The lens ‘Leader’ shows each leader and candidate with those who follow it, and the quorum that is in force there. */

/** A leader sends four heartbeats in the shortest timeout. A node that has missed two no longer counts as following. */
const OVERDUE_SHARE = 0.6;

const MAX_SHOWN_CAMPS = 2;

interface Voice extends Standing {
  readonly id: NodeId;
  /** How long ago its timer began. */
  readonly waitedMs: Milliseconds;
}

/** A partition, with the configuration that most of its nodes are in. */
interface Electorate {
  readonly voices: readonly Voice[];
  readonly voterCount: number;
  readonly quorum: number;
  /** How many of those voters are in the partition. */
  readonly presentCount: number;
}

export function leaderLens(facts: LiveFacts): LensView {
  const { timeoutMs } = facts.activity.election;
  const isOverdue = ({ waitedMs }: Voice) => waitedMs > OVERDUE_SHARE * timeoutMs;
  const electorates = facts.partitions.flatMap((ids) => electorateOf(facts, ids) ?? []);
  const camps = electorates.flatMap((electorate) => campsIn(electorate, isOverdue)).sort(byImportance);
  const voices = electorates.flatMap((electorate) => electorate.voices);
  const inCamps = new Set(camps.flatMap(({ ids }) => ids));
  const hasLearners = voices.some(({ role }) => role === 'learner');
  return {
    says: sentenceOf(facts, electorates, camps),
    panel: {
      kind: 'election',
      camps: camps.slice(0, MAX_SHOWN_CAMPS),
      electorate: electorates[0] ? { voterCount: electorates[0].voterCount, quorum: electorates[0].quorum } : null,
    },
    regions: camps.map(({ ids, tone }) => ({ ids, tone })),
    tones: Object.fromEntries(camps.map(({ head, tone }) => [head, tone])),
    arrows: camps.flatMap(({ ids, tone }) =>
      voices.flatMap(({ id, via }) => (via !== null && ids.includes(id) ? { from: via, to: id, tone } : [])),
    ),
    roles: Object.fromEntries(camps.map(({ head, role }) => [head, role])),
    timers: Object.fromEntries(
      voices.flatMap(({ id, timeoutMs: lengthMs, waitedMs }) =>
        lengthMs === null || inCamps.has(id) ? [] : [[id, Math.max(0, 1 - waitedMs / lengthMs)]],
      ),
    ),
    markedVoters: hasLearners ? voices.flatMap(({ id, role }) => (role === 'learner' ? [] : id)) : [],
  };
}

function electorateOf({ standingOf, now }: LiveFacts, ids: readonly NodeId[]): Electorate | null {
  const voices = ids.flatMap((id) => {
    const report = standingOf(id);
    return report ? { ...report.standing, id, waitedMs: now - report.at } : [];
  });
  // No single node can lie about the quorum, unless it's alone.
  const agreeing = ({ epoch, voterCount }: Voice) =>
    voices.filter((each) => each.epoch === epoch && each.voterCount === voterCount);
  const distinct = [...new Map(voices.map((voice) => [`${voice.epoch} ${voice.voterCount}`, voice])).values()];
  const [most] = distinct.map(agreeing).sort((a, b) => b.length - a.length || b[0]!.epoch - a[0]!.epoch);
  if (most === undefined) return null;
  const { voterCount } = most[0]!;
  const presentCount = Math.min(voterCount, voices.filter(({ role }) => role !== 'learner').length);
  return { voices, voterCount, quorum: majorityOf(voterCount), presentCount };
}

function campsIn(
  { voices, voterCount, quorum, presentCount }: Electorate,
  isOverdue: (voice: Voice) => boolean,
): Camp[] {
  const campaignTerm = Math.max(...voices.map(({ role, term }) => (role === 'candidate' ? term : 0)));
  const heads = voices.filter(({ role, term }) => role === 'leader' || (role === 'candidate' && term === campaignTerm));
  const camps = heads.map(({ id: head, role, term }): Camp => {
    // A new leader keeps its voters until its first heartbeat has reached them.
    const backs = (voice: Voice) =>
      (voice.leader ?? voice.votedFor) === head && (role === 'candidate' || !isOverdue(voice));
    const backers = voices.filter((voice) => voice.id === head || (voice.term === term && backs(voice)));
    const count = Math.min(voterCount, backers.filter((voice) => voice.role !== 'learner').length);
    const camp = { head, term, ids: backers.map(({ id }) => id), count, voterCount, quorum };
    if (role === 'candidate') return { ...camp, role, tone: presentCount >= quorum ? 'blue' : 'bad' };
    return count >= quorum ? { ...camp, role: 'leader', tone: 'good' } : { ...camp, role: 'old leader', tone: 'bad' };
  });
  // Those who have lost against a leader haven't heard of it yet.
  return camps.filter(
    ({ role, term }) => role !== 'candidate' || !camps.some((other) => other.role === 'leader' && other.term >= term),
  );
}

/** A leader with a quorum, then a candidate that can get one, then an old leader, and last a candidate that can't. */
const rankOf = ({ role, tone }: Camp) => (role === 'candidate' ? (tone === 'blue' ? 1 : 3) : role === 'leader' ? 0 : 2);

const byImportance = (a: Camp, b: Camp) => rankOf(a) - rankOf(b) || b.count - a.count || b.term - a.term;

function sentenceOf(
  { activity, partitions, twoLeaders }: LiveFacts,
  electorates: readonly Electorate[],
  camps: readonly Camp[],
): Words {
  if (twoLeaders && camps.every(({ term }) => term <= twoLeaders.term)) {
    const { ids, term } = twoLeaders;
    return say`${who(ids[0])} and ${who(ids[1])} have both claimed to lead in term ${term}. Raft allows one leader in a term at most.`;
  }
  const [first] = camps;
  const old = camps.find(({ role }) => role === 'old leader');
  const rivals = camps.filter(({ role, tone }) => role === 'candidate' && tone === 'blue');
  if (first?.role === 'leader') {
    const { head, term, count, voterCount, quorum } = first;
    const leads = say`${who(head)} has a quorum, and leads in term ${term}.`;
    const hopeless = camps.find(({ role, tone }) => role === 'candidate' && tone === 'bad');
    if (rivals[0])
      return say`${leads} ${who(rivals[0].head)} asks for votes in term ${rivals[0].term}, which will depose it.`;
    if (old && old.term < term) return say`${leads} ${who(old.head)}, the old leader, hasn’t heard of that term.`;
    if (hopeless) {
      const why = isNodeDown(activity, hopeless.head) ? 'it’s unplugged' : 'its partition is too small';
      return say`${leads} ${who(hopeless.head)} asks for votes in vain: ${[why]}.`;
    }
    return say`${who(head)} leads in term ${term}. Its heartbeats reach ${count} of ${voterCount} voters, and a quorum is ${quorum}.`;
  }

  const [largest] = electorates;
  if (largest && electorates.every(({ presentCount, quorum }) => presentCount < quorum)) {
    const { voterCount, quorum } = largest;
    const awakeCount = electorates.reduce((sum, { presentCount }) => sum + presentCount, 0);
    // A node that hasn't reported yet may be a voter.
    const unheardCount = partitions.flat().length - electorates.flatMap(({ voices }) => voices).length;
    if (awakeCount >= quorum)
      return say`No partition has a quorum of ${quorum} of the ${voterCount} voters, so nobody can be elected.`;
    if (awakeCount + unheardCount < quorum)
      return say`Nobody can be elected: ${awakeCount} of the ${voterCount} voters ${[awakeCount === 1 ? 'is' : 'are']} awake, and a quorum is ${quorum}.`;
  }
  if (rivals.length > 1)
    return say`${rivals.length} candidates ask for votes in term ${rivals[0]!.term}. If none gets a quorum of ${rivals[0]!.quorum}, they time out and try again.`;
  if (rivals[0]) {
    const { head, term, count, quorum } = rivals[0];
    return say`${who(head)} timed out, and asks for votes in term ${term}. It has ${count}, and needs a quorum of ${quorum}.`;
  }
  if (old && isNodeDown(activity, old.head))
    return say`${who(old.head)}, the leader, is unplugged. The others hear no heartbeat, and the first to time out will ask for votes.`;
  if (old)
    return say`${who(old.head)}’s heartbeats reach only ${old.count} of ${old.voterCount} voters, which is no quorum. The first to time out will ask for votes.`;
  return say`The voters hear no leader’s heartbeat. The first whose election timeout runs out will ask for votes.`;
}
