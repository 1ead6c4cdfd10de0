import {
  type Concept,
  type Group,
  type Past,
  type Story,
  type StoryBuilder,
  sumOf,
} from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, missing, row, withBar, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { type Diagram, MAX_PANEL_ROWS } from '../../../room/activity/diagram.ts';
import type { LabTypes } from './queue.ts';

/**
 * Explains on the projector who was notified in a round of ZooKeeper's recipes: a lock, leader election, or service
 * discovery, in which customers watch a list of baristas. A story is a timeline with up to three captioned `moments`.
 * `holdings` makes a table, in which `shownAt(n, …)` reveals a cell at moment n.
 */

type Settings = LabTypes['settings'];

const SOMEBODY_LEFT = 'Somebody who was next in line has left the class. Play it again.';

/** Shows which nodes are notified when a lock is released, or when somebody crashes. */
export const story: StoryBuilder<LabTypes> = (players, past, settings): Story<LabTypes> | string =>
  settings.about === 'one lock' ? handOverStory(players, past, settings) : crashStory(players, past, settings);

/** Shows how the lock passes from the first node to the second, while others wait. */
function handOverStory(
  players: Group<LabTypes>,
  past: Past<LabTypes>,
  { watches }: Settings,
): Story<LabTypes> | string {
  const { reports, nameOf } = past;
  const [firstRelease, secondRelease] = reports.filter(({ reported }) => reported.hasHadLock);
  if (!firstRelease || !secondRelease) return 'The round ended before two of you had had the lock. Play it again.';
  const secondAcquire = reports.find(({ id, reported }) => reported.holdsLock && id === secondRelease.id);
  const laterNotifications = reports.filter(
    ({ id, at, reported }) => reported.notificationCount && id !== secondRelease.id && at > firstRelease.at,
  );
  const isHerd = watches === 'the lock';
  const wokenIds = [...new Set(laterNotifications.flatMap(({ id, at }) => (at < secondRelease.at ? id : [])))];
  // The first notification of a third node: in a herd at the first release, and in a queue at the second.
  const thirdNotified = laterNotifications.find(({ at }) => isHerd || at > secondRelease.at);
  if (!secondAcquire || !thirdNotified) return SOMEBODY_LEFT;
  const [firstName, secondName, thirdName] = [firstRelease, secondAcquire, thirdNotified].map(({ id }) => nameOf(id));
  return {
    who: [...new Set([firstRelease.id, secondAcquire.id, thirdNotified.id, ...wokenIds.slice(0, 3)])],
    messages: [],
    diagram: wakeUpsDiagram(players, past, isHerd),
    shows: (_id, { holdsLock, hasHadLock, notificationCount }) =>
      holdsLock ? 'has the lock' : hasHadLock ? 'done' : notificationCount ? 'notified' : null,
    moments: isHerd
      ? [
          [
            firstRelease.id,
            firstRelease.at,
            `${players.length} of you take turns. ${firstName} releases the lock, and all ${wokenIds.length + 1} who are waiting are notified.`,
          ],
          [secondAcquire.id, secondAcquire.at, `Only ${secondName} gets the lock. The others woke up for nothing.`],
          [
            thirdNotified.id,
            (secondAcquire.at + secondRelease.at) / 2,
            'The same happens at every release, with one fewer waiting each time.',
          ],
        ]
      : [
          [
            firstRelease.id,
            firstRelease.at,
            `${players.length} of you take turns. ${firstName} releases the lock. Only ${secondName}, the next in line, is notified.`,
          ],
          [secondAcquire.id, secondAcquire.at, `${secondName} gets it. Nobody was notified for nothing.`],
          [thirdNotified.id, thirdNotified.at, `${secondName} has released it, and only ${thirdName} is notified.`],
        ],
  };
}

/** If there are too many releases for a row each, the diagram shows this many, and one row for all later ones. */
const FIRST_RELEASES = 4;

/** For each release of the lock: how many were notified, and how many of them for nothing. */
function wakeUpsDiagram(players: Group<LabTypes>, { reports }: Past<LabTypes>, isHerd: boolean): Diagram {
  const releases = reports.filter(
    (report) => report === reports.find(({ id, reported }) => id === report.id && reported.hasHadLock),
  );
  const notifiedBefore = (time: number) =>
    sumOf(
      players.map(
        ({ id }) => reports.findLast((report) => report.id === id && report.at < time)?.reported.notificationCount ?? 0,
      ),
    );
  const total = sumOf(players.map(({ reported }) => reported.notificationCount ?? 0));
  const ownRowCount = releases.length - 1 < MAX_PANEL_ROWS ? releases.length - 1 : FIRST_RELEASES;
  const wastedCell = (count: number) => (count > 0 ? wrong(`${count}`) : missing('none'));
  const rows = releases.slice(1, ownRowCount + 1).map((nextRelease, nth) => {
    const count = notifiedBefore(nextRelease.at) - (nth === 0 ? 0 : notifiedBefore(releases[nth]!.at));
    return row(
      `Release ${nth + 1}`,
      shownAt(nth === 0 ? 0 : 2, withBar(marked(`${count}`), count, players.length)),
      shownAt(nth === 0 ? 1 : 2, wastedCell(count - 1)),
    );
  });
  const laterReleaseCount = releases.length - 1 - ownRowCount;
  if (laterReleaseCount > 0) {
    const count = total - notifiedBefore(releases[ownRowCount]!.at);
    rows.push(
      row(
        `${laterReleaseCount} more releases, together`,
        shownAt(2, marked(`${count}`)),
        shownAt(2, wastedCell(count - laterReleaseCount)),
      ),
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

/** Shows who is notified when the leader crashes, or one of several baristas. */
function crashStory(
  players: Group<LabTypes>,
  { reports, nameOf }: Past<LabTypes>,
  { about }: Settings,
): Story<LabTypes> | string {
  const crashedNode = players.find(({ reported, downAt }) => reported.hasServingRole && downAt !== null);
  const notifications = reports.filter(
    ({ id, at, reported }) =>
      reported.notificationCount && id !== crashedNode?.id && at > (crashedNode?.downAt ?? Infinity),
  );
  const [firstNotified] = notifications;
  if (!crashedNode || !firstNotified) return SOMEBODY_LEFT;
  const [crashedName, notifiedName] = [nameOf(crashedNode.id), nameOf(firstNotified.id)];
  const wokenIds = [...new Set(notifications.map(({ id }) => id))];
  const unnotifiedIds = players.flatMap(({ id }) => (id === crashedNode.id || wokenIds.includes(id) ? [] : id));
  const isElection = about === 'a leader';
  return {
    who: [
      crashedNode.id,
      ...(isElection ? [] : unnotifiedIds.slice(0, 1)),
      ...wokenIds.slice(0, 3),
      ...(isElection ? unnotifiedIds.slice(0, 2) : []),
    ],
    messages: [],
    shows: (_id, { holdsLock, baristaCount }) =>
      baristaCount ? `${baristaCount} baristas` : holdsLock ? (isElection ? 'leads' : 'makes coffee') : null,
    moments: [
      [crashedNode.id, crashedNode.downAt!, `${crashedName} ${isElection ? 'leads' : 'makes coffee'}, then crashes.`],
      [
        firstNotified.id,
        firstNotified.at,
        isElection
          ? `${crashedName} has lost its place in line. Only ${notifiedName}, the next one, is notified. Now ${notifiedName} leads.`
          : `${crashedName} is no longer on the list of baristas. All ${wokenIds.length} customers are notified.`,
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
