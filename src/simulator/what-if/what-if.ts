import type { AnyLab, AnyLabTypes, Groups, Message, Past } from '../../lesson/lab-kit/lab.ts';
import { drawnIn } from '../../lesson/lab-kit/story.ts';
import type { StoryView } from '../../room/lesson/story.ts';
import { changeStory, type Reading, readingsOf } from './change-story.ts';
import { type Conditions, type PlayedRound, playRound } from '../rounds/lab-round.ts';
import type { RecordedRound } from '../rounds/recorded-round.ts';
import type { MessageAction } from '../../lesson/lab-kit/action.ts';

export interface SimulatedRound extends Partial<
  Pick<Conditions, 'loss' | 'actions' | 'hasPlayedBefore' | 'isUneven' | 'playsOn' | 'isBrief' | 'names'>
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
  /** Whether its messages take the stream, which loses and repeats nothing. */
  readonly isStream?: boolean;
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

/**
 * Plays a round with its changes, and tells what happened.
 * @param before the round to compare with: the story says what has changed since. Without it, the story shows the first
 * fault
 */
export function whatIf(lab: AnyLab, round: SimulatedRound, before?: SimulatedRound): WhatIf {
  const known = before && play(lab, before, before.changes, []).readings;
  const isNoFault = (change: MessageAction) => change.do === 'deliver';
  return play(lab, round, before?.changes ?? round.changes.filter(isNoFault), known ?? null).told;
}

/** Only the lab's sentence about the round, which is quicker than `whatIf`. Null if the round never ended. */
export function resultOf(lab: AnyLab, round: SimulatedRound): string | null {
  const ended = groupsAtEnd(playRound(lab, round.settings, round.seed, conditionsOf(lab, round)));
  return ended && lab.result(ended, round.settings);
}

/** A class's round in the simulator. Null if it can't be repeated: even without changes, its result is another one. */
export function repetitionOf(
  lab: AnyLab,
  recorded: RecordedRound,
): { readonly round: SimulatedRound; readonly told: WhatIf } | null {
  for (const attempt of [recorded, withPunctualTimers(recorded)]) {
    const { settings, groups } = attempt;
    const round = { settings, nodes: groups.flat().length, seed: 0, changes: [], recorded: attempt };
    const told = whatIf(lab, round);
    if (told.result === recorded.result) return { round, told };
  }
  return null;
}

/**
 * A recording only shows that a node woke if it had been quiet before. In a lab with many messages, a timer that was on
 * time can therefore be mistaken for a later one.
 */
function withPunctualTimers(recorded: RecordedRound): RecordedRound {
  const nodes = Object.entries(recorded.nodes).map(([id, node]) => [id, { ...node, wokeMs: [] }]);
  return { ...recorded, nodes: Object.fromEntries(nodes) };
}

function conditionsOf(
  lab: AnyLab,
  { changes, settings: _settings, seed: _seed, ...given }: SimulatedRound,
): Conditions {
  return {
    // Brief rounds repeat a few runs of the simulator, and the class has seen others.
    isBrief: !(given.recorded && lab.uses?.simulator),
    ...given,
    notesLost: 0,
    actions: [...(given.actions ?? []), ...changes],
  };
}

const groupsAtEnd = ({ stuckAt, groups }: PlayedRound) =>
  stuckAt === null && groups.length > 0 ? (groups as Groups<AnyLabTypes>) : null;

/**
 * @param others the changes of the round that it's compared with
 * @param known what students read there
 */
function play(
  lab: AnyLab,
  round: SimulatedRound,
  others: readonly MessageAction[],
  known: readonly Reading[] | null,
): { readonly told: WhatIf; readonly readings: readonly Reading[] } {
  const { settings, seed, changes } = round;
  const isIn = (all: readonly MessageAction[], one: MessageAction) =>
    all.some((each) => JSON.stringify(each) === JSON.stringify(one));
  const isUndone = (one: MessageAction) => !isIn(changes, one);
  const changed = [...changes.filter((one) => !isIn(others, one)), ...others.filter(isUndone)];
  const [fault] = changed;
  const overtakes = (change: MessageAction) => change.do === 'delay' || change.do === 'repeat';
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
  const played = playRound(telling, settings, seed, { ...conditionsOf(lab, round), tellsStory: true });
  const { story, messages, nameOf } = played;
  const ended = groupsAtEnd(played);
  const told = {
    result: ended && lab.result(ended, settings),
    outcome: ended && lab.outcome(ended, settings),
    story: typeof story === 'string' ? null : story,
    isStream: lab.protocol.lane === 'stream',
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
