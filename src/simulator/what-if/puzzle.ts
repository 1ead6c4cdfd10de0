import { type MessageAction, possibleFaults } from '../../lesson/lab-kit/action.ts';
import {
  type AnyLab,
  type AnyLabTypes,
  type Groups,
  isComplete,
  startingSettings,
  type StoryBuilder,
} from '../../lesson/lab-kit/lab.ts';
import { brokenProperties } from '../../lesson/lab-kit/property.ts';
import type { AnyPuzzle } from '../../lesson/lab-kit/puzzle.ts';
import { MAX_ARROWS, type Timeline } from '../../room/activity/timeline.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { changeMoment, timeRangeAround } from './change-story.ts';
import { type SimulatedRoundResult, playRound } from '../rounds/lab-round.ts';
import type { NumberedMessage } from '../rounds/steering.ts';

/**
 * Plays a puzzle: a small simulated round of a lab, which is a classroom experiment, with a goal such as making a shop
 * sell a ticket twice. The player is the network, and each move is a fault at one message. The round is drawn as a time
 * diagram, its story, with a row for each node and an arrow for each message.
 */

export interface PuzzleMessage {
  readonly number: number;
  /** Names of nodes. */
  readonly from: string;
  readonly to: string;
  /** The label of its arrow: what the message carries, in a few words. */
  readonly says: string;
  /** On the diagram's time axis. */
  readonly sentAt: Milliseconds;
  readonly isLost: boolean;
  /** What a player can do with it. */
  readonly moves: readonly MessageAction[];
}

export interface PlayedPuzzle {
  readonly isSolved: boolean;
  /** How the round ended, in a sentence. Null if it never did. */
  readonly result: string | null;
  /** The diagram. Its captioned moments are the player's moves, in the order of their messages. */
  readonly story: Timeline;
  /** The messages in the picture, in the order in which they left. */
  readonly messages: readonly PuzzleMessage[];
}

type PuzzleAttempt = SimulatedRoundResult & { readonly isSolved: boolean };

/** Plays the puzzle with these moves, and draws the round. Null if no node has sent anything. */
export function playPuzzle(puzzle: AnyPuzzle, lab: AnyLab, changes: readonly MessageAction[]): PlayedPuzzle | null {
  const attempt = tryPuzzle(puzzle, { ...lab, story: storyWithAllMessages(puzzle, lab, changes) }, changes, true);
  const { isSolved, story, nameOf } = attempt;
  if (story === null || typeof story === 'string') return null;
  const messages = story.arrows.map(({ number, says, sentAt }): PuzzleMessage => {
    const sent = attempt.messages[number!]!;
    const [from, to] = [nameOf(sent.from), nameOf(sent.to)];
    const moves = legalMoves(sent, puzzle, lab);
    return { number: sent.number, from, to, says, sentAt, isLost: sent.lost !== null, moves };
  });
  const groups = finalGroups(attempt);
  const result = groups && (puzzle.result?.(groups, nameOf) ?? lab.result(groups, puzzleSettings(puzzle, lab)));
  return { isSolved, result, story, messages: messages.sort((a, b) => a.number - b.number) };
}

/**
 * Plays the puzzle with these moves, and says whether they solve it. Without `withStory`, it's much quicker than
 * `playPuzzle`.
 */
export function tryPuzzle(
  puzzle: AnyPuzzle,
  lab: AnyLab,
  changes: readonly MessageAction[],
  withStory = false,
): PuzzleAttempt {
  const settings = puzzleSettings(puzzle, lab);
  const { nodeCount, seed, playsOn = false } = puzzle;
  const conditions = { nodes: nodeCount, playsOn, reportLossShare: 0, isBrief: true, withStory, actions: changes };
  const played = playRound(lab, settings, seed, conditions);
  const groups = finalGroups(played);
  return { ...played, isSolved: groups !== null && reachesGoal(puzzle, lab, groups, settings) };
}

/** The moves that are allowed at a message, both for players and for `fewestMoves`. */
export function legalMoves(
  { number, lost }: NumberedMessage,
  { allowedMoves }: AnyPuzzle,
  lab: AnyLab,
): MessageAction[] {
  const { lane, recovers } = lab.protocol;
  // Unless the protocol recovers from its disk, a node that crashes has left the round, and that's never a solution.
  const mayCrash = Boolean(recovers);
  const faults = possibleFaults(number, { isLost: lost !== null, isStream: lane === 'stream', mayCrash });
  return faults.filter((move) => allowedMoves?.includes(move.do) ?? true);
}

/**
 * A lab's own story only has the messages that explain its result. This story has all, because the player may change
 * any.
 */
function storyWithAllMessages(
  puzzle: AnyPuzzle,
  lab: AnyLab,
  changes: readonly MessageAction[],
): StoryBuilder<AnyLabTypes> {
  return (group, past, settings) => {
    const messages = past.messages.slice(0, MAX_ARROWS);
    if (messages.length === 0) return 'Nobody sent a message.';
    const moments = changes.flatMap((fault) => {
      const message = messages.find(({ number }) => number === fault.message);
      return message ? [changeMoment({ fault, message, isUndone: false }, past.nameOf)] : [];
    });
    /** Each node's role before anything has happened, such as 'the ticket shop'. */
    const roles = group.map((player) => {
      const { title } = lab.role({ ...player, reported: {} }, settings, past.nameOf);
      return title.replace(/^./, (first) => first.toLowerCase());
    });
    const labStory = lab.story(group, past, settings);
    const hasAllMessages = messages.length === past.messages.length;
    return {
      // A row names its node's role, unless all have the same, or the lab reveals the node's secret instead, such as
      // 'the slow phone'.
      who: group.map(({ id, secret }, index) =>
        new Set(roles).size === 1 || lab.reveals?.(secret) ? id : [id, roles[index]!],
      ),
      messages,
      moments,
      shows: puzzle.shows ?? (typeof labStory === 'string' ? undefined : labStory.shows) ?? (() => null),
      span: timeRangeAround(messages, hasAllMessages ? past.reports.map(({ at }) => at).slice(-1) : []),
    };
  };
}

/** The groups at the end of the round. Null if it never ended, or if a node has left it. */
function finalGroups({ stuckStep, groups }: SimulatedRoundResult): Groups<AnyLabTypes> | null {
  const hasEnded = stuckStep === null && groups.length > 0 && groups.every(isComplete);
  return hasEnded ? (groups as Groups<AnyLabTypes>) : null;
}

function reachesGoal(puzzle: AnyPuzzle, lab: AnyLab, groups: Groups<AnyLabTypes>, settings: object): boolean {
  if ('isSolved' in puzzle) return puzzle.isSolved(groups, settings);
  // Otherwise the goal is to break the lab's property of this name.
  return brokenProperties(lab, settings, groups).some(({ name }) => name === puzzle.breaks);
}

const puzzleSettings = ({ settings }: AnyPuzzle, lab: AnyLab): object => ({
  ...startingSettings(lab),
  ...(settings as object),
});
