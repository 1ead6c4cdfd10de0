import type { AnyLabTypes } from '../../lesson/lab-kit/protocol.ts';
import type { PlayerGroup } from '../../lesson/lab-kit/players.ts';
import type { GroupHistory, Report } from '../../lesson/lab-kit/history.ts';
import type { Milliseconds, NodeId } from '../../node/vocabulary.ts';
import type { Story } from '../../lesson/lab-kit/story.ts';

/**
 * A story explains how a group's round of a lab went: a time diagram with a row for each node, and a few moments, each
 * of which is `[node, time, caption]`. This file builds one for a
 * student's protocol, from nothing but its messages and the fields of state that its nodes report.
 */

/** More rows don't fit into the diagram, and more messages aren't readable. */
const MAX_ROWS = 5;
const MAX_MESSAGES = 40;

/** The most fields that a sentence names, and the most characters of each value. */
const MAX_FIELDS = 2;
const MAX_VALUE_LENGTH = 24;

/** What the node `id` had reported by the time `at`, and which `fields` differ from its previous report. */
interface ReportChange {
  readonly id: NodeId;
  readonly at: Milliseconds;
  readonly fields: readonly string[];
  readonly reported: Report<AnyLabTypes>['reported'];
}

/**
 * The story shows a crash or a lost message, and what nodes reported when the protocol first went wrong.
 *
 * @param isWrong whether what the group's nodes have reported so far shows the violation
 * @param description what went wrong, in a sentence
 */
export function plainStory(
  group: PlayerGroup<AnyLabTypes>,
  { messages, reports, nameOf }: GroupHistory<AnyLabTypes>,
  isWrong: (group: PlayerGroup<AnyLabTypes>) => boolean,
  description: string,
): Story {
  const latestReports = new Map<NodeId, Report<AnyLabTypes>['reported']>();
  const changes: ReportChange[] = [];
  let finalChange: ReportChange | undefined;
  for (const { id, at, reported } of reports) {
    const previous = latestReports.get(id);
    const fields = Object.keys(reported).filter(
      (field) => JSON.stringify(reported[field]) !== JSON.stringify(previous?.[field]),
    );
    changes.push({ id, at, fields, reported });
    latestReports.set(id, reported);
    const groupSoFar = group.map((player) => ({ ...player, reported: latestReports.get(player.id) ?? {} }));
    if (!isWrong(groupSoFar as never)) continue;
    finalChange = changes.at(-1);
    break;
  }
  // If no report shows the violation, as in a round that got stuck, the story ends with the last report.
  const closingSentence = finalChange ? 'Here it went wrong.' : 'After that, nothing new was reported.';
  finalChange ??= changes.at(-1) ?? { id: group[0].id, at: messages.at(-1)?.sentAt ?? 0, fields: [], reported: {} };
  const { id, at, fields } = finalChange;
  // The latest report in which another node changed one of the same fields.
  const relatedChange = changes.findLast(
    (each) => each.id !== id && each.fields.some((field) => fields.includes(field)),
  );
  const lostMessage = messages.findLast(({ arrivesAt, sentAt }) => arrivesAt === null && sentAt <= at);
  // `downAt` is when the node last crashed or paused.
  const crashedPlayer = group.find(({ downAt }) => downAt !== null && downAt <= at);
  // The fields that both nodes have changed matter most, so they're named first.
  const sharedFields = (change: ReportChange) => fields.filter((field) => change.fields.includes(field));
  const describeChange = (change: ReportChange) => {
    const orderedFields = relatedChange ? [...sharedFields(relatedChange), ...change.fields] : change.fields;
    return [...new Set(orderedFields)]
      .slice(0, MAX_FIELDS)
      .map((field) => `${field}: ${valueText(change.reported[field], nameOf)}`)
      .join(', ');
  };

  const moments: Story['moments'][number][] = [];
  if (crashedPlayer) moments.push([crashedPlayer.id, crashedPlayer.downAt!, `${nameOf(crashedPlayer.id)} crashed.`]);
  else if (lostMessage)
    moments.push([
      lostMessage.from,
      lostMessage.sentAt,
      `${nameOf(lostMessage.from)}’s message ‘${lostMessage.type}’ to ${nameOf(lostMessage.to)} was lost.`,
    ]);
  if (relatedChange)
    moments.push([
      relatedChange.id,
      relatedChange.at,
      `${nameOf(relatedChange.id)} reported ${describeChange(relatedChange)}.`,
    ]);
  const finalCaption =
    fields.length === 0 ? description : `${nameOf(id)} reported ${describeChange(finalChange)}. ${closingSentence}`;
  moments.push([id, at, finalCaption]);

  const involvedIds = [id, relatedChange?.id, crashedPlayer?.id, lostMessage?.from, lostMessage?.to].flatMap(
    (each) => each ?? [],
  );
  const rowIds = [...new Set([...involvedIds, ...group.map((player) => player.id)])].slice(0, MAX_ROWS);
  const drawnMessages = messages.filter(
    (each) => rowIds.includes(each.from) && rowIds.includes(each.to) && each.sentAt <= at,
  );
  return {
    shownNodes: group.flatMap((player) => (rowIds.includes(player.id) ? player.id : [])),
    messages: drawnMessages.slice(-MAX_MESSAGES),
    // Each row is labelled with the most relevant field.
    stateLabel: (_id, reported) => {
      const field = (relatedChange ? sharedFields(relatedChange)[0] : undefined) ?? fields[0] ?? '';
      return reported[field] === undefined ? null : `${field}: ${valueText(reported[field], nameOf)}`;
    },
    moments,
  };
}

function valueText(value: unknown, nameOf: (id: NodeId) => string): string {
  if (typeof value === 'number') return String(Number(value.toFixed(2)));
  if (typeof value === 'object' && value !== null) {
    const text = `[${Object.values(value)
      .map((item) => valueText(item, nameOf))
      .join(', ')}]`;
    return text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text;
  }
  if (typeof value !== 'string') return String(value);
  const isLong = value.length > MAX_VALUE_LENGTH;
  // A text that is a node's id becomes the node's name.
  return nameOf(value as NodeId) || `‘${isLong ? `${value.slice(0, MAX_VALUE_LENGTH)}…` : value}’`;
}
