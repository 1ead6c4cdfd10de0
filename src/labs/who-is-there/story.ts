import type { Concept, Story, StoryBuilder, Labels } from '../../lab-kit/lab.ts';
import type { LabTypes } from './beliefs.ts';

/** A follower that can't hear the leader, and how the leader learnt what the majority had decided. */
export const story: StoryBuilder<LabTypes> = (
  [leader, ...others],
  { messages, reports, nameOf },
  { cut },
): Story<LabTypes> | string => {
  const against = others.filter(({ reported }) => reported.isDead);
  const quit = reports.find(({ id, reported }) => id === leader.id && reported.leads === false);
  const beats = messages.filter(({ type }) => type === 'beat');
  // The heartbeat that told the leader how many had declared it dead.
  const news = quit?.cause ?? undefined;
  // Students may say what they like, so the example is one that really heard nothing.
  const unheard = others.filter(({ reported }) => reported.isSilent);
  const sure = unheard.filter(({ reported }) => reported.isDead);
  const deaf = sure.find(({ id }) => id === news?.from) ?? sure[0] ?? unheard[0];
  const lost = beats.filter(({ from, to, arrivesAt }) => from === leader.id && to === deaf?.id && arrivesAt === null);
  if (!deaf || !lost[0]) return 'Everybody heard the leader this time. Play it again.';

  const [name, one, teller] = [nameOf(leader.id), nameOf(deaf.id), nameOf(news?.from ?? deaf.id)];
  const verdict = deaf.reported.isDead
    ? `${one} heard nothing, and declared ${name} dead.`
    : `${one} heard nothing, but still said that ${name} was alive.`;
  const last = Math.max(...others.map(({ at }) => at.isDead ?? 0));
  const ends =
    cut === 'both ways'
      ? `${teller} could still reach ${name} and passed on the decision, so ${name} stepped down.`
      : `${name} still heard everybody, and noticed nothing, until ${teller} passed on the vote. Then it had to step down.`;
  return {
    who: [...new Set([deaf.id, leader.id, news?.from ?? leader.id])],
    messages: [...lost, ...(news ? [news] : [])],
    shows: (id, { leads, isDead }) => {
      if (id === leader.id) return leads ? 'leads' : 'steps down';
      return isDead === undefined ? null : `says: ${name} is ${isDead ? 'dead' : 'alive'}`;
    },
    moments: [
      [leader.id, lost[0].sentAt, `Every second, ${name}, the leader, said ‘I’m here’. ${one} couldn’t hear it.`],
      [deaf.id, deaf.at.isDead!, `${verdict} In all, ${against.length} of ${others.length} said ‘dead’.`],
      quit
        ? [leader.id, quit.at, ends]
        : [
            leader.id,
            last,
            `${cut === 'one way' ? `${name} still heard everybody, and noticed nothing. ` : ''}Without a majority against it, ${name} stayed the leader.`,
          ],
    ],
  };
};

export const concept = ({ deaf, cut }: LabTypes['settings']): Concept => {
  const read = 'Bailis and Kingsbury, The Network is Reliable, 2014';
  const href = 'https://queue.acm.org/detail.cfm?id=2655736';
  if (deaf === 'half') return { name: 'a quorum', more: 'fewer than half can’t decide anything', read, href };
  return {
    name: cut === 'one way' ? 'an asymmetric partition' : 'a partial partition',
    read,
    href,
  };
};

export const labels: Labels<LabTypes> = {
  beat: ({ against }) => (against > 0 ? 'news of the vote' : 'I’m here'),
  vote: ({ isDead }) => (isDead ? 'it’s dead' : 'it’s alive'),
};
