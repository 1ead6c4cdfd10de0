import * as v from 'valibot';
import { expect, test } from 'vitest';
import { TEAM_LABS } from '#src/course/contents.ts';
import { withSystemModels } from '#src/course/system-models/with-system-models.ts';
import { defaultSettings } from '#src/lesson/lab-kit/lab.ts';
import { type Diagram, VERDICT_MOMENT } from '#src/room/activity/diagram.ts';
import { timelineSchema, type Timeline } from '#src/room/activity/timeline.ts';
import { playClass } from '#src/simulator/rounds/lab-statistics.ts';
import { sample } from '../../support/matrix.ts';
import { labsWithSlides } from '../../support/simulated/told-rounds.ts';
import { tries } from '../../support/tries.ts';

/** In each three seeds, somebody leaves, somebody reloads, and everybody stays. */
const CLASSES = [
  { nodes: 7, seeds: tries(3, 15) },
  { nodes: 28, seeds: tries(0, 2) },
];

const NUMBER_WORDS = new Map([
  ['two', 2],
  ['twice', 2],
  ['three', 3],
  ['four', 4],
]);

const numeralsIn = (text: string) => (text.match(/\d+(\.\d+)?/g) ?? []).map(Number);

const numbersIn = (text: string) => [
  ...numeralsIn(text),
  ...text
    .toLowerCase()
    .split(/\W+/)
    .flatMap((word) => NUMBER_WORDS.get(word) ?? []),
];

function textsIn(diagram: Diagram): readonly string[] {
  if (diagram.kind === 'ring') return [diagram.captionBefore, diagram.captionAfter, diagram.verdict];
  if (diagram.kind === 'clocks')
    return [...diagram.readings.flatMap(({ event, note }) => [event, note]), diagram.verdict];
  return diagram.tables.flatMap(({ title, columns, rows, totals = [], verdict }) => [
    title,
    ...columns,
    ...rows.flatMap(({ name, cells }) => [name, ...cells.flat().map(({ text }) => text)]),
    ...totals,
    verdict,
  ]);
}

/** What the projector shows: the diagram if there is one, and otherwise the timeline. */
function pictureTextOf({ diagram, rows, arrows, moments, footnote = '' }: Timeline): string {
  const timeline = [
    ...rows.flatMap(({ states }) => states.map(({ value }) => value)),
    ...arrows.map(({ label }) => label),
  ];
  return [...(diagram ? textsIn(diagram) : timeline), ...moments.map(({ says }) => says), footnote].join('\n');
}

/** When each part of a diagram appears. A part of a panel never appears before the panel. */
function momentsIn(diagram: Diagram): readonly number[] {
  if (diagram.kind === 'ring') return [];
  if (diagram.kind === 'clocks') return diagram.readings.flatMap(({ moment }) => moment ?? []);
  return diagram.tables.flatMap(({ rows, moment: first = -1 }) =>
    rows
      .flatMap(({ cells }) => cells.flat())
      .map(({ moment = -1 }) => Math.max(first, moment))
      .filter((moment) => moment >= 0),
  );
}

/** `slides.test.ts` checks the others. */
const TOLD = (await labsWithSlides()).map(({ name }) => name);

const PLAYED = sample(
  TEAM_LABS.filter(({ name }) => !TOLD.includes(name)),
  {
    name: 'pictures of results',
    oneIn: 3,
    foldersOf: ({ name }) => [`src/course/labs/${name}`, 'src/lesson/lab-kit', 'src/room/activity'],
  },
);

test.for(PLAYED)(
  'LAB-26 the picture of $name has the headline’s numbers, and unfolds with the story',
  async ({ load }) => {
    const lab = withSystemModels((await load()).default);
    const endings = CLASSES.flatMap(({ nodes, seeds }) =>
      Array.from({ length: seeds }, (_, i) => {
        const ending = playClass(lab, defaultSettings(lab), nodes, i + 1);
        if (!ending?.story || typeof ending.story === 'string') return [];
        return {
          where: `${nodes} nodes, seed ${i + 1}: ${ending.result}`,
          ...ending,
          story: v.parse(timelineSchema, ending.story),
        };
      }).flat(),
    );
    expect(endings).not.toEqual([]);
    for (const { where, result, story } of endings) {
      // There is nothing to count in a 0, and the picture itself is one example.
      const shown = [0, 1, ...numbersIn(pictureTextOf(story))];
      const missing = numeralsIn(result!).filter((number) => !shown.includes(number));
      expect(missing, where).toEqual([]);

      if (story.diagram === undefined) continue;
      const told = [...story.moments.keys()];
      const named = [...new Set(momentsIn(story.diagram))].filter((moment) => moment !== VERDICT_MOMENT).sort();
      // Two clock readings have nothing to add when a third moment compares them.
      expect(named, where).toEqual(story.diagram.kind === 'tables' ? told : told.slice(0, 2));
    }
  },
);
