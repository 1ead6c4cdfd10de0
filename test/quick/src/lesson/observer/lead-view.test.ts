import { expect, test } from 'vitest';
import { defaultSettings, answerTextOf } from '#src/lesson/lab-kit/question.ts';
import { RoundState } from '#src/lesson/lab-kit/round.ts';
import { BLANK_LAB, type LabWithResult, withResult } from '#src/room/activity/activity.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';
import { resultOf } from '#src/lesson/observer/team-lab-view.ts';
import { votedView } from '#src/lesson/observer/voted-view.ts';
import { Votes } from '#src/lesson/lab-kit/votes.ts';

const shop = await courseLab('did-it-arrive');
const lab = await courseLab('rumours');
const traitors = await courseLab('traitors');

test('a page that has missed what nodes reported shows the measures that were saved with the result', () => {
  const ids = Array.from({ length: 7 }, (_, i) => testNodeId(i));
  const missed = { name: 'missed', label: 'Never heard it', isShare: false, value: 1, theory: 0 };
  const activity: LabWithResult = {
    ...withResult(BLANK_LAB),
    lab: lab.name,
    phase: 'result',
    size: 7,
    groups: [ids],
    settings: defaultSettings(lab) as LabWithResult['settings'],
    measures: [missed],
  };
  const nodes = ids.map((id) => ({ id, name: id, isSimulated: true }));
  const roundState = new RoundState(lab, activity);
  const view = votedView({ lab, activity, roundState, votes: new Votes(), nodes, rounds: [] });
  expect(view.measures).toEqual([missed]);
});

test('a round that the teacher ends early confirms no answer, and isn’t in the plots', () => {
  const settings = defaultSettings(shop) as LabWithResult['settings'];
  const { groups } = playRound(shop, settings, 1, { nodes: 7, reportLossShare: 0 });
  const answers = shop.question(settings, 7).answers.map(answerTextOf);
  const question = { title: '', setup: '', text: '', answers };
  const endedWith = (isEarly: boolean) =>
    resultOf(shop, { ...withResult(BLANK_LAB), settings, question }, groups as never, isEarly);
  expect(endedWith(false)).toMatchObject({ outcome: answers[2], isDisturbed: false });
  expect(endedWith(true)).toMatchObject({ outcome: null, isDisturbed: true });
  expect(endedWith(true).result).toMatchInlineSnapshot(
    `"Ended early. 6 of you wanted one ticket each. The shop sold 6, and 1 of you paid more than once."`,
  );
});

test('a team waits for its sleeper, unless it has finished and everybody is ready', () => {
  const settings = defaultSettings(shop) as LabWithResult['settings'];
  const { groups: finished } = playRound(shop, settings, 1, { nodes: 7, reportLossShare: 0 });
  const begun = finished.map((group) => group.map((player) => ({ ...player, reported: {} })));
  const ids = finished[0]!.map(({ id }) => id);
  const nodes = ids.map(
    (id, nth) => ({ id, name: `S${nth}`, isSimulated: false, state: nth ? 'joined' : 'asleep' }) as const,
  );
  const question = { title: '', setup: '', text: '', answers: [] };
  const activity: LabWithResult = {
    ...withResult(BLANK_LAB),
    lab: shop.name,
    phase: 'play',
    step: 1,
    size: 7,
    groups: [ids],
    settings,
    question,
  };
  const awaitedBy = (groups: unknown, areReady = true) => {
    const roundState = {
      groups: () => groups,
      areReady,
      openChoices: [],
    } as unknown as RoundState;
    const { sleeperNames } = votedView({ lab: shop, activity, roundState, votes: new Votes(), nodes, rounds: [] });
    return sleeperNames;
  };
  expect(awaitedBy(begun)).toEqual(['S0']);
  expect(awaitedBy(finished)).toEqual([]);
  expect(awaitedBy(finished, false)).toEqual(['S0']);
});

test('the projector names a commander who dawdles, but doesn’t give a traitor away', () => {
  const settings = defaultSettings(traitors) as LabWithResult['settings'];
  const { groups } = playRound(traitors, settings, 1, { nodes: 7, reportLossShare: 0 });
  const ids = groups.map((group) => group.map(({ id }) => id));
  const nodes = ids.flat().map((id, nth) => ({ id, name: `S${nth}`, isSimulated: false }));
  const activity: LabWithResult = {
    ...withResult(BLANK_LAB),
    lab: traitors.name,
    phase: 'play',
    size: 7,
    groups: ids,
    settings,
  };
  const open = [
    { id: ids[1]![1], question: 'say' },
    { id: ids[1]![1], question: 'say' },
    { id: ids[0]![0], question: 'order' },
  ];
  const roundState = {
    groups: () => groups,
    areReady: true,
    openChoices: open,
  } as unknown as RoundState;
  const { awaitedNames } = votedView({ lab: traitors, activity, roundState, votes: new Votes(), nodes, rounds: [] });
  expect(awaitedNames).toEqual(['S0', 'somebody']);
});
