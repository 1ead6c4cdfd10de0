import { type MessageLooks, bodyIfType, type OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import type { Arrow, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import type { LabTypes } from './beliefs.ts';

const HEARTBEAT: Thing = { sign: 'heart', text: say`I’m here`, tone: 'blue' };
export const DEAD_VOTE: Thing = { sign: 'hand', text: say`it’s dead`, tone: 'pink' };
const ALIVE_VOTE: Thing = { sign: 'hand', text: say`it’s alive`, tone: 'blue' };

export const voteCount = (count: number): Thing => ({ sign: 'hand', text: say`‘dead’ votes: ${count}`, tone: 'pink' });

export const heartbeat = (from: string, to: string, isLost = false): Arrow => ({
  from,
  to,
  carries: HEARTBEAT,
  fate: isLost ? 'lost' : undefined,
});

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ cut }) => ({
    kind: 'stage',
    rows: [
      [
        { id: 'leader', sign: 'person', role: say`The leader`, leads: true },
        { id: 'deaf', sign: 'people', role: say`Some followers` },
      ],
    ],
    arrows: [heartbeat('leader', 'deaf', true), heartbeat('deaf', 'leader', cut === 'both ways')],
  }),
  topRowCount: 1,
  legend: [
    { ...HEARTBEAT, text: say`heartbeat: ‘I’m here’` },
    { sign: 'hand', text: say`has voted` },
  ],
  actorOf: ({ id, indexInGroup, reported: { leads, isDead } }) =>
    indexInGroup === 0
      ? { id, leads: leads !== false }
      : { id, holds: isDead === undefined ? [] : [{ sign: 'hand', text: say`voted` }] },
  carriedBy: (message) => {
    const [beat, vote] = [bodyIfType(message, 'beat'), bodyIfType(message, 'vote')];
    if (vote) return vote.isDead ? DEAD_VOTE : ALIVE_VOTE;
    if (!beat) return null;
    return beat.deadVoteCount > 0 ? voteCount(beat.deadVoteCount) : HEARTBEAT;
  },
  // The leader's heartbeats would show those who can't hear it that it's alive.
  inPublic: ({ type, to }, [leader]) => (type === 'beat' && to === leader.id ? HEARTBEAT : null),
};

export const labels: MessageLooks<LabTypes> = {
  beat: ({ deadVoteCount }) => (deadVoteCount > 0 ? `${deadVoteCount} say you’re dead` : 'I’m here'),
  vote: ({ isDead }) => (isDead ? 'it’s dead' : 'it’s alive'),
};

export function stateLabel(_id: string, { leads, isDead }: Partial<LabTypes['reported']>): string | null {
  if (leads !== undefined) return leads ? 'leads' : 'steps down';
  return isDead === undefined ? null : `says: ${isDead ? 'dead' : 'alive'}`;
}
