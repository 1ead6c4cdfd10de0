import {
  type Action,
  NODE_FAULTS,
  type ChoiceAction,
  type MessageAction,
  possibleFaults,
} from '../../lesson/lab-kit/action.ts';
import type { TeamLab } from '../../lesson/lab-kit/kinds.ts';
import { meanOf } from '../../lesson/lab-kit/measure.ts';
import { MESSAGE_FAULTS } from '../../node/network/fault.ts';
import { Random } from '../../node/runtime/random.ts';
import type { AskedQuestion } from '../rounds/lab-round.ts';
import type { NumberedMessage } from '../rounds/steering.ts';

/**
 * Plans the aimed runs of the search for bugs in a student's version of a lab's protocol. A calm run, which has no
 * added faults, shows which messages are sent and which choices students get. An aimed run repeats it with faults at
 * chosen messages, or with chosen answers of students: its actions. A variant is the same lab with other settings.
 *
 * Only fair actions are used, which the protocol has to survive: no loss on a reliable stream, no crash unless the
 * protocol recovers from its disk, and no choice that breaks the protocol's rules on purpose.
 */

/** Random numbers pick faults by their index, so another order would change the runs. */
const FAULT_ORDER = [...MESSAGE_FAULTS, ...NODE_FAULTS];

function fairFaultsAt(message: number, { lane, resumesAfterRestart }: TeamLab): readonly MessageAction[] {
  const faults = possibleFaults(message, {
    isLost: false,
    isStream: lane === 'stream',
    mayCrash: Boolean(resumesAfterRestart),
  });
  return faults.sort((a, b) => FAULT_ORDER.indexOf(a.do) - FAULT_ORDER.indexOf(b.do));
}

/**
 * Every fair fault at these messages. The first fault of each kind, message type and link comes before any second one,
 * in case there's no time for all.
 */
export function fairFaults(lab: TeamLab, messages: readonly NumberedMessage[]): readonly MessageAction[] {
  const countByKey = new Map<string, number>();
  return messages
    .flatMap(({ number, from, to, type }) =>
      fairFaultsAt(number, lab).map((fault) => {
        const { message: _message, ...kind } = fault;
        const similarityKey = `${JSON.stringify(kind)} ${type} ${from} ${to}`;
        const rank = countByKey.get(similarityKey) ?? 0;
        countByKey.set(similarityKey, rank + 1);
        return { fault, rank };
      }),
    )
    .sort((a, b) => a.rank - b.rank)
    .map(({ fault }) => fault);
}

/** Students who are asked the same question mostly have the same role, so two of them are enough. */
const MAX_STUDENTS_PER_QUESTION = 2;

/** Every answer that students may give to these questions, both at once and late. `place` is a student's index. */
export function fairChoices(lab: TeamLab, questions: readonly AskedQuestion[]): readonly ChoiceAction[] {
  return Object.entries(lab.choices).flatMap(([name, choice]) =>
    questions
      .filter(({ question }) => question === name && !choice?.breaksRules && !choice?.isOpinion)
      .slice(0, MAX_STUDENTS_PER_QUESTION)
      .flatMap(({ place, question, alternatives }) =>
        alternatives.flatMap((value) =>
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

const MAX_FAULTS_PER_RUN = 3;

/** Returns a function that draws one of the values. Each kind is equally likely, however many values it has. */
function samplerByKind<Value>(values: readonly Value[], kindOf: (value: Value) => string, random: Random): () => Value {
  const byKind = new Map<string, Value[]>();
  for (const value of values) byKind.set(kindOf(value), [...(byKind.get(kindOf(value)) ?? []), value]);
  const anyOf = <Item>(items: readonly Item[]): Item => items[random.below(items.length)]!;
  return () => anyOf(anyOf([...byKind.values()]));
}

const faultSampler = ({ faults, messages }: Pick<CalmRun, 'faults' | 'messages'>, random: Random) =>
  samplerByKind(faults, ({ message, ...kind }) => `${JSON.stringify(kind)} ${messages[message]!.type}`, random);

function drawFaults(calmRun: CalmRun, random: Random): readonly Action[] {
  return Array.from({ length: 1 + random.below(MAX_FAULTS_PER_RUN) }, faultSampler(calmRun, random));
}

/**
 * One or two students' choices, and a fault. If the protocol recovers, the fault is usually a reload of the first one's
 * page, because a page that comes back may offer its buttons again.
 */
function drawChoicesWithFault(calmRun: CalmRun, random: Random): readonly Action[] {
  const drawChoice = samplerByKind(calmRun.choices, ({ question }) => question, random);
  const [first, second] = [drawChoice(), drawChoice()];
  const areSeparateDecisions = first.place !== second.place || first.question !== second.question;
  const crashes = calmRun.faults.filter((fault) => {
    const { from, to } = calmRun.messages[fault.message]!;
    return fault.do === 'crash' && (fault.node === 'sender' ? from : to) === calmRun.players[first.place];
  });
  const faults = crashes.length > 0 && random.next() < CRASH_PROBABILITY ? crashes : calmRun.faults;
  const fault = faults.length > 0 ? [faultSampler({ ...calmRun, faults }, random)()] : [];
  return [first, ...(areSeparateDecisions ? [second] : []), ...fault];
}

/** The probability that `drawChoicesWithFault` only draws among crashes. */
const CRASH_PROBABILITY = 2 / 3;

/** `drawCrashAfterReply` picks among this many of a run's first replies, which usually include one of each type. */
const FIRST_REPLY_COUNT = 4;

/**
 * A node crashes right after it has replied, and the node that asked pauses when the reply arrives. If the reply was a
 * promise or a vote, and wasn't saved, no running node knows of it now.
 */
function drawCrashAfterReply({ faults, messages }: CalmRun, random: Random): readonly Action[] {
  // A reply's type is that of its request, with '-answer' added.
  const isReply = ({ message }: MessageAction) => messages[message]!.type.endsWith('-answer');
  const crashes = faults.filter((fault) => fault.do === 'crash' && fault.node === 'sender' && isReply(fault));
  const crash = crashes[random.below(Math.min(FIRST_REPLY_COUNT, crashes.length))];
  return crash ? [crash, { message: crash.message, do: 'pause', node: 'receiver' } as const] : [];
}

/** A run without faults, and every fair action that it could have. */
export interface CalmRun {
  readonly variant: string;
  readonly nodes: number;
  readonly messages: readonly NumberedMessage[];
  /** A choice's `place` is an index into these. */
  readonly players: readonly string[];
  /** How many messages were sent, including those of the services that the lab uses, such as Raft. */
  readonly totalMessageCount: number;
  readonly faults: readonly MessageAction[];
  readonly choices: readonly ChoiceAction[];
}

/** `nodes` is the number of nodes. With `hasUnevenLinks`, some links are slower than others. */
export interface AimedRun {
  readonly variant: string;
  readonly nodes: number;
  readonly actions: readonly Action[];
  readonly hasUnevenLinks: boolean;
  readonly seed: number;
}

export interface AimedRuns {
  readonly runs: readonly AimedRun[];
  /** How many runs have a single fault, and how many it would take to try them all. */
  readonly singleFaults: { readonly triedCount: number; readonly totalCount: number };
}

/**
 * The budget for all runs, about ten seconds on one processor. Each run costs `RUN_COST_IN_MESSAGES`, plus the messages
 * that it sends.
 */
const BUDGET_IN_MESSAGES = 110_000;
const RUN_COST_IN_MESSAGES = 150;

const BUDGET_SHARES = { singleFaults: 0.5, severalFaults: 0.35, choices: 0.15 };

/**
 * Plans as many runs as the budget allows: first with single faults, taking turns among the variants, then with several
 * faults on links of different speeds, and then with students' choices.
 */
export function aimedRuns(calmRuns: readonly CalmRun[]): AimedRuns {
  const withFaults = calmRuns.filter(({ faults }) => faults.length > 0);
  if (withFaults.length === 0) return { runs: [], singleFaults: { triedCount: 0, totalCount: 0 } };
  const affordableRuns =
    BUDGET_IN_MESSAGES / meanOf(withFaults.map(({ totalMessageCount }) => RUN_COST_IN_MESSAGES + totalMessageCount));
  const runCountFor = (share: number) => Math.ceil(share * affordableRuns);
  /** For each variant, the calm run with the most nodes. */
  const largestRuns = withFaults.filter(
    (run) => !withFaults.some(({ variant, nodes }) => variant === run.variant && nodes > run.nodes),
  );
  const withChoices = largestRuns.filter(({ choices }) => choices.length > 0);

  const allSingleFaultRuns = calmRuns
    .flatMap(({ variant, nodes, faults }) =>
      faults.map((fault, rank) => ({
        rank,
        run: { variant, nodes, actions: [fault], hasUnevenLinks: false, seed: 0 },
      })),
    )
    .sort((a, b) => a.rank - b.rank)
    .map(({ run }) => run);
  const singleFaultRuns = allSingleFaultRuns.slice(0, runCountFor(BUDGET_SHARES.singleFaults));

  const random = new Random('aimed');
  const multiFaultCount = runCountFor(
    BUDGET_SHARES.severalFaults + (withChoices.length === 0 ? BUDGET_SHARES.choices : 0),
  );
  const multiFaultRuns = Array.from({ length: multiFaultCount }, (_, seed) => {
    const run = largestRuns[seed % largestRuns.length]!;
    // Each variant alternates between random faults and a crash after a reply.
    const crashAfterReply = Math.floor(seed / largestRuns.length) % 2 === 1 ? drawCrashAfterReply(run, random) : [];
    const actions = crashAfterReply.length > 0 ? crashAfterReply : drawFaults(run, random);
    return { variant: run.variant, nodes: run.nodes, actions, hasUnevenLinks: true, seed };
  });

  const choiceRuns = Array.from(
    { length: withChoices.length === 0 ? 0 : runCountFor(BUDGET_SHARES.choices) },
    (_, i) => {
      const run = withChoices[i % withChoices.length]!;
      // Calm runs have the seed 0. With the same seed, the same nodes have the same roles, and messages have the same
      // numbers until the first action.
      return {
        variant: run.variant,
        nodes: run.nodes,
        actions: drawChoicesWithFault(run, random),
        hasUnevenLinks: false,
        seed: 0,
      };
    },
  );
  return {
    runs: [...singleFaultRuns, ...multiFaultRuns, ...choiceRuns],
    singleFaults: { triedCount: singleFaultRuns.length, totalCount: allSingleFaultRuns.length },
  };
}

/** The sentence that tells a student how many single faults were tried, if none broke the protocol. */
export function triedFaultsSentence({ singleFaults: { triedCount, totalCount } }: AimedRuns): string {
  const formatCount = (count: number) => count.toLocaleString('en-GB');
  return triedCount === totalCount
    ? `No single fault breaks it: all ${formatCount(triedCount)} tried`
    : `No single fault broke it: ${formatCount(triedCount)} of ${formatCount(totalCount)} tried`;
}
