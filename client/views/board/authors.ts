import type { NodeId } from '#src/node/vocabulary.ts';

/** Gives each node a colour and an underline, so that a page can show who wrote what on the shared board. */

const COLOURS = ['blue', 'pink', 'green', 'olive', 'amber'].map((hue) => `var(--hue-${hue})`);

/** Underlines help if colours are hard to tell apart. With the colours, they make twenty different looks. */
const UNDERLINES = ['solid', 'dotted', 'dashed', 'double'];

export interface Author {
  readonly name: string;
  readonly colour: string;
  /** A CSS `text-decoration-style`. */
  readonly underline: string;
}

/** Looks up a node's `Author`. Null for the board's initial content, which is drawn without a colour. */
export type AuthorOf = (node: NodeId) => Author | null;

/** The look of the author with this index. Looks repeat in a large class, so they can't replace names. */
export function nthAuthor(nth: number, name: string): Author {
  return { name, colour: COLOURS[nth % COLOURS.length]!, underline: UNDERLINES[nth % UNDERLINES.length]! };
}

/**
 * Every page that knows the same nodes gives them the same colours. Nodes that have left are grey.
 *
 * @param names the names of the nodes that are in the room now
 * @param formerNameOf names a node that has left
 */
export function classAuthors(
  names: ReadonlyMap<NodeId, string>,
  formerNameOf?: (node: NodeId) => string | undefined,
): AuthorOf {
  const byName = [...names].sort(([, a], [, b]) => (a < b ? -1 : 1));
  const authors = new Map(byName.map(([id, name], nth) => [id, nthAuthor(nth, name)]));
  return (node) =>
    authors.get(node) ?? { name: formerNameOf?.(node) ?? 'somebody', colour: 'var(--text-muted)', underline: 'solid' };
}

/** Recolours authors by their side of a partition, if there is one. An author on no side gets the plain text colour. */
export function colouredBySide(authorOf: AuthorOf, sides: readonly (readonly NodeId[])[]): AuthorOf {
  if (sides.length === 0) return authorOf;
  return (node) => {
    const author = authorOf(node);
    const colour = COLOURS[sides.findIndex((side) => side.includes(node))] ?? 'var(--text)';
    return author && { ...author, colour, underline: 'solid' };
  };
}
