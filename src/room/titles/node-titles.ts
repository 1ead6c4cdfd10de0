import { canonicalRules, effectiveFields } from '../../node/network/link-rule.ts';
import type { NodeOrder } from '../../node/network/node-condition.ts';
import type { AppliedFaults, ActiveFaults } from '../../node/trace/event.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { RoomState } from '../room-state.ts';

/** How a node describes in its trace what the teacher has done to it. Phones load this, but not `titles.ts`. */

export type NameOf = (id: NodeId) => string;

export function titleOfAct(act: NodeOrder, nameOf: NameOf): string {
  const name = nameOf(act.id);
  switch (act.do) {
    case 'jump':
      return `moves the clock of ${name} ${aheadOrBack(act.byMs)}`;
    case 'pause':
      return `freezes ${name} for ${span(act.ms)}`;
    case 'crash':
      return `crashes ${name}${act.onceSent === undefined ? '' : ' in a moment'}`;
    case 'decide':
      return `lets ${name} decide`;
    case 'edit':
      return `lets ${name} edit the board`;
    case 'rumour':
      return `lets ${name} start a rumour`;
    case 'note':
      return `lets ${name} write a note`;
    case 'restart':
      return `restarts ${name}${act.keepDisk ? '' : ' without its disk'}`;
  }
}

/** All faults of one node: the rules of its outgoing links, and its conditions. */
export function faultsOf(self: NodeId, { rules, conditions }: Pick<RoomState, 'rules' | 'conditions'>): ActiveFaults {
  const own = canonicalRules(rules.filter(({ from }) => from === self));
  const { id: _, ...condition } = conditions.find(({ id }) => id === self) ?? { id: self };
  // Fields with an effect are never undefined, but the types don't know that.
  return {
    links: own.map(({ from: _from, to, ...rule }) => ({ to, rule: rule as AppliedFaults })),
    node: effectiveFields(condition) as AppliedFaults,
  };
}

export function aheadOrBack(ms: Milliseconds): string {
  return `${span(Math.abs(ms))} ${ms < 0 ? 'back' : 'ahead'}`;
}

const MINUTE = 60_000;
const HOUR = 60 * MINUTE;

export function span(ms: Milliseconds): string {
  if (ms >= 2 * HOUR) return `${short(ms / HOUR)} h`;
  if (ms >= 2 * MINUTE) return `${short(ms / MINUTE)} min`;
  return ms >= 1_000 ? `${short(ms / 1_000)} s` : `${short(ms)} ms`;
}

/** Rounds to three significant digits, which are enough for people. */
export const short = (figure: number) => String(Number(figure.toPrecision(3)));
