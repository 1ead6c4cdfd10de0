import type { MessageLooks, OwnPictures } from '../../../lesson/lab-kit/lab.ts';
import { minutesAndSeconds } from '../../../lesson/lab-kit/label.ts';
import type { Actor, Thing, TimePicture } from '../../../room/slides/slide.ts';
import { say, type Words } from '../../../room/slides/words.ts';
import { type LabTypes, SET_BACK_MS, watchSecondsOf } from './clocks.ts';
import { SLOW_ROUND_TRIP_MS } from './facts.ts';

const REQUEST: Thing = { text: say`time?` };
const REPLY: Thing = { sign: 'clock', text: say`the time`, tone: 'blue' };
export const SET_BACK: Thing = { sign: 'clock', text: say`set back ${SET_BACK_MS / 1_000} s`, tone: 'pink' };

export const timeServer = (id: string): Actor => ({ id, sign: 'server', role: say`Server` });

/** Where a request leaves, where the server replies, and where the reply arrives, in a picture from 0 to 10. */
interface Trip {
  readonly start: number;
  readonly turn: number;
  readonly end: number;
}
export const MIDDLE = 5;
export const SLOW_TRIP: Trip = { start: 0.4, turn: 1.4, end: 9.6 };
export const EVEN_TRIP: Trip = { ...SLOW_TRIP, turn: MIDDLE };
export const FIRST_AND_LAST: readonly Trip[] = [
  { start: 0.4, turn: 2.2, end: 4 },
  { start: 6, turn: 7.8, end: 9.6 },
];

type Lane = Pick<TimePicture['lanes'][number], 'actor'> & Partial<TimePicture['lanes'][number]>;

export function roundTrips(server: Lane, asker: Lane, ...trips: Trip[]): TimePicture {
  const [serverId, askerId] = [server.actor.id, asker.actor.id];
  return {
    kind: 'time',
    until: 2 * MIDDLE,
    lanes: [server, asker].map((lane) => ({ spans: [], ...lane })),
    arrows: trips.flatMap(({ start, turn, end }) => [
      { from: askerId, to: serverId, carries: REQUEST, at: start, arrivesAt: turn },
      { from: serverId, to: askerId, carries: REPLY, at: turn, arrivesAt: end },
    ]),
  };
}

export const wholeTrip = (text: Words) => ({
  from: SLOW_TRIP.start,
  to: SLOW_TRIP.end,
  thing: { text },
});

export const pictures: OwnPictures<LabTypes> = {
  setUp: (settings) => {
    const { measures } = settings;
    const server = { actor: timeServer('server') };
    const actor: Actor = { id: 'you', sign: 'person', role: say`You` };
    if (measures === 'how fast it runs')
      return roundTrips(
        server,
        { actor, spans: [wholeTrip(say`${watchSecondsOf(settings)} seconds`)] },
        ...FIRST_AND_LAST,
      );
    if (measures === 'how long it takes')
      return roundTrips(server, { actor, events: [{ at: MIDDLE, thing: SET_BACK }] }, SLOW_TRIP);
    return roundTrips(server, { actor, spans: [wholeTrip(say`round trip: ${SLOW_ROUND_TRIP_MS} ms`)] }, SLOW_TRIP);
  },
  topRowCount: 1,
  legend: [
    { ...REPLY, text: say`a reply with the time` },
    { sign: 'clock', text: say`has estimated the time` },
  ],
  actorOf: ({ id, indexInGroup, reported: { errorBoundMs, quickErrorBoundMs } }) => {
    if (indexInGroup === 0) return timeServer(id);
    const boundMs = errorBoundMs ?? quickErrorBoundMs;
    return { id, holds: boundMs === undefined ? [] : [{ sign: 'clock', text: say`±${Math.round(boundMs)} ms` }] };
  },
  carriedBy: ({ type }) => (type === 'time' ? REQUEST : REPLY),
};

export const labels: MessageLooks<LabTypes> = {
  time: 'what time is it?',
  'time-answer': ({ answered }) => `it’s ${minutesAndSeconds(answered)}`,
};

export function stateLabel(_id: string, { adjustsClock, quickOffsetMs }: Partial<LabTypes['reported']>): string | null {
  if (adjustsClock !== undefined) return adjustsClock ? 'clock adjusted' : 'clock left alone';
  return quickOffsetMs === undefined ? null : 'has measured';
}
