import type { NodeId } from '../../vocabulary.ts';
import type { Concept, Story, StoryBuilder } from '../lab.ts';
import type { LabTypes } from './snapshot.ts';

/** A euro that was counted twice, missed, or found on its way: whatever happened most. */
export const story: StoryBuilder<LabTypes> = ([{ id: inspector }], past, { count }): Story<LabTypes> | string => {
  const { messages, reports, nameOf } = past;
  const countOf = (id: NodeId) => reports.find((one) => one.id === id && one.reported.counted !== undefined);
  const cases = messages.flatMap((euro) => {
    const { type, from, to, sentAt, arrivesAt } = euro;
    if (type !== 'euro' || arrivesAt === null) return [];
    const [payer, payee] = [countOf(from), countOf(to)];
    if (!payer || !payee) return [];
    const isTwice = payer.at < sentAt && arrivesAt < payee.at;
    const isLate = sentAt < payer.at && payee.at < arrivesAt;
    // It's easiest to see if little time passes, and the euro travels in the middle of it.
    const isFar = Math.abs(payer.at - payee.at) + Math.abs(payer.at + payee.at - sentAt - arrivesAt);
    return isTwice || isLate ? [{ euro, arrivesAt, payer, payee, isTwice, isFar }] : [];
  });
  const isMostlyTwice = 2 * cases.filter(({ isTwice }) => isTwice).length > cases.length;
  const [shown] = cases.filter(({ isTwice }) => isTwice === isMostlyTwice).sort((a, b) => a.isFar - b.isFar);
  if (!shown) return 'No euro was on its way while you were counted. Play it again.';

  const { euro, arrivesAt, payer, payee, isTwice } = shown;
  const { from, to, sentAt } = euro;
  const [name, other] = [nameOf(from), nameOf(to)];
  const hasMarks = count === 'with marks';
  /** Questions are repeated until they're answered. The first one is enough. */
  const first = (type: 'count' | 'mark', by: NodeId, whom: NodeId) =>
    messages.find((one) => one.type === type && one.from === by && one.to === whom) ?? [];
  const asked = [from, to].flatMap((id) => first(hasMarks ? 'mark' : 'count', inspector, id));
  const paid = [from, sentAt, `${name} paid ${other} €1.`] as const;
  const counted = [to, payee.at, `${other} was counted, with €${payee.reported.counted}.`] as const;
  const moments = (): Story<LabTypes>['moments'] => {
    if (isTwice)
      return [
        [from, payer.at, `${name} was counted, with €${payer.reported.counted}.`],
        paid,
        [to, payee.at, `${counted[2]} One euro of that had already been counted, as ${name}’s.`],
      ];
    if (hasMarks)
      return [
        [from, sentAt, `${name} hadn’t been counted yet, and paid ${other} €1.`],
        counted,
        [to, arrivesAt, `The euro arrived ahead of ${name}’s mark, so ${other} added it to the sum.`],
      ];
    return payee.at < sentAt
      ? [counted, paid, [from, payer.at, `${name} was counted, without that euro. So nobody’s sum has it.`]]
      : [
          paid,
          [
            to,
            payee.at,
            `${other} was counted before the euro arrived, and ${name} after paying it. So nobody’s sum has it.`,
          ],
        ];
  };
  return {
    who: [[inspector, 'the inspector'], ...[from, to].filter((id) => id !== inspector)],
    messages: [euro, ...asked, ...(hasMarks ? [first('mark', from, to)].flat() : [])],
    words: { euro: '€1', count: 'how much?', mark: 'mark' },
    shows: (id, reported) => ([from, to].includes(id) && reported.counted !== undefined ? 'counted' : null),
    moments: moments(),
  };
};

const READ = {
  read: 'Chandy and Lamport, Distributed Snapshots, 1985',
  href: 'https://lamport.azurewebsites.net/pubs/chandy.pdf',
};

export const concept = ({ count }: LabTypes['settings']): Concept =>
  count === 'with marks'
    ? { name: 'a consistent snapshot', ...READ }
    : {
        name: 'an inconsistent cut',
        more: 'a consistent snapshot counts each euro exactly once, even those on the way',
        ...READ,
      };
