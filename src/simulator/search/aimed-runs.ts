import {
  type Action,
  AT_A_NODE,
  type ChoiceAction,
  type MessageAction,
  possibleFaults,
} from '../../lesson/lab-kit/action.ts';
import { type AnyLab, meanOf } from '../../lesson/lab-kit/lab.ts';
import { ON_THE_WAY } from '../../node/network/fault.ts';
import { Random } from '../../node/runtime/random.ts';
import type { AskedQuestion } from '../rounds/lab-round.ts';
import type { SentMessage } from '../rounds/steering.ts';

/**
 * Plans the runs in which the search aims at a protocol. It only takes fair actions: faults that the protocol's lane and
 * `recovers` say it has to survive, and any button that a student may press.
 */

/** Seeds pick faults by position, so the order matters. */
const ORDER = [...ON_THE_WAY, ...AT_A_NODE];

function fairFaultsAt(message: number, { protocol: { lane, recovers } }: AnyLab): readonly MessageAction[] {
  const faults = possibleFaults(message, { isLost: false, isStream: lane === 'stream', mayCrash: Boolean(recovers) });
  return faults.sort((a, b) => ORDER.indexOf(a.do) - ORDER.indexOf(b.do));
}

/** Every fair fault at these messages. Those that differ most come first, in case there's no time for the others. */
export function fairFaults(lab: AnyLab, messages: readonly SentMessage[]): readonly MessageAction[] {
  const seen = new Map<string, number>();
  return messages
    .flatMap(({ number, from, to, type }) =>
      fairFaultsAt(number, lab).map((fault) => {
        const { message: _message, ...kind } = fault;
        const alike = `${JSON.stringify(kind)} ${type} ${from} ${to}`;
        const rank = seen.get(alike) ?? 0;
        seen.set(alike, rank + 1);
        return { fault, rank };
      }),
    )
    .sort((a, b) => a.rank - b.rank)
    .map(({ fault }) => fault);
}

/** Students who are asked the same question are mostly alike, so two of them are enough. */
const MAX_PLACES_PER_QUESTION = 2;

export function fairChoices(lab: AnyLab, questions: readonly AskedQuestion[]): readonly ChoiceAction[] {
  return Object.entries(lab.choices ?? {}).flatMap(([name, choice]) =>
    questions
      .filter(({ question }) => question === name && !choice?.breaksRules)
      .slice(0, MAX_PLACES_PER_QUESTION)
      .flatMap(({ place, question, from }) =>
        from.flatMap((value) =>
          (['at once', 'late'] as const).map((pace) => ({
            do: 'decide' as const,
            place,
            question,
            choice: value,
            pace,
          })),
        ),
      ),
  );
}

/** The most faults in one run. */
const MAX_AT_ONCE = 3;

/** Draws one of these. Each kind is as likely as any other, however many there are of it. */
function drawerOf<Value>(values: readonly Value[], kindOf: (value: Value) => string, random: Random): () => Value {
  const byKind = new Map<string, Value[]>();
  for (const value of values) byKind.set(kindOf(value), [...(byKind.get(kindOf(value)) ?? []), value]);
  const anyOf = <Item>(from: readonly Item[]): Item => from[random.below(from.length)]!;
  return () => anyOf(anyOf([...byKind.values()]));
}

const faultDrawerOf = ({ faults, messages }: Pick<CalmRun, 'faults' | 'messages'>, random: Random) =>
  drawerOf(faults, ({ message, ...kind }) => `${JSON.stringify(kind)} ${messages[message]!.type}`, random);

function someFaults(calm: CalmRun, random: Random): readonly Action[] {
  return Array.from({ length: 1 + random.below(MAX_AT_ONCE) }, faultDrawerOf(calm, random));
}

/**
 * One or two people's choices, and a fault. If the protocol recovers, the fault is usually a reload, since a page that
 * comes back may offer its buttons again.
 */
function choicesWithFault(calm: CalmRun, random: Random): readonly Action[] {
  const drawChoice = drawerOf(calm.choices, ({ question }) => question, random);
  const [first, second] = [drawChoice(), drawChoice()];
  const isOtherButton = first.place !== second.place || first.question !== second.question;
  const reloads = calm.faults.filter((fault) => fault.do === 'crash');
  const faults = reloads.length > 0 && random.next() < RELOAD_SHARE ? reloads : calm.faults;
  const fault = faults.length > 0 ? [faultDrawerOf({ ...calm, faults }, random)()] : [];
  return [first, ...(isOtherButton ? [second] : []), ...fault];
}

const RELOAD_SHARE = 2 / 3;

/** `forgottenAnswer` picks among this many of the first answers: enough for the first of each kind. */
const FIRST_ANSWERS = 4;

/**
 * A node reloads after it has answered, and the one that asked pauses. If the answer was a promise or a vote, and
 * wasn't saved, nobody knows of it now.
 */
function forgottenAnswer({ faults, messages }: CalmRun, random: Random): readonly Action[] {
  const isAnswer = ({ message }: MessageAction) => messages[message]!.type.endsWith('-answer');
  const reloads = faults.filter((fault) => fault.do === 'crash' && fault.node === 'sender' && isAnswer(fault));
  const one = reloads[random.below(Math.min(FIRST_ANSWERS, reloads.length))];
  return one ? [one, { message: one.message, do: 'pause', node: 'receiver' } as const] : [];
}

/** A run without faults, and every fair action that it could have. */
export interface CalmRun {
  readonly variant: string;
  readonly nodes: number;
  readonly messages: readonly SentMessage[];
  /** How many messages were sent, also below the lab. */
  readonly sent: number;
  readonly faults: readonly MessageAction[];
  readonly choices: readonly ChoiceAction[];
}

export interface AimedRun {
  readonly variant: string;
  readonly nodes: number;
  readonly actions: readonly Action[];
  readonly isUneven: boolean;
  readonly seed: number;
}

export interface AimedRuns {
  readonly runs: readonly AimedRun[];
  /** How many runs have a single fault, and how many it would take to try them all. */
  readonly singleFaults: { readonly tried: number; readonly all: number };
}

/**
 * The budget for all runs, about ten seconds on one processor. Each run costs `RUN_COST`, plus the messages that it
 * sends.
 */
const BUDGET_IN_MESSAGES = 110_000;
const RUN_COST = 150;

/** The shares of that budget. */
const SHARES = { singleFaults: 0.5, severalFaults: 0.35, choices: 0.15 };

/**
 * First single faults, in turns for all variants. Then a few at once, on links of different speeds. Then students'
 * choices.
 */
export function aimedRuns(calm: readonly CalmRun[]): AimedRuns {
  const withFaults = calm.filter(({ faults }) => faults.length > 0);
  if (withFaults.length === 0) return { runs: [], singleFaults: { tried: 0, all: 0 } };
  const affordable = BUDGET_IN_MESSAGES / meanOf(withFaults.map(({ sent }) => RUN_COST + sent));
  const countOf = (share: number) => Math.ceil(share * affordable);
  const largest = withFaults.filter(
    (run) => !withFaults.some(({ variant, nodes }) => variant === run.variant && nodes > run.nodes),
  );
  const withPeople = largest.filter(({ choices }) => choices.length > 0);

  const allSingles = calm
    .flatMap(({ variant, nodes, faults }) =>
      faults.map((fault, rank) => ({ rank, run: { variant, nodes, actions: [fault], isUneven: false, seed: 0 } })),
    )
    .sort((a, b) => a.rank - b.rank)
    .map(({ run }) => run);
  const singles = allSingles.slice(0, countOf(SHARES.singleFaults));

  const random = new Random('aimed');
  const severalCount = countOf(SHARES.severalFaults + (withPeople.length === 0 ? SHARES.choices : 0));
  const several = Array.from({ length: severalCount }, (_, seed) => {
    const run = largest[seed % largest.length]!;
    // Each variant gets both kinds, in turns.
    const forgotten = Math.floor(seed / largest.length) % 2 === 1 ? forgottenAnswer(run, random) : [];
    const actions = forgotten.length > 0 ? forgotten : someFaults(run, random);
    return { variant: run.variant, nodes: run.nodes, actions, isUneven: true, seed };
  });

  const people = Array.from({ length: withPeople.length === 0 ? 0 : countOf(SHARES.choices) }, (_, i) => {
    const run = withPeople[i % withPeople.length]!;
    // With the seed of the calm run, the same nodes have the same roles, and messages begin with the same numbers.
    return { variant: run.variant, nodes: run.nodes, actions: choicesWithFault(run, random), isUneven: false, seed: 0 };
  });
  return { runs: [...singles, ...several, ...people], singleFaults: { tried: singles.length, all: allSingles.length } };
}

/** The sentence to show if no single fault broke the protocol. */
export function triedText({ singleFaults: { tried, all } }: AimedRuns): string {
  const text = (count: number) => count.toLocaleString('en-GB');
  return tried === all
    ? `No single fault breaks it: all ${text(tried)} tried`
    : `No single fault broke it: ${text(tried)} of ${text(all)} tried`;
}
