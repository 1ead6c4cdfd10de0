import { withShownNames } from '#src/room/hidden-text.ts';
import { PLACEHOLDER, type Hidden } from '#src/room/hidden.ts';
import { describeEvent } from '#src/node/trace/describe-event.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

/** The fields of an annotation (an event that a protocol records) that can hold words which a student has typed. */
const QUOTING_FIELDS = ['text', 'action'];

/**
 * Describes an event without showing words that the teacher has hidden, such as an insult. An edit of a shared text may
 * hold just a few letters of them, so nothing at all is quoted from a student who has any hidden words.
 */
export function eventText(hidden: Hidden, event: TraceEvent, nameOf: (node: NodeId) => string): string {
  // An `order` is the teacher's command to a node. Its text may contain a student's name that has been hidden.
  if (event.type === 'order') return withShownNames(hidden, describeEvent(event, nameOf));
  const hasHiddenWords = hidden.authors.includes(event.node) || hidden.words.some(({ by }) => by === event.node);
  if (event.type !== 'annotation' || !hasHiddenWords) return describeEvent(event, nameOf);
  const placeholders = QUOTING_FIELDS.filter((field) => field in event.detail).map(
    (field) => [field, PLACEHOLDER] as const,
  );
  return describeEvent({ ...event, detail: { ...event.detail, ...Object.fromEntries(placeholders) } }, nameOf);
}
