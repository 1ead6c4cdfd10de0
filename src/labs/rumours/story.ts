import type { Concept, Group, PlayerView, Story, StoryBuilder, Labels } from '../../lab-kit/lab.ts';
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
    (one) => heardIn(one) > 1 && heardIn(one) < heardIn(last) && 2 * knownBy(all, heardIn(one)) >= all.length,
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
  const shown = [...new Set([last, first, second, half ?? last, ...chain, ...inOrder])].slice(0, 6);
  const name = nameOf(last.id);
  const wasted = callsOf(all) - (all.length - 1);
  const says = {
    tell: `${wasted === 0 ? 'Every call' : wasted === 1 ? 'One call' : `${wasted} calls`} ${loss > 0 && wasted > 0 ? 'got lost or ' : ''}reached somebody who ${wasted === 0 ? 'didn’t know yet' : 'already knew'}. ${name} only heard it in round ${heardIn(last)}.`,
    'tell twice': `${name} was the last to hear it, in round ${heardIn(last)}.`,
    compare: `Those who didn’t know it called and asked, too. So ${name}, the last, heard it in round ${heardIn(last)}.`,
    tree: `Nobody was told twice. ${name} was the last to hear it, in round ${heardIn(last)}.`,
  }[way];
  return {
    who: inOrder.filter((one) => shown.includes(one)).map(({ id }) => id),
    messages: calls.filter(({ sentAt }) => sentAt <= end),
    keyMessages: all.flatMap((one) => firstReportOf(one)?.cause ?? []),
    shows,
    moments: [
      ...(second === last || heardIn(second) === Infinity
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

const NAMES: { readonly [way in LabTypes['settings']['way']]: Pick<Concept, 'name' | 'more'> } = {
  tell: { name: 'gossip' },
  'tell twice': { name: 'rumour mongering', more: 'it’s cheap, but may miss somebody' },
  compare: { name: 'anti-entropy' },
  tree: { name: 'a broadcast tree', more: 'it’s fast, but one lost message cuts off a branch' },
};

export const concept = ({ way }: LabTypes['settings']): Concept => ({
  ...NAMES[way],
  read: 'Gossip protocol',
  href: 'https://en.wikipedia.org/wiki/Gossip_protocol',
  source: 'Demers et al., Epidemic Algorithms for Replicated Database Maintenance, 1987',
});

export const labels: Labels<LabTypes> = { ask: 'any news?', tell: 'the rumour' };
