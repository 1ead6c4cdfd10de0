import type { Actor, Arrow, ChartPicture, Panel, Slide, Thing } from '#src/room/slides/slide.ts';
import { actorsIn, arrowsIn } from '#src/room/slides/view.ts';
import { type Cast, nameIn, textOf, type Words, isQuote } from '#src/room/slides/words.ts';
import { titleOf } from './layout/panels.ts';
import { leftOutText } from './layout/time.ts';

const MAX_BARS_READ = 30;

const FATES = { flying: 'is on its way', lost: 'was lost', refused: 'was refused' };

/** A panel in sentences, for a screen reader. */
export function describePanel(panel: Panel, cast: Cast): string {
  const { picture, verdict } = panel;
  const actors = actorsIn(panel);
  const text = (words: Words = []) => textOf(words, (id) => nameIn(cast, id));
  const thing = ({ text: words, sign, isGone }: Thing) =>
    `${words?.some(isQuote) ? text(words) : `‘${words ? text(words) : (sign ?? 'a dot')}’`}${isGone ? ' (gone)' : ''}`;
  const name = (id: string) => {
    const actor = actors.find((each) => each.id === id);
    return actor?.sign ? text(actor.role) : nameIn(cast, id);
  };
  const aboutActor = ({ id, sign, role, leads, isOutdated, isCandidate, state, holds = [], thinks, queue }: Actor) =>
    [
      name(id),
      !sign && text(role),
      leads && !role && (isOutdated ? 'believes that it leads' : 'leads'),
      isCandidate && 'asks for votes',
      state,
      holds.length > 0 && `has ${holds.map(thing).join(' and ')}`,
      thinks && `thinks: ${text(thinks)}`,
      queue && `has a queue: ${queue.note ? text(queue.note) : queue.of.length}`,
    ]
      .filter(Boolean)
      .join(', ');
  const aboutArrow = ({ from, to, carries, fate }: Arrow) =>
    `${thing(carries)} from ${name(from)} to ${name(to)} ${fate ? FATES[fate] : 'arrived'}`;
  const aboutChart = ({ x, y, series, notes }: ChartPicture) => {
    const bars = series
      .flatMap(({ as, points }) => (as === 'bars' ? points : []))
      .sort(([x1, y1], [x2, y2]) => x1 - x2 || y1 - y2);
    // Of bars in the same place, the highest counts.
    const heights = [...new Map(bars).values()];
    return [
      `A chart of ${text(y.label)}, by ${text(x.label)}`,
      heights.length > MAX_BARS_READ ? `${heights.length} bars, up to ${Math.max(...heights)}` : heights.join(', '),
      ...notes.map((note) => thing(note.thing)),
    ];
  };
  const aboutTheRest = () => {
    switch (picture.kind) {
      case 'stage':
        return [
          picture.wallBefore && `${name(picture.wallBefore)} is behind a wall`,
          ...(picture.hulls ?? []).map(({ label, around }) => `${text(label)}: ${around.map(name).join(', ')}`),
        ];
      case 'time':
        return [
          ...picture.lanes.flatMap(({ actor, spans, events = [] }) =>
            [...spans.filter((span) => span.thing.text ?? span.thing.sign), ...events].map(
              (each) => `${name(actor.id)}: ${thing(each.thing)}`,
            ),
          ),
          picture.leftOutCount !== undefined && leftOutText(picture.leftOutCount),
          picture.cut && `A line through all lanes: ${text(picture.cut.label)}`,
        ];
      case 'ring':
        return [
          `A ring with ${picture.keys.length} keys`,
          ...picture.places.map(
            ({ label }) =>
              label && `${text(label.name)}${label.keyCount === undefined ? '' : ` has ${label.keyCount}`}`,
          ),
          picture.arrows && `Arrows across it: ${picture.arrows.length}`,
        ];
      case 'chart':
        return aboutChart(picture);
      case 'spread':
        return [
          ...picture.reached.flatMap(({ actor, hops, toldBy }) => [
            toldBy
              ? `${name(toldBy)} told ${name(actor.id)}${picture.columnName ? ` in ${text(picture.columnName)} ${hops}` : ''}`
              : `${aboutActor(actor)} knew`,
          ]),
          picture.missed && `${text(picture.missed.label)}: ${picture.missed.actors.map(aboutActor).join(', ')}`,
        ];
      case 'vectors':
        return [
          `Vectors of ${text(picture.counting)} ${picture.writers.map(({ id, role }) => (role ? text(role) : name(id))).join(', ')}`,
          ...picture.rows.map(
            ({ label, entries }) => `${text(label)}: ${entries.map(({ count }) => count ?? '?').join(', ')}`,
          ),
        ];
      case 'seats':
        return picture.rows.map(({ left, actors: seated, wallBefore, right }) =>
          [
            left && thing(left),
            ...seated.flatMap((actor) => [actor.id === wallBefore && 'a wall', aboutActor(actor)]),
            right && thing(right),
          ]
            .filter(Boolean)
            .join('; '),
        );
      case 'lists':
        return picture.lists.flatMap(({ title, things, moreCount, note }, i) => [
          i === 1 && picture.between === 'wall' && 'A wall',
          `${text(title)}: ${[...things.map(thing), ...(moreCount > 0 ? [`${moreCount} more`] : [])].join(', ') || 'empty'}`,
          text(note),
        ]);
      case 'places':
        return picture.places.map(
          (values) =>
            `One place gets ${values.map(({ things }) => things.map(thing).join(' with ')).join(', and then ')}`,
        );
      case 'tally':
        return picture.rows.map(({ of, groups }) => `${groups.length} ${text(of.text)}`);
    }
  };
  const sentences = [
    text(titleOf(panel)),
    ...actors.map(aboutActor),
    ...arrowsIn(panel).map(aboutArrow),
    ...aboutTheRest(),
    text(verdict?.says),
  ];
  return sentences.flatMap((sentence) => (sentence ? sentence.replace(/[^.?!]$/, '$&.') : [])).join(' ');
}

/** All that a slide says, from top to bottom. */
export const describeSlide = ({ says, panels, term, idea }: Slide, cast: Cast): string[] => [
  `${idea ? `${idea.name}: ` : ''}${textOf(says, (id) => nameIn(cast, id))}`,
  ...panels.map((panel) => describePanel(panel, cast)),
  ...(term ? [`${term.name}: ${term.definition}`] : []),
];
