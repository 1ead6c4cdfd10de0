import type { AnyLab, AnyLabTypes, Group, Message, Past, Story } from '../../lesson/lab-kit/lab.ts';
import { MAX_ARROWS, MAX_ROWS } from '../../room/lesson/story.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { MessageAction } from '../../lesson/lab-kit/action.ts';

/** The text that a student's page shows about their node, from a time on. */
export interface Reading {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly says: string;
}

/** Everything that the students' pages show during a round. Each student's personal result comes last. */
export function readingsOf(
  lab: AnyLab,
  settings: object,
  group: Group<AnyLabTypes>,
  { reports, nameOf }: Past<AnyLabTypes>,
): readonly Reading[] {
  const during = reports.flatMap(({ id, at, reported }) => {
    const seen = group.find((one) => one.id === id);
    return seen ? { id, at, says: lab.role({ ...seen, reported }, settings, nameOf).text } : [];
  });
  const results = group.flatMap((seen) => {
    const says = lab.personalResult?.(seen, group);
    const at = reports.findLast(({ id }) => id === seen.id)?.at;
    return says && at !== undefined ? { id: seen.id, at, says } : [];
  });
  return [...during, ...results];
}

/** The first fault by which this round differs from the one that it's compared with. */
export interface Change {
  readonly message: Message<AnyLabTypes>;
  readonly fault: MessageAction;
  /** The fault was in the other round, and isn't in this one. */
  readonly isUndone: boolean;
}

/** So much is drawn before the first message and after the last one. */
const MARGIN_MS: Milliseconds = 100;

/**
 * A round that its lab has no story for: all messages, and what students read now that nobody read before.
 *
 * @param known what students read before. Null if there's nothing to compare it with
 */
export function changeStory(
  group: Group<AnyLabTypes>,
  { messages, nameOf }: Past<AnyLabTypes>,
  readings: readonly Reading[],
  change: Change | null,
  known: readonly Reading[] | null,
  shows: Story<AnyLabTypes>['shows'] = () => null,
): Story<AnyLabTypes> | string {
  const [first] = messages;
  if (first === undefined) return 'Nobody sent a message.';
  const isNew = ({ id, says }: Reading) => !known?.some((one) => one.id === id && one.says === says);
  const fresh = readings.filter(isNew);
  const last = fresh.at(-1);
  const other = known && fresh.find(({ id }) => id !== last?.id);
  const moments: Story<AnyLabTypes>['moments'][number][] = [];
  if (change) moments.push(momentOf(change, nameOf));
  for (const one of [other, last])
    if (one) moments.push([one.id, one.at, `${nameOf(one.id)} ${known ? 'now reads' : 'reads'}: ‘${one.says}’`]);
  if (moments.length === 0) moments.push([first.from, first.sentAt, `${nameOf(first.from)} sent the first message.`]);

  const named = [...moments.map(([id]) => id), ...(change ? [change.message.from, change.message.to] : [])];
  // When two rounds are compared, only the nodes that have to do with the change are drawn.
  const who = known && change ? [...new Set(named)] : rowsOf(group, named, messages);
  const between = messages.filter(({ from, to }) => who.includes(from) && who.includes(to));
  const begin = change ? Math.max(0, between.indexOf(change.message) - MAX_ARROWS / 2) : 0;
  const shown = between.length > MAX_ARROWS ? between.slice(begin, begin + MAX_ARROWS) : between;
  return {
    who: group.flatMap(({ id }) => (who.includes(id) ? id : [])),
    messages: shown,
    moments,
    shows,
    span: spanAround(
      shown,
      moments.map(([, at]) => at),
    ),
  };
}

/** A little more than these messages, and these other times. */
export function spanAround(messages: readonly Message<AnyLabTypes>[], others: readonly Milliseconds[]) {
  const times = [...messages.flatMap(({ sentAt, arrivesAt }) => [sentAt, arrivesAt ?? sentAt]), ...others];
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

export function momentOf(
  { message, fault, isUndone }: Change,
  nameOf: (id: NodeId) => string,
): Story<AnyLabTypes>['moments'][number] {
  const { from, to, sentAt, arrivesAt } = message;
  if (isUndone) {
    const fate = arrivesAt === null ? 'was lost' : 'arrived';
    return [from, sentAt, `${named(message, nameOf)} ${fate} this time.`];
  }
  const isReceivers = 'node' in fault && fault.node === 'receiver';
  return [isReceivers ? to : from, (isReceivers && arrivesAt) || sentAt, sentenceOf(fault, message, nameOf)];
}

type Named = Pick<Message<AnyLabTypes>, 'from' | 'to' | 'type'>;

const named = ({ from, to, type }: Named, nameOf: (id: NodeId) => string) =>
  `${nameOf(from)}’s message ‘${type}’ to ${nameOf(to)}`;

export function sentenceOf(fault: MessageAction, message: Named, nameOf: (id: NodeId) => string): string {
  const happened = WHAT_HAPPENED[fault.do];
  if (!('node' in fault)) return `${named(message, nameOf)} ${happened}.`;
  const [id, did] = fault.node === 'sender' ? [message.from, 'sending'] : [message.to, 'receiving'];
  return `${nameOf(id)} ${happened} after ${did} ‘${message.type}’.`;
}

/** The rows of the picture: the `named` nodes, and others as long as there's room for all of their messages. */
function rowsOf(
  group: Group<AnyLabTypes>,
  named: readonly NodeId[],
  messages: readonly Message<AnyLabTypes>[],
): readonly NodeId[] {
  const who = [...new Set(named)];
  for (const { id } of group) {
    const more = [...who, id];
    const isFull = messages.filter(({ from, to }) => more.includes(from) && more.includes(to)).length > MAX_ARROWS;
    if (!who.includes(id) && who.length < MAX_ROWS && (who.length < 2 || !isFull)) who.push(id);
  }
  return who;
}
