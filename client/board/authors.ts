import type { NodeId } from '#src/vocabulary.ts';

/** Each colour has its own kind of underline, so that nobody has to tell colours apart. */
const LOOKS = [
  { colour: 'var(--hue-blue)', line: 'solid' },
  { colour: 'var(--hue-pink)', line: 'dotted' },
  { colour: 'var(--hue-green)', line: 'dashed' },
  { colour: 'var(--hue-olive)', line: 'double' },
  { colour: 'var(--hue-amber)', line: 'solid' },
] as const;

export interface Author {
  readonly name: string;
  readonly colour: string;
  readonly line: string;
}

/** Null for what was there before anybody wrote. It's drawn plainly. */
export type AuthorOf = (node: NodeId) => Author | null;

/** In a class, colours repeat. That's why verdicts name people. */
export function nthAuthor(nth: number, name: string): Author {
  return { name, ...LOOKS[nth % LOOKS.length]! };
}
