import { withShownNames } from '#src/room/hidden-text.ts';
import { PLACEHOLDER, type Hidden } from '#src/room/hidden.ts';
import { describeEvent } from '#src/node/trace/describe-event.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { NodeId } from '#src/node/vocabulary.ts';

/** The details of a note that quote what its student wrote: a rumour, a note, or an edit of the board. */
const QUOTING_DETAILS = ['text', 'action'];

/** An event in words. An edit may be any piece of a hidden phrase, so none of its author's are quoted. */
export function shownEvent(hidden: Hidden, event: TraceEvent, nameOf: (node: NodeId) => string): string {
  if (event.type === 'order') return withShownNames(hidden, describeEvent(event, nameOf));
  const hasHiddenWords = hidden.authors.includes(event.node) || hidden.words.some(({ by }) => by === event.node);
  if (event.type !== 'note' || !hasHiddenWords) return describeEvent(event, nameOf);
  const quotes = QUOTING_DETAILS.filter((field) => field in event.detail).map((field) => [field, PLACEHOLDER] as const);
  return describeEvent({ ...event, detail: { ...event.detail, ...Object.fromEntries(quotes) } }, nameOf);
}
