import { withShownNames } from '#src/room/hidden-text.ts';
import { PLACEHOLDER, type Hidden } from '#src/room/hidden.ts';
import { describeEvent } from '#src/node/trace/describe-event.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

/** The fields of an annotation (an event that a protocol records) that quote a student's rumour, note or edit. */
const QUOTING_FIELDS = ['text', 'action'];

/**
 * Describes an event without showing words that the teacher has hidden. An edit may hold any piece of a hidden phrase,
 * so nothing is quoted from a student who has hidden words.
 */
export function eventText(hidden: Hidden, event: TraceEvent, nameOf: (node: NodeId) => string): string {
  if (event.type === 'order') return withShownNames(hidden, describeEvent(event, nameOf));
  const hasHiddenWords = hidden.authors.includes(event.node) || hidden.words.some(({ by }) => by === event.node);
  if (event.type !== 'annotation' || !hasHiddenWords) return describeEvent(event, nameOf);
  const placeholders = QUOTING_FIELDS.filter((field) => field in event.detail).map(
    (field) => [field, PLACEHOLDER] as const,
  );
  return describeEvent({ ...event, detail: { ...event.detail, ...Object.fromEntries(placeholders) } }, nameOf);
}
