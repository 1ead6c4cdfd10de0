import { parser } from '@lezer/javascript';
import { NEVER_ENDS } from '#src/workshop/student-code/mistake.ts';

/**
 * Guards against endless loops in students' code. Each iteration of a loop and each call of a function counts as one
 * turn, and too many turns throw an `EndlessLoop`.
 */

const typescriptParser = parser.configure({ dialect: 'ts' });

/** This parser can't read `a! += 1`, so the `!` is replaced with a space, which keeps all positions. */
const parse = (code: string) => typescriptParser.parse(code.replace(/([\w$)\]])!(?=\s)/g, '$1 '));

const LOOPS = ['WhileStatement', 'ForStatement', 'DoStatement'];
/** In this grammar, an object's method is a `Property` with a block. */
const FUNCTIONS = ['FunctionDeclaration', 'FunctionExpression', 'ArrowFunction', 'MethodDeclaration', 'Property'];

/** One simulated class takes a few hundred thousand turns. */
const MAX_TURNS = 3_000_000;

let turnCount = 0;

/** Call this before each simulated class, or before each event of a node in a live class. */
export function resetLoopGuard(): void {
  turnCount = 0;
}

export function countTurn(line: number | null): void {
  turnCount += 1;
  if (turnCount > MAX_TURNS) throw new EndlessLoop(line);
}

export class EndlessLoop extends Error {
  readonly line: number | null;

  constructor(line: number | null) {
    super(NEVER_ENDS);
    this.line = line;
  }
}

/** The first line that Lezer, the editor's parser, can't read, or null. It knows less TypeScript than the compiler. */
export const firstUnparsableLine = (code: string): number | null => firstLineWith(code, ({ isError }) => isError);

/** The first line with a syntax node whose type `isWanted`, or null. */
export function firstLineWith(
  code: string,
  isWanted: (type: { readonly name: string; readonly isError: boolean }) => boolean,
): number | null {
  let position: number | null = null;
  parse(code).iterate({
    enter: ({ type, from }) => {
      if (isWanted(type)) position ??= from;
    },
  });
  return position === null ? null : lineAt(code, position);
}

/** Inserts a call of `countTurn` into every loop and function. Line numbers stay the same. */
export function insertTurnCounters(code: string): string {
  const unsortedInsertions: (readonly [position: number, text: string])[] = [];
  parse(code).iterate({
    enter: ({ name, node }) => {
      // A function, because `lineAt` is too slow to call for every node.
      const counterCall = () => `countTurn(${lineAt(code, node.from)});`;
      if (LOOPS.includes(name)) {
        const body = name === 'DoStatement' ? node.firstChild?.nextSibling : node.lastChild;
        if (body) unsortedInsertions.push([body.from, `{${counterCall()}`], [body.to, '}']);
      }
      const block = FUNCTIONS.includes(name) ? node.getChild('Block') : null;
      if (block) unsortedInsertions.push([block.from + 1, counterCall()]);
    },
  });
  // Nested loops without braces start at the same place. The sort is stable, so the outer one stays first.
  const insertions = unsortedInsertions.sort(([a], [b]) => a - b);
  let [result, copiedUpTo] = ['', 0];
  for (const [position, text] of insertions) {
    result += code.slice(copiedUpTo, position) + text;
    copiedUpTo = position;
  }
  return result + code.slice(copiedUpTo);
}

const lineAt = (code: string, position: number): number => code.slice(0, position).split('\n').length;

/** Where each function's body is, including its braces, by the name of the function, method or constant. */
export function functionBodiesOf(code: string): ReadonlyMap<string, { readonly from: number; readonly to: number }> {
  const bodies = new Map<string, { from: number; to: number }>();
  parse(code).iterate({
    enter: ({ name, node }) => {
      if (!FUNCTIONS.includes(name)) return;
      const body = node.getChild('Block');
      const declaration = name === 'ArrowFunction' ? node.parent : node;
      const nameNode = declaration?.getChild('VariableDefinition') ?? declaration?.getChild('PropertyDefinition');
      const functionName = nameNode && code.slice(nameNode.from, nameNode.to);
      // The first definition wins, because a later method may have the same name as the function that it calls.
      if (body && functionName && !bodies.has(functionName)) bodies.set(functionName, { from: body.from, to: body.to });
    },
  });
  return bodies;
}
