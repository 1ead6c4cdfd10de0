import type { Group, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import type { LabTypes } from './messages.ts';

export const honest = ([, ...others]: Group<LabTypes>) => others;
export const listOf = ({ reported }: PlayerView<LabTypes>) => reported.list ?? [];

/** Whether two honest nodes have, or once had, different orders at the same place. */
export const isSplit = (all: Group<LabTypes>) =>
  honest(all).some(({ reported }) => reported.tookBack) ||
  honest(all).some((a) =>
    honest(all).some((b) => {
      const other = listOf(b);
      return listOf(a).some(
        ({ by, dish }, place) => place < other.length && (other[place]!.by !== by || other[place]!.dish !== dish),
      );
    }),
  );
