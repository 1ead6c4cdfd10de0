import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import { defaultSettings } from '../../lesson/lab-kit/question.ts';
import { isSameQuestion, minGroupSize } from '../../lesson/lab-kit/round.ts';
import type { Json } from '../../node/vocabulary.ts';
import type { RecordedRound } from '../rounds/recorded-round.ts';
import { reproduceRound, type SimulatedRound, type WhatIfResult, whatIf } from './what-if.ts';
import { fixedSizesOf } from '../../lesson/lab-kit/group-size.ts';

/**
 * Chooses the round for ‘What if?’, which lets a class replay its round of a lab with some messages changed. That is
 * the class's own round, if the simulator can reproduce it from its recording, and otherwise a simulated one like it.
 */

/** What every page knows about a round that a class, or one of its teams, has played. */
export interface RealRound {
  readonly settings: { readonly [name: string]: Json };
  /** Players are listed group by group. The first ones in a group have the special roles, such as coordinator. */
  readonly names: readonly string[];
  /** The answer to the lab's question that the round showed. Null if the round was ended early. */
  readonly outcome: string | null;
  /** The delays, timers and choices of the real round. Null if they weren't recorded. */
  readonly recorded: RecordedRound | null;
}

/** The round that ‘What if?’ begins with. */
export interface RoundToChange {
  readonly round: SimulatedRound;
  /** True for a simulated round like the class's, and false for a replay of the class's own. */
  readonly isSimulated: boolean;
  /** True if no simulated round was found that shows the class's answer. */
  readonly hasOtherOutcome: boolean;
}

/**
 * The most nodes in a simulated round. A class of more than 24 usually plays in teams anyway. If the lab uses services,
 * such as the Raft store or the replicated board, a round of 24 would take up to twenty seconds.
 */
const MAX_NODES = { plain: 24, withServices: 8 };

/**
 * The search for a round with the class's outcome ends after this many rounds or messages, which take a laptop a few
 * seconds. It doesn't look at a clock, so that every page finds the same round.
 */
const SEARCH_LIMITS = { rounds: 12, messages: 8_000 };

/** Returns null if neither the class's own round nor a simulated one ends with something to change. */
export function roundToChange(lab: TeamLab, realRound: RealRound): RoundToChange | null {
  return replayedRound(lab, realRound) ?? similarRound(lab, realRound);
}

function replayedRound(lab: TeamLab, { recorded }: RealRound): RoundToChange | null {
  try {
    const reproduced = recorded && reproduceRound(lab, recorded);
    if (!reproduced || !hasSomethingToChange(lab, reproduced.replay)) return null;
    return { round: reproduced.round, isSimulated: false, hasOtherOutcome: false };
  } catch {
    // A recording comes from a file, which may hold anything.
    return null;
  }
}

function similarRound(lab: TeamLab, realRound: RealRound): RoundToChange | null {
  // A recording's file may name settings that the lab doesn't have, or values that it doesn't allow.
  const validSettings = Object.entries(realRound.settings).filter(([name, value]) =>
    lab.settings[name]?.values.includes(value),
  );
  const settings = { ...defaultSettings(lab), ...Object.fromEntries(validSettings) };
  const classSize = realRound.names.length;
  const minNodes = fixedSizesOf(lab, settings)[0] ?? minGroupSize(lab);
  const nodes = Math.max(minNodes, Math.min(classSize, lab.uses ? MAX_NODES.withServices : MAX_NODES.plain));
  // A repeated name would make sentences ambiguous, so it's left empty, and the simulator picks another.
  const names = realRound.names.slice(0, nodes).map((name, index, all) => (all.indexOf(name) === index ? name : ''));
  // Some answers are numbers that depend on the size of the class. A smaller round can't be expected to match those.
  const wantedOutcome =
    nodes >= classSize || isSameQuestion(lab, settings, nodes, classSize) ? realRound.outcome : null;
  let fallback: RoundToChange | null = null;
  for (let seed = 0, messageCount = 0; seed < SEARCH_LIMITS.rounds && messageCount < SEARCH_LIMITS.messages; seed++) {
    // `isBrief` takes short cuts that save time, but it would put the lab's brief settings in place of the class's.
    const round = { settings, nodes, names, seed, changes: [], isBrief: lab.simulatedWith?.briefly === undefined };
    const replay = whatIf(lab, round);
    messageCount += replay.messages.length;
    if (!hasSomethingToChange(lab, replay)) continue;
    const candidate = {
      round,
      isSimulated: true,
      hasOtherOutcome: wantedOutcome !== null && replay.outcome !== wantedOutcome,
    };
    if (!candidate.hasOtherOutcome) return candidate;
    fallback ??= candidate;
  }
  return fallback;
}

/**
 * Whether the round has ended, and its `story`, a time diagram, has the arrow of a numbered message to select. A lab
 * without messages needs no arrow.
 */
function hasSomethingToChange(lab: TeamLab, { result, story }: WhatIfResult): boolean {
  const sendsMessages = Object.keys(lab.messages).length > 0;
  return result !== null && (!sendsMessages || (story?.arrows ?? []).some(({ number }) => number !== undefined));
}
