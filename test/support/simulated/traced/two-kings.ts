import { actorsIn } from '#src/room/slides/view.ts';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import { are, countOf, type Traced } from './rules.ts';

export default {
  numbers: ({ players, messages }, panel) => [
    [
      /^N of N/,
      (numbers, [id]) => {
        const lost = messages.filter(({ arrivesAt }) => arrivesAt === null);
        const acrossFrom = (ids: readonly unknown[]): string[] =>
          lost.flatMap(({ from, to }) => (ids.includes(from) ? to : ids.includes(to) ? from : []));
        // The old leader may have sent nothing to a node on the other side, so the losses of its own side count, too.
        const oldSide = acrossFrom(acrossFrom([players[0]!.reported.firstLeader]));
        const cutOff = new Set(acrossFrom(oldSide));
        return are(cutOff.has(id!) ? cutOff.size : players.length - cutOff.size, players.length)(numbers);
      },
    ],
    [/^N more$/, () => sumOf(actorsIn(panel).map(countOf)) === players.length],
  ],
  wrongParts: (panel, { playerOf }) =>
    actorsIn(panel).flatMap(({ id, leads }) => (leads && !playerOf(id)?.reported.hasLed ? 'a crown' : [])),
} satisfies Traced;
