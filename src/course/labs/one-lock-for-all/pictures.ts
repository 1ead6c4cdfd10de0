import { sumOf, type OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import { tallyOf } from '../../../lesson/lab-kit/telling.ts';
import type { Actor, Arrow, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import { totalNotifications } from './facts.ts';
import type { LabTypes } from './queue.ts';

export const LOCK: Thing = { sign: 'lock', text: say`lock`, tone: 'good' };
export const WAITS: Thing = { sign: 'wait', text: say`waits` };
export const DONE: Thing = { sign: 'yes', text: say`done` };
export const WOKEN: Thing = { sign: 'news', text: say`woken`, tone: 'bad' };
export const SERVES: Thing = { sign: 'coffee', text: say`serves` };

const WAITING: Thing = { sign: 'wait', text: say`waiting` };
const WORKING: Thing = { sign: 'lock', text: say`at work`, tone: 'good' };
const FINISHED: Thing = { sign: 'yes', text: say`finished` };

/** A phone draws at most this many notifications, and counts the rest. */
const MAX_DRAWN_NOTIFICATIONS = 20;

const watchArrow = (from: string, to: string): Arrow => ({ from, to, carries: { sign: 'eye', text: say`watches` } });

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ about, watches }) => {
    const watched = {
      'one lock': { id: 'first', sign: 'person', holds: [LOCK] },
      'a leader': { id: 'first', sign: 'person', role: say`Leader`, leads: true },
      baristas: { id: 'first', sign: 'storage', role: say`List of baristas` },
    } satisfies { [about: string]: Actor };
    const others = ['second', 'third'].map((id): Actor => ({
      id,
      sign: 'person',
      role: about === 'baristas' ? say`Customer` : say`Waits`,
    }));
    const isQueue = about !== 'baristas' && watches === 'the one before';
    return {
      kind: 'stage',
      rows: isQueue ? [[watched[about], ...others]] : [[watched[about]], others],
      arrows: [watchArrow('second', 'first'), watchArrow('third', isQueue ? 'second' : 'first')],
    };
  },
  topRowCount: 0,
  actorOf: ({ id }) => ({ id }),
  carriedBy: () => null,
  ofClass: (groups) => [
    {
      title: say`${groups.length > 1 ? say`Each team has its own lock. ` : []}Notifications so far, in the whole class: ${sumOf(groups.map(totalNotifications))}`,
      picture: tallyOf(groups.flat(), [WAITING, WORKING, FINISHED], ({ reported }) => {
        if (reported.holdsLock) return WORKING;
        return reported.hasHadLock || reported.hasRestarted ? FINISHED : WAITING;
      }),
    },
  ],
  ofNode: ({ reported: { notificationCount = 0 } }) => {
    const things = Array.from({ length: Math.min(notificationCount, MAX_DRAWN_NOTIFICATIONS) }, () => WOKEN);
    return {
      kind: 'lists',
      lists: [
        { title: say`Your notifications: ${notificationCount}`, things, moreCount: notificationCount - things.length },
      ],
    };
  },
};

export function stateLabel(_id: string, reported: Partial<LabTypes['reported']>): string | null {
  const { holdsLock, hasServingRole, hasHadLock, notificationCount, baristaCount } = reported;
  if (baristaCount) return `${baristaCount} baristas`;
  if (holdsLock) return hasServingRole ? 'serves' : 'has the lock';
  if (hasHadLock) return 'done';
  return notificationCount ? 'notified' : null;
}
