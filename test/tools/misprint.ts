/** A bug in a module's text: `from`, which must occur exactly once, is replaced with `to`. */
export type Misprint = readonly [from: string, to: string];

export function withMisprint(code: string, path: string, [from, to]: Misprint): string {
  const parts = code.split(from);
  if (parts.length !== 2) throw new Error(`${path} has ${parts.length - 1} times: ${from}`);
  return parts.join(to);
}
