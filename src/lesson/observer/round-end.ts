import * as v from 'valibot';
import { hasFinished, scriptOf } from '../lab-kit/director.ts';
import type { AnyLabTypes, Group, Groups } from '../lab-kit/lab.ts';
import { type TracedRound, storyOf } from '../lab-kit/story.ts';
import type { RoundOutcome } from '../lead/state.ts';
import { lessonStorySchema } from '../../room/lesson/lesson-schema.ts';
import type { Ending, Lesson } from '../../room/lesson/lesson.ts';
import type { StoryView } from '../../room/lesson/story.ts';
import { examplesFirst, teamsOf } from '../lab-kit/endings.ts';
import { withSummary } from '../lab-kit/run-summary.ts';
import type { NodeId } from '../../node/vocabulary.ts';
import { learnerStoryOf } from './learner-story.ts';
import { resultOf } from './lead-view.ts';

/** What the teacher's page knows about a round at the moment when it ends. */
export interface EndedRound extends Pick<TracedRound, 'lab' | 'trace' | 'rules' | 'nameOf'> {
  readonly lesson: Lesson;
  readonly groups: Groups<AnyLabTypes>;
  /** The node of somebody who learns alone. The story is then about it. */
  readonly learner?: NodeId | undefined;
  /** For labs whose story is about a run of the simulator. */
  readonly storyOfRun: (run: number) => Promise<StoryView>;
  /** Gets what a lab's story has thrown. */
  readonly onError: (error: unknown) => void;
}

export interface RoundEnd {
  readonly shown: RoundOutcome;
  /** The groups whose ending the class sees. Empty if the round has no result. */
  readonly typical: readonly Group<AnyLabTypes>[];
}

const NO_RESULT = 'Ended early, before there was a result.';

export const hasGroups = (groups: readonly Group<AnyLabTypes>[]): groups is Groups<AnyLabTypes> => groups.length > 0;

/**
 * Works out a round's result and story. The teacher can end a round at any moment, but a lab's sentences assume that it
 * got far enough. So a group only counts if it has finished the script, or the lab says that it has a result.
 */
export async function endRound(round: EndedRound): Promise<RoundEnd> {
  const { lab, lesson, groups } = round;
  const currentStep = scriptOf(lab, lesson.settings)[lesson.step];
  const isFinished = (group: Group<AnyLabTypes>) => hasFinished(lab, lesson.settings, lesson.step, group);
  const isEarly = !groups.every(isFinished);
  const counted = groups.filter((group) => isFinished(group) || lab.hasResult?.(group, lesson.settings));
  const teamOf = ([{ id }]: Group<AnyLabTypes>) => lesson.groups.findIndex((ids) => ids.includes(id));
  const unfinished = {
    result: NO_RESULT,
    outcome: null,
    broken: [],
    story: `The step ‘${currentStep?.label}’ wasn’t over yet. Play it again to see how the round ends.`,
  };
  if (!hasGroups(counted))
    return { shown: { ...unfinished, endings: [], measures: [], own: {}, isDisturbed: true }, typical: [] };

  const teams = teamsOf(lab, counted);
  const teamEndings: Ending[] = [];
  for (const team of teams) {
    const { outcome, result, broken } = resultOf(lab, lesson, team, isEarly);
    teamEndings.push({ team: teamOf(team[0]), outcome, result, broken, story: await storyOrNothing(round, team) });
  }
  const others = lab.groups ? [] : groups.filter((group) => !counted.includes(group));
  const groupsOf = ({ team }: Ending) => teams.find(([first]) => teamOf(first) === team)!;
  const endings = [
    ...examplesFirst(lab, lesson.groups, teamEndings, groupsOf),
    ...others.map((group) => ({ team: teamOf(group), ...unfinished })),
  ];
  const { team: typical, ...ending } = endings[0]!;
  return {
    shown: { ...resultOf(lab, lesson, counted, isEarly), ...ending, endings: endings.length > 1 ? endings : [] },
    typical: teams.find(([first]) => teamOf(first) === typical)!,
  };
}

/** A hostile tab can report what no story expects. Then the round still gets its result. */
async function storyOrNothing(round: EndedRound, groups: Groups<AnyLabTypes>): Promise<Lesson['story']> {
  const { number, settings } = round.lesson;
  try {
    const simulator = round.lab.uses?.simulator;
    const run = simulator?.runToShow(groups[0]);
    const story = run
      ? withSummary(await round.storyOfRun(run.number), simulator!.summary(groups[0], settings))
      : round.learner
        ? learnerStoryOf({ ...round, number, settings }, groups, round.learner)
        : storyOf({ ...round, number, settings }, groups);
    return v.parse(lessonStorySchema, story);
  } catch (error) {
    round.onError(error);
    return null;
  }
}
