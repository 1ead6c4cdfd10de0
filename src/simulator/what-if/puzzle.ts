import { type MessageAction, possibleFaults } from '../../lesson/lab-kit/action.ts';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import { type PlayerGroups, hasAllMembers } from '../../lesson/lab-kit/players.ts';
import { defaultSettings } from '../../lesson/lab-kit/question.ts';
import { brokenProperties } from '../../lesson/lab-kit/property.ts';
import type { AnyPuzzle } from '../../lesson/lab-kit/puzzle.ts';
import { MAX_ARROWS, type Timeline } from '../../room/activity/timeline.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { changeMoment, timeRangeAround } from '../../lesson/lab-kit/change-story.ts';
import { type SimulatedRoundResult, playRound } from '../rounds/lab-round.ts';
import type { NumberedMessage } from '../rounds/steering.ts';
import type { StoryBuilder } from '../../lesson/lab-kit/story.ts';
import { factsOf } from '../../lesson/lab-kit/telling.ts';

/**
 * Plays a puzzle: a small simulated round of a lab, with a goal such as making a shop sell a ticket twice. The player
 * is the network, and each move is a fault at one message. The round is drawn as a time diagram, its story, with a row
 * for each node and an arrow for each message.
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
  /** What a player can do with this message. */
  readonly moves: readonly MessageAction[];
}

export interface PlayedPuzzle {
  readonly isSolved: boolean;
  /** How the round ended, in a sentence. Null if it never did. */
  readonly result: string | null;
  /** The diagram. Its captioned moments are the player's moves, in the order of their messages. */
  readonly story: Timeline;
  /** The messages in the diagram, in the order in which they left. */
  readonly messages: readonly PuzzleMessage[];
}

type PuzzleAttempt = SimulatedRoundResult & { readonly isSolved: boolean };

/** Plays the puzzle with these moves, and draws the round. Null if no node has sent anything. */
export function playPuzzle(puzzle: AnyPuzzle, lab: TeamLab, changes: readonly MessageAction[]): PlayedPuzzle | null {
  const attempt = tryPuzzle(puzzle, lab, changes, /* keepsTrace */ true);
  const { isSolved, nameOf } = attempt;
  const story = attempt.storyOf(storyWithAllMessages(puzzle, lab, changes));
  if (story === null) return null;
  const messages = story.arrows.map(({ number, label, sentAt }): PuzzleMessage => {
    const sent = attempt.messages[number!]!;
    const [from, to] = [nameOf(sent.from), nameOf(sent.to)];
    const moves = legalMoves(sent, puzzle, lab);
    return { number: sent.number, from, to, says: label, sentAt, isLost: sent.lost !== null, moves };
  });
  const groups = finalGroups(attempt);
  const result =
    groups && (puzzle.result?.(groups, nameOf) ?? factsOf(lab, groups, puzzleSettings(puzzle, lab)).summary);
  return { isSolved, result, story, messages: messages.sort((a, b) => a.number - b.number) };
}

/** Says whether these moves solve the puzzle. Without `keepsTrace`, it's much quicker than `playPuzzle`. */
export function tryPuzzle(
  puzzle: AnyPuzzle,
  lab: TeamLab,
  changes: readonly MessageAction[],
  keepsTrace = false,
): PuzzleAttempt {
  const settings = puzzleSettings(puzzle, lab);
  const { nodeCount, seed, runsPastScript = false } = puzzle;
  // `playsOn` lets the nodes go on after the lab's last step, and `isBrief` takes short cuts that save time.
  const conditions = {
    nodes: nodeCount,
    playsOn: runsPastScript,
    reportLossShare: 0,
    isBrief: true,
    keepsTrace,
    actions: changes,
  };
  const played = playRound(lab, settings, seed, conditions);
  const groups = finalGroups(played);
  return { ...played, isSolved: groups !== null && reachesGoal(puzzle, lab, groups, settings) };
}

/** The moves that are allowed at a message, both for players and for `fewestMoves`. */
export function legalMoves(
  { number, lost }: NumberedMessage,
  { allowedMoves }: AnyPuzzle,
  lab: TeamLab,
): MessageAction[] {
  const { lane, resumesAfterRestart } = lab;
  // Unless the protocol recovers from its disk, a node that crashes has left the round, and that's never a solution.
  const mayCrash = Boolean(resumesAfterRestart);
  const faults = possibleFaults(number, { isLost: lost !== null, isStream: lane === 'stream', mayCrash });
  return faults.filter((move) => allowedMoves?.includes(move.do) ?? true);
}

/** It has every message, because the player may change any of them. */
function storyWithAllMessages(puzzle: AnyPuzzle, lab: TeamLab, changes: readonly MessageAction[]): StoryBuilder {
  return (group, history, settings) => {
    const messages = history.messages.slice(0, MAX_ARROWS);
    if (messages.length === 0) return null;
    const moments = changes.flatMap((fault) => {
      const message = messages.find(({ number }) => number === fault.message);
      return message ? [changeMoment({ fault, message, isUndone: false }, history.nameOf)] : [];
    });
    /** Each node's role before anything has happened, such as 'the ticket shop'. */
    const roles = group.map((player) => {
      const { title } = lab.look.role({ ...player, reported: {} }, settings, history.nameOf);
      return title.replace(/^./, (first) => first.toLowerCase());
    });
    const hasAllMessages = messages.length === history.messages.length;
    return {
      // A row names its node's role, unless all have the same, or the row will say what the lab told only this node
      // (its secret), such as that it's the slow phone.
      shownNodes: group.map(({ id, secret }, index) =>
        new Set(roles).size === 1 || lab.look.describeSecret?.(secret) ? id : [id, roles[index]!],
      ),
      messages,
      moments,
      stateLabel: puzzle.stateLabel ?? lab.look.stateLabel,
      // Unless messages were cut off, the diagram extends to the last report of a node's state.
      timeRange: timeRangeAround(messages, hasAllMessages ? history.reports.map(({ at }) => at).slice(-1) : []),
    };
  };
}

/** The groups of nodes, with their last reports. Null if the round got stuck, or if a node has left it. */
function finalGroups({ stuckStep, groups }: SimulatedRoundResult): PlayerGroups<AnyLabTypes> | null {
  const hasEnded = stuckStep === null && groups.length > 0 && groups.every(hasAllMembers);
  return hasEnded ? (groups as PlayerGroups<AnyLabTypes>) : null;
}

function reachesGoal(puzzle: AnyPuzzle, lab: TeamLab, groups: PlayerGroups<AnyLabTypes>, settings: object): boolean {
  if ('isSolved' in puzzle) return puzzle.isSolved(groups, settings);
  // Otherwise the goal is to break the lab's property of this name.
  return brokenProperties(lab, settings, groups).some(({ name }) => name === puzzle.propertyToBreak);
}

const puzzleSettings = ({ settings }: AnyPuzzle, lab: TeamLab): object => ({
  ...defaultSettings(lab),
  ...(settings as object),
});
