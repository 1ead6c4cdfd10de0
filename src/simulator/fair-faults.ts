import { type AnyLab, meanOf } from '../labs/lab.ts';
import { Random } from '../runtime/random.ts';
import { AT_A_NODE, type MessageFault, ON_THE_WAY, type SentMessage } from './steering.ts';

/** The faults at single messages that a lab's protocol has to survive: its lane and `recovers` say which. */

type Kind<Fault = MessageFault> = Fault extends unknown ? Omit<Fault, 'message'> : never;

function fairKinds({ protocol: { lane, recovers } }: AnyLab): readonly Kind[] {
  const onTheWay = ON_THE_WAY.filter((does) => does === 'delay' || (lane === 'datagram' && does !== 'deliver'));
  const atANode = AT_A_NODE.filter((does) => does === 'pause' || recovers);
  return [
    ...onTheWay.map((does) => ({ does })),
    ...atANode.flatMap((does) => (['sender', 'receiver'] as const).map((node) => ({ does, node }))),
  ];
}

/** Those that differ most come first, in case there's no time for the others. */
export function fairFaults(lab: AnyLab, messages: readonly SentMessage[]): readonly MessageFault[] {
  const seen = new Map<string, number>();
  return messages
    .flatMap(({ number, from, to, type }) =>
      fairKinds(lab).map((kind) => {
        const alike = `${JSON.stringify(kind)} ${type} ${from} ${to}`;
        const rank = seen.get(alike) ?? 0;
        seen.set(alike, rank + 1);
        return { fault: { message: number, ...kind } as MessageFault, rank };
      }),
    )
    .sort((a, b) => a.rank - b.rank)
    .map(({ fault }) => fault);
}

const MAX_AT_ONCE = 3;

/** Each kind is as likely as any other, however many messages it can hit. */
function someOf(faults: readonly MessageFault[], messages: readonly SentMessage[], random: Random) {
  const kinds = new Map<string, MessageFault[]>();
  for (const fault of faults) {
    const { message, ...kind } = fault;
    const key = `${JSON.stringify(kind)} ${messages[message]!.type}`;
    kinds.set(key, [...(kinds.get(key) ?? []), fault]);
  }
  const all = [...kinds.values()];
  const anyOf = <Value>(from: readonly Value[]): Value => from[random.below(from.length)]!;
  return Array.from({ length: 1 + random.below(MAX_AT_ONCE) }, () => anyOf(anyOf(all)));
}

/** Enough for the first answer of each kind. */
const FIRST_ANSWERS = 4;

/**
 * A node reloads after it has answered, and the one that asked pauses. If the answer was a promise or a vote, and
 * wasn't saved, nobody knows of it now.
 */
function forgottenOf(faults: readonly MessageFault[], messages: readonly SentMessage[], random: Random) {
  const isAnswer = ({ message }: MessageFault) => messages[message]!.type.endsWith('-answer');
  const reloads = faults.filter((fault) => fault.does === 'reload' && fault.node === 'sender' && isAnswer(fault));
  const one = reloads[random.below(Math.min(FIRST_ANSWERS, reloads.length))];
  return one ? [one, { message: one.message, does: 'pause', node: 'receiver' } as const] : [];
}

/** Without faults, but with every fair one that it could have. */
export interface CalmClass {
  readonly round: string;
  readonly nodes: number;
  readonly messages: readonly SentMessage[];
  /** How many messages were sent, also below the lab. */
  readonly sent: number;
  readonly faults: readonly MessageFault[];
}

export interface AimedClass {
  readonly round: string;
  readonly nodes: number;
  readonly faults: readonly MessageFault[];
  readonly isUneven: boolean;
  readonly seed: number;
}

/** About ten seconds on one processor: a class costs as much as this many messages, and those that it sends. */
const MAX_MESSAGES = 110_000;
const CLASS_COST = 150;

/** How many there would be with each single fault. */
export interface AimedClasses {
  readonly classes: readonly AimedClass[];
  readonly allSingles: number;
}

/** First single faults, in turns for all variants, and then a few at once, on links of different speeds. */
export function aimedClasses(calm: readonly CalmClass[]): AimedClasses {
  const singles = calm
    .flatMap(({ round, nodes, faults }) =>
      faults.map((fault, i) => ({ i, one: { round, nodes, faults: [fault], isUneven: false, seed: 0 } })),
    )
    .sort((a, b) => a.i - b.i)
    .map(({ one }) => one);
  const withFaults = calm.filter(({ faults }) => faults.length > 0);
  if (withFaults.length === 0) return { classes: [], allSingles: 0 };
  const cost = meanOf(withFaults.map(({ sent }) => CLASS_COST + sent));
  const most = Math.ceil(MAX_MESSAGES / cost / 2);
  const largest = withFaults.filter(
    (one) => !withFaults.some(({ round, nodes }) => round === one.round && nodes > one.nodes),
  );
  const random = new Random('aimed');
  const several = Array.from({ length: most }, (_, i) => {
    const { round, nodes, faults, messages } = largest[i % largest.length]!;
    // Each variant gets both, in turns.
    const isSecond = Math.floor(i / largest.length) % 2 === 1;
    const forgotten = isSecond ? forgottenOf(faults, messages, random) : [];
    const some = forgotten.length > 0 ? forgotten : someOf(faults, messages, random);
    return { round, nodes, faults: some, isUneven: true, seed: i };
  });
  return { classes: [...singles.slice(0, most), ...several], allSingles: singles.length };
}

/** For the case that no single fault broke the protocol. */
export function triedText({ classes, allSingles }: AimedClasses): string {
  const tried = classes.filter(({ isUneven }) => !isUneven).length;
  const text = (count: number) => count.toLocaleString('en-GB');
  return tried === allSingles
    ? `No single fault breaks it: all ${text(tried)} tried`
    : `No single fault broke it: ${text(tried)} of ${text(allSingles)} tried`;
}
