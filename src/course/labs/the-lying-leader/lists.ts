import type { PlayerGroup, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './messages.ts';

/**
 * Reads the logs that the replicas of the PBFT lab have reported. A log is a `list` of orders for food, each with its
 * customer and dish.
 */

/** All replicas but the first, which is the only one that may lie. */
export const honestReplicas = ([, ...others]: PlayerGroup<LabTypes>) => others;
export const listOf = ({ reported }: PlayerView<LabTypes>) => reported.list ?? [];

/**
 * Whether two honest nodes have, or once had, different food orders at the same index of their lists. A node that
 * `hasRolledBack` had to replace one on its list.
 */
export const haveListsDiverged = (players: PlayerGroup<LabTypes>) =>
  honestReplicas(players).some(({ reported }) => reported.hasRolledBack) ||
  honestReplicas(players).some((a) =>
    honestReplicas(players).some((b) => {
      const otherList = listOf(b);
      return listOf(a).some(
        ({ customer, dish }, index) =>
          index < otherList.length && (otherList[index]!.customer !== customer || otherList[index]!.dish !== dish),
      );
    }),
  );
