import * as v from 'valibot';
import { hasFinished, scriptOf } from '../lab-kit/director.ts';
import type { AnyLabTypes } from '../lab-kit/protocol.ts';
import { NOTHING_IMAGINED, slidesOf } from '../lab-kit/telling.ts';
import { type PlayerGroup, type PlayerGroups, countedGroups, hasGroups } from '../lab-kit/players.ts';
import { rightAnswersOf } from '../lab-kit/question.ts';
import { historiesIn, type TracedRound, seenIn } from '../lab-kit/story.ts';
import type { RoundOutcome } from '../lead/state.ts';
import type { TeamEnding, LabWithResult } from '../../room/activity/activity.ts';
import { type Timeline, timelineSchema } from '../../room/activity/timeline.ts';
import { examplesFirst, teamsOf } from '../lab-kit/endings.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { type Slide, slidesSchema } from '../../room/slides/slide.ts';
import type { Cast } from '../../room/slides/words.ts';
import { hasFixedSize } from '../lab-kit/group-size.ts';
import { resultOf } from './team-lab-view.ts';
import type { Imagine } from '../lab-kit/facts.ts';

/**
 * Works out how a round of a lab has ended: its result, and the slides that explain
 * it. If the class played in teams, each team gets an ending of its own, and the class sees the most typical one.
 */

/** What the teacher's page knows about a round at the moment when it ends. */
export interface EndedRound extends Pick<TracedRound, 'lab' | 'trace' | 'rules'> {
  readonly cast: Cast;
  readonly imagine: Imagine<AnyLabTypes>;
  readonly activity: LabWithResult;
  /** Those that are still in the round. There may be none. */
  readonly groups: readonly PlayerGroup<AnyLabTypes>[];
  /** The node of somebody who learns alone, among simulated students. The slides are then about that node. */
  readonly learner?: NodeId | undefined;
  /** Gives the diagram of the simulator's run with this number, for labs whose slides are about such a run. */
  readonly timelineOfRun: (runNumber: number) => Promise<Timeline>;
  /** Called if the lab's code throws while it tells the round. */
  readonly onError: (error: unknown) => void;
}

export interface RoundEnd {
  /** What goes into the room's state, for every page to show. */
  readonly outcome: RoundOutcome;
  /** The groups whose ending the class sees. Empty if the round has no result. */
  readonly typicalGroups: readonly PlayerGroup<AnyLabTypes>[];
}

const NO_RESULT_TEXT = 'Ended early, before there was a result.';

/**
 * The teacher can end a round at any moment, but a lab's sentences assume that it got far enough. So a group only
 * counts if it has finished all steps of the lab's script, or the lab says that it has a result.
 */
export async function endRound(ended: EndedRound): Promise<RoundEnd> {
  const round = withTrace(ended);
  const { lab, activity, groups, cast } = round;
  const currentStep = scriptOf(lab, activity.settings)[activity.step];
  const isFinished = (group: PlayerGroup<AnyLabTypes>) => hasFinished(lab, activity.settings, activity.step, group);
  const isEarly = !groups.every(isFinished);
  const groupsWithResult = groups.filter(
    (group) => isFinished(group) || lab.hasEarlyResult?.(group, activity.settings),
  );
  const teamIndexOf = ([{ id }]: PlayerGroup<AnyLabTypes>) => activity.groups.findIndex((ids) => ids.includes(id));
  // `result` is the headline, `outcome` the answer that turned out right, and `broken` lists violated properties.
  const unfinished = {
    result: NO_RESULT_TEXT,
    outcome: null,
    broken: [],
    slides: null,
    story: `The step ‘${currentStep?.label}’ wasn’t over yet. Play it again to see how the round ends.`,
  };
  // `own` has students' personal results, and `isDisturbed` keeps a round out of the charts.
  if (!hasGroups(groupsWithResult))
    return {
      outcome: { ...unfinished, cast, endings: [], measures: [], own: {}, isDisturbed: true },
      typicalGroups: [],
    };

  const teams = teamsOf(lab, groupsWithResult);
  const teamEndings: TeamEnding[] = [];
  const runs = new Map<PlayerGroups<AnyLabTypes>, Timeline | undefined>();
  for (const team of teams) {
    const { outcome, result, broken } = resultOf(lab, activity, team, isEarly);
    const run = await runOrNothing(round, team[0]);
    runs.set(team, run);
    const slides = slidesOrNothing(round, countedGroups(team), run, NOTHING_IMAGINED);
    teamEndings.push({ team: teamIndexOf(team[0]), outcome, result, broken, story: null, slides });
  }
  // Groups of fixed sizes, such as pairs, share one ending, so unfinished ones get none of their own.
  const groupsWithoutResult = hasFixedSize(lab) ? [] : groups.filter((group) => !groupsWithResult.includes(group));
  const groupsOf = ({ team }: TeamEnding) => teams.find(([first]) => teamIndexOf(first) === team)!;
  const endings = [
    ...examplesFirst(
      lab,
      activity.groups,
      teamEndings,
      groupsOf,
      rightAnswersOf(lab.question(activity.settings, activity.size)),
    ),
    ...groupsWithoutResult.map((group) => ({ team: teamIndexOf(group), ...unfinished })),
  ];
  const { team: typicalTeam, ...typicalEnding } = endings[0]!;
  const typicalGroups = countedGroups(groupsOf(endings[0]!));
  return {
    outcome: {
      ...resultOf(lab, activity, groupsWithResult, isEarly),
      ...typicalEnding,
      cast,
      slides: slidesOrNothing(round, typicalGroups, runs.get(groupsOf(endings[0]!)), round.imagine),
      endings: endings.length > 1 ? [{ ...typicalEnding, team: typicalTeam, slides: null }, ...endings.slice(1)] : [],
    },
    typicalGroups,
  };
}

/** Without the server, the simulator may not load. The slides then do without its run. */
async function runOrNothing(round: EndedRound, group: PlayerGroup<AnyLabTypes>): Promise<Timeline | undefined> {
  try {
    const run = round.lab.uses?.simulator?.runToShow(group);
    return run ? v.parse(timelineSchema, await round.timelineOfRun(run.number)) : undefined;
  } catch (error) {
    round.onError(error);
    return undefined;
  }
}

/** A hostile tab can report what no lab expects. Then the round still gets its result. */
function slidesOrNothing(
  round: EndedRound & TracedRound,
  groups: PlayerGroups<AnyLabTypes>,
  run: Timeline | undefined,
  imagine: Imagine<AnyLabTypes>,
): Slide[] | null {
  const seen = { ...seenIn(round, groups), learner: round.learner, run };
  try {
    const slides = slidesOf(round.lab, seen, imagine);
    return checkedSlides(slides);
  } catch (error) {
    round.onError(error);
    return null;
  }
}

function withTrace(ended: EndedRound): EndedRound & TracedRound {
  const { number, settings } = ended.activity;
  const round = { ...ended, number, settings, nameOf: (id: NodeId) => id };
  return { ...round, histories: historiesIn(round) };
}

/** As the room's state takes them. That's JSON, which has no undefined fields. */
export const checkedSlides = (slides: readonly Slide[]): Slide[] =>
  v.parse(slidesSchema, JSON.parse(JSON.stringify(slides)));
