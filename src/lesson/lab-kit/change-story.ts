import type { TeamLab } from './kinds.ts';
import type { AnyLabTypes } from './protocol.ts';
import type { PlayerGroup } from './players.ts';
import type { Message, GroupHistory } from './history.ts';
import { MAX_ARROWS, MAX_ROWS } from '../../room/activity/timeline.ts';
import { ownResultsOf } from './telling.ts';
import { textOf } from '../../room/slides/words.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { MessageAction } from './action.ts';
import type { Story } from './story.ts';

/**
 * ‘What if?’ replays a round of a lab with a fault at one message, and explains the result with a story: a time diagram
 * with a row for each node, and a few moments, each of which is `[node, time, caption]`. This file builds it.
 */

/** The text that a student's page shows about their node `id`, from the time `at` on. */
export interface PageText {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly text: string;
}

/** Every text that the pages of a group's students show during a round. The students' personal results come last. */
export function pageTextsOf(
  lab: TeamLab,
  settings: object,
  group: PlayerGroup<AnyLabTypes>,
  { reports, nameOf }: GroupHistory<AnyLabTypes>,
): readonly PageText[] {
  // `lab.look.role` gives the text on a student's page, from the state that the node has reported.
  const duringRound = reports.flatMap(({ id, at, reported }) => {
    const player = group.find((each) => each.id === id);
    return player ? { id, at, text: lab.look.role({ ...player, reported }, settings, nameOf).text } : [];
  });
  const results = [...ownResultsOf(lab, [group], settings)].flatMap(([id, words]) => {
    const at = reports.findLast((report) => report.id === id)?.at;
    return at === undefined ? [] : { id, at, text: textOf(words, nameOf) };
  });
  return [...duringRound, ...results];
}

/** The first fault by which this round differs from its baseline, the round that it's compared with. */
export interface MessageChange {
  readonly message: Message<AnyLabTypes>;
  readonly fault: MessageAction;
  /** The baseline has the fault, and this round hasn't. */
  readonly isUndone: boolean;
}

/** The diagram begins this long before its first message or moment, and ends this long after its last. */
const MARGIN_MS: Milliseconds = 100;

/**
 * A story that shows the changed message, and which texts on students' pages are new. Null if nothing was sent.
 *
 * @param baselineTexts the texts in the round that this one is compared with. Null if there is none
 * @param stateLabel puts a node's state into a word or two, for its row
 */
export function changeStory(
  group: PlayerGroup<AnyLabTypes>,
  { messages, nameOf }: GroupHistory<AnyLabTypes>,
  pageTexts: readonly PageText[],
  change: MessageChange | null,
  baselineTexts: readonly PageText[] | null,
  stateLabel: Story['stateLabel'],
): Story | null {
  const [firstMessage] = messages;
  if (firstMessage === undefined) return null;
  const isNew = ({ id, text }: PageText) => !baselineTexts?.some((each) => each.id === id && each.text === text);
  const newTexts = pageTexts.filter(isNew);
  const lastNewText = newTexts.at(-1);
  const newTextOfOtherNode = baselineTexts && newTexts.find(({ id }) => id !== lastNewText?.id);
  const moments: Story['moments'][number][] = [];
  if (change) moments.push(changeMoment(change, nameOf));
  for (const page of [newTextOfOtherNode, lastNewText])
    if (page)
      moments.push([page.id, page.at, `${nameOf(page.id)} ${baselineTexts ? 'now reads' : 'reads'}: ‘${page.text}’`]);
  if (moments.length === 0)
    moments.push([firstMessage.from, firstMessage.sentAt, `${nameOf(firstMessage.from)} sent the first message.`]);

  const requiredIds = [...moments.map(([id]) => id), ...(change ? [change.message.from, change.message.to] : [])];
  // When two rounds are compared, only the nodes that have to do with the change are drawn.
  const rowIds =
    baselineTexts && change
      ? [...new Set(requiredIds)]
      : chooseRows(
          group.map(({ id }) => id),
          requiredIds,
          messages,
        );
  const messagesInRows = messages.filter(({ from, to }) => rowIds.includes(from) && rowIds.includes(to));
  const firstIndex = change ? Math.max(0, messagesInRows.indexOf(change.message) - MAX_ARROWS / 2) : 0;
  const drawnMessages =
    messagesInRows.length > MAX_ARROWS ? messagesInRows.slice(firstIndex, firstIndex + MAX_ARROWS) : messagesInRows;
  return {
    // A moment may be about a node that has left the group since. It still needs its row.
    shownNodes: [...new Set([...group.flatMap(({ id }) => (rowIds.includes(id) ? id : [])), ...rowIds])],
    messages: drawnMessages,
    moments,
    stateLabel,
    timeRange: timeRangeAround(
      drawnMessages,
      moments.map(([, at]) => at),
    ),
  };
}

export function timeRangeAround(messages: readonly Message<AnyLabTypes>[], otherTimes: readonly Milliseconds[]) {
  const times = [...messages.flatMap(({ sentAt, arrivesAt }) => [sentAt, arrivesAt ?? sentAt]), ...otherTimes];
  return { from: Math.min(...times) - MARGIN_MS, to: Math.max(...times) + MARGIN_MS };
}

const WHAT_HAPPENED = {
  lose: 'was lost',
  deliver: 'arrived',
  delay: 'was late',
  repeat: 'arrived twice',
  crash: 'reloaded the page',
  pause: 'was paused',
};

export function changeMoment(
  { message, fault, isUndone }: MessageChange,
  nameOf: (id: NodeId) => string,
): Story['moments'][number] {
  const { from, to, sentAt, arrivesAt } = message;
  if (isUndone) {
    const fate = arrivesAt === null ? 'was lost' : 'arrived';
    return [from, sentAt, `${describeMessage(message, nameOf)} ${fate} this time.`];
  }
  const hitsReceiver = 'node' in fault && fault.node === 'receiver';
  return [hitsReceiver ? to : from, (hitsReceiver && arrivesAt) || sentAt, describeFault(fault, message, nameOf)];
}

type MessageHeader = Pick<Message<AnyLabTypes>, 'from' | 'to' | 'type'>;

const describeMessage = ({ from, to, type }: MessageHeader, nameOf: (id: NodeId) => string) =>
  `${nameOf(from)}’s message ‘${type}’ to ${nameOf(to)}`;

/** A fault in words, such as ‘Ada was paused after sending ‘vote’.’ */
export function describeFault(fault: MessageAction, message: MessageHeader, nameOf: (id: NodeId) => string): string {
  const happened = WHAT_HAPPENED[fault.do];
  if (!('node' in fault)) return `${describeMessage(message, nameOf)} ${happened}.`;
  const [id, verb] = fault.node === 'sender' ? [message.from, 'sending'] : [message.to, 'receiving'];
  return `${nameOf(id)} ${happened} after ${verb} ‘${message.type}’.`;
}

/** The nodes that get a row: the required ones, and others as long as there's room for all of their messages. */
export function chooseRows(
  ids: readonly NodeId[],
  requiredIds: readonly NodeId[],
  messages: readonly Message<AnyLabTypes>[],
): readonly NodeId[] {
  const rowIds = [...new Set(requiredIds)];
  for (const id of ids) {
    const withThisNode = [...rowIds, id];
    const hasTooManyArrows =
      messages.filter(({ from, to }) => withThisNode.includes(from) && withThisNode.includes(to)).length > MAX_ARROWS;
    if (!rowIds.includes(id) && rowIds.length < MAX_ROWS && (rowIds.length < 2 || !hasTooManyArrows)) rowIds.push(id);
  }
  // Two servers, or two followers, may never talk to each other. Then a node that does gets a row, however much it has sent.
  const talk = messages.filter(({ from, to }) => rowIds.includes(from) || rowIds.includes(to));
  const partners = talk.map(({ from, to }) => (rowIds.includes(from) ? to : from));
  if (partners[0] && rowIds.length < MAX_ROWS && !partners.some((id) => rowIds.includes(id))) rowIds.push(partners[0]);
  return rowIds;
}
