import * as v from 'valibot';
import { messagesOf, type Messages, type Reported } from '../../../lesson/lab-kit/lab.ts';

/** Programmers take these for granted (Deutsch and others, 1994). In each round, another one is false. */
export const FALLACIES = [
  'reliable',
  'latency',
  'bandwidth',
  'secure',
  'topology',
  'administrator',
  'cost',
  'homogeneous',
] as const;
export type Fallacy = (typeof FALLACIES)[number];

export const THINGS = 50;

/** A shop makes as many items as it's asked for. */
const count = v.pipe(v.number(), v.integer(), v.minValue(1), v.maxValue(THINGS));

const thing = v.object({
  number: v.number(),
  /** A number, but text in an old format. */
  price: v.union([v.number(), v.string()]),
  picture: v.string(),
});
export type Thing = v.InferOutput<typeof thing>;

export const messages = messagesOf({
  go: [{ round: v.number() }, { guess: v.picklist(FALLACIES) }],
  get: [{ round: v.number(), from: v.number(), count }, { things: v.pipe(v.array(thing), v.minLength(1)) }],
  was: [{ round: v.number(), fallacy: v.picklist(FALLACIES) }, {}],
});

export const reports = {
  /** Reported by the second shop: how many rounds are over. */
  played: v.number(),
  /**
   * Reported by a customer: in how many rounds it has guessed, how often rightly, the last round's fallacy, and its
   * guess in this round.
   */
  guessed: v.number(),
  named: v.number(),
  was: v.picklist(FALLACIES),
  says: v.nullable(v.picklist(FALLACIES)),
  /**
   * A customer's view of the list: different items, repeated ones, the sum of their prices, prices that came as text,
   * their size, the time for all, and for the slowest in ms.
   */
  things: v.number(),
  twice: v.number(),
  sum: v.number(),
  oldPrices: v.number(),
  kB: v.number(),
  seconds: v.number(),
  slowest: v.number(),
  /** The first shop was silent, so it asked the second. */
  other: v.boolean(),
  /** Seconds for the list with slow messages, for the same in a single call, and with little bandwidth. */
  latency: v.number(),
  oneCall: v.number(),
  bandwidth: v.number(),
};

export type LabTypes = {
  settings: object;
  /** In which order the fallacies are shown. Only the two shops know it. */
  secret: { order: readonly Fallacy[] };
  choices: { begin: number; guess: Fallacy };
  /** The second shop saves the number of its round, and of the last one that has begun. */
  persisted: { round: number; begun: number; guess: Fallacy; named: number; guessed: number };
  reported: Reported<typeof reports>;
  messages: Messages<typeof messages>;
};

/** The correct total for all items: item n costs €n. */
export const SUM = (THINGS * (THINGS + 1)) / 2;

/** One item in five has a large picture. */
const bytesOf = (number: number) => (number % 5 === 0 ? 4_000 : 60);

const cleanThing = (number: number): Thing => ({
  number,
  price: number,
  picture: 'x'.repeat(bytesOf(number)),
});

/** The item at this place, as the shop sends it. Some fallacies only show on the links, not here. */
export function thingAt(place: number, broken: Fallacy | null): Thing {
  const clean = cleanThing(place);
  switch (broken) {
    case 'secure':
      // Somebody changes a price on the way.
      return place === 7 ? { ...clean, price: 700 } : clean;
    case 'administrator':
      // One administrator sorts by price, the other one in reverse. So some
      // items come twice, and others never.
      return place % 2 === 0 ? cleanThing(THINGS + 1 - place) : clean;
    case 'cost':
      // The same picture in a wasteful format, which takes four times as many bytes.
      return { ...clean, picture: clean.picture.repeat(4) };
    case 'homogeneous':
      return place % 5 === 1 ? { ...clean, price: `${place} euros` } : clean;
    default:
      return clean;
  }
}
