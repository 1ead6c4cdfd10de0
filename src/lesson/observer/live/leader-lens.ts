import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { paceOf } from '../../../protocols/raft/grid/pacing.ts';
import type { Standing } from '../../../protocols/raft/grid/standing.ts';
import { majorityOf } from '../../../protocols/raft/roles.ts';
import { MAX_VOTERS } from '../../../room/live/live-class.ts';
import { isNodeDown } from '../../../room/live/seating.ts';
import { say, who, type Words } from '../../../room/slides/words.ts';
import type { LiveFacts } from './live-facts.ts';
import type { Camp, ElectionPanel, LensView, ShownTimeout } from './live-view.ts';

/**
 * The lens ‘Leader’ shows each leader and candidate with those who follow it, and the quorum that is in force there.
 * While the class waits, it shows whose election timeouts run out next.
 */

const MAX_SHOWN_CAMPS = 2;
const MAX_SHOWN_TIMEOUTS = 3;

/** A node that has timed out says so within this time. */
const MAX_REPORT_DELAY_MS: Milliseconds = 1_500;

/** The sentence about a leader that has stepped down stays for this long. */
const READING_MS: Milliseconds = 12_000;

interface Voice extends Standing {
  readonly id: NodeId;
  /** How long ago it has reported this. A follower does so after each heartbeat. */
  readonly ageMs: Milliseconds;
}

/** A partition, with the configuration that is in force there. */
interface Electorate {
  readonly voices: readonly Voice[];
  readonly epoch: number;
  readonly voterCount: number;
  readonly quorum: number;
  /** How many of those voters are in the partition. */
  readonly presentCount: number;
}

/** What the partition with a quorum is doing. There's one at most, unless they have different voters. */
interface Race {
  readonly electorate: Electorate;
  readonly leader: Camp | undefined;
  /** Those of the latest term, the strongest first. */
  readonly candidates: readonly Camp[];
  /** None of two or more candidates can get a quorum any more. */
  readonly isSplit: boolean;
  /** Empty unless the class is waiting for one. */
  readonly timeouts: readonly ShownTimeout[];
}

export function leaderLens(facts: LiveFacts): LensView {
  const { silenceMs } = paceOf(facts.activity.election);
  const electorates = facts.partitions.flatMap((ids) => electorateOf(facts, ids) ?? []);
  const campsOf = new Map(electorates.map((electorate) => [electorate, campsIn(electorate, silenceMs)]));
  const camps = [...campsOf.values()].flat().sort(byImportance);
  const electing = electorates.find(({ presentCount, quorum }) => presentCount >= quorum);
  const race = electing && raceIn(electing, campsOf.get(electing)!);
  const timeouts = race?.timeouts ?? [];
  const voices = electorates.flatMap((electorate) => electorate.voices);
  const hasLearners = voices.some(({ role }) => role === 'learner');
  const shown = electing ?? electorates[0];
  return {
    says: sentenceOf(facts, electorates, camps, race),
    panel: {
      kind: 'election',
      camps: camps.slice(0, timeouts.length > 0 && !race!.isSplit ? 1 : MAX_SHOWN_CAMPS),
      timeouts,
      electorate: shown ? { voterCount: shown.voterCount, quorum: shown.quorum } : null,
      note: noteOf(facts, electorates, race),
    },
    regions: camps.map(({ ids, tone }) => ({ ids, tone })),
    tones: Object.fromEntries(camps.map(({ head, tone }) => [head, tone])),
    // Heartbeats go out from a leader, and votes come back to a candidate.
    arrows: camps.flatMap(({ ids, tone }) =>
      voices.flatMap(({ id, via, leader }) => {
        if (via === null || !ids.includes(id)) return [];
        return leader === null ? { from: id, to: via, tone } : { from: via, to: id, tone };
      }),
    ),
    roles: Object.fromEntries(camps.map(({ head, role }) => [head, role])),
    markedVoters: hasLearners ? voices.flatMap(({ id, role }) => (role === 'learner' ? [] : id)) : [],
  };
}

function electorateOf({ standingOf, now }: LiveFacts, ids: readonly NodeId[]): Electorate | null {
  const voices = ids.flatMap((id) => {
    const report = standingOf(id);
    return report ? { ...report.standing, id, ageMs: now - report.at } : [];
  });
  // A new configuration spreads within seconds. It takes two nodes' word, so no single one can lie about the quorum.
  const isSecond = ({ epoch, voterCount }: Voice, index: number) =>
    voices.findIndex((other) => other.epoch === epoch && other.voterCount === voterCount) < index;
  const confirmed = voices.filter(isSecond);
  const [inForce] = (confirmed.length > 0 ? confirmed : voices).toSorted((a, b) => b.epoch - a.epoch);
  if (inForce === undefined) return null;
  const { epoch, voterCount } = inForce;
  // A learner of an earlier configuration may be about to hear that it votes.
  const mayVote = (voice: Voice) => voice.role !== 'learner' || voice.epoch < epoch;
  const presentCount = Math.min(voterCount, voices.filter(mayVote).length);
  return { voices, epoch, voterCount, quorum: majorityOf(voterCount), presentCount };
}

function campsIn({ voices, voterCount, quorum, presentCount }: Electorate, silenceMs: Milliseconds): Camp[] {
  const campaignTerm = Math.max(...voices.map(({ role, term }) => (role === 'candidate' ? term : 0)));
  const heads = voices.filter(({ role, term }) => role === 'leader' || (role === 'candidate' && term === campaignTerm));
  const camps = heads.map(({ id: head, role, term, voteCount }): Camp => {
    // A new leader keeps its voters until its first heartbeat has reached them.
    const backs = ({ leader, votedFor, ageMs }: Voice) =>
      leader === null ? votedFor === head : leader === head && ageMs <= silenceMs;
    const backers = voices.filter((voice) => voice.id === head || (voice.term === term && backs(voice)));
    const voters = backers.filter((voice) => voice.role !== 'learner');
    const count = Math.min(voterCount, voters.length);
    const reached = role === 'candidate' ? voteCount : voters.filter(({ leader }) => leader === head).length;
    const ids = backers.map(({ id }) => id);
    const camp = { head, term, ids, count, arrivedCount: Math.min(count, reached), voterCount, quorum };
    if (role === 'candidate') return { ...camp, role, tone: presentCount >= quorum ? 'blue' : 'bad' };
    return count >= quorum ? { ...camp, role: 'leader', tone: 'good' } : { ...camp, role: 'old leader', tone: 'bad' };
  });
  // Those who have lost against a leader haven't heard of it yet.
  const running = camps.filter(
    ({ role, term }) => role !== 'candidate' || !camps.some((other) => other.role === 'leader' && other.term >= term),
  );
  // Rivals keep their colours while they overtake each other.
  const [, ...laterRivals] = running.filter(({ tone }) => tone === 'blue');
  return running.map((camp) => (laterRivals.includes(camp) ? { ...camp, tone: 'pink' } : camp));
}

/** A leader with a quorum, then a candidate that can get one, then an old leader, and last a candidate that can't. */
const rankOf = ({ role, tone }: Camp) => (role === 'candidate' ? (tone === 'bad' ? 3 : 1) : role === 'leader' ? 0 : 2);

const byImportance = (a: Camp, b: Camp) => rankOf(a) - rankOf(b) || b.term - a.term || b.count - a.count;

function raceIn(electorate: Electorate, camps: readonly Camp[]): Race {
  const { voices, presentCount, quorum } = electorate;
  const leader = camps.find(({ role }) => role === 'leader');
  const candidates = camps.filter(({ role }) => role === 'candidate').sort(byImportance);
  const undecidedCount = presentCount - candidates.reduce((sum, { count }) => sum + count, 0);
  const isSplit = !leader && candidates.length > 1 && candidates[0]!.count + undecidedCount < quorum;
  const isWaiting = !leader && (candidates.length === 0 || isSplit);
  const timeouts = voices
    .flatMap(({ id, timeoutMs, ageMs }) => (isWaiting && timeoutMs !== null ? { id, leftMs: timeoutMs - ageMs } : []))
    // One that is long overdue has been paused, or lies.
    .filter(({ leftMs }) => leftMs > -MAX_REPORT_DELAY_MS)
    .sort((a, b) => a.leftMs - b.leftMs)
    .slice(0, MAX_SHOWN_TIMEOUTS)
    .map(({ id, leftMs }) => ({ id, leftMs: Math.max(0, leftMs) }));
  return { electorate, leader, candidates, isSplit, timeouts };
}

/** The last leader, while the voters that it has put in force haven't elected one. */
function changerOfVoters({ winners }: LiveFacts, { electorate }: Race): NodeId | null {
  const last = winners.at(-1);
  const voice = electorate.voices.find(({ id }) => id === last?.id);
  return last && voice && voice.epoch > last.epoch && voice.term <= last.term + 1 ? last.id : null;
}

function sentenceOf(
  facts: LiveFacts,
  electorates: readonly Electorate[],
  camps: readonly Camp[],
  race: Race | undefined,
): Words {
  const { activity, twoLeaders } = facts;
  if (twoLeaders && camps.every(({ term }) => term <= twoLeaders.term)) {
    const { ids, term } = twoLeaders;
    return say`${who(ids[0])} and ${who(ids[1])} have both claimed to lead in term ${term}. Raft allows one leader in a term at most.`;
  }
  if (camps[0]?.role === 'leader') return leadingSentence(facts, camps[0], camps);
  if (race === undefined) return noQuorumSentence(facts, electorates) ?? say`The voters hear no leader’s heartbeat.`;

  const { candidates, isSplit, timeouts, electorate } = race;
  const [first, { quorum }, changer] = [candidates[0], electorate, changerOfVoters(facts, race)];
  const next = timeouts[0] ? say` ${who(timeouts[0].id)}’s election timeout runs out next.` : say``;
  if (first && isSplit)
    return say`A split vote: no candidate of term ${first.term} can get a quorum of ${quorum}.${next}`;
  if (first && candidates.length > 1)
    return say`${candidates.length} candidates timed out at about the same time, and ask for votes in term ${first.term}. A quorum is ${quorum}.`;
  if (first) {
    const why = first.head === changer ? 'has changed the voters' : 'timed out';
    return say`${who(first.head)} ${[why]}, and asks for votes in term ${first.term}. It has ${first.arrivedCount}, and needs a quorum of ${quorum}.`;
  }
  if (changer !== null) return say`${who(changer)} has changed the voters, so they must elect a leader again.`;
  const old = camps.find(({ role }) => role === 'old leader');
  if (old === undefined) return say`The voters hear no leader’s heartbeat.${next}`;
  if (isNodeDown(activity, old.head)) return say`${who(old.head)}, the leader, is unplugged.${next}`;
  if (!electorate.voices.some(({ id }) => id === old.head))
    return say`A partition has cut off ${who(old.head)}, the leader.${next}`;
  return say`${who(old.head)}’s heartbeats no longer reach a quorum.${next}`;
}

function leadingSentence({ activity, winners, now }: LiveFacts, leader: Camp, camps: readonly Camp[]): Words {
  const { head, term, count, arrivedCount, voterCount, quorum } = leader;
  const leads = say`${who(head)} has a quorum, and leads in term ${term}.`;
  const rival = camps.find(({ role, tone }) => role === 'candidate' && tone !== 'bad');
  const old = camps.find((camp) => camp.role === 'old leader' && camp.term < term);
  const hopeless = camps.find(({ role, tone }) => role === 'candidate' && tone === 'bad');
  if (rival) return say`${leads} ${who(rival.head)} asks for votes in term ${rival.term}, which will depose it.`;
  if (arrivedCount < count && arrivedCount < quorum)
    return say`${who(head)} has got a quorum of votes, and leads in term ${term}. Its first heartbeat is on its way.`;
  if (old) return say`${leads} ${who(old.head)} hasn’t heard of that term, and believes it still leads.`;
  const [before, last] = [winners.at(-2), winners.at(-1)];
  const hasLedBeside = before && last?.id === head && before.until > last.since && before.term < term;
  if (hasLedBeside && leader.ids.includes(before.id) && now - before.until < READING_MS)
    return say`${who(before.id)} has heard of a higher term, so it has stepped down. It follows ${who(head)}, the leader of term ${term}.`;
  if (hopeless) {
    const why = isNodeDown(activity, hopeless.head) ? 'it’s unplugged' : 'its partition has too few voters';
    return say`${leads} ${who(hopeless.head)} asks for votes in vain: ${[why]}.`;
  }
  return say`${who(head)} leads in term ${term}. Its heartbeats reach ${arrivedCount} of ${voterCount} voters, and a quorum is ${quorum}.`;
}

/** Null while nodes that haven't reported yet may make a quorum. */
function noQuorumSentence({ partitions }: LiveFacts, electorates: readonly Electorate[]): Words | null {
  if (electorates[0] === undefined) return null;
  if (haveDifferentVoters(electorates)) return say`No partition has a quorum of its voters, so nobody can be elected.`;
  const { voterCount, quorum } = electorates[0];
  const awakeCount = electorates.reduce((sum, { presentCount }) => sum + presentCount, 0);
  const unheardCount = partitions.flat().length - electorates.flatMap(({ voices }) => voices).length;
  if (awakeCount >= quorum)
    return say`No partition has a quorum of ${quorum} of the ${voterCount} voters, so nobody can be elected.`;
  if (awakeCount + unheardCount >= quorum) return null;
  return say`Nobody can be elected: ${awakeCount} of the ${voterCount} voters ${[awakeCount === 1 ? 'is' : 'are']} awake, and a quorum is ${quorum}.`;
}

const haveDifferentVoters = (electorates: readonly Electorate[]): boolean =>
  electorates.some(({ voterCount }) => voterCount !== electorates[0]!.voterCount);

/** Explains what would puzzle the class most. */
function noteOf(facts: LiveFacts, electorates: readonly Electorate[], race: Race | undefined): ElectionPanel['note'] {
  const voices = electorates.flatMap((electorate) => electorate.voices);
  const [before, last] = [facts.winners.at(-2), facts.winners.at(-1)];
  if (haveDifferentVoters(electorates)) return 'different voters';
  if (race && changerOfVoters(facts, race) !== null) return 'voters changed';
  if (race?.timeouts.length) return 'timeouts';
  if (race && !race.leader) return 'votes';
  const isHall = voices.length > MAX_VOTERS;
  if (!isHall && voices.some(({ role }) => role === 'learner')) return 'not added';
  if (before && before.id === last!.id && before.id === race?.leader?.head)
    return before.epoch < last!.epoch ? 'voters changed' : 'elected again';
  return isHall ? 'hall' : 'quorum';
}
