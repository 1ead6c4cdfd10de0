import { isDeepStrictEqual } from 'node:util';
import type { AnyLabTypes } from '#src/lesson/lab-kit/protocol.ts';
import type { Message, Seen } from '#src/lesson/lab-kit/history.ts';
import type { Actor, Panel, Arrow } from '#src/room/slides/slide.ts';
import { textOf } from '#src/room/slides/words.ts';

/** Each lab has a file here, which says how its slides follow from a trace. None uses the lab's own `analyse`. */

export interface Traced {
  readonly numbers: (round: Round, panel: Panel) => readonly Rule[];
  /** Names the parts of a picture that are wrong, other than its words and arrows. A chart or a tally needs this. */
  readonly wrongParts?: (panel: Panel, round: Round) => string[];
  /** If an arrow isn't drawn just as its message was: what it may stand for. Null if the trace can't have it. */
  readonly asSent?: (arrow: Arrow, round: Round) => readonly Arrow[] | null;
}

export type Round = ReturnType<typeof roundOf>;

/** What a text must look like, with N for each number, and whether its numbers are right. */
export type Rule = readonly [
  RegExp,
  (numbers: readonly [number, ...number[]], about: readonly string[], text: string) => boolean,
];

export function roundOf({ groups, settings, historyOf, run }: Seen<AnyLabTypes>) {
  const players = groups.flat();
  return {
    groups,
    settings,
    players,
    run,
    messages: groups.flatMap((group) => historyOf(group).messages),
    reports: groups.flatMap((group) => historyOf(group).reports),
    playerOf: (id: string | undefined) => players.find((player) => player.id === id),
  };
}

export const are =
  (...expected: number[]) =>
  (numbers: readonly number[]) =>
    isDeepStrictEqual(numbers, expected);

export const tenths = (value: number) => Number(value.toFixed(1));
/** Whether this is that timestamp, rounded, and without its tens of seconds. */
export function isStampOf(seconds: number, timestampMs: number, roundedToMs: number): boolean {
  const tens = (timestampMs - 1_000 * seconds) / 10_000;
  return 10_000 * Math.abs(tens - Math.round(tens)) <= 0.51 * roundedToMs;
}
export const fieldOf = ({ body }: Message<AnyLabTypes>, name: string) => Reflect.get(body ?? {}, name);
export const arrived = (messages: Round['messages'], wanted: string) =>
  messages.filter(({ type, arrivesAt }) => type === wanted && arrivesAt !== null);
export const countOf = ({ role = [] }: Actor) => Number(/^(\d+) more/.exec(textOf(role, String))?.[1] ?? 1);

/** A tally of generals has each group once, and in a bad row just if its loyal members didn't all do the same. */
export function untracedTally({ picture }: Panel, { groups }: Round): string[] {
  if (picture.kind !== 'tally') return [];
  const drawn = picture.rows.flatMap((row) => row.groups.map((ids) => `${ids.join()} ${row.of.tone === 'bad'}`));
  const played = groups.map((group) => {
    const decisions = new Set(group.flatMap(({ secret, reported }) => (secret?.isTraitor ? [] : reported.attacks)));
    return `${group[0].group.join()} ${decisions.size > 1}`;
  });
  return isDeepStrictEqual(drawn.sort(), played.sort()) ? [] : ['the tally'];
}
