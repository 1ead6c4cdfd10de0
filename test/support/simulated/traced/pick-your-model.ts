import { sumOf } from '#src/lesson/lab-kit/measure.ts';
import { arrowsIn } from '#src/room/slides/view.ts';
import type { Traced } from './rules.ts';

export default {
  numbers: ({ players, run }) => {
    const total = (field: string) => sumOf(players.map(({ reported }) => reported[field]));
    const keptCounts = [total('safeRunCount'), total('liveRunCount')];
    const texts = run
      ? [
          ...run.rows.flatMap(({ name, states }) => [name, ...states.map(({ value }) => value)]),
          ...run.moments.map(({ says }) => says),
        ]
      : [];
    return [
      [/^kept in N/, ([count]) => count === total('runCount') && keptCounts.includes(count)],
      [/^(broken|still waiting) in N/, ([count]) => keptCounts.includes(total('runCount') - count)],
      [/Node N asked for votes/, ([node]) => run!.moments[0]!.says.startsWith(`Node ${node} `)],
      [
        /Node N didn’t hear/,
        ([node]) => run!.moments.some(({ says }) => says.startsWith(`Node ${node} hears no leader`)),
      ],
      [/N/, (_numbers, _about, text) => texts.includes(text)],
    ];
  },
  // The arrows are those of a simulated run, and not of the round.
  asSent: () => null,
  wrongParts(panel, { run }) {
    const blamed = run?.arrows.find(({ emphasis }) => emphasis === 'wrong');
    const ends = blamed && [blamed.from, blamed.to].map((row) => run!.rows[row]!.name).join();
    return arrowsIn(panel).flatMap(({ from, to }) => ([from, to].join() === ends ? [] : 'an arrow'));
  },
} satisfies Traced;
