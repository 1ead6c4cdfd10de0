import * as v from 'valibot';
import type { Cancel } from '../../../node/runtime/host.ts';
import { shuffled } from '../../../node/runtime/shuffled.ts';
import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import { nodeIdSchema } from '../../../node/wire/signaling-messages.ts';
import {
  anyOf,
  messagesOf,
  type LabHost,
  type LabProtocol,
  type Messages,
  type Player,
  type Reported,
} from '../../../lesson/lab-kit/lab.ts';

const place = v.object({ id: nodeIdSchema, at: v.number() });
type Place = v.InferOutput<typeof place>;

const messages = messagesOf({
  stand: [{}, { at: v.array(v.number()) }],
  open: [{ places: v.array(place), tickets: v.array(v.number()) }, {}],
  leave: [{}],
  gone: [{ who: nodeIdSchema }, {}],
  take: [{ ticket: v.number() }, {}],
});

const reports = {
  /** Its places on the clock, or its number if a remainder decides. */
  at: v.array(v.number()),
  /** The numbers of the coats that it had at first. */
  tickets: v.array(v.number()),
  /** How many coats it has had since the beginning, and how many it has now. */
  had: v.number(),
  coats: v.number(),
  /** When somebody goes home: how many coats it gives away, and how many of them haven't arrived yet. */
  moved: v.number(),
  onTheWay: v.number(),
  isHome: v.boolean(),
};

export type LabTypes = {
  settings: { rule: 'remainder' | 'clock' | 'clock, 20 places each' };
  choices: { hour: number; home: 'now' };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

export const COATS_EACH = 10;
export const PLACES_EACH = 20;

/** Tickets have numbers from 0 up to this one. On the clock, there are a thousand for each hour. */
export const TICKETS = 12_000;
const HOURS = [12, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11];

const CHOOSE_WITHIN_MS: Milliseconds = 15_000;

/** Long enough to see who has how many coats. */
const LOOK_MS: Milliseconds = 3_000;

/**
 * Two ways to divide data among nodes: by a remainder, and by consistent hashing (Karger et al., 1997). Left
 * out: nodes that join, and copies in case a node crashes.
 */
export const cloakroom: LabProtocol<LabTypes> = { lane: 'stream', messages, reports, create };

function create(host: LabHost<LabTypes>): Player<LabTypes> {
  const { self, group, others, settings } = host;
  const first = group[0]!;
  const random = () => host.random();
  const coats = new Set<number>();
  let places: readonly Place[] = [];
  let hasSomebodyLeft = false;
  let stopAsking: Cancel = () => {};

  /**
   * Who keeps the coat with this ticket. The list of places is only empty if a node has lied, and then the coat stays
   * here.
   */
  const keeperOf = (ticket: number): NodeId => {
    if (settings.rule === 'remainder') return places[ticket % places.length]?.id ?? self;
    // After the last place, the clock begins again.
    const next = places.find(({ at }) => at >= ticket) ?? places[0];
    return next?.id ?? self;
  };

  const open = (all: readonly Place[], tickets: readonly number[]): void => {
    places = all;
    for (const ticket of tickets) if (keeperOf(ticket) === self) coats.add(ticket);
    const at = places.flatMap((one) => (one.id === self ? one.at : []));
    host.report({ at, tickets: [...coats], had: coats.size, coats: coats.size });
    stopAsking = host.after(LOOK_MS, () => {
      const goHome = () => (self === first ? letGo(self) : host.send(first, 'leave', {}));
      stopAsking = host.choose('home', ['now'], goHome, {
        withinMs: CHOOSE_WITHIN_MS,
        otherwise: () => 'now',
      });
    });
  };

  /** The first node hears from everyone who wants to go home, and lets only one of them go. */
  const letGo = (who: NodeId): void => {
    // Somebody has to stay.
    if (hasSomebodyLeft || places.every(({ id }) => id === who)) return;
    hasSomebodyLeft = true;
    host.callWithRetry(others, 'gone', { who }, () => {});
    moveCoats(who);
  };

  const moveCoats = (who: NodeId): void => {
    stopAsking();
    places = places.filter(({ id }) => id !== who);
    const moving = [...coats].filter((ticket) => keeperOf(ticket) !== self);
    let onTheWay = moving.length;
    for (const ticket of moving) {
      coats.delete(ticket);
      host.callWithRetry([keeperOf(ticket)], 'take', { ticket }, () => host.report({ onTheWay: --onTheWay }));
    }
    host.report({ isHome: who === self, moved: moving.length, onTheWay, coats: coats.size });
  };

  /** Where this node stands. With a remainder, only the order of all nodes matters. */
  const stand = (): number[] => {
    if (settings.rule === 'remainder') return [group.indexOf(self)];
    const count = settings.rule === 'clock' ? 1 : PLACES_EACH;
    return Array.from({ length: count }, () => TICKETS * random());
  };

  return {
    start() {
      if (self !== first) return;
      host.callWithRetry(others, 'stand', {}, (answers) => {
        const all = [...answers, [self, { at: stand() }] as const];
        const inOrder = all.flatMap(([id, { at }]) => at.map((one) => ({ id, at: one }))).sort((a, b) => a.at - b.at);
        const numbers = Array.from({ length: TICKETS }, (_, number) => number);
        const tickets = shuffled(numbers, random).slice(0, COATS_EACH * all.length);
        host.callWithRetry(others, 'open', { places: inOrder, tickets }, () => {});
        open(inOrder, tickets);
      });
    },
    stand(_from, _body, answer) {
      if (settings.rule !== 'clock') return answer({ at: stand() });
      const choose = (hour: number) => answer({ at: [1_000 * ((hour % 12) + random())] });
      const otherwise = () => anyOf(HOURS, random);
      host.choose('hour', HOURS, choose, { withinMs: CHOOSE_WITHIN_MS, otherwise });
    },
    open(_from, { places: all, tickets }, answer) {
      open(all, tickets);
      answer({});
    },
    leave: (from) => letGo(from),
    gone(_from, { who }, answer) {
      moveCoats(who);
      answer({});
    },
    take(_from, { ticket }, answer) {
      coats.add(ticket);
      host.report({ coats: coats.size });
      answer({});
    },
  };
}
