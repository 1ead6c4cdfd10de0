import { expect, test } from 'vitest';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { protocolDefinitionOf, type LabNode } from '#src/lesson/lab-kit/lab-node.ts';
import { assignmentOf, newRound } from '#src/lesson/lab-kit/round.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { courseLab, pressing } from '../../../../support/simulated/course-lab.ts';
import { factsOf } from '#src/lesson/lab-kit/telling.ts';

const lab = await courseLab('traitors');

const withIdleCommanders = pressing(lab, 'order', undefined);

test.each([
  { nodes: 7, traitors: 1 },
  { nodes: 10, traitors: 4 },
])('a class of $nodes sees the right answer, even if no commander taps', ({ nodes, traitors }) => {
  const settings = { ...defaultSettings(lab), traitors };
  const { groups, stuckStep } = playRound(withIdleCommanders, settings, 1, { nodes, reportLossShare: 0 });
  expect(stuckStep).toBeNull();
  expect(factsOf(lab, [groups[0]!, ...groups.slice(1)], settings).outcome).toMatchSnapshot();
});

test('a teacher who goes on without a traitor only has to say so once, for both of its lies', () => {
  const cluster = new Cluster<LabNode>({ nodes: 4, seed: 1, protocols: (node) => node.add(protocolDefinitionOf(lab)) });
  const round = newRound(lab, 1, defaultSettings(lab), [cluster.members.map(({ id }) => id)], () => 0);
  const ids = round.groups.flat();
  const assign = (hurried: typeof ids) => {
    for (const { id, node, protocols } of cluster.members)
      node.dispatch(() => protocols.assign(assignmentOf({ ...round, hurried }, id)));
    cluster.time.runFor(1_000);
  };
  const openQuestions = () =>
    cluster.members.flatMap(({ protocols }) => protocols.pendingChoices()).map(({ question }) => question);
  cluster.linkAll();
  assign([]);
  const traitor = ids.find((id) => (round.secrets[id] as { isTraitor: boolean }).isTraitor);
  assign(ids.filter((id) => id !== traitor));
  expect(openQuestions()).toEqual(['say', 'say']);

  assign(ids);

  expect(openQuestions()).toEqual([]);
});

test('the round waits for what its loyal lieutenants conclude', () => {
  const { groups } = playRound(pressing(lab, 'opinion', undefined), defaultSettings(lab), 1, {
    nodes: 7,
    reportLossShare: 0,
  });
  const asked = groups.flat().filter(({ indexInGroup, secret }) => indexInGroup > 0 && !secret.isTraitor);
  expect(asked.map(({ reported }) => reported.opinion)).toEqual([null, null, null]);
});
