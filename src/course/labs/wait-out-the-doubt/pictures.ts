import type { MessageLooks, OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import type { Milliseconds } from '../../../node/vocabulary.ts';
import type { Thing } from '../../../room/slides/slide.ts';
import { say, type Words } from '../../../room/slides/words.ts';
import type { LabTypes } from './commit-wait.ts';
import { secondsText } from './facts.ts';

export const TURN: Thing = { text: say`your turn` };

export const seconds = (ms: Milliseconds): Words => [secondsText(ms)];

const doubtfulClock = (errorMs: Milliseconds): Thing => ({ sign: 'clock', text: say`±${seconds(errorMs)}` });

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ errorMs }) => {
    const holds = [doubtfulClock(errorMs)];
    return {
      kind: 'time',
      until: 10,
      lanes: [
        {
          actor: { id: 'you', sign: 'person', role: say`You`, holds },
          events: [{ at: 1.5, thing: { sign: 'file', text: say`write`, tone: 'pink' } }],
          spans: [{ from: 1.5, to: 6.5, thing: { text: say`wait?` } }],
        },
        {
          actor: { id: 'next', sign: 'person', role: say`Next`, holds },
          events: [{ at: 8, thing: { sign: 'file', text: say`write`, tone: 'blue' } }],
          spans: [],
        },
      ],
      arrows: [{ from: 'you', to: 'next', carries: TURN, at: 6.5, arrivesAt: 8 }],
    };
  },
  topRowCount: 0,
  legend: [
    { sign: 'clock', text: say`chooses a wait` },
    { sign: 'wait', text: say`has chosen` },
    { sign: 'file', text: say`writes`, tone: 'blue' },
    { sign: 'yes', text: say`later stamp`, tone: 'good' },
    { sign: 'no', text: say`earlier stamp`, tone: 'bad' },
  ],
  actorOf: ({ id, reported: { wait, hasChalk, isLater } }, { errorMs }) => {
    if (hasChalk) return { id, tone: 'blue', holds: [{ sign: 'file', text: say`writes`, tone: 'blue' }] };
    if (isLater === false) return { id, holds: [{ sign: 'no', text: say`earlier`, tone: 'bad' }] };
    if (isLater) return { id, holds: [{ sign: 'yes', text: say`later`, tone: 'good' }] };
    return {
      id,
      holds: [wait === undefined ? doubtfulClock(errorMs) : { sign: 'wait', text: seconds(wait * errorMs) }],
    };
  },
  carriedBy: ({ type }) => (type === 'chalk' ? TURN : null),
};

export const labels: MessageLooks<LabTypes> = {
  chalk: ({ timestamp }) => `I wrote at ${minutesAndSeconds(timestamp)}`,
};

export function stateLabel(_id: string, { hasChalk, isLater }: Partial<LabTypes['reported']>): string | null {
  if (hasChalk) return 'waiting';
  if (isLater === undefined) return null;
  return isLater ? 'later time' : 'not later';
}
