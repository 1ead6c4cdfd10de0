import { expect, test } from 'vitest';
import { scriptOf } from '#src/lesson/lab-kit/director.ts';
import { examplesFirst } from '#src/lesson/lab-kit/endings.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import type { PlayerGroup } from '#src/lesson/lab-kit/players.ts';
import { NOTHING_IMAGINED } from '#src/lesson/lab-kit/telling.ts';
import { endRound } from '#src/lesson/observer/round-end.ts';
import { TraceIndex } from '#src/node/trace/trace-index.ts';
import { BLANK_LAB, type LabWithResult, withResult } from '#src/room/activity/activity.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';
import { votedView } from '#src/lesson/observer/voted-view.ts';
import { Votes } from '#src/lesson/lab-kit/votes.ts';

const rumours = await courseLab('rumours');
const generals = await courseLab('two-generals');

test.for([
  { outcomes: ['wrong', 'right', 'wrong', 'right'], shown: 'right' },
  { outcomes: ['right', 'wrong', 'wrong', 'wrong'], shown: 'wrong' },
])('of teams that end $outcomes, the class is shown one that ends $shown', ({ outcomes, shown }) => {
  const endings = outcomes.map((outcome) => ({ outcome, slides: null }));
  expect(examplesFirst(rumours, [], endings, () => [] as never, ['right'])[0]!.outcome).toBe(shown);
});

test.for<{ lab: TeamLab; nodes: number }>([
  { lab: generals, nodes: 4 },
  { lab: rumours, nodes: 12 },
])('LAB-40 in $lab.name, the class’s result is that of the groups without a student’s code', async ({ lab, nodes }) => {
  const settings = defaultSettings(lab) as LabWithResult['settings'];
  const played = playRound(lab, settings, 1, { nodes, inTeams: true, reportLossShare: 0 });
  const step = scriptOf(lab, settings).length - 1;
  const activity = { ...withResult(BLANK_LAB), settings, step, groups: played.startingGroups };
  async function shownOf(groups: typeof played.groups) {
    const round = { lab, activity, groups, trace: new TraceIndex(), rules: [], cast: [], imagine: NOTHING_IMAGINED };
    const { outcome, typicalGroups } = await endRound({ ...round, onError: expect.unreachable } as never);
    const roundState = { groups: () => groups } as never;
    const { isCounted } = votedView({ lab, activity, roundState, votes: new Votes(), nodes: [], rounds: [] });
    return { result: outcome.result, slides: outcome.slides, measures: outcome.measures, typicalGroups, isCounted };
  }

  expect(played.groups).toHaveLength(2);
  for (const [[author, ...mates], other] of [played.groups, played.groups.toReversed()] as [
    PlayerGroup<AnyLabTypes>,
    PlayerGroup<AnyLabTypes>,
  ][])
    expect(await shownOf([[{ ...author, ownCode: {} }, ...mates], other])).toEqual(await shownOf([other]));
});
