import { type AnyLab, startingSettings } from '../../lesson/lab-kit/lab.ts';
import { isSameQuestion, smallestGroup } from '../../lesson/lab-kit/round.ts';
import type { Json } from '../../node/vocabulary.ts';
import type { RecordedRound } from '../rounds/recorded-round.ts';
import { repetitionOf, type SimulatedRound, type WhatIf, whatIf } from './what-if.ts';

/** What every page knows about a round that a class, or one of its teams, has played. */
export interface ClassRound {
  readonly settings: { readonly [name: string]: Json };
  /** The names of all players, group by group. The first places have the special roles. */
  readonly names: readonly string[];
  /** The answer that it showed. Null if it was ended early. */
  readonly outcome: string | null;
  readonly recorded: RecordedRound | null;
}

/** The round that ‘What if?’ begins with. */
export interface RoundToChange {
  readonly round: SimulatedRound;
  /** False if it's the class's own round. */
  readonly isSimulated: boolean;
  /** True if no simulated round was found that shows the class's answer. */
  readonly hasOtherOutcome: boolean;
}

/**
 * The most nodes of a simulated round. A larger class plays in teams, unless its teacher has chosen otherwise. With a
 * board or a store below the lab, one round of that many would take up to twenty seconds.
 */
const MAX_NODES = { plain: 24, withServices: 8 };

/**
 * The search for a round with the class's outcome ends after this many rounds or messages, which take a laptop a few
 * seconds. It doesn't look at a clock, so that every page finds the same round.
 */
const MAX_SEARCHED = { rounds: 12, messages: 8_000 };

/** The class's own round if the simulator can repeat it, and otherwise a simulated one like it. Null if none ends. */
export function roundToChange(lab: AnyLab, played: ClassRound): RoundToChange | null {
  return ownRound(lab, played) ?? similarRound(lab, played);
}

function ownRound(lab: AnyLab, { recorded }: ClassRound): RoundToChange | null {
  try {
    const repeated = recorded && repetitionOf(lab, recorded);
    if (!repeated || !canBeChanged(lab, repeated.told)) return null;
    return { round: repeated.round, isSimulated: false, hasOtherOutcome: false };
  } catch {
    // A recording comes from a file, which may hold anything.
    return null;
  }
}

function similarRound(lab: AnyLab, played: ClassRound): RoundToChange | null {
  // A recording's file may name settings that the lab doesn't have.
  const known = Object.entries(played.settings).filter(([name, value]) => lab.settings[name]?.of.includes(value));
  const settings = { ...startingSettings(lab), ...Object.fromEntries(known) };
  const size = played.names.length;
  const fewest = lab.groups?.(settings)[0] ?? smallestGroup(lab);
  const nodes = Math.max(fewest, Math.min(size, lab.uses ? MAX_NODES.withServices : MAX_NODES.plain));
  // Sentences about two nodes need two names.
  const names = played.names.slice(0, nodes).map((name, place, all) => (all.indexOf(name) === place ? name : ''));
  // Some answers are numbers that depend on the size of the class.
  const wanted = nodes >= size || isSameQuestion(lab, settings, nodes, size) ? played.outcome : null;
  let first: RoundToChange | null = null;
  for (let seed = 0, sent = 0; seed < MAX_SEARCHED.rounds && sent < MAX_SEARCHED.messages; seed++) {
    // A brief round of some labs has other settings.
    const round = { settings, nodes, names, seed, changes: [], isBrief: lab.briefly === undefined };
    const told = whatIf(lab, round);
    sent += told.messages.length;
    if (!canBeChanged(lab, told)) continue;
    const found = { round, isSimulated: true, hasOtherOutcome: wanted !== null && told.outcome !== wanted };
    if (!found.hasOtherOutcome) return found;
    first ??= found;
  }
  return first;
}

/** Whether the round has ended, and its picture has a message to select, if the lab sends any. */
function canBeChanged(lab: AnyLab, { result, story }: WhatIf): boolean {
  const sendsMessages = Object.keys(lab.protocol.messages).length > 0;
  return result !== null && (!sendsMessages || (story?.arrows ?? []).some(({ number }) => number !== undefined));
}
