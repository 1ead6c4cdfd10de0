import { protocolDefinitionOf } from '#src/lesson/lab-kit/lab-node.ts';
import type { AnyLab } from '#src/lesson/lab-kit/lab.ts';
import type { Host } from '#src/node/runtime/host.ts';
import type { Protocol } from '#src/node/runtime/protocol.ts';
import { playRound, type SimulatedRoundResult } from '#src/simulator/rounds/lab-round.ts';
import { Liar, LIE_EVERY_MS } from './liar.ts';

/** Without the hostile node. Some variants need more. */
const MIN_NODES = 7;

/** Everybody has the round's state by then. */
const BEGUN_MS = 1_000;

/**
 * One player sends extreme messages to all others during a round, and is removed. Returns the round after that.
 *
 * @param place the hostile node's in the first group, which decides its role
 */
export function playAfterAttack(lab: AnyLab, settings: object, place: number): SimulatedRoundResult {
  return playRound(lab, settings, place, {
    nodes: 1 + Math.max(MIN_NODES, ...(lab.groups?.(settings) ?? [])),
    reportLossShare: 0,
    isBrief: true,
    duringEarlierRound({ members, time }, { groups: [group] }) {
      const hostile = members.find(({ id }) => id === group!.at(place))!;
      const { node, protocols } = hostile;
      const host = protocols['host'] as Host<unknown>;
      const liar = new Liar(protocolDefinitionOf(lab), host, protocols as Protocol<unknown>);
      const others = members.filter((member) => member !== hostile).map(({ id }) => id);
      time.runFor(BEGUN_MS);
      for (const extreme of liar.extremes([...group!.slice(0, 2), hostile.id])) {
        node.step(() => liar.lie(extreme, others));
        time.runFor(LIE_EVERY_MS);
      }
      time.runFor(BEGUN_MS);
      return hostile.id;
    },
  });
}
