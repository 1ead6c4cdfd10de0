import { FORMER_BOARD_NAMES } from '#src/former-names.ts';
import { parse } from './loop-guard.ts';
import type { ProtocolCode } from './protocol-code.ts';

/**
 * Code that students have saved or handed in may use the former names of the board's fields, such as `intent.deed`. This
 * renames those properties. Variables and line numbers stay the same, and so does a lab that isn't played on the board.
 */
export function upgradeLab(code: ProtocolCode): ProtocolCode {
  if (!Object.values(code).some((text) => text.includes('/board-round.ts'))) return code;
  return Object.fromEntries(Object.entries(code).map(([file, text]) => [file, withCurrentPropertyNames(text)]));
}

function withCurrentPropertyNames(text: string): string {
  let [result, copiedUpTo] = ['', 0];
  parse(text).iterate({
    enter: ({ name: kind, node }) => {
      const parent = node.parent?.name;
      const isInBrackets = kind === 'String' && parent === 'MemberExpression';
      const isKey = (parent === 'Property' || parent === 'PatternProperty') && node.prevSibling === null;
      if (!isInBrackets && !isKey && kind !== 'PropertyName' && kind !== 'PropertyDefinition') return;
      const [from, to] = isInBrackets ? [node.from + 1, node.to - 1] : [node.from, node.to];
      const former = text.slice(from, to);
      const present = FORMER_BOARD_NAMES.get(former);
      if (present === undefined) return;
      // `{ deed }` also names a variable, so it becomes `{ action: deed }`.
      const isShorthand = isKey && (node.nextSibling?.name ?? 'Equals') === 'Equals';
      result += text.slice(copiedUpTo, from) + (isShorthand ? `${present}: ${former}` : present);
      copiedUpTo = to;
    },
  });
  return result + text.slice(copiedUpTo);
}
