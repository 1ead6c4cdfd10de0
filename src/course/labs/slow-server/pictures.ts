import type { MessageLooks, OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import type { NodeId } from '../../../node/vocabulary.ts';
import type { Actor, StagePicture, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import { type LabTypes, QUEUE_CAPACITY, SHOWN } from './calls.ts';
import { MEAN_WORK_S, type ShownQueue } from './facts.ts';

/** How many calls one worker can do in a second. */
export const CAPACITY = 1 / MEAN_WORK_S;

export const callersIn = ({ callers }: ShownQueue, group: readonly NodeId[]) =>
  callers.map((place) => (place > 0 ? (group[place] ?? null) : null));

export const roomOf = ({ refuses }: LabTypes['settings']) => (refuses ? QUEUE_CAPACITY : SHOWN.calls);

const server = (id: string, queue: Actor['queue']): Actor => ({ id, sign: 'server', role: say`Server`, queue });

const CALLERS: Actor = { id: 'callers', sign: 'people', role: say`Callers` };
const CALL: Thing = { sign: 'letter', text: say`call` };

export const queueStage = (id: string, queue: Actor['queue'], caller: Actor = CALLERS): StagePicture => ({
  kind: 'stage',
  rows: [[caller, server(id, queue)]],
  arrows: [{ from: caller.id, to: id, carries: CALL }],
});

/** A team's small picture has room for this many calls. */
const LIVE_ROOM = 8;

export const pictures: OwnPictures<LabTypes> = {
  setUp: () =>
    queueStage('server', {
      of: [null, null, null],
      room: LIVE_ROOM,
      note: say`Each call: about ${MEAN_WORK_S} s of work`,
    }),
  topRowCount: 1,
  legend: [CALL, { sign: 'yes', text: say`reply` }, { sign: 'no', text: say`refused, or no reply`, tone: 'bad' }],
  actorOf: ({ id, group, indexInGroup, reported: { queue, lastReplyMs } }) => {
    // A reply's time would mislead here, because most replies come from queues that aren't drawn.
    if (indexInGroup > 0)
      return { id, holds: lastReplyMs === null ? [{ sign: 'no', text: say`no reply`, tone: 'bad' }] : [] };
    return {
      ...server(id, queue && { of: callersIn(queue, group), room: LIVE_ROOM }),
      holds: queue && [{ text: say`${queue.length} in this queue` }],
    };
  },
  carriedBy: ({ type }) => {
    if (type === 'call') return CALL;
    if (type === 'answer') return { sign: 'yes', text: say`reply` };
    return type === 'refusal' ? { sign: 'no', text: say`refused`, tone: 'bad' } : null;
  },
};

export const labels: MessageLooks<LabTypes> = { answer: 'reply', refusal: 'refused' };
