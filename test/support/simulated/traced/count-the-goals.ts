import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import { actorsIn, arrowsIn } from '#src/room/slides/view.ts';
import { wrongBoxes } from '../wrong-boxes.ts';
import { are, type Traced } from './rules.ts';

export default {
  numbers: ({ players, settings, playerOf }, panel) => {
    const scoresOf = (id: string): number[] => playerOf(id)!.reported.writtenScores ?? [];
    const tapCount = sumOf(players.map(({ id }) => scoresOf(id).length));
    const score: number =
      settings.messages === 'come twice'
        ? Math.max(...players.map(({ reported }) => reported.addOneScore))
        : players.at(-1)!.reported.lwwScore;
    const haveBothWritten = (written = 0) => actorsIn(panel).every(({ id }) => scoresOf(id).includes(written));
    const namedCounts = players
      .filter(({ id }) => JSON.stringify(panel).includes(`"${id}"`))
      .map(({ id }) => scoresOf(id).length);
    return [
      [/N taps (only )?made a score of N/, are(tapCount, score)],
      [/^\+N$/, are(1)],
      [/^N counted$/, are(score)],
      [/^N (lost|too many)$/, are(Math.abs(tapCount - score))],
      [/^N real goals$|their sum: N$/, are(tapCount)],
      [/^reads N, writes N$/, ([read, written]) => read + 1 === written && haveBothWritten(written)],
      [/wrote the score N|^the N is on its way$/, ([written]) => haveBothWritten(written)],
      [/^N goals?$/, ([count]) => [...namedCounts, tapCount - sumOf(namedCounts)].includes(count)],
    ];
  },
  wrongParts: (panel, { playerOf }) => [
    ...arrowsIn(panel).flatMap(({ from, to, carries }) => {
      const { firstDuplicateFrom, firstDuplicateCount } = playerOf(to)!.reported;
      return from === firstDuplicateFrom && carries.text?.[0] === `my goal #${firstDuplicateCount}`
        ? []
        : 'the duplicate';
    }),
    ...wrongBoxes(panel, ({ title, owner, texts }) =>
      owner
        ? parseInt(texts[0]!) === (playerOf(owner)!.reported.writtenScores?.length ?? 0)
        : texts.length === (parseInt(title) || 1),
    ),
  ],
} satisfies Traced;
