import { namedTitle } from '#src/room/titles/named-title.ts';
import { isHidden, PLACEHOLDER, shownWords, type Hidden } from '#src/room/hidden.ts';
import { describeEvent } from '#src/node/trace/describe-event.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { shortened } from '#src/node/trace/shortened.ts';
import type { TraceIndex, TraceOrder } from '#src/node/trace/trace-index.ts';
import type { Milliseconds, NodeId } from '#src/node/vocabulary.ts';

/** The fields of an annotation (an event that a protocol records) that can hold words which a student has typed. */
const QUOTING_FIELDS = ['text', 'action'];

/**
 * Describes an event without showing words that the teacher has hidden, such as an insult. An edit of a shared text may
 * hold just a few letters of them, so nothing at all is quoted from a student who has any hidden words.
 */
export function eventText(hidden: Hidden, event: TraceEvent, nameOf: (node: NodeId) => string): string {
  if (event.type === 'order') return describeEvent({ ...event, title: shownTitle(hidden, event, nameOf) }, nameOf);
  if (hidden.authors.includes(event.node)) {
    // A modified tab can put words into any part of these.
    if (event.type === 'annotation') return `notes ${PLACEHOLDER}`;
    if (event.type === 'down') return describeEvent({ ...event, reason: PLACEHOLDER }, nameOf);
    if ('protocol' in event) return describeEvent({ ...event, protocol: PLACEHOLDER }, nameOf);
  }
  const hasHiddenWords = hidden.words.some(({ by }) => by === event.node);
  if (event.type !== 'annotation' || !hasHiddenWords) return describeEvent(event, nameOf);
  const placeholders = QUOTING_FIELDS.filter((field) => field in event.detail).map(
    (field) => [field, PLACEHOLDER] as const,
  );
  return describeEvent({ ...event, detail: { ...event.detail, ...Object.fromEntries(placeholders) } }, nameOf);
}

type ReportedTitle = Pick<TraceOrder, 'node' | 'title'>;

/** A tab can report any title, so a title counts as the words of the node that has reported it. */
export function shownTitle(hidden: Hidden, { node, title }: ReportedTitle, nameOf: (node: NodeId) => string): string {
  return namedTitle(shortened(shownWords(hidden, node, title)), nameOf);
}

/** The server sends a change to all nodes at once, so even on a slow Wi-Fi a second node has it within this time. */
const SECOND_REPORT_WITHIN_MS: Milliseconds = 1_000;

/** Every node reports a change of the room's state. If the first report is hidden, the next one labels the change. */
export function reportToShow(hidden: Hidden, traceIndex: TraceIndex, order: TraceOrder): ReportedTitle {
  const isShown = ({ node, title }: ReportedTitle) => !isHidden(hidden, node, title);
  if (order.version === null || isShown(order)) return order;
  const events = traceIndex.between(order.at - 1, order.at + SECOND_REPORT_WITHIN_MS);
  const reports = events.filter((event) => event.type === 'order');
  return reports.find((report) => report.version === order.version && isShown(report)) ?? order;
}
