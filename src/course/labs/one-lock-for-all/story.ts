import {
  type Concept,
  type Group,
  type Past,
  type Story,
  type StoryBuilder,
  sumOf,
} from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, missing, row, withBar, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { type Diagram, MAX_HOLDERS } from '../../../room/lesson/diagram.ts';
import type { LabTypes } from './queue.ts';

type Settings = LabTypes['settings'];

const SOMEBODY_LEFT = 'Somebody who was next in line has left the class. Play it again.';

/** Shows which nodes are notified when a lock is released, or when somebody crashes. */
export const story: StoryBuilder<LabTypes> = (all, past, settings): Story<LabTypes> | string =>
  settings.about === 'one lock' ? passed(all, past, settings) : crashed(all, past, settings);

/** The lock passes from the first node to the second, while others wait. */
function passed(all: Group<LabTypes>, past: Past<LabTypes>, { watches }: Settings): Story<LabTypes> | string {
  const { reports, nameOf } = past;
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
    diagram: wakeUpsDiagram(all, past, isHerd),
    shows: (_id, { holds, hasHad, flashes }) =>
      holds ? 'has the lock' : hasHad ? 'done' : flashes ? 'notified' : null,
    moments: isHerd
      ? [
          [
            first.id,
            first.at,
            `${all.length} of you take turns. ${a} releases the lock, and all ${woken.length + 1} who are waiting are notified.`,
          ],
          [next.id, next.at, `Only ${b} gets the lock. The others woke up for nothing.`],
          [third.id, (next.at + after.at) / 2, 'The same happens at every release, with one fewer waiting each time.'],
        ]
      : [
          [
            first.id,
            first.at,
            `${all.length} of you take turns. ${a} releases the lock. Only ${b}, the next in line, is notified.`,
          ],
          [next.id, next.at, `${b} gets it. Nobody was notified for nothing.`],
          [third.id, third.at, `${b} has released it, and only ${c} is notified.`],
        ],
  };
}

/** If there are too many releases for a row each, the diagram shows this many, and one row for all later ones. */
const FIRST_RELEASES = 4;

/** For each release of the lock: how many were notified, and how many of them for nothing. */
function wakeUpsDiagram(all: Group<LabTypes>, { reports }: Past<LabTypes>, isHerd: boolean): Diagram {
  const releases = reports.filter(
    (report) => report === reports.find(({ id, reported }) => id === report.id && reported.hasHad),
  );
  const notifiedBefore = (time: number) =>
    sumOf(
      all.map(({ id }) => reports.findLast((report) => report.id === id && report.at < time)?.reported.flashes ?? 0),
    );
  const total = sumOf(all.map(({ reported }) => reported.flashes ?? 0));
  const shown = releases.length - 1 < MAX_HOLDERS ? releases.length - 1 : FIRST_RELEASES;
  const wasted = (count: number) => (count > 0 ? wrong(`${count}`) : missing('none'));
  const rows = releases.slice(1, shown + 1).map((taker, nth) => {
    const count = notifiedBefore(taker.at) - (nth === 0 ? 0 : notifiedBefore(releases[nth]!.at));
    return row(
      `Release ${nth + 1}`,
      shownAt(nth === 0 ? 0 : 2, withBar(marked(`${count}`), count, all.length)),
      shownAt(nth === 0 ? 1 : 2, wasted(count - 1)),
    );
  });
  const later = releases.length - 1 - shown;
  if (later > 0) {
    const count = total - notifiedBefore(releases[shown]!.at);
    rows.push(
      row(`${later} more releases, together`, shownAt(2, marked(`${count}`)), shownAt(2, wasted(count - later))),
    );
  }
  return holdings({
    title: '',
    columns: ['Notified', 'Woke up for nothing'],
    rows,
    totals: [`${total} in all`, ''],
    verdict: isHerd
      ? 'Each release wakes everybody who waits, although only one can get the lock.'
      : 'Each release only wakes the next in line.',
  });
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
    ? { name: 'the thundering herd', more: 'a whole crowd is woken for something that only one can have', read, href }
    : { name: 'a queue', more: 'it avoids the thundering herd', read, href };
};
