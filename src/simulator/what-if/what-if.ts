import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import { defaultSettings } from '../../lesson/lab-kit/question.ts';
import type { PlayerGroups } from '../../lesson/lab-kit/players.ts';
import type { Timeline } from '../../room/activity/timeline.ts';
import { changeStory, type PageText, pageTextsOf } from '../../lesson/lab-kit/change-story.ts';
import { type RoundConditions, type SimulatedRoundResult, playRound } from '../rounds/lab-round.ts';
import type { RecordedRound } from '../rounds/recorded-round.ts';
import type { MessageAction } from '../../lesson/lab-kit/action.ts';
import { factsOf } from '../../lesson/lab-kit/telling.ts';
import { fixedSizesOf } from '../../lesson/lab-kit/group-size.ts';

/**
 * ‘What if?’ replays a round of a lab with changes: faults at single messages, such as losing message 3. It returns how
 * the round ends then, and a story, which is a time diagram that explains why.
 */

/**
 * Everything that determines a simulated round. `nodes` is the number of nodes. The inherited fields repeat the
 * conditions under which the round was first played, such as its loss rate.
 */
export interface SimulatedRound extends Partial<
  Pick<RoundConditions, 'loss' | 'actions' | 'hasPlayedBefore' | 'hasUnevenLinks' | 'playsOn' | 'isBrief' | 'names'>
> {
  readonly settings: object;
  readonly nodes: number;
  /** Rounds with the same seed only differ by their changes. */
  readonly seed: number;
  /** The faults that the user has chosen. The round's other `actions` stay as they are. */
  readonly changes: readonly MessageAction[];
  /** A real class's round, whose delays, timers and choices are replayed. */
  readonly recorded?: RecordedRound;
}

export interface WhatIfResult {
  /** The lab's sentence about how the round ended. Null if it never did. */
  readonly result: string | null;
  /** The answer to the lab's question that the round shows. Null if it never ended. */
  readonly outcome: string | null;
  readonly story: Timeline | null;
  /** Whether the lab's messages travel on a reliable stream, which loses and repeats nothing. */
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
 *
 * @param baseline the round to compare with. The story says what differs from it, or else shows the first fault
 */
export function whatIf(lab: TeamLab, round: SimulatedRound, baseline?: SimulatedRound): WhatIfResult {
  const baselineTexts = baseline && play(lab, baseline, baseline.changes, []).pageTexts;
  // The change 'deliver' undoes a loss, so it's no fault. Without a baseline, the story ignores such changes.
  const isNoFault = (change: MessageAction) => change.do === 'deliver';
  return play(lab, round, baseline?.changes ?? round.changes.filter(isNoFault), baselineTexts ?? null).replay;
}

/** Only the lab's sentence about the round, which is quicker than `whatIf`. Null if the round never ended. */
export function resultSentence(lab: TeamLab, round: SimulatedRound): string | null {
  const finalGroups = groupsAtEnd(playRound(lab, round.settings, round.seed, roundConditions(lab, round)));
  return finalGroups && factsOf(lab, finalGroups, round.settings).summary;
}

/** Replays a real class's round without changes. Null if the simulator can't reproduce the recorded result. */
export function reproduceRound(
  lab: TeamLab,
  recorded: RecordedRound,
): { readonly round: SimulatedRound; readonly replay: WhatIfResult } | null {
  for (const attempt of [recorded, withPunctualTimers(recorded)]) {
    const { settings, groups } = attempt;
    const round = { settings, nodes: groups.flat().length, seed: 0, changes: [], recorded: attempt };
    const replay = whatIf(lab, round);
    if (replay.result === recorded.result) return { round, replay };
  }
  return null;
}

/**
 * Drops the recorded times at which timers fired (`wakeUpsMs`). A recording misses such a time if the node was busy
 * just before. The replay may then hold that timer back until the next recorded time, although it was punctual.
 */
function withPunctualTimers(recorded: RecordedRound): RecordedRound {
  const nodes = Object.entries(recorded.nodes).map(([id, node]) => [id, { ...node, wakeUpsMs: [] }]);
  return { ...recorded, nodes: Object.fromEntries(nodes) };
}

function roundConditions(
  lab: TeamLab,
  { changes, settings: _settings, seed: _seed, ...conditions }: SimulatedRound,
): RoundConditions {
  return {
    // `isBrief` takes short cuts that save time. In a lab whose nodes run simulations themselves, it reuses a few
    // simulations, so it can't replay a real class's round.
    isBrief: !(conditions.recorded && lab.uses?.simulator),
    ...conditions,
    reportLossShare: 0,
    actions: [...(conditions.actions ?? []), ...changes],
  };
}

/** The groups of nodes, with what they have reported. Null if the round got stuck, or if no group is left. */
const groupsAtEnd = ({ stuckStep, groups }: SimulatedRoundResult) =>
  stuckStep === null && groups.length > 0 ? (groups as PlayerGroups<AnyLabTypes>) : null;

/**
 * Plays a round. Its story shows the first difference from the baseline.
 * Also returns the texts that students' pages showed.
 *
 * @param baselineChanges the changes of the round that it's compared with
 * @param baselineTexts what students' pages showed in that round
 */
function play(
  lab: TeamLab,
  round: SimulatedRound,
  baselineChanges: readonly MessageAction[],
  baselineTexts: readonly PageText[] | null,
): { readonly replay: WhatIfResult; readonly pageTexts: readonly PageText[] } {
  const { settings, seed, changes } = round;
  const isIn = (list: readonly MessageAction[], change: MessageAction) =>
    list.some((each) => JSON.stringify(each) === JSON.stringify(change));
  const isUndone = (change: MessageAction) => !isIn(changes, change);
  const differences = [
    ...changes.filter((change) => !isIn(baselineChanges, change)),
    ...baselineChanges.filter(isUndone),
  ];
  const [firstDiff] = differences;
  const pageTexts: PageText[] = [];
  const played = playRound(lab, settings, seed, { ...roundConditions(lab, round), keepsTrace: true });
  const story = played.storyOf((group, history) => {
    pageTexts.push(...pageTextsOf(lab, settings, group, history));
    const message = history.messages.find(({ number }) => number === firstDiff?.message);
    // The change happened in another group.
    if (firstDiff && !message) return null;
    const change = firstDiff && message ? { fault: firstDiff, message, isUndone: isUndone(firstDiff) } : null;
    return changeStory(group, history, pageTexts, change, baselineTexts, lab.look.stateLabel);
  });
  const { messages, nameOf } = played;
  const finalGroups = groupsAtEnd(played);
  const replay = {
    result: finalGroups && factsOf(lab, finalGroups, settings).summary,
    outcome: finalGroups && factsOf(lab, finalGroups, settings).outcome,
    story,
    isStream: lab.lane === 'stream',
    messages: messages.map(({ number, from, to, type, lost }) => ({
      number,
      type,
      from: nameOf(from),
      to: nameOf(to),
      lost: lost !== null,
    })),
  };
  return { replay, pageTexts };
}

/** A class that's small enough to follow each message. */
const SMALL_CLASS_SIZE = 3;

/** One group is enough. If the lab sets no size, that has a node for each special role (such as a server), and two more. */
const minNodeCount = (lab: TeamLab, settings: object) => fixedSizesOf(lab, settings)[0] ?? lab.group.specialRoles + 2;

/** The round with which the editor's ‘What if?’ begins. */
export function smallestRound(lab: TeamLab): SimulatedRound {
  const settings = { ...defaultSettings(lab), ...lab.simulatedWith?.inEditor };
  return { settings, nodes: Math.max(SMALL_CLASS_SIZE, minNodeCount(lab, settings)), seed: 1, changes: [] };
}
