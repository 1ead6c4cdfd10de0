import type { Concept, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, plain, row, shownAt, wrong } from '../../../lesson/lab-kit/holdings.ts';
import type { LabTypes } from './beliefs.ts';

/** Who could hear the leader, whom the leader could hear, and what the majority decided. */
export const story: StoryBuilder<LabTypes> = (
  [leader, ...others],
  { messages, reports, nameOf },
  { cut, deaf: share },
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

  const name = nameOf(leader.id);
  const isOneWay = cut === 'one way';
  const endedAt = Math.max(lost[0].sentAt, quit?.at ?? Math.max(...others.map(({ at }) => at.isDead ?? 0)));
  // Votes of those who have left counted in the round, but aren't known here.
  const who = quit && 2 * against.length <= others.length ? 'Several' : `${against.length} of ${others.length}`;
  const ends = quit
    ? `That’s a majority. When they told ${name}, it had to step down.`
    : `That’s no majority, so ${name} stayed the leader.`;
  const rows = [true, false].flatMap((isSilent) => {
    const some = others.filter(({ reported }) => reported.isSilent === isSilent);
    const votes = [true, false].flatMap((isDead) => {
      const { length } = some.filter(({ reported }) => reported.isDead === isDead);
      const says = `${length < some.length ? `${length}: ` : ''}‘${name} is ${isDead ? 'dead' : 'alive'}’`;
      return length > 0 ? shownAt(2, (isDead ? wrong : plain)(says)) : [];
    });
    const hears = (does: boolean) => (does ? marked('yes') : wrong('no'));
    return some.length > 0
      ? row(`${some.length} of you`, shownAt(0, hears(!isSilent)), shownAt(1, hears(isOneWay || !isSilent)), votes)
      : [];
  });
  const verdict =
    share === 'half'
      ? 'Silence doesn’t show who has failed. So it takes more than half to declare a leader dead.'
      : isOneWay
        ? `Messages got lost in one direction only. Hearing the others didn’t tell ${name} whether they heard it.`
        : `Only some links were cut. So the decision could still reach ${name}, through those who heard it.`;
  return {
    who: [...new Set([deaf.id, leader.id, news?.from ?? leader.id])],
    messages: [...lost, ...(news ? [news] : [])],
    diagram: holdings({
      title: '',
      columns: [`Do they hear ${name}?`, `Does ${name} hear them?`, 'They say'],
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
        lost[0].sentAt,
        `Every second, ${name}, the leader, said ‘I’m here’. ${unheard.length} of you couldn’t hear it.`,
      ],
      [
        leader.id,
        (lost[0].sentAt + endedAt) / 2,
        isOneWay
          ? `${name} still heard everybody, so it thought that all was well.`
          : `${name} couldn’t hear them either.`,
      ],
      [leader.id, endedAt, `${who} declared ${name} dead. ${ends}`],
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
  beat: ({ against }) => (against > 0 ? `${against} say you’re dead` : 'I’m here'),
  vote: ({ isDead }) => (isDead ? 'it’s dead' : 'it’s alive'),
};
