import { expect, test } from 'vitest';
import { protocolDefinitionOf, type LabNode } from '#src/lesson/lab-kit/lab-node.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { RankedClass } from '../../../../support/simulated/ranked-class.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

const lab = await courseLab('all-or-nothing');

const [COORDINATOR, BEN, CLEO, OUTSIDER] = [0, 1, 2, 3];

test.each([
  ['nobody lies, and Ben votes yes', null, true, true],
  ['a node of another team answers for Ben, who votes no', OUTSIDER, false, false],
  ['a teammate answers for Ben, who votes no', CLEO, false, false],
])('a reply only counts from the node that was asked: %s', (_what, liar, bensVote, commits) => {
  const room = new RankedClass<LabNode>({ nodes: 4, protocols: (node) => node.add(protocolDefinitionOf(lab)) });
  const team = [COORDINATOR, BEN, CLEO];
  const group = team.map((rank) => room.id(rank));
  const part = { number: 1, group, gone: [], secret: {}, settings: { ...defaultSettings(lab), mayVoteNo: true } };
  for (const rank of team) room.step(rank, (node) => node.assign(part));
  room.step(COORDINATOR, (node) => node.choose('begin', true));
  room.runFor(200);
  const yes = { type: 'prepare-answer', round: 1, id: '1.1', body: { yes: true } };
  if (liar !== null) room.step(COORDINATOR, (node) => node.receive(room.id(liar), yes));
  room.step(BEN, (node) => node.choose('vote', bensVote));
  room.step(CLEO, (node) => node.choose('vote', true));
  room.runFor(5_000);
  expect(room.machine(COORDINATOR).protocols['host'].disk.get('1/commit')).toBe(commits);
});

test('in all-or-nothing, a request from a node of another team never reaches the player', () => {
  const room = new RankedClass<LabNode>({ nodes: 4, protocols: (node) => node.add(protocolDefinitionOf(lab)) });
  const assign = (rank: number, team: readonly number[]) => {
    const group = team.map((member) => room.id(member));
    room.step(rank, (node) => node.assign({ number: 1, group, gone: [], secret: {}, settings: defaultSettings(lab) }));
  };
  assign(BEN, [COORDINATOR, BEN, CLEO]);
  // Only for Cleo is the outsider one of the team.
  assign(CLEO, [OUTSIDER, BEN, CLEO]);
  assign(OUTSIDER, [OUTSIDER, BEN, CLEO]);

  room.step(OUTSIDER, (node) => node.choose('begin', true));
  room.runFor(200);

  const isAskedToVote = (rank: number) =>
    room
      .machine(rank)
      .protocols.pendingChoices()
      .some(({ question }) => question === 'vote');
  expect([BEN, CLEO].map(isAskedToVote)).toEqual([false, true]);
});
