import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { hasOwnCode } from '#src/lesson/lab-kit/players.ts';
import type { Assumptions } from '#src/lesson/lab-kit/system-models.ts';
import type { RoundOutcome } from '#src/lesson/lead/state.ts';
import { endRound } from '#src/lesson/observer/round-end.ts';
import { MAX_RECORDED_LENGTH } from '#src/room/activity/activity-schema.ts';
import { type TeamLabActivity, withResult } from '#src/room/activity/activity.ts';
import { NOTHING_IMAGINED } from '#src/lesson/lab-kit/telling.ts';
import type { Cast } from '#src/room/slides/words.ts';
import { isShownAsTeams, TEAM_MESSAGES_WAIT_MS } from '#src/room/activity/shown-as-teams.ts';
import { teamLabOf } from '#src/room/lesson.ts';
import { extractRound } from '#src/simulator/rounds/recorded-round.ts';
import type { Json, Milliseconds, NodeId } from '#src/node/vocabulary.ts';
import { trueTime } from '../../../platform/time/true-time.ts';
import type { TaughtRoom } from '../taught-room.ts';
import type { LabWatch } from './lab-watch.ts';
import { loadImagine } from './lead-downloads.ts';

/** The slow work at the end of a round, which the lead asks for. It takes the nodes' traces, or the simulator. */

/** How long to wait for the nodes' last reports of a round before the result is shown without them. */
const LAST_REPORTS_TIMEOUT_MS: Milliseconds = 5_000;
const CHECK_REPORTS_EVERY_MS: Milliseconds = 200;

/** The simulator is fetched with its lab, so a download that is still under way has probably stalled. */
const SIMULATOR_TIMEOUT_MS: Milliseconds = 2_000;

export interface Conclusion {
  readonly outcome: RoundOutcome;
  /** The round with only the groups whose result the class sees. Null if the simulator can't play it. */
  readonly repeatable: { readonly lab: TeamLab; readonly round: TeamLabActivity } | null;
}

/** Waits for every event that a known one depends on, from the players that can still send them. */
export async function waitForLastReports({ observer }: TaughtRoom, senders: () => NodeId[]): Promise<void> {
  const { collector, roomConnection } = observer;
  const { timers } = roomConnection;
  const wait = (ms: Milliseconds) => new Promise<void>((resolve) => timers.after(ms, resolve));
  const frontier = collector.causalFrontier();
  // Teams report their messages late. An arrival that no known event depends on would otherwise look like a loss.
  if (isShownAsTeams(teamLabOf(observer.roomState.lesson)?.groups ?? [])) await wait(TEAM_MESSAGES_WAIT_MS);
  const deadline = timers.now() + LAST_REPORTS_TIMEOUT_MS;
  while (!collector.hasReceived(frontier, senders()) && timers.now() < deadline) await wait(CHECK_REPORTS_EVERY_MS);
}

/** Works out the result of the open lab's round. Null if that has been replaced. */
export async function conclude(room: TaughtRoom, watch: LabWatch, roundNumber: number): Promise<Conclusion | null> {
  const { observer, hasProjector } = room;
  const [activity, { openLab }] = [teamLabOf(observer.roomState.lesson), watch];
  const groups = openLab?.reports.groups() ?? [];
  if (openLab === null || activity?.number !== roundNumber) return null;
  const { lab } = openLab;
  // Without the server, the simulator may not load. The slides then lack its worlds.
  const simulator = await orNull(room, loadImagine());
  const { outcome, typicalGroups } = await endRound({
    lab,
    activity: withResult(activity),
    groups,
    trace: observer.collector.traceIndex,
    rules: watch.appliedRules,
    cast: castOf(room, activity),
    imagine: simulator?.imagineIn(lab) ?? NOTHING_IMAGINED,
    // Without a projector, one person is learning alone, and the result is about that person's node.
    learner: hasProjector ? undefined : observer.nodes().find((node) => !node.isSimulated)?.id,
    timelineOfRun: async (run) =>
      (await import('../../loading/simulator.ts')).timelineOfRun(activity.settings as object as Assumptions, run),
    onError: (error) => reportError(error),
  });
  // The simulator only knows the lab's own protocol, so it can't repeat a round in which a student's code ran.
  const isRepeatable = typicalGroups.length > 0 && !hasOwnCode(typicalGroups);
  const round = { ...activity, groups: typicalGroups.map(([{ group }]) => group) };
  return { outcome, repeatable: isRepeatable ? { lab, round } : null };
}

/** The data for ‘What if?’. Null unless a repeat in the simulator has the same outcome as the class's round. */
export async function recordingOf(
  room: TaughtRoom,
  { lab, round }: NonNullable<Conclusion['repeatable']>,
): Promise<Json> {
  const recorded = extractRound(lab, round, room.observer.collector.traceIndex, trueTime(), (id) => id);
  if (recorded === null || JSON.stringify(recorded).length > MAX_RECORDED_LENGTH) return null;
  // The server may be away, or go at any moment. That's no error: ‘What if?’ then takes a simulated round.
  const simulator = await import('../../loading/simulator.ts').catch(() => null);
  return (await simulator?.canRepeat(lab.name, recorded)) ? (recorded as unknown as Json) : null;
}

/** Null if the work fails or takes too long, as it may without the server. */
function orNull<Value>(room: TaughtRoom, work: Promise<Value>): Promise<Value | null> {
  const { timers } = room.observer.roomConnection;
  const timeout = new Promise<null>((resolve) => timers.after(SIMULATOR_TIMEOUT_MS, () => resolve(null)));
  return Promise.race([work.catch(() => null), timeout]);
}

function castOf({ observer }: TaughtRoom, { groups }: TeamLabActivity): Cast {
  const nodes = new Map(observer.nodes().map((node) => [node.id, node]));
  return groups.flat().map((id) => {
    const { name = observer.formerNameOf(id) ?? 'Somebody', face } = nodes.get(id) ?? {};
    return { id, name, ...(face && { face }) };
  });
}
