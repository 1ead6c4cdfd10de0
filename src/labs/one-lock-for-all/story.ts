import type { Concept, Group, Past, Story, StoryBuilder } from '../../lab-kit/lab.ts';
import type { LabTypes } from './queue.ts';

type Settings = LabTypes['settings'];

const SOMEBODY_LEFT = 'Somebody who was next in line has left the class. Play it again.';

/** Shows which nodes are notified when a lock is released, or when somebody crashes. */
export const story: StoryBuilder<LabTypes> = (all, past, settings): Story<LabTypes> | string =>
  settings.about === 'one lock' ? passed(past, settings) : crashed(all, past, settings);

/** The lock passes from the first node to the second, while others wait. */
function passed({ reports, nameOf }: Past<LabTypes>, { watches }: Settings): Story<LabTypes> | string {
  const [first, after] = reports.filter(({ reported }) => reported.hasHad);
  if (!first || !after) return 'The round ended before two of you had had the lock. Play it again.';
  const next = reports.find(({ id, reported }) => reported.holds && id === after.id);
  const notified = reports.filter(({ id, at, reported }) => reported.flashes && id !== after.id && at > first.at);
  const isHerd = watches === 'the lock';
  const woken = [...new Set(notified.flatMap(({ id, at }) => (at < after.at ? id : [])))];
  const third = notified.find(({ at }) => isHerd || at > after.at);
  if (!next || !third) return SOMEBODY_LEFT;
  const [a, b, c] = [first, next, third].map(({ id }) => nameOf(id));
  return {
    who: [...new Set([first.id, next.id, third.id, ...woken.slice(0, 3)])],
    messages: [],
    shows: (_id, { holds, hasHad, flashes }) =>
      holds ? 'has the lock' : hasHad ? 'done' : flashes ? 'notified' : null,
    moments: isHerd
      ? [
          [
            first.id,
            first.at,
            `${a} releases the lock. All ${woken.length + 1} who are waiting are notified${woken.length > 1 ? `; next time ${woken.length}, then ${woken.length - 1}, and so on` : ''}.`,
          ],
          [next.id, next.at, `${b} is the fastest and gets it.`],
          [third.id, (next.at + after.at) / 2, `${c} was notified for nothing, like all the others.`],
        ]
      : [
          [first.id, first.at, `${a} releases the lock. Only ${b}, the next in line, is notified.`],
          [next.id, next.at, `${b} gets it. Nobody was notified for nothing.`],
          [third.id, third.at, `${b} has released it, and only ${c} is notified.`],
        ],
  };
}

/** The node that crashes is the leader, or one of several baristas. */
function crashed(
  all: Group<LabTypes>,
  { reports, nameOf }: Past<LabTypes>,
  { about }: Settings,
): Story<LabTypes> | string {
  const crashedNode = all.find(({ reported, downAt }) => reported.serves && downAt !== null);
  const informed = reports.filter(
    ({ id, at, reported }) => reported.flashes && id !== crashedNode?.id && at > (crashedNode?.downAt ?? Infinity),
  );
  const [next] = informed;
  if (!crashedNode || !next) return SOMEBODY_LEFT;
  const [a, b] = [nameOf(crashedNode.id), nameOf(next.id)];
  const woken = [...new Set(informed.map(({ id }) => id))];
  const others = all.flatMap(({ id }) => (id === crashedNode.id || woken.includes(id) ? [] : id));
  const isLeader = about === 'a leader';
  return {
    who: [
      crashedNode.id,
      ...(isLeader ? [] : others.slice(0, 1)),
      ...woken.slice(0, 3),
      ...(isLeader ? others.slice(0, 2) : []),
    ],
    messages: [],
    shows: (_id, { holds, knows }) =>
      knows ? `${knows} baristas` : holds ? (isLeader ? 'leads' : 'makes coffee') : null,
    moments: [
      [crashedNode.id, crashedNode.downAt!, `${a} ${isLeader ? 'leads' : 'makes coffee'}, then crashes.`],
      [
        next.id,
        next.at,
        isLeader
          ? `${a} has lost its place in line. Only ${b}, the next one, is notified. Now ${b} leads.`
          : `${a} is no longer on the list of baristas. All ${woken.length} customers are notified.`,
      ],
    ],
  };
}

export const concept = ({ about, watches }: Settings): Concept => {
  const read = 'Hunt et al., ZooKeeper: Wait-free Coordination for Internet-scale Systems, 2010';
  const href = 'https://www.usenix.org/legacy/event/atc10/tech/full_papers/Hunt.pdf';
  if (about !== 'one lock') return { name: about === 'a leader' ? 'leader election' : 'service discovery', read, href };
  return watches === 'the lock'
    ? { name: 'the thundering herd', more: 'in a queue, each node only wakes the next one', read, href }
    : { name: 'a queue', more: 'it avoids the thundering herd', read, href };
};
