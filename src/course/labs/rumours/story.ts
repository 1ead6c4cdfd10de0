import {
  type Concept,
  type Group,
  type PlayerView,
  type Story,
  type StoryBuilder,
  type Labels,
  sumOf,
} from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, missing, plain, row, shownAt, withBar, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { MAX_HOLDERS } from '../../../room/lesson/diagram.ts';
import { CALLS, type LabTypes } from './gossip.ts';

export const heardIn = ({ reported }: PlayerView<LabTypes>) => reported.heardIn ?? Infinity;
export const knownBy = (all: Group<LabTypes>, round: number) => all.filter((self) => heardIn(self) <= round).length;
export const lastHeard = (all: Group<LabTypes>) => Math.max(...all.map(({ reported }) => reported.heardIn ?? 0));

/** Whether everyone who knows the rumour has stopped passing it on. */
export const hasDiedOut = (all: Group<LabTypes>, way: LabTypes['settings']['way']) =>
  all.every(({ reported }) => (reported.now ?? 0) > lastHeard(all) + CALLS[way]);

/** Calls go on after everyone knows the rumour. Those don’t count. */
export const callsOf = (all: Group<LabTypes>) =>
  all
    .map(({ reported: { calls = 0, calledIn = 0 } }) => calls - Math.max(0, calledIn - lastHeard(all)))
    .reduce((sum, calls) => sum + calls);

const HOW: { readonly [way in LabTypes['settings']['way']]: string } = {
  tell: 'In each round, everyone who knows it tells somebody at random.',
  'tell twice': 'Everyone who hears it tells two others at random.',
  compare: 'In each round, everyone calls somebody at random.',
  tree: 'A plan says whom each of you tells.',
};

/** How the rumour reached the last node, or why it never reached somebody. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { way, loss },
): Story<LabTypes> | string => {
  const inOrder = all.toSorted((a, b) => heardIn(a) - heardIn(b));
  const [first, second, last] = [inOrder[0]!, inOrder[1]!, inOrder.at(-1)!];
  const firstReportOf = ({ id }: PlayerView<LabTypes>) =>
    reports.find((report) => report.id === id && typeof report.reported.heardIn === 'number');
  const heardAt = (one: PlayerView<LabTypes>) => firstReportOf(one)?.at;
  const calls = messages.filter(({ type }) => type === 'tell' || type === 'ask');
  const unaware = all.length - knownBy(all, lastHeard(all));
  if (unaware > 0 && !hasDiedOut(all, way)) return 'The rumour was still spreading. Play it again to see how it ends.';
  const lastCall = calls.at(-1);
  if (!lastCall) return 'No call was recorded, so nobody knows how the rumour spread. Play it again.';
  const half = inOrder.find(
    (one) =>
      heardIn(one) > heardIn(second) &&
      heardIn(one) < Math.min(heardIn(last), MAX_HOLDERS) &&
      2 * knownBy(all, heardIn(one)) >= all.length,
  );

  const shows = (_id: string, { heardIn: round, now }: Partial<LabTypes['reported']>) =>
    typeof round === 'number' ? 'knows it' : now ? 'no idea' : null;

  const lost = calls.find(({ arrivesAt }) => arrivesAt === null);
  if (way === 'tree' && unaware > 0 && lost) {
    const [from, to] = [nameOf(lost.from), nameOf(lost.to)];
    const others = inOrder.filter(({ id }) => id !== lost.from && id !== lost.to).slice(-2);
    return {
      who: [lost.from, lost.to, ...others.map(({ id }) => id)],
      messages: calls,
      shows,
      moments: [
        [lost.from, lost.sentAt, `${from} knew the rumour and called ${to}, but the call got lost.`],
        [
          lost.to,
          lastCall.sentAt + 1_000,
          `The plan has only one call for each of you. So ${to} never heard the rumour, and couldn’t pass it on.`,
        ],
      ],
    };
  }

  const end = heardAt(last) ?? lastCall.sentAt;
  /** The last node, the one that told it, and so on back to the first. */
  const chain = [last];
  for (let { from } = last.reported; from && chain.length < all.length; from = chain.at(-1)!.reported.from)
    chain.push(all.find(({ id }) => id === from) ?? first);
  const shown = [...new Set([last, first, second, half ?? last, ...chain, ...inOrder])].slice(0, MAX_HOLDERS);
  const name = nameOf(last.id);
  const wasted = callsOf(all) - (all.length - 1);
  const says = {
    tell: `${wasted <= 0 ? 'No call was wasted' : `${wasted === 1 ? 'One call was' : `${wasted} calls were`} ${loss > 0 ? 'lost, or ' : ''}wasted on somebody who already knew`}. ${name}, the last, heard it in round ${heardIn(last)}.`,
    'tell twice': `${name} was the last to hear it, in round ${heardIn(last)}.`,
    compare: `Those who didn’t know it called and asked, too. So ${name}, the last, heard it in round ${heardIn(last)}.`,
    tree: `Nobody was told twice. ${name} was the last to hear it, in round ${heardIn(last)}.`,
  }[way];
  const hasSecond = second !== last && heardIn(second) !== Infinity;
  const told = [...(hasSecond ? [second] : []), ...(half ? [half] : []), last].map(heardIn);
  return {
    diagram: way === 'tell' && unaware === 0 ? roundsDiagram(all, told) : undefined,
    who: inOrder.filter((one) => shown.includes(one)).map(({ id }) => id),
    messages: calls.filter(({ sentAt }) => sentAt <= end),
    keyMessages: all.flatMap((one) => firstReportOf(one)?.cause ?? []),
    shows,
    moments: [
      ...(!hasSecond
        ? []
        : [[second.id, heardAt(second) ?? end, `${nameOf(first.id)} told ${nameOf(second.id)}. ${HOW[way]}`] as const]),
      ...(half
        ? [
            [
              half.id,
              heardAt(half) ?? end,
              `After ${heardIn(half)} rounds, ${knownBy(all, heardIn(half))} of you knew it.`,
            ] as const,
          ]
        : []),
      [
        last.id,
        end,
        unaware === 0
          ? says
          : `Everyone who knew it had ${way === 'tell twice' ? 'told it twice, and stopped' : 'stopped calling'}. Nobody had reached ${name}.`,
      ],
    ],
  };
};

/**
 * Each round's calls, if everyone who knows the rumour makes one. The last row sums up the rounds that don't fit.
 *
 * @param told the round that each moment of the story is about
 */
function roundsDiagram(all: Group<LabTypes>, told: readonly number[]) {
  const last = lastHeard(all);
  const length = Math.max(1, Math.min(MAX_HOLDERS, Math.floor(last)));
  const rows = Array.from({ length }, (_, before) => {
    const round = before + 1 === length ? last : before + 1;
    const calls = sumOf(all.map((one) => Math.max(0, round - Math.max(before, heardIn(one)))));
    const known = knownBy(all, round);
    const wasted = calls - (known - knownBy(all, before));
    const moment =
      round === last
        ? told.length - 1
        : Math.max(
            0,
            told.findIndex((each) => each >= round),
          );
    return row(
      round > before + 1 ? `Rounds ${before + 1}–${round}` : `Round ${round}`,
      shownAt(moment, plain(`${calls}`)),
      shownAt(moment, wasted > 0 ? wrong(`${wasted}`) : missing('0')),
      shownAt(moment, withBar(marked(`${known}`), known, all.length)),
    );
  });
  return holdings({
    title: '',
    columns: ['Calls', 'Of these, wasted', 'Know the rumour'],
    rows,
    totals: [`${callsOf(all)} in all`, `${Math.max(0, callsOf(all) - (all.length - 1))} in all`, `all ${all.length}`],
    verdict: 'The number who know can double in each round. But the more of you know, the likelier a call is wasted.',
  });
}

const NAMES: { readonly [way in LabTypes['settings']['way']]: Pick<Concept, 'name' | 'more'> } = {
  tell: { name: 'gossip', more: 'news reaches everyone through random calls, without any plan' },
  'tell twice': { name: 'rumour mongering', more: 'it’s cheap, but may miss somebody' },
  compare: { name: 'anti-entropy', more: 'nodes keep comparing what they know, and fill each other’s gaps' },
  tree: { name: 'a broadcast tree', more: 'it’s fast, but one lost message cuts off a branch' },
};

export const concept = ({ way }: LabTypes['settings']): Concept => ({
  ...NAMES[way],
  read: 'Gossip protocol',
  href: 'https://en.wikipedia.org/wiki/Gossip_protocol',
  source: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance, 1987',
});

export const labels: Labels<LabTypes> = { ask: 'any news?', tell: 'the rumour' };
