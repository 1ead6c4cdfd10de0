import { actorsIn } from '#src/room/slides/view.ts';
import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import { are, countOf, type Traced } from './rules.ts';

export default {
  numbers: ({ players, messages }, panel) => [
    [
      /^N of N/,
      (numbers, [id]) => {
        const old = players[0]!.reported.firstLeader;
        const cutOff = new Set(
          messages.flatMap(({ from, to, arrivesAt }) => (from === old && arrivesAt === null ? (to as string) : [])),
        );
        return are(cutOff.has(id!) ? cutOff.size : players.length - cutOff.size, players.length)(numbers);
      },
    ],
    [/^N more$/, () => sumOf(actorsIn(panel).map(countOf)) === players.length],
  ],
  wrongParts: (panel, { playerOf }) =>
    actorsIn(panel).flatMap(({ id, leads }) => (leads && !playerOf(id)?.reported.hasLed ? 'a crown' : [])),
} satisfies Traced;
