import type { Facts, PlayerGroup, PlayerView, Seen } from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import { type LabTypes, BARISTA_COUNT } from './queue.ts';

type Settings = LabTypes['settings'];

export const totalNotifications = (players: PlayerGroup<LabTypes>) =>
  players.reduce((sum, { reported }) => sum + (reported.notificationCount ?? 0), 0);
export const customersOf = (players: PlayerGroup<LabTypes>) =>
  players.filter(({ indexInGroup }) => indexInGroup >= BARISTA_COUNT);

/** The numbers of notifications if only the next in line is told, and if everybody is, among two wrong answers. */
export const answerOptions = (size: number) =>
  [...new Set([size - 1, 2 * size, herdNotificationCount(size), size * (size - 1)])].sort((a, b) => a - b);
/** The notifications of a thundering herd: each release wakes all who still wait. */
export const herdNotificationCount = (size: number) => (size * (size - 1)) / 2;

export const notifiedOfCrash = (players: PlayerGroup<LabTypes>, { about }: Settings) =>
  about === 'a leader'
    ? players.filter(({ reported }) => reported.notificationCount)
    : customersOf(players).filter(({ reported: { baristaCount = BARISTA_COUNT } }) => baristaCount < BARISTA_COUNT);

/** How many nodes were notified of a crash, and how many there were to notify. */
export const notifiedCounts = (players: PlayerGroup<LabTypes>, settings: Settings): [number, number] => [
  notifiedOfCrash(players, settings).length,
  settings.about === 'a leader' ? players.length - 1 : customersOf(players).length,
];

function summaryOf(players: PlayerGroup<LabTypes>, settings: Settings): string {
  const count = totalNotifications(players);
  if (settings.about === 'one lock')
    return `It took ${count} ${count === 1 ? 'notification' : 'notifications'} to pass one lock around ${players.length} of you.`;
  const [notifiedCount, notifiableCount] = notifiedCounts(players, settings);
  const isElection = settings.about === 'a leader';
  if (notifiableCount === 0) return 'All customers had left, so there was nobody to notify.';
  return `${isElection ? 'The leader' : 'A barista'} crashed. ${notifiedCount} of ${notifiableCount} ${isElection ? 'others' : 'customers'} ${notifiedCount === 1 ? 'was' : 'were'} notified${isElection && notifiedCount === 1 ? ' and took over' : ''}.`;
}

function outcomeOf(players: PlayerGroup<LabTypes>, settings: Settings): string {
  // The nearest answer counts, because somebody may miss a notification if the lock is passed on quickly.
  const distanceTo = (guess: number) => Math.abs(guess - totalNotifications(players));
  if (settings.about === 'one lock')
    return `${answerOptions(players[0].group.length).sort((a, b) => distanceTo(a) - distanceTo(b))[0]}`;
  const [notifiedCount, notifiableCount] = notifiedCounts(players, settings);
  return notifiedCount === notifiableCount ? 'All' : notifiedCount === 1 ? '1' : 'Half';
}

/** Clocks aren't known exactly, so a notification can seem to come this long before its release. */
const CLOCK_ERROR_MS = 100;
const TOLD_RELEASES = 2;

export interface Release {
  readonly by: NodeId;
  readonly nextHolder: NodeId;
  readonly notified: readonly NodeId[];
}

export interface LockFacts extends Facts {
  readonly settings: Settings;
  readonly players: PlayerGroup<LabTypes>;
  /** Those who have had the lock, in that order. */
  readonly turns: readonly PlayerView<LabTypes>[];
  readonly releases: readonly Release[];
}

export function analyse({ groups: [players], settings, historyOf }: Seen<LabTypes>): LockFacts {
  const { reports } = historyOf(players);
  // A node repeats its reports after a reload, so only the first one has the time of its release.
  const releasedAt = (player: PlayerView<LabTypes>) =>
    reports.find(({ id, reported }) => id === player.id && reported.hasHadLock)?.at ??
    player.reportedAt.hasHadLock ??
    0;
  const turns = players.filter(({ reported }) => reported.hasHadLock).sort((a, b) => releasedAt(a) - releasedAt(b));
  const countBefore = (holder: PlayerView<LabTypes>, node: NodeId) =>
    reports.findLast(({ id, at }) => id === node && at < releasedAt(holder) - CLOCK_ERROR_MS)?.reported
      .notificationCount ?? 0;
  const releases = turns.slice(0, TOLD_RELEASES).flatMap((holder, i) => {
    const next = turns[i + 1];
    if (!next) return [];
    const notified = turns.flatMap(({ id }) => (countBefore(next, id) > countBefore(holder, id) ? id : []));
    return { by: holder.id, nextHolder: next.id, notified };
  });
  return {
    settings,
    players,
    turns,
    releases,
    outcome: outcomeOf(players, settings),
    summary: summaryOf(players, settings),
  };
}
