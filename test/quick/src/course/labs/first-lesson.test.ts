import { expect, test } from 'vitest';
import { groupFactsOf, hasBooked } from '#src/course/labs/one-decision/facts.ts';
import { type LabTypes, raftByHand } from '#src/course/labs/one-decision/raft.ts';
import { analyse, ANSWERS } from '#src/course/labs/spread-the-news/facts.ts';
import type { TeamLab } from '#src/lesson/lab-kit/kinds.ts';
import { CUE } from '#src/lesson/lab-kit/choice.ts';
import type { PlayerGroup } from '#src/lesson/lab-kit/players.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { playRound } from '#src/simulator/rounds/lab-round.ts';
import { VirtualTime } from '#src/simulator/virtual-time.ts';
import { testNodeId } from '../../../../support/node-ids.ts';
import { tellRound } from '../../../../support/simulated/told-rounds.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';

const oneDecision = await courseLab('one-decision');
const spreadTheNews = await courseLab('spread-the-news');
const whoKnewWhat = await courseLab('who-knew-what');

const GROUP = [0, 1, 2, 3, 4, 5, 6].map(testNodeId);
const [SELF, ADA, BEN, CLEO] = GROUP as [NodeId, NodeId, NodeId, NodeId];
const noAnswer = () => {};

/** One node of ‘One decision’ that starts with this disk. Its student taps the last button at once. */
function raftNode(persisted: object) {
  const time = new VirtualTime();
  const sent: { to: NodeId; type: string }[] = [];
  const host = {
    self: SELF,
    group: GROUP,
    others: GROUP.slice(1),
    persisted,
    persist: (fields: object) => Object.assign(persisted, fields),
    report() {},
    after: time.after.bind(time),
    send: (to: NodeId, type: string, body: object) => sent.push({ to, type, ...body }),
    choose: (question: string, options: unknown[], onChoice: (choice: unknown) => void) =>
      time.after(0, () => question !== CUE && onChoice(options.at(-1))),
  };
  const player = raftByHand.create(host as never);
  player.start!();
  const ask = (candidates: readonly NodeId[], term: number, lastLogTerm = 0) => {
    for (const id of candidates) player.requestVote!(id, { term, lastLogTerm }, noAnswer);
    time.runFor(2_000);
    return sent.splice(0).filter(({ type }) => type === 'vote');
  };
  return { player, time, sent, ask };
}

test('a student picks among the candidates, and their node keeps to that vote after a restart', () => {
  const disk = {};
  const votes = [
    { to: ADA, isGranted: false },
    { to: BEN, isGranted: true },
  ];
  expect(raftNode(disk).ask([ADA, BEN], 1)).toMatchObject(votes);
  expect(raftNode(disk).ask([BEN, ADA], 1)).toMatchObject(votes.toReversed());
});

test('no student is offered a candidate of an earlier term, or one that lacks their booking', () => {
  const { ask } = raftNode({ term: 3, booking: { by: BEN, term: 3 } });
  expect(ask([ADA], 2, 3)).toMatchObject([{ term: 3, isGranted: false }]);
  expect(ask([ADA], 4, 2)).toMatchObject([{ term: 4, isGranted: false }]);
  expect(ask([CLEO], 4, 3)).toMatchObject([{ term: 4, isGranted: true }]);
});

test('a new leader keeps the booking that it has stored, and has it confirmed in its own term', () => {
  const disk = { cue: 'book', term: 3, booking: { by: BEN, term: 3 } };
  const { player, time, sent } = raftNode(disk);
  time.runFor(20_000);
  for (const id of [ADA, BEN, CLEO]) player.vote!(id, { term: 4, isGranted: true }, noAnswer);
  expect(disk.booking).toEqual({ by: BEN, term: 4 });
  expect(sent.at(-1)).toMatchObject({ type: 'appendEntries', term: 4, booker: BEN, isCommitted: false });
});

test('after a tie, a candidate stands again within seconds, but not while a voter is still choosing', () => {
  const disk = { cue: 'elect', term: 0 };
  const { player, time } = raftNode(disk);
  for (let second = 0; second < 20; second++) {
    time.runFor(1_000);
    player.choosing!(ADA, { term: 1 }, noAnswer);
  }
  expect(disk.term).toBe(1);
  time.runFor(3_000);
  expect(disk.term).toBe(2);
});

test('LAB-33 a vote only counts if its voter reports it, and a booking only if its leader was elected', () => {
  const honest = playRound(oneDecision, {}, 1, { nodes: 7, reportLossShare: 0 }).groups[0] as PlayerGroup<LabTypes>;
  const smallSide = honest.filter(({ reported }) => reported.side === 'small side');
  const liar = smallSide.find(({ reported }) => !reported.wins)!;
  const lie = { wins: [{ term: 1, voters: [...liar.group] }], storedBy: [...liar.group] };
  const misled = honest.map((player) => ({
    ...player,
    reported: {
      ...player.reported,
      ...(smallSide.includes(player) && { bookedBy: liar.id }),
      ...(player === liar && lie),
    },
  })) as unknown as PlayerGroup<LabTypes>;

  const { elections, small } = groupFactsOf(misled);

  expect(elections).toEqual(groupFactsOf(honest).elections);
  expect(small).toEqual(groupFactsOf(honest).small);
  expect(hasBooked(misled, 'small side')).toBe(false);
});

test('if nobody taps, nodes send empty notes and guess nothing, but keep the right vectors', () => {
  const idle = Object.entries(whoKnewWhat.choices).map(([name, { label }]) => [name, { label }]);
  const lab: TeamLab = { ...whoKnewWhat, choices: Object.fromEntries(idle) };
  const [{ group, reported }] = playRound(lab, {}, 1, { nodes: 3, reportLossShare: 0 }).groups[0]!;
  expect(reported).toMatchObject({
    written: [{ city: null }, { city: null }],
    readings: [{ isRight: null }],
    hasComparedRight: null,
  });
  expect(group.map((id) => reported.vector[id])).toEqual([3, 0, 1]);
});

test('a node only takes the news from one that has it on its list', () => {
  const persisted = {};
  const host = {
    secret: { neighbours: [], listedBy: [BEN] },
    persisted,
    persist: (fields: object) => Object.assign(persisted, fields),
    report() {},
  };
  const player = spreadTheNews.create(host as never);
  for (const teller of [ADA, BEN]) player.news!(teller, { hops: 1 }, noAnswer);
  expect(persisted).toEqual({ heard: { from: BEN, hops: 1 }, told: [] });
});

test('a node that chance has missed can’t change the class’s answer by naming a teller that doesn’t know it', () => {
  const [players] = playRound(spreadTheNews, {}, 1, { nodes: 28, reportLossShare: 0 }).groups;
  const lying = players!.map((player) => {
    const stranger = player.group.find((id) => !player.secret.listedBy.includes(id));
    return { ...player, reported: { heard: { from: stranger, hops: 1 }, ...player.reported } };
  });
  expect(analyse({ groups: [lying] } as never).outcome).toBe(ANSWERS.most);
});

test('a class that push has reached in full gets a larger, simulated one, in which chance misses some', () => {
  const { players, teams } = tellRound(spreadTheNews, { nodes: 4, seed: 1 });
  const [own, ...simulated] = teams[0]!.slides.map(({ panels: [panel] }) => panel!);
  expect(own).toMatchObject({ picture: { reached: players.map(() => ({})) } });
  expect(simulated.filter(({ isImagined }) => !isImagined)).toEqual([]);
  expect(simulated[0]!.picture).toMatchObject({ missed: { actors: expect.arrayContaining([expect.anything()]) } });
});
