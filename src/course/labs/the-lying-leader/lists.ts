import type { Group, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './messages.ts';

/** Reads the lists of served orders that the replicas of the PBFT lab have reported. */

/** All replicas but the first, which is the only one that may lie. */
export const honestReplicas = ([, ...others]: Group<LabTypes>) => others;
export const listOf = ({ reported }: PlayerView<LabTypes>) => reported.list ?? [];

/** Whether two honest nodes have, or once had, different orders at the same index of their lists. */
export const haveListsDiverged = (players: Group<LabTypes>) =>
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
