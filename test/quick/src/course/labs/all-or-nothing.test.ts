import { expect, test } from 'vitest';
import { protocolDefinitionOf, type LabNode } from '#src/lesson/lab-kit/lab-node.ts';
import { defaultSettings } from '#src/lesson/lab-kit/question.ts';
import { assignmentOf, newRound, RoundState } from '#src/lesson/lab-kit/round.ts';
import type { Cluster } from '#src/simulator/cluster.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { courseLab } from '../../../../support/simulated/course-lab.ts';
import { at, eventsOf, idOf, idsOf, step, tracedCluster } from '../../../../support/simulated/clusters.ts';

const lab = await courseLab('all-or-nothing');

const [COORDINATOR, ADA, BEN] = [0, 1, 2];

/** Long enough for a question, its retry and its reply, but shorter than the coordinator's pause between two outcomes. */
const EXCHANGE_MS = 1_000;
const EVERYBODY_TOLD_MS = 10_000;

const roundOf = (cluster: Cluster<LabNode>) =>
  newRound(lab, 1, { ...defaultSettings(lab), mayVoteNo: true }, [idsOf(cluster)], () => 0);

/** Tells every node its part, as after the round's start or a reload. */
function announce(cluster: Cluster<LabNode>): Cluster<LabNode> {
  for (const { id, node, protocols } of cluster.members)
    node.dispatch(() => protocols.assign(assignmentOf(roundOf(cluster), id)));
  cluster.time.runFor(EXCHANGE_MS);
  return cluster;
}

/** A coordinator and two participants, whose students decide when the test says so. */
const transaction = () =>
  announce(
    tracedCluster({ nodes: 3, seed: 1, maxWriteMs: 20, protocols: (node) => node.add(protocolDefinitionOf(lab)) }),
  );

/** Presses a button, if that student's page offers it. */
function press(cluster: Cluster<LabNode>, index: number, question: string, choice: Json): void {
  step(cluster, index, (labNode) => labNode.choose(question, choice));
  cluster.time.runFor(EXCHANGE_MS);
}

function reloadCoordinator(cluster: Cluster<LabNode>): void {
  cluster.members[COORDINATOR]!.crash();
  cluster.restart(COORDINATOR, true);
  announce(cluster);
}

const movesOf = (cluster: Cluster<LabNode>, index: number) =>
  at(cluster, index)
    .pendingChoices()
    .filter(({ question }) => question !== 'opinion');

const buttonsOf = (cluster: Cluster<LabNode>, index: number) => movesOf(cluster, index).map(({ question }) => question);

function whoPays(cluster: Cluster<LabNode>): { ada: unknown; ben: unknown } {
  cluster.time.runFor(EVERYBODY_TOLD_MS);
  const state = new RoundState(lab, roundOf(cluster));
  for (const event of eventsOf(cluster)) state.add(event);
  const pays = (index: number) => state.playerView(idOf(cluster, index))!.reported['didCommit'];
  return { ada: pays(ADA), ben: pays(BEN) };
}

test.each([1, 2])('a coordinator that has answered ‘abort’ never commits, after %i reloads', (reloads) => {
  const cluster = transaction();
  press(cluster, COORDINATOR, 'begin', true);
  press(cluster, ADA, 'vote', true);
  for (let reload = 0; reload < reloads; reload++) reloadCoordinator(cluster);
  const offered = buttonsOf(cluster, COORDINATOR);
  press(cluster, COORDINATOR, 'begin', true);
  while (buttonsOf(cluster, BEN).includes('vote')) press(cluster, BEN, 'vote', true);
  expect(whoPays(cluster)).toEqual({ ada: false, ben: false });
  expect(offered).toEqual([]);
});

test('a coordinator that has committed doesn’t offer a second vote after a reload', () => {
  const cluster = transaction();
  press(cluster, COORDINATOR, 'begin', true);
  press(cluster, ADA, 'vote', true);
  press(cluster, BEN, 'vote', true);
  reloadCoordinator(cluster);
  expect(buttonsOf(cluster, COORDINATOR)).toEqual([]);
  expect(whoPays(cluster)).toEqual({ ada: true, ben: true });
});

test('a coordinator that reloads before anybody has voted can ask again, and everybody pays', () => {
  const cluster = transaction();
  press(cluster, COORDINATOR, 'begin', true);
  reloadCoordinator(cluster);
  press(cluster, COORDINATOR, 'begin', true);
  for (const participant of [ADA, BEN]) press(cluster, participant, 'vote', true);
  expect(whoPays(cluster)).toEqual({ ada: true, ben: true });
});

test('a participant that is asked again while it thinks has only one vote', () => {
  const cluster = transaction();
  press(cluster, COORDINATOR, 'begin', true);
  reloadCoordinator(cluster);
  press(cluster, COORDINATOR, 'begin', true);
  const offered = buttonsOf(cluster, ADA);
  press(cluster, ADA, 'vote', false);
  press(cluster, ADA, 'vote', true);
  press(cluster, BEN, 'vote', true);
  expect(whoPays(cluster)).toEqual({ ada: false, ben: false });
  expect(offered).toEqual(['vote']);
});

test('LEAD-14 a vote that everybody gives at once has no countdown', () => {
  const cluster = transaction();
  press(cluster, COORDINATOR, 'begin', true);
  press(cluster, ADA, 'vote', true);
  expect(movesOf(cluster, BEN).map(({ remainingMs }) => remainingMs)).toEqual([null]);
});
