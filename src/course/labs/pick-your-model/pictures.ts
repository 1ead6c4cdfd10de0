import type { OwnPictures, PlayerGroup } from '../../../lesson/lab-kit/lab.ts';
import type { Assumptions } from '../../../lesson/lab-kit/system-models.ts';
import type { ListsPicture, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import { totalOf } from './facts.ts';
import type { LabTypes } from './trials.ts';

const ELECTION = ['never two leaders', 'a leader in the end'] as const;
const LOCK = ['never a stale write', 'all get their turn'] as const;

/** What must never happen, and what must happen in the end, as briefly as a picture needs it. */
const PROMISES: { readonly [name in Assumptions['algorithm']]: readonly [string, string] } = {
  'Naive election': ELECTION,
  'Bully election': ELECTION,
  Raft: ['one winner at most', ELECTION[1]],
  Paxos: ['never two values', 'a value in the end'],
  'Two-phase commit': ['all commit, or none', 'all learn the result'],
  'Lock without tokens': LOCK,
  'Lock with tokens': LOCK,
};

/** The two promises side by side, each with what is known about it. */
export function promises({ algorithm }: Assumptions, ofSafety: Thing[] = [], ofLiveness: Thing[] = []): ListsPicture {
  const [bad, good] = PROMISES[algorithm];
  return {
    kind: 'lists',
    lists: [
      {
        title: algorithm === 'Raft' ? say`Safety, per election` : say`Safety`,
        things: [{ text: [bad] }, ...ofSafety],
        moreCount: 0,
      },
      { title: say`Liveness`, things: [{ text: [good] }, ...ofLiveness], moreCount: 0 },
    ],
  };
}

export function promisesKept(players: PlayerGroup<LabTypes>, assumptions: Assumptions): ListsPicture {
  const runCount = totalOf(players, 'runCount');
  const record = (keptCount: number, otherwise: string): Thing[] => {
    if (runCount === 0) return [];
    return keptCount < runCount
      ? [{ sign: 'no', text: say`${[otherwise]} in ${runCount - keptCount} runs`, tone: 'bad' }]
      : [{ sign: 'yes', text: say`kept in ${runCount} runs`, tone: 'good' }];
  };
  return promises(
    assumptions,
    record(totalOf(players, 'safeRunCount'), 'broken'),
    // A run that is stopped can't break a promise about ‘the end’.
    record(totalOf(players, 'liveRunCount'), 'still waiting'),
  );
}

export const pictures: OwnPictures<LabTypes> = {
  setUp: (assumptions) => promises(assumptions),
  topRowCount: 0,
  actorOf: ({ id }) => ({ id }),
  carriedBy: () => null,
  ofClass: ([players], assumptions) => [
    { title: say`Runs so far: ${totalOf(players, 'runCount')}`, picture: promisesKept(players, assumptions) },
  ],
  ofNode: ({ id, reported: { runCount = 0, safeRunCount = 0 } }) => ({
    kind: 'stage',
    rows: [[{ id, holds: [{ text: say`safe runs: ${safeRunCount} of ${runCount}` }] }]],
    arrows: [],
  }),
};
