import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { Concept, Group, PlayerView, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, plain, row, shownAt, withBar, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { BOXES, SLOWLY_MS, type LabTypes } from './count-votes.ts';

export const boxesFor = (size: number) => BOXES * (size - 1);
export const boxesOf = ([office]: Group<LabTypes>) => boxesFor(office.group.length);

/** How long it took to count all boxes. The office also reports how long it has taken so far. */
export const secondsOf = (all: Group<LabTypes>) =>
  all[0].reported.boxes === boxesOf(all) ? all[0].reported.seconds : undefined;

const seconds = (ms: Milliseconds) => {
  const count = Math.round(ms / 1_000);
  return count === 1 ? 'a second' : `${count} seconds`;
};

/** How long the others had to wait for the slow node, or who counted its box sooner. */
export const story: StoryBuilder<LabTypes> = (
  all,
  { messages, reports, nameOf },
  { gives },
): Story<LabTypes> | string => {
  const [office] = all;
  if (secondsOf(all) === undefined) return 'The round ended before all boxes were counted. Play it again.';
  const slow = all.find(({ secret }) => secret.isSlow);
  const ofSlow = reports.filter(({ id }) => id === slow?.id);
  const isOther = ({ id }: PlayerView<LabTypes>) => id !== office.id && id !== slow?.id;
  const others = reports.filter((report) => all.some((one) => one.id === report.id && isOther(one)));
  const [began, end] = [ofSlow[0], reports.findLast(({ id }) => id === office.id)];
  if (!slow || !began || !end) return 'The slow phone left before you could see its effect. Play it again.';

  const name = nameOf(slow.id);
  // The office asks again and again until a box is counted. Only the first time made a node begin.
  const boxes = reports.flatMap(({ cause }) => (cause?.type === 'count' ? cause : []));
  const picture = (fast: NodeId) => ({
    who: [[office.id, 'the election office'] as const, fast, slow.id],
    messages: messages.filter(
      (message) =>
        boxes.includes(message) || boxes.some((box) => message.type === 'count-answer' && box === message.cause),
    ),
    keyMessages: messages.filter(({ from, type }) => from === slow.id && type === 'count-answer'),
    shows: (_id: string, { box }: Partial<LabTypes['reported']>) =>
      box === undefined ? null : box === null ? 'no box left' : 'counting',
  });

  const copy = others.find(
    ({ reported }) => typeof reported.box === 'number' && ofSlow.some((one) => one.reported.box === reported.box),
  );
  const copied = others.find(
    ({ id, at, reported }) => id === copy?.id && (reported.boxes ?? 0) > (copy.reported.boxes ?? 0) && at > copy.at,
  );
  if (gives === 'the last ones twice' && copy && copied) {
    const fast = nameOf(copy.id);
    return {
      ...picture(copy.id),
      moments: [
        [copy.id, copy.at, `All boxes were given out. So ${fast} got a copy of the box that ${name} was counting.`],
        [
          copy.id,
          copied.at,
          `${fast} counted it in a second. ${name} would have needed ${seconds(began.at + SLOWLY_MS - copied.at)} more.`,
        ],
      ],
    };
  }

  /** People can help after a while. */
  const endOfWait = copy ?? end;
  const last = others.findLast(({ reported, at }) => reported.box === null && at < endOfWait.at - 1_000);
  const first = ofSlow.find(({ reported }) => reported.boxes === 1);
  if (!last) return 'Nobody had to wait this time. Play it again.';
  const [quick, total] = [Math.round((last.at - began.at) / 1_000), secondsOf(all)!];
  const diagram = holdings({
    title: '',
    columns: ['One box', `All ${BOXES} boxes`],
    rows: [
      row('Each of the others', shownAt(0, plain('1 s')), shownAt(0, withBar(marked(`${quick} s`), quick, total))),
      row(name, shownAt(1, wrong(`${SLOWLY_MS / 1_000} s`)), shownAt(2, withBar(wrong(`${total} s`), total, total))),
    ],
    verdict:
      'The count is only done when the last box is. With equal shares, the slowest phone decides how long it takes.',
  });
  return {
    diagram: gives === 'equal shares' && first && !copy ? diagram : undefined,
    ...picture(copy?.id ?? last.id),
    moments: [
      [
        copy?.id ?? last.id,
        last.at,
        `${gives === 'equal shares' ? `You got ${BOXES} boxes each. ` : ''}After ${seconds(last.at - began.at)}, all of you were done, except ${name}.`,
      ],
      ...(gives === 'equal shares' && first
        ? [
            [
              slow.id,
              first.at,
              `${name}’s phone took ${seconds(SLOWLY_MS)} for its first box, and had two more.`,
            ] as const,
          ]
        : []),
      [
        endOfWait.id,
        endOfWait.at,
        `You all waited ${seconds(endOfWait.at - last.at)} for ${name}${copy ? `, until ${nameOf(copy.id)} helped` : ''}.`,
      ],
    ],
  };
};

const NAMES: { readonly [gives in LabTypes['settings']['gives']]: Pick<Concept, 'name' | 'more'> } = {
  'equal shares': { name: 'a straggler', more: 'it’s the one slow worker that everybody else has to wait for' },
  'one at a time': { name: 'dynamic load balancing' },
  'the last ones twice': {
    name: 'speculative execution',
    more: 'in MapReduce, the copies are called backup tasks',
  },
};

export const concept = ({ gives }: LabTypes['settings']): Concept => ({
  ...NAMES[gives],
  read: `Dean and Ghemawat, MapReduce, section ${gives === 'one at a time' ? '3.5' : '3.6'}, 2004`,
  href: 'https://research.google/pubs/mapreduce-simplified-data-processing-on-large-clusters/',
});

export const labels: Labels<LabTypes> = { count: ({ box }) => `box ${box + 1}`, 'count-answer': 'done' };
