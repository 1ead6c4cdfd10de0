import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type { Concept, Group, PlayerView, Story, StoryBuilder, Labels } from '../../../lesson/lab-kit/lab.ts';
import { holdings, marked, plain, row, shownAt, withBar, wrong } from '../../../lesson/lab-kit/holdings.ts';
import { BOXES_PER_NODE, SLOW_BOX_MS, type LabTypes } from './count-votes.ts';

/**
 * Explains on the projector how one slow node held up the counting of votes. The first player is the office, which
 * gives out boxes. The others report the `box` that they're counting, or null if none is left for them. A story is a
 * timeline with up to three captioned `moments`. `holdings` makes a table, in which `shownAt(n, …)` reveals a cell at
 * moment n.
 */

export const boxCountFor = (size: number) => BOXES_PER_NODE * (size - 1);
export const totalBoxesOf = ([office]: Group<LabTypes>) => boxCountFor(office.group.length);

/** How long it took to count all boxes. Undefined until then, although the office already reports the time so far. */
export const totalSecondsOf = (players: Group<LabTypes>) =>
  players[0].reported.countedBoxes === totalBoxesOf(players) ? players[0].reported.seconds : undefined;

const secondsText = (ms: Milliseconds) => {
  const count = Math.round(ms / 1_000);
  return count === 1 ? 'a second' : `${count} seconds`;
};

/** Shows how long the others had to wait for the slow node, or who counted its box sooner. */
export const story: StoryBuilder<LabTypes> = (
  players,
  { messages, reports, nameOf },
  { gives },
): Story<LabTypes> | string => {
  const [office] = players;
  if (totalSecondsOf(players) === undefined) return 'The round ended before all boxes were counted. Play it again.';
  const slowNode = players.find(({ secret }) => secret.isSlow);
  const slowNodeReports = reports.filter(({ id }) => id === slowNode?.id);
  const isFastNode = ({ id }: PlayerView<LabTypes>) => id !== office.id && id !== slowNode?.id;
  const fastNodeReports = reports.filter((report) => players.some((each) => each.id === report.id && isFastNode(each)));
  const [slowStart, finalReport] = [slowNodeReports[0], reports.findLast(({ id }) => id === office.id)];
  if (!slowNode || !slowStart || !finalReport)
    return 'The slow phone left before you could see its effect. Play it again.';

  const slowName = nameOf(slowNode.id);
  // The office asks again and again until a box is counted. Only the first time made a node begin.
  const assignments = reports.flatMap(({ cause }) => (cause?.type === 'count' ? cause : []));
  const timelineWith = (fast: NodeId) => ({
    who: [[office.id, 'the election office'] as const, fast, slowNode.id],
    messages: messages.filter(
      (message) =>
        assignments.includes(message) ||
        assignments.some((request) => message.type === 'count-answer' && request === message.cause),
    ),
    keyMessages: messages.filter(({ from, type }) => from === slowNode.id && type === 'count-answer'),
    shows: (_id: string, { box }: Partial<LabTypes['reported']>) =>
      box === undefined ? null : box === null ? 'no box left' : 'counting',
  });

  // The reports in which a fast node took a copy of the slow node's box, and finished it.
  const backupStart = fastNodeReports.find(
    ({ reported }) =>
      typeof reported.box === 'number' && slowNodeReports.some((each) => each.reported.box === reported.box),
  );
  const backupEnd = fastNodeReports.find(
    ({ id, at, reported }) =>
      id === backupStart?.id &&
      (reported.countedBoxes ?? 0) > (backupStart.reported.countedBoxes ?? 0) &&
      at > backupStart.at,
  );
  if (gives === 'the last ones twice' && backupStart && backupEnd) {
    const fast = nameOf(backupStart.id);
    return {
      ...timelineWith(backupStart.id),
      moments: [
        [
          backupStart.id,
          backupStart.at,
          `All boxes were given out. So ${fast} got a copy of the box that ${slowName} was counting.`,
        ],
        [
          backupStart.id,
          backupEnd.at,
          `${fast} counted it in a second. ${slowName} would have needed ${secondsText(slowStart.at + SLOW_BOX_MS - backupEnd.at)} more.`,
        ],
      ],
    };
  }

  /** The wait ends when all boxes are counted, or sooner if a student chose to help with the slow node's box. */
  const endOfWait = backupStart ?? finalReport;
  // The last fast node to run out of boxes, if it then waited for more than a second.
  const lastIdle = fastNodeReports.findLast(({ reported, at }) => reported.box === null && at < endOfWait.at - 1_000);
  const firstSlowBox = slowNodeReports.find(({ reported }) => reported.countedBoxes === 1);
  if (!lastIdle) return 'Nobody had to wait this time. Play it again.';
  const [fastSeconds, totalSeconds] = [Math.round((lastIdle.at - slowStart.at) / 1_000), totalSecondsOf(players)!];
  const diagram = holdings({
    title: '',
    columns: ['One box', `All ${BOXES_PER_NODE} boxes`],
    rows: [
      row(
        'Each of the others',
        shownAt(0, plain('1 s')),
        shownAt(0, withBar(marked(`${fastSeconds} s`), fastSeconds, totalSeconds)),
      ),
      row(
        slowName,
        shownAt(1, wrong(`${SLOW_BOX_MS / 1_000} s`)),
        shownAt(2, withBar(wrong(`${totalSeconds} s`), totalSeconds, totalSeconds)),
      ),
    ],
    verdict:
      'The count is only done when the last box is. With equal shares, the slowest phone decides how long it takes.',
  });
  return {
    diagram: gives === 'equal shares' && firstSlowBox && !backupStart ? diagram : undefined,
    ...timelineWith(backupStart?.id ?? lastIdle.id),
    moments: [
      [
        backupStart?.id ?? lastIdle.id,
        lastIdle.at,
        `${gives === 'equal shares' ? `You got ${BOXES_PER_NODE} boxes each. ` : ''}After ${secondsText(lastIdle.at - slowStart.at)}, all of you were done, except ${slowName}.`,
      ],
      ...(gives === 'equal shares' && firstSlowBox
        ? [
            [
              slowNode.id,
              firstSlowBox.at,
              `${slowName}’s phone took ${secondsText(SLOW_BOX_MS)} for its first box, and had two more.`,
            ] as const,
          ]
        : []),
      [
        endOfWait.id,
        endOfWait.at,
        `You all waited ${secondsText(endOfWait.at - lastIdle.at)} for ${slowName}${backupStart ? `, until ${nameOf(backupStart.id)} helped` : ''}.`,
      ],
    ],
  };
};

const CONCEPTS: { readonly [gives in LabTypes['settings']['gives']]: Pick<Concept, 'name' | 'more'> } = {
  'equal shares': { name: 'a straggler', more: 'it’s the one slow worker that everybody else has to wait for' },
  'one at a time': { name: 'dynamic load balancing' },
  'the last ones twice': {
    name: 'speculative execution',
    more: 'in MapReduce, the copies are called backup tasks',
  },
};

export const concept = ({ gives }: LabTypes['settings']): Concept => ({
  ...CONCEPTS[gives],
  read: `Dean and Ghemawat, MapReduce, section ${gives === 'one at a time' ? '3.5' : '3.6'}, 2004`,
  href: 'https://research.google/pubs/mapreduce-simplified-data-processing-on-large-clusters/',
});

export const labels: Labels<LabTypes> = { count: ({ box }) => `box ${box + 1}`, 'count-answer': 'done' };
