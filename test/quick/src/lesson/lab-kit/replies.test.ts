import { expect, test } from 'vitest';
import { protocolDefinitionOf } from '#src/lesson/lab-kit/lab-node.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';
import { at, idOf, orderedCluster, step } from '../../../../support/simulated/clusters.ts';
import { hostOf } from '../../../../support/simulated/hosts.ts';

const lab = await courseLab('all-or-nothing');

const [COORDINATOR, BEN, CLEO, OUTSIDER] = [0, 1, 2, 3];

test.each([
  ['nobody lies, and Ben votes yes', null, true, true],
  ['a node of another team answers for Ben, who votes no', OUTSIDER, false, false],
  ['a teammate answers for Ben, who votes no', CLEO, false, false],
])('a reply only counts from the node that was asked: %s', (_what, liar, bensVote, commits) => {
  const cluster = orderedCluster({ nodes: 4, protocols: (node) => node.add(protocolDefinitionOf(lab)) });
  const team = [COORDINATOR, BEN, CLEO];
  const group = team.map((index) => idOf(cluster, index));
  const part = {
    number: 1,
    group,
    startingGroup: group,
    gone: [],
    secret: {},
    settings: { ...defaultSettings(lab), mayVoteNo: true },
  };
  for (const index of team) step(cluster, index, (node) => node.assign(part));
  step(cluster, COORDINATOR, (node) => node.choose('begin', true));
  cluster.time.runFor(200);
  const yes = { type: 'prepare-answer', round: 1, id: '1.1', body: { yes: true } };
  if (liar !== null) step(cluster, COORDINATOR, (node) => node.receive(idOf(cluster, liar), yes));
  step(cluster, BEN, (node) => node.choose('vote', bensVote));
  step(cluster, CLEO, (node) => node.choose('vote', true));
  cluster.time.runFor(5_000);
  expect(hostOf(at(cluster, COORDINATOR)).disk.get('1/commit')).toBe(commits);
});

test('in all-or-nothing, a request from a node of another team never reaches the player', () => {
  const cluster = orderedCluster({ nodes: 4, protocols: (node) => node.add(protocolDefinitionOf(lab)) });
  const assign = (index: number, team: readonly number[]) => {
    const group = team.map((member) => idOf(cluster, member));
    step(cluster, index, (node) =>
      node.assign({ number: 1, group, startingGroup: group, gone: [], secret: {}, settings: defaultSettings(lab) }),
    );
  };
  assign(BEN, [COORDINATOR, BEN, CLEO]);
  // Only for Cleo is the outsider one of the team.
  assign(CLEO, [OUTSIDER, BEN, CLEO]);
  assign(OUTSIDER, [OUTSIDER, BEN, CLEO]);

  step(cluster, OUTSIDER, (node) => node.choose('begin', true));
  cluster.time.runFor(200);

  const isAskedToVote = (index: number) =>
    at(cluster, index)
      .pendingChoices()
      .some(({ question }) => question === 'vote');
  expect([BEN, CLEO].map(isAskedToVote)).toEqual([false, true]);
});
