import type { NodeId } from '#src/node/vocabulary.ts';

const COLOURS = ['blue', 'pink', 'green', 'olive', 'amber'].map((hue) => `var(--hue-${hue})`);

/** Underlines help if colours are hard to tell apart. With the colours, they make twenty different looks. */
const UNDERLINES = ['solid', 'dotted', 'dashed', 'double'];

export interface Author {
  readonly name: string;
  readonly colour: string;
  readonly line: string;
}

/** Null for what was there before anybody wrote. It's drawn plainly. */
export type AuthorOf = (node: NodeId) => Author | null;

/** A class has more authors than colours, so verdicts give people's names and don't rely on colour. */
export function nthAuthor(nth: number, name: string): Author {
  return { name, colour: COLOURS[nth % COLOURS.length]!, line: UNDERLINES[nth % UNDERLINES.length]! };
}

/**
 * Every page that knows the same nodes gives them the same colours. Those who have left are grey.
 *
 * @param names of the nodes in the room
 * @param formerNameOf names a node that has left
 */
export function classAuthors(
  names: ReadonlyMap<NodeId, string>,
  formerNameOf?: (node: NodeId) => string | undefined,
): AuthorOf {
  const byName = [...names].sort(([, a], [, b]) => (a < b ? -1 : 1));
  const authors = new Map(byName.map(([id, name], nth) => [id, nthAuthor(nth, name)]));
  return (node) =>
    authors.get(node) ?? { name: formerNameOf?.(node) ?? 'somebody', colour: 'var(--ink-2)', line: 'solid' };
}

/**
 * Once there's a wall, colour means the side. Without one, it can only tell as many people apart as there are colours.
 */
export function colouredBySide(authorOf: AuthorOf, sides: readonly (readonly NodeId[])[], classSize: number): AuthorOf {
  if (sides.length === 0 && classSize <= COLOURS.length) return authorOf;
  return (node) => {
    const author = authorOf(node);
    const colour = COLOURS[sides.findIndex((side) => side.includes(node))] ?? 'var(--ink)';
    return author && { ...author, colour, line: 'solid' };
  };
}
