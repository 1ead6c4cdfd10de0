import type { Milliseconds, NodeId } from '../../../node/vocabulary.ts';
import type {
  Concept,
  PlayerGroup,
  PlayerView,
  Story,
  StoryBuilder,
  ArrowLabels,
} from '../../../lesson/lab-kit/lab.ts';
import {
  tableDiagram,
  highlightedEntry,
  plainEntry,
  tableRow,
  shownFromMoment,
  withBar,
  wrongEntry,
} from '../../../lesson/lab-kit/table-diagram.ts';
import { BOXES_PER_NODE, SLOW_BOX_MS, type LabTypes } from './count-votes.ts';

/**
 * Explains on the projector how one slow node held up the counting of votes. The first player is the office, which
 * gives out boxes as the setting `gives` says. The others report the `box` that they're counting, or null if none is
 * left for them. A story is a timeline with up to three `moments`, numbered from 0, each [node, time, caption].
 */

export const boxCountFor = (groupSize: number) => BOXES_PER_NODE * (groupSize - 1);
export const totalBoxesOf = ([office]: PlayerGroup<LabTypes>) => boxCountFor(office.group.length);

/** How long it took to count all boxes. Undefined until then, although the office already reports the time so far. */
export const totalSecondsOf = (players: PlayerGroup<LabTypes>) =>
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
  // The office retries `count` until the box is counted. These are the requests that started the work: only they are
  // the `cause` of a report.
  const assignments = reports.flatMap(({ cause }) => (cause?.type === 'count' ? cause : []));
  const timelineWith = (fastId: NodeId) => ({
    shownNodes: [[office.id, 'the election office'] as const, fastId, slowNode.id],
    messages: messages.filter(
      (message) =>
        assignments.includes(message) ||
        assignments.some((request) => message.type === 'count-answer' && request === message.cause),
    ),
    keyMessages: messages.filter(({ from, type }) => from === slowNode.id && type === 'count-answer'),
    stateLabel: (_id: string, { box }: Partial<LabTypes['reported']>) =>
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
    const fastName = nameOf(backupStart.id);
    return {
      ...timelineWith(backupStart.id),
      moments: [
        [
          backupStart.id,
          backupStart.at,
          `All boxes were given out. So ${fastName} got a copy of the box that ${slowName} was counting.`,
        ],
        [
          backupStart.id,
          backupEnd.at,
          `${fastName} counted it in a second. ${slowName} would have needed ${secondsText(slowStart.at + SLOW_BOX_MS - backupEnd.at)} more.`,
        ],
      ],
    };
  }

  /** The wait ends when all boxes are counted, or sooner if a student chose to help with the slow node's box. */
  const endOfWait = backupStart ?? finalReport;
  // The last fast node to run out of boxes, if it then waited for more than a second.
  const lastIdle = fastNodeReports.findLast(({ reported, at }) => reported.box === null && at < endOfWait.at - 1_000);
  const firstSlowBoxDone = slowNodeReports.find(({ reported }) => reported.countedBoxes === 1);
  if (!lastIdle) return 'Nobody had to wait this time. Play it again.';
  const [fastSeconds, totalSeconds] = [Math.round((lastIdle.at - slowStart.at) / 1_000), totalSecondsOf(players)!];
  const diagram = tableDiagram({
    title: '',
    columns: ['One box', `All ${BOXES_PER_NODE} boxes`],
    rows: [
      tableRow(
        'Each of the others',
        shownFromMoment(0, plainEntry('1 s')),
        shownFromMoment(0, withBar(highlightedEntry(`${fastSeconds} s`), fastSeconds, totalSeconds)),
      ),
      tableRow(
        slowName,
        shownFromMoment(1, wrongEntry(`${SLOW_BOX_MS / 1_000} s`)),
        shownFromMoment(2, withBar(wrongEntry(`${totalSeconds} s`), totalSeconds, totalSeconds)),
      ),
    ],
    verdict:
      'The count is only done when the last box is. With equal shares, the slowest phone decides how long it takes.',
  });
  return {
    diagram: gives === 'equal shares' && firstSlowBoxDone && !backupStart ? diagram : undefined,
    ...timelineWith(backupStart?.id ?? lastIdle.id),
    moments: [
      [
        backupStart?.id ?? lastIdle.id,
        lastIdle.at,
        `${gives === 'equal shares' ? `You got ${BOXES_PER_NODE} boxes each. ` : ''}After ${secondsText(lastIdle.at - slowStart.at)}, all of you were done, except ${slowName}.`,
      ],
      ...(gives === 'equal shares' && firstSlowBoxDone
        ? [
            [
              slowNode.id,
              firstSlowBoxDone.at,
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

const CONCEPTS: { readonly [gives in LabTypes['settings']['gives']]: Pick<Concept, 'name' | 'definition'> } = {
  'equal shares': { name: 'a straggler', definition: 'it’s the one slow worker that everybody else has to wait for' },
  'one at a time': { name: 'dynamic load balancing' },
  'the last ones twice': {
    name: 'speculative execution',
    definition: 'in MapReduce, the copies are called backup tasks',
  },
};

export const concept = ({ gives }: LabTypes['settings']): Concept => ({
  ...CONCEPTS[gives],
  linkTitle: `Dean and Ghemawat, MapReduce, section ${gives === 'one at a time' ? '3.5' : '3.6'}, 2004`,
  href: 'https://research.google/pubs/mapreduce-simplified-data-processing-on-large-clusters/',
});

export const labels: ArrowLabels<LabTypes> = { count: ({ box }) => `box ${box + 1}`, 'count-answer': 'done' };
