import type { MessageLooks, OwnPictures, PlayerGroup } from '../../../lesson/lab-kit/lab.ts';
import type { Actor, Thing } from '../../../room/slides/slide.ts';
import { say } from '../../../room/slides/words.ts';
import { countInState } from './facts.ts';
import type { State, LabTypes } from './saga.ts';

const STEP_LOOKS = [
  { role: 'Desk', sign: 'file', done: 'ordered', refused: 'refused', undone: 'cancelled' },
  { role: 'Barista', sign: 'coffee', done: 'brewed', refused: 'no beans', undone: 'poured out' },
  { role: 'Till', sign: 'card', done: 'paid', refused: 'not paid', undone: 'refunded' },
  { role: 'Courier', sign: 'box', done: 'delivered', refused: 'nobody in', undone: 'taken back' },
] as const;

const TONES = { done: 'blue', refused: 'bad', undone: 'pink' } as const;

export const REQUESTS = { do: { text: say`go`, tone: 'blue' }, undo: { text: say`undo`, tone: 'pink' } } satisfies {
  [type: string]: Thing;
};

/** A step that was compensated has still happened, so the node holds both. */
export function workerOf(id: string, step: number, state?: State): Actor {
  const look = STEP_LOOKS[step] ?? STEP_LOOKS[0];
  const states = state === 'undone' ? (['done', state] as const) : [state ?? []].flat();
  return {
    id,
    role: [look.role],
    holds: states.map((each) => ({ text: [look[each]], tone: TONES[each] })),
  };
}

const OPEN: Thing = { sign: 'wait', text: say`not finished` };
const DELIVERED: Thing = { sign: 'coffee', text: say`delivered`, tone: 'blue' };
const CANCELLED: Thing = { sign: 'no', text: say`cancelled`, tone: 'pink' };

function orderOf(team: PlayerGroup<LabTypes>): Thing {
  if (team[0].reported.state === 'undone') return CANCELLED;
  return countInState(team, 'done') === team.length ? DELIVERED : OPEN;
}

export const pictures: OwnPictures<LabTypes> = {
  setUp: ({ refused }) => {
    const states: State[] = refused ? ['done', 'done', 'refused'] : ['done'];
    return {
      kind: 'stage',
      rows: [STEP_LOOKS.map(({ role, sign }, step) => ({ ...workerOf(role, step, states[step]), sign }))],
      arrows: [],
    };
  },
  topRowCount: 0,
  actorOf: ({ id, indexInGroup, reported }) => workerOf(id, indexInGroup, reported.state),
  carriedBy: ({ type }) => (type === 'do' || type === 'undo' ? REQUESTS[type] : null),
  ofClass: (teams) => {
    const rows = [OPEN, DELIVERED, CANCELLED].map((of) => ({
      of,
      groups: teams.filter((team) => orderOf(team) === of).map(([{ group }]) => [...group]),
    }));
    return [{ title: say`The orders, one in each café`, picture: { kind: 'tally', rows } }];
  },
};

export const labels: MessageLooks<LabTypes> = { do: 'your turn', undo: 'undo it' };

export const stateLabel = (_id: string, { state }: Partial<LabTypes['reported']>): string | null => state ?? null;
