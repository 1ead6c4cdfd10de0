import * as v from 'valibot';
import type { RoomCode } from '#src/node/vocabulary.ts';

/** How many simulated students (‘classmates’ in the console) a teacher's page has, and how they behave. */

/** Enough for a lecture. They all share one thread. */
export const MAX_SIMULATED_STUDENTS = 100;

/** The limit if they link to each other over WebRTC: a page may have 500 connections, and two dozen nodes need more. */
export const MAX_SIMULATED_ON_WEBRTC = 12;

/** The sizes that the button ‘Try it alone’ offers. A seminar is just enough for a split with three on each side. */
export const CLASS_SIZES = { seminar: 6, class: 28, lecture: 100 } as const;

const flagSchema = (name: string) => v.boolean(`${name} must be true or false.`);
const countErrorMessage = ({ received }: v.BaseIssue<unknown>) =>
  `A page can hold 0 to ${MAX_SIMULATED_STUDENTS} classmates, not ${received}.`;

const settingsSchema = v.pipe(
  v.strictObject(
    {
      count: v.pipe(
        v.number(countErrorMessage),
        v.check((count) => Number.isInteger(count) && count >= 0 && count <= MAX_SIMULATED_STUDENTS, countErrorMessage),
      ),
      /** Whether the students act by themselves, such as by answering questions. Otherwise they only play labs. */
      alive: flagSchema('alive'),
      /** Whether they tap all the time, and some also behave badly, such as by coming late. It needs `alive`. */
      habits: flagSchema('habits'),
      /** They stand in for a class whose phones can't join. That class votes by hand, so they cast no votes. */
      handVotes: flagSchema('handVotes'),
      /** The same seed gives the same words, answers and pauses. */
      seed: v.union([v.number(), v.string()], 'seed must be a number or a text.'),
      /** Students who join from now on use data channels for all their links, for tests that are about WebRTC. */
      webrtc: flagSchema('webrtc'),
    },
    'The options for classmates are alive, habits, handVotes, seed and webrtc.',
  ),
  v.check(
    ({ count, webrtc }) => !webrtc || count <= MAX_SIMULATED_ON_WEBRTC,
    `Over WebRTC, a page can hold up to ${MAX_SIMULATED_ON_WEBRTC} classmates.`,
  ),
);
export type SimulatedSettings = Readonly<v.InferOutput<typeof settingsSchema>>;

export const NO_SIMULATED_STUDENTS: SimulatedSettings = {
  count: 0,
  alive: false,
  habits: false,
  handVotes: false,
  seed: 1,
  webrtc: false,
};

/** @throws a RangeError that says what is wrong */
export function checkedSettings(input: unknown): SimulatedSettings {
  const checked = v.safeParse(settingsSchema, input);
  if (!checked.success) throw new RangeError(checked.issues[0].message);
  return checked.output;
}

/** The settings are stored, so that a reloaded teacher's page can restart its simulated students. */
const STORAGE_KEY = 'netsplit.simulated';

export function saveSimulatedSettings(room: RoomCode, settings: Partial<SimulatedSettings>): void {
  sessionStorage.setItem(STORAGE_KEY, JSON.stringify({ room, settings: { ...NO_SIMULATED_STUDENTS, ...settings } }));
}

/** Null if this tab has stored no valid settings for this room. */
export function loadSimulatedSettings(room: RoomCode): SimulatedSettings | null {
  try {
    const stored = JSON.parse(sessionStorage.getItem(STORAGE_KEY) ?? '') as { room?: unknown; settings?: unknown };
    return stored.room === room ? checkedSettings(stored.settings) : null;
  } catch {
    return null;
  }
}
