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
import { MAX_ARROWS, type StoryView } from '../../room/lesson/story.ts';
import type { Milliseconds } from '../../node/vocabulary.ts';
import { momentOf, spanAround } from './change-story.ts';
import { type PlayedRound, playRound } from '../rounds/lab-round.ts';
import type { SentMessage } from '../rounds/steering.ts';

export interface PuzzleMessage {
  readonly number: number;
  /** Names of nodes. */
  readonly from: string;
  readonly to: string;
  /** What it carries, in a few words. */
  readonly says: string;
  /** On the picture's time axis. */
  readonly sentAt: Milliseconds;
  readonly isLost: boolean;
  /** What a player can do with it. */
  readonly moves: readonly MessageAction[];
}

export interface PlayedPuzzle {
  readonly isSolved: boolean;
  /** How the round ended, in a sentence. Null if it never did. */
  readonly result: string | null;
  /** Its moments are the moves, in the order of their messages. */
  readonly story: StoryView;
  /** The messages in the picture, in the order in which they left. */
  readonly messages: readonly PuzzleMessage[];
}

type TriedPuzzle = PlayedRound & { readonly isSolved: boolean };

/** @returns null if no node has sent anything */
export function playPuzzle(puzzle: AnyPuzzle, lab: AnyLab, changes: readonly MessageAction[]): PlayedPuzzle | null {
  const tried = tryPuzzle(puzzle, { ...lab, story: storyOfMoves(puzzle, lab, changes) }, changes, true);
  const { isSolved, story, nameOf } = tried;
  if (story === null || typeof story === 'string') return null;
  const messages = story.arrows.map(({ number, says, sentAt }): PuzzleMessage => {
    const sent = tried.messages[number!]!;
    const [from, to] = [nameOf(sent.from), nameOf(sent.to)];
    const moves = movesOf(sent, puzzle, lab);
    return { number: sent.number, from, to, says, sentAt, isLost: sent.lost !== null, moves };
  });
  const groups = endOf(tried);
  const result = groups && (puzzle.result?.(groups, nameOf) ?? lab.result(groups, settingsOf(puzzle, lab)));
  return { isSolved, result, story, messages: messages.sort((a, b) => a.number - b.number) };
}

/** Much quicker than `playPuzzle`, unless it tells the lab's story. */
export function tryPuzzle(
  puzzle: AnyPuzzle,
  lab: AnyLab,
  changes: readonly MessageAction[],
  tellsStory = false,
): TriedPuzzle {
  const settings = settingsOf(puzzle, lab);
  const { nodes, seed, playsOn = false } = puzzle;
  const conditions = { nodes, playsOn, notesLost: 0, isBrief: true, tellsStory, actions: changes };
  const played = playRound(lab, settings, seed, conditions);
  const groups = endOf(played);
  return { ...played, isSolved: groups !== null && reachesGoal(puzzle, lab, groups, settings) };
}

/** The moves that are allowed at a message, both for players and for `fewestMoves`. */
export function movesOf({ number, lost }: SentMessage, { only }: AnyPuzzle, lab: AnyLab): MessageAction[] {
  const { lane, recovers } = lab.protocol;
  // Unless its protocol recovers, a node that crashes has left the round, and that's never a solution.
  const mayCrash = Boolean(recovers);
  const all = possibleFaults(number, { isLost: lost !== null, isStream: lane === 'stream', mayCrash });
  return all.filter((move) => only?.includes(move.do) ?? true);
}

/** A lab's own story only has the messages that matter for it. This one has all, because any of them may be next. */
function storyOfMoves(puzzle: AnyPuzzle, lab: AnyLab, changes: readonly MessageAction[]): StoryBuilder<AnyLabTypes> {
  return (group, past, settings) => {
    const messages = past.messages.slice(0, MAX_ARROWS);
    if (messages.length === 0) return 'Nobody sent a message.';
    const moments = changes.flatMap((fault) => {
      const message = messages.find(({ number }) => number === fault.message);
      return message ? [momentOf({ fault, message, isUndone: false }, past.nameOf)] : [];
    });
    /** Each node's role before anything has happened, such as 'the ticket shop'. */
    const parts = group.map((seen) => {
      const { title } = lab.role({ ...seen, reported: {} }, settings, past.nameOf);
      return title.replace(/^./, (first) => first.toLowerCase());
    });
    const own = lab.story(group, past, settings);
    const isWhole = messages.length === past.messages.length;
    return {
      // Without a part, a row says what the lab reveals about its node, such as 'the slow phone'.
      who: group.map(({ id, secret }, place) =>
        new Set(parts).size === 1 || lab.reveals?.(secret) ? id : [id, parts[place]!],
      ),
      messages,
      moments,
      shows: puzzle.shows ?? (typeof own === 'string' ? undefined : own.shows) ?? (() => null),
      span: spanAround(messages, isWhole ? past.reports.map(({ at }) => at).slice(-1) : []),
    };
  };
}

/** Null if the round never ended, or if somebody has left it. */
function endOf({ stuckAt, groups }: PlayedRound): Groups<AnyLabTypes> | null {
  const hasEnded = stuckAt === null && groups.length > 0 && groups.every(isComplete);
  return hasEnded ? (groups as Groups<AnyLabTypes>) : null;
}

function reachesGoal(puzzle: AnyPuzzle, lab: AnyLab, groups: Groups<AnyLabTypes>, settings: object): boolean {
  if ('isSolved' in puzzle) return puzzle.isSolved(groups, settings);
  return brokenProperties(lab, settings, groups).some(({ name }) => name === puzzle.breaks);
}

const settingsOf = ({ settings }: AnyPuzzle, lab: AnyLab): object => ({
  ...startingSettings(lab),
  ...(settings as object),
});
