import type { Concept, Report, Story, StoryBuilder, Labels, PlayerView } from '../../../lesson/lab-kit/lab.ts';
import { PRICE, type LabTypes } from './clerk.ts';
import { holdings, marked, missing, plain, row, wrong, shownAt } from '../../../lesson/lab-kit/holdings.ts';
import { type Diagram, type HoldingsItem, WITH_VERDICT } from '../../../room/lesson/diagram.ts';
import type { NodeId } from '../../../node/vocabulary.ts';

export const heardBy = ({ heard = [] }: Report<LabTypes>['reported']) => heard;

type Heard = ReturnType<typeof heardBy>[number];

/** A customer who was told an old price by one clerk, and turned away by the other. */
export const story: StoryBuilder<LabTypes> = (all, { reports, nameOf }): Story<LabTypes> | string => {
  const [one, other, baker, ...customers] = all;
  // A clerk only reports a policy once it has noticed that the line is cut.
  const cut = reports.findLast(({ id, reported }) => reported.policy && (id === one.id || id === other.id));
  const newest = baker!.reported.cake ?? PRICE;
  const isOld = ({ ware, price }: Heard) => ware === 'cake' && price !== null && price < newest;
  const [best] = customers
    .filter(({ reported }) => reported.isDone)
    .map(({ id, reported }) => {
      const heard = heardBy(reported).toSorted((a, b) => Number(isOld(b)) - Number(isOld(a)));
      const [answered, refused] = [heard.find(({ price }) => price), heard.findLast(({ price }) => !price)];
      const shown = answered && refused ? [answered, refused] : heard.slice(0, 2);
      const complaints = shown.filter((each) => isOld(each) || !each.price).length;
      return { id, reported, shown, complaints, answerCount: heard.length };
    })
    .sort((a, b) => b.complaints - a.complaints || a.answerCount - b.answerCount);
  if (!cut) return 'The line between the clerks was never cut. Play it again.';
  if (!best) return 'No customer had finished asking. Play it again.';

  const answers = best.shown.flatMap((each) => {
    const nth = heardBy(best.reported).indexOf(each);
    const report = reports.find(({ id, reported }) => id === best.id && heardBy(reported).length > nth);
    if (report === undefined) return [];
    const name = nameOf(one.group[each.clerk]!);
    const answer = report.cause;
    const says = each.price
      ? `${name} tells a customer that ${each.ware} costs €${each.price}${isOld(each) ? `. By now, it’s €${newest}` : ', which is right'}.`
      : `For all ${name} knows, the other clerk may have a newer price by now. So it won’t say what ${each.ware} costs.`;
    return { at: report.at, clerk: each.clerk, says, messages: [answer?.cause ?? [], answer ?? []].flat() };
  });
  const [does, doesOther] = [one, other].map(({ reported }) =>
    reported.policy === 'refuse' ? 'refuses to answer' : 'uses its own list',
  );
  const times = [cut.at, ...answers.map(({ at }) => at)].sort((a, b) => a - b);
  /** A clerk's answers appear when the customer first hears from it. */
  const momentOf = ({ place }: PlayerView<LabTypes>) => {
    const heard = answers.find(({ clerk }) => clerk === place);
    return heard ? times.indexOf(heard.at) : WITH_VERDICT;
  };
  return {
    who: [
      [one.id, 'a clerk'],
      [best.id, 'a customer'],
      [other.id, 'a clerk'],
    ],
    messages: answers.flatMap((each) => each.messages),
    diagram: pricesDiagram([one, other], newest, nameOf, times.indexOf(cut.at), momentOf),
    shows: (id, reported) => {
      const { ware = 'cake', price } =
        id === best.id ? (heardBy(reported).at(-1) ?? {}) : { price: reported.policy === 'refuse' ? 0 : reported.cake };
      return price ? `${ware}: €${price}` : price === undefined ? null : 'no answer';
    },
    moments: [
      [
        cut.id,
        cut.at,
        (other.reported.cake ?? PRICE) < newest
          ? `The baker tells one clerk, ${nameOf(one.id)}, that cake costs more. The line to the other clerk, ${nameOf(other.id)}, is cut.`
          : `The line between two clerks is cut. ${nameOf(one.id)} ${does}, ${does === doesOther ? `and so does ${nameOf(other.id)}` : `${nameOf(other.id)} ${doesOther}`}.`,
      ],
      ...answers.map(({ at, says }) => [best.id, at, says] as const),
    ],
  };
};

/** What each clerk says about each ware, below what is true. */
function pricesDiagram(
  clerks: readonly PlayerView<LabTypes>[],
  newest: number,
  nameOf: (id: NodeId) => string,
  cutMoment: number,
  momentOf: (clerk: PlayerView<LabTypes>) => number,
): Diagram {
  const answering = clerks.filter(({ reported }) => reported.policy !== 'refuse');
  const isOutOfDate = answering.some(({ reported }) => (reported.cake ?? PRICE) < newest);
  const rows = clerks
    .toSorted((a, b) => momentOf(a) - momentOf(b))
    .map((clerk) => {
      const { cake = PRICE } = clerk.reported;
      const rowOf = (does: string, ...items: HoldingsItem[]) =>
        row(`${nameOf(clerk.id)} ${does}`, ...items.map((item) => shownAt(momentOf(clerk), item)));
      if (!answering.includes(clerk))
        return rowOf('refuses', missing('no answer, so no wrong one'), missing('no answer, so no wrong one'));
      const saysOfCake = cake < newest ? wrong(`€${cake}: out of date`) : marked(`€${cake}: right`);
      return rowOf('answers', saysOfCake, marked(`€${PRICE}: right`));
    });
  const verdict = isOutOfDate
    ? 'A clerk that is cut off can’t know what has changed. It either risks a wrong price, or gives none.'
    : 'A clerk that is cut off can’t know whether a price has changed. If it refuses, it’s never wrong, and helps nobody.';
  return holdings({
    title: '',
    columns: ['What does cake cost?', 'What does bread cost?'],
    rows: [
      row(
        'The baker’s price',
        shownAt(cutMoment, plain(`€${newest}${newest > PRICE ? ', just raised' : ''}`)),
        shownAt(cutMoment, plain(`€${PRICE}, as always`)),
      ),
      ...rows,
    ],
    verdict,
  });
}

export const concept = (): Concept => ({
  name: 'the CAP theorem',
  more: 'while copies are cut off from each other, they can’t both always answer and always be right',
  read: 'Abadi, Consistency Tradeoffs in Modern Distributed Database System Design, 2012',
  href: 'https://www.cs.umd.edu/~abadi/papers/abadi-pacelc.pdf',
});

export const labels: Labels<LabTypes> = {
  raise: ({ cake }) => `cake: €${cake}`,
  copy: ({ cake }) => `cake: €${cake}`,
  price: ({ ware }) => `${ware}?`,
  'price-answer': ({ price }) => (price === null ? 'I refuse' : `€${price}`),
};
