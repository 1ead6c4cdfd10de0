import allOrNothing from '../labs/all-or-nothing/lab.ts';
import { definitionOf, type LabNode } from '../../lesson/lab-kit/lab-node.ts';
import {
  type AnyLab,
  type AnyLabTypes,
  type Group,
  type PlayerView,
  startingSettings,
} from '../../lesson/lab-kit/lab.ts';
import { assignmentOf, RoundState } from '../../lesson/lab-kit/round.ts';
import theDuel from '../labs/the-duel/lab.ts';
import { PROPOSERS } from '../labs/the-duel/paxos.ts';
import twoKings from '../labs/two-kings/lab.ts';
import type { LabTypes as Kings } from '../labs/two-kings/member.ts';
import { type Lesson, NO_LESSON } from '../../room/lesson/lesson.ts';
import type { Json } from '../../node/vocabulary.ts';
import type { Trial } from './trial.ts';
import { BEGINS_AT, MAX_WRITE_MS } from './world.ts';

interface LabSpecification extends Pick<Trial<LabNode>, 'nodes' | 'mayStop' | 'withinMs'> {
  readonly settings: { readonly [name: string]: Json };
  /** Makes the choice that starts the algorithm, at the first node. */
  readonly choose?: (first: LabNode) => void;
  readonly isBroken: (all: Group<AnyLabTypes>) => boolean;
  readonly isDone: (survivors: Group<AnyLabTypes>) => boolean;
}

/** Lets the simulator play a lab's protocol under any system model, and judge it by safety and liveness. */
function trialOf(lab: AnyLab, specification: LabSpecification): Trial<LabNode> {
  let lesson: Lesson = { ...NO_LESSON, lab: lab.name, number: 1, phase: 'play' };
  let round = new RoundState(lab, lesson);
  const trial: Trial<LabNode> = {
    ...specification,
    add: (node) => node.add(definitionOf(lab, { isSimulated: true })),
    begins: (run, index) => {
      const { members, time } = run.cluster;
      if (time.now() < BEGINS_AT) return time.at(BEGINS_AT, () => trial.begins(run, index));
      if (lesson.groups.length === 0) {
        const settings = { ...startingSettings(lab), ...specification.settings };
        lesson = { ...lesson, settings, groups: [members.map(({ id }) => id)] };
        round = new RoundState(lab, lesson);
      }
      const { id, node, protocols, incarnation } = members[index]!;
      node.dispatch(() => protocols.use(assignmentOf(lesson, id)));
      if (index === 0 && incarnation === 1) node.dispatch(() => specification.choose?.(protocols));
    },
    lesson: () => lesson,
    left: (run, index) => {
      lesson = { ...lesson, gone: [...lesson.gone, run.cluster.members[index]!.id] };
      for (const each of run.left) trial.begins(run, each);
    },
    breaks: (event) => {
      round.add(event);
      return event.type === 'note' && round.groups().some(specification.isBroken);
    },
    isDone: ({ left }) => {
      const [all] = round.groups();
      return specification.isDone(all!.filter(({ place }) => left.includes(place)) as never);
    },
  };
  return trial;
}

/** Safety: no two colours are chosen. Liveness: in the end, every proposer knows one. */
export const paxosTrial = () =>
  trialOf(theDuel, {
    nodes: 5,
    mayStop: 1,
    withinMs: 20_000,
    settings: { retry: 'after a while' },
    isBroken: theDuel.measures.two.share,
    isDone: (survivors) =>
      survivors.every(({ place, reported }) => place >= PROPOSERS || reported.colour !== undefined),
  });

/** Safety: all commit, or nobody does. Liveness: in the end, every voter knows which. */
export const commitTrial = () =>
  trialOf(allOrNothing, {
    nodes: 5,
    mayStop: 2,
    withinMs: 60_000,
    settings: {},
    choose: (coordinator) => coordinator.choose('begin', true),
    isBroken: (all) => new Set(all.flatMap(({ reported }) => reported.commits ?? [])).size > 1,
    isDone: (survivors) =>
      survivors.every(({ reported, at, downAt }) => {
        const sinceVoteMs = (downAt ?? Infinity) - at['votes']!;
        // A node that crashed just after it voted may have lost the vote, which wasn't on the disk yet.
        const isTakenBack = sinceVoteMs >= 0 && sinceVoteMs <= MAX_WRITE_MS;
        return reported.votes === undefined || reported.commits !== undefined || isTakenBack;
      }),
  });

/** The leader that a node follows in this incarnation, or itself if it leads. */
const leaderOf = ({ isUp, upAt, reported, at }: PlayerView<AnyLabTypes>) =>
  isUp && at['leader']! > upAt! ? (reported as Kings['reported']).leader : null;

/** Safety: at most one living node has followers. Liveness: in the end, all follow one leader. */
export const electionTrial = (by: Kings['settings']['by']) =>
  trialOf(twoKings, {
    nodes: 5,
    mayStop: 2,
    withinMs: 15_000,
    settings: { by },
    isBroken: (all) => {
      const followed = new Set(all.map(leaderOf));
      return all.filter(({ id, isUp }) => isUp && followed.has(id)).length > 1;
    },
    isDone: (survivors) => {
      const [leader, ...others] = new Set(survivors.map(leaderOf));
      return others.length === 0 && survivors.some(({ id }) => id === leader);
    },
  });
