import { canonicalRules, effectiveFields } from '../../node/network/link-rule.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { AppliedFaults, ActiveFaults } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { RoomState } from '../room-state.ts';

/**
 * How a node describes in its trace what the teacher has done to it. A title is a phrase whose subject is the teacher,
 * such as ‘crashes Otter’. This file is separate so that phones needn't load `titles.ts`.
 */

/** A title never holds a name, which may be changed or hidden later. Pages look it up by this (`named-title.ts`). */
export const mention = (id: NodeId): string => `@${id}`;

/** An order is something that the teacher makes one node do once. */
export function titleOfOrder(order: NodeOrder): string {
  const name = mention(order.id);
  switch (order.do) {
    case 'jump':
      return `moves the clock of ${name} ${aheadOrBack(order.byMs)}`;
    case 'pause':
      return `freezes ${name} for ${durationText(order.ms)}`;
    case 'crash':
      // With `onceSent`, the crash waits until the node has sent a message of that type.
      return `crashes ${name}${order.onceSent === undefined ? '' : ' in a moment'}`;
    case 'decide':
      return `lets ${name} decide`;
    case 'edit':
      return `lets ${name} edit the board`;
    case 'restart':
      return `restarts ${name}${order.keepDisk ? '' : ' without its disk'}`;
  }
}

/** Lists a node's faults: the rules of its outgoing links, and its `conditions`, such as a wrong clock. */
export function activeFaultsOf(
  self: NodeId,
  { rules, conditions }: Pick<RoomState, 'rules' | 'conditions'>,
): ActiveFaults {
  const ownRules = canonicalRules(rules.filter(({ from }) => from === self));
  const { id: _, ...condition } = conditions.find(({ id }) => id === self) ?? { id: self };
  // Fields with an effect are never undefined, but the types don't know that.
  return {
    links: ownRules.map(({ from: _from, to, ...rule }) => ({ to, rule: rule as AppliedFaults })),
    node: effectiveFields(condition) as AppliedFaults,
  };
}

export function aheadOrBack(ms: Milliseconds): string {
  return `${durationText(Math.abs(ms))} ${ms < 0 ? 'back' : 'ahead'}`;
}

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;

export function durationText(ms: Milliseconds): string {
  if (ms >= 2 * HOUR_MS) return `${roundedText(ms / HOUR_MS)} h`;
  if (ms >= 2 * MINUTE_MS) return `${roundedText(ms / MINUTE_MS)} min`;
  return ms >= 1_000 ? `${roundedText(ms / 1_000)} s` : `${roundedText(ms)} ms`;
}

/** Rounds to three significant digits, which are enough for people. */
export const roundedText = (value: number) => String(Number(value.toPrecision(3)));
