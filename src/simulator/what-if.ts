import type { AnyLab, AnyLabTypes, Groups, Message, Past } from '../labs/lab.ts';
import { drawnIn } from '../labs/story.ts';
import type { StoryView } from '../room/story.ts';
import { changeStory, type Reading, readingsOf } from './change-story.ts';
import { type Conditions, playRound } from './lab-round.ts';
import type { RecordedRound } from './recorded-round.ts';
import type { MessageAction } from '../labs/action.ts';

export interface SimulatedRound extends Partial<
  Pick<Conditions, 'loss' | 'actions' | 'hasPlayedBefore' | 'isUneven' | 'playsOn'>
> {
  readonly settings: object;
  readonly nodes: number;
  /** Rounds with the same seed only differ by their changes. */
  readonly seed: number;
  /** What a student can change. The round's other `actions` stay. */
  readonly changes: readonly MessageAction[];
  readonly recorded?: RecordedRound;
}

export interface WhatIf {
  /** The lab's sentence about the round. Null if it never ended. */
  readonly result: string | null;
  /** The answer that the round shows. Null if it never ended. */
  readonly outcome: string | null;
  readonly story: StoryView | null;
  /** In the order in which they left. */
  readonly messages: readonly {
    readonly number: number;
    /** Names of nodes. */
    readonly from: string;
    readonly to: string;
    readonly type: string;
    readonly lost: boolean;
  }[];
}

/** @param before the story says what has changed since this round. Without it, it shows the first fault */
export function whatIf(lab: AnyLab, round: SimulatedRound, before?: SimulatedRound): WhatIf {
  const known = before && play(lab, before, before.changes, []).readings;
  const isNoFault = ({ does }: MessageAction) => does === 'deliver';
  return play(lab, round, before?.changes ?? round.changes.filter(isNoFault), known ?? null).told;
}

/**
 * @param before the changes of the round to compare it with
 * @returns null if the simulator can't repeat this round: even without changes, its result is another one
 */
export function repeat(
  lab: AnyLab,
  recorded: RecordedRound,
  changes: readonly MessageAction[],
  before: readonly MessageAction[] = [],
): WhatIf | null {
  const { settings, groups } = recorded;
  const roundWith = (some: readonly MessageAction[]): SimulatedRound => ({
    settings,
    nodes: groups.flat().length,
    seed: 0,
    changes: some,
    recorded,
  });
  const unchanged = play(lab, roundWith([]), [], null);
  if (unchanged.told.result !== recorded.result) return null;
  if (changes.length + before.length === 0) return unchanged.told;
  const { readings } = before.length === 0 ? unchanged : play(lab, roundWith(before), before, []);
  return play(lab, roundWith(changes), before, readings).told;
}

/**
 * @param others the changes of the round that it's compared with
 * @param known what students read there
 */
function play(
  lab: AnyLab,
  { settings, seed, changes, recorded, ...given }: SimulatedRound,
  others: readonly MessageAction[],
  known: readonly Reading[] | null,
): { readonly told: WhatIf; readonly readings: readonly Reading[] } {
  const isIn = (all: readonly MessageAction[], one: MessageAction) =>
    all.some((each) => JSON.stringify(each) === JSON.stringify(one));
  const isUndone = (one: MessageAction) => !isIn(changes, one);
  const changed = [...changes.filter((one) => !isIn(others, one)), ...others.filter(isUndone)];
  const [fault] = changed;
  const overtakes = ({ does }: MessageAction) => does === 'delay' || does === 'repeat';
  // Labs can explain lost messages, but not those that overtake others.
  const isInOrder = lab.protocol.lane === 'stream' || !changes.some(overtakes);
  const readings: Reading[] = [];
  const telling: AnyLab = {
    ...lab,
    story: (group, past: Past<AnyLabTypes>) => {
      readings.push(...readingsOf(lab, settings, group, past));
      const message = past.messages.find(({ number }) => number === fault?.message);
      // Another group's story doesn't show the change.
      if (fault && !message) return '';
      const own = lab.story(group, past, settings);
      const isShown = ({ number }: Message<AnyLabTypes>) => !fault || number === fault.message;
      const { shows } = typeof own === 'string' ? {} : own;
      if (isInOrder && typeof own !== 'string' && own.messages.filter(isShown).some(drawnIn(own))) return own;
      const change = fault && message ? { fault, message, isUndone: isUndone(fault) } : null;
      return changeStory(group, past, readings, change, known, shows);
    },
  };
  const conditions = {
    ...given,
    notesLost: 0,
    tellsStory: true,
    actions: [...(given.actions ?? []), ...changes],
    // Brief rounds repeat a few runs of the simulator, and the class has seen others.
    isBrief: !(recorded && lab.uses?.simulator),
    ...(recorded && { recorded }),
  };
  const { stuckAt, groups, story, messages, nameOf } = playRound(telling, settings, seed, conditions);
  const ended = stuckAt === null && groups.length > 0 ? (groups as Groups<AnyLabTypes>) : null;
  const told = {
    result: ended && lab.result(ended, settings),
    outcome: ended && lab.outcome(ended, settings),
    story: typeof story === 'string' ? null : story,
    messages: messages.map(({ number, from, to, type, lost }) => ({
      number,
      type,
      from: nameOf(from),
      to: nameOf(to),
      lost: lost !== null,
    })),
  };
  return { told, readings };
}
