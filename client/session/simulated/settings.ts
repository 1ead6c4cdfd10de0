import * as v from 'valibot';
import type { RoomCode } from '#src/node/vocabulary.ts';

/** The most simulated students in a page: a lecture. They share one thread. */
export const MAX_CLASSMATES = 100;

/** The most that link to each other over WebRTC. Browsers allow a page 500 connections, and two dozen nodes need more. */
export const MAX_CLASSMATES_ON_WEBRTC = 12;

/** The sizes that ‘Try it alone’ offers. A seminar is just enough for two halves of three. */
export const CLASS_SIZES = { seminar: 6, class: 28, lecture: 100 } as const;

const flag = (name: string) => v.boolean(`${name} must be true or false.`);
const countProblem = ({ received }: v.BaseIssue<unknown>) =>
  `A page can hold 0 to ${MAX_CLASSMATES} classmates, not ${received}.`;

const settingsSchema = v.pipe(
  v.strictObject(
    {
      count: v.pipe(
        v.number(countProblem),
        v.check((count) => Number.isInteger(count) && count >= 0 && count <= MAX_CLASSMATES, countProblem),
      ),
      /** They answer, write and pass notes without being asked. Otherwise they only play their part in a lab. */
      alive: flag('alive'),
      /** While they're alive, some also behave badly: see `habits.ts`. */
      habits: flag('habits'),
      /** The same seed gives the same words, answers and pauses. */
      seed: v.union([v.number(), v.string()], 'seed must be a number or a text.'),
      /** Those that join from now on use data channels for all their links, for tests that are about WebRTC. */
      webrtc: flag('webrtc'),
    },
    'The options for classmates are alive, habits, seed and webrtc.',
  ),
  v.check(
    ({ count, webrtc }) => !webrtc || count <= MAX_CLASSMATES_ON_WEBRTC,
    `Over WebRTC, a page can hold up to ${MAX_CLASSMATES_ON_WEBRTC} classmates.`,
  ),
);
export type ClassmateSettings = Readonly<v.InferOutput<typeof settingsSchema>>;

export const NO_CLASSMATES: ClassmateSettings = { count: 0, alive: false, habits: false, seed: 1, webrtc: false };

/** @throws a RangeError that says what is wrong */
export function checkedSettings(input: unknown): ClassmateSettings {
  const checked = v.safeParse(settingsSchema, input);
  if (!checked.success) throw new RangeError(checked.issues[0].message);
  return checked.output;
}

/** The settings are stored, so that a reloaded teacher's page can restart its simulated students. */
const KEY = 'netsplit.classmates';

export function saveClassmates(room: RoomCode, settings: Partial<ClassmateSettings>): void {
  sessionStorage.setItem(KEY, JSON.stringify({ room, settings: { ...NO_CLASSMATES, ...settings } }));
}

/** Null if this tab has never had any in this room. */
export function loadClassmates(room: RoomCode): ClassmateSettings | null {
  try {
    const stored = JSON.parse(sessionStorage.getItem(KEY) ?? '') as { room?: unknown; settings?: unknown };
    return stored.room === room ? checkedSettings(stored.settings) : null;
  } catch {
    return null;
  }
}
