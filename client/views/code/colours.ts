import { tags } from '@lezer/highlight';

/** How code is coloured, in the editor and in the handbook. */
export const CODE_COLOURS = [
  { tag: tags.comment, color: 'var(--text-muted)', fontStyle: 'italic' },
  { tag: [tags.keyword, tags.bool, tags.null], color: 'var(--hue-pink)' },
  { tag: [tags.string, tags.number], color: 'var(--hue-green)' },
  { tag: [tags.typeName, tags.className], color: 'var(--hue-amber)' },
  { tag: [tags.function(tags.variableName), tags.function(tags.propertyName)], color: 'var(--hue-blue)' },
];
