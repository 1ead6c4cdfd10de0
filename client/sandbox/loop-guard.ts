import { parser } from '@lezer/javascript';
import { NEVER_ENDS } from '#src/workshop/student-code/mistake.ts';

/**
 * Guards against endless loops in students' code. Each iteration of a loop and each call of a function counts as one
 * turn, and too many turns throw an `EndlessLoop`.
 */

const typescript = parser.configure({ dialect: 'ts' });

/** This parser can’t read `a! += 1`, so the `!` is replaced with a space, which keeps all positions. */
const parse = (code: string) => typescript.parse(code.replace(/([\w$)\]])!(?=\s)/g, '$1 '));

const LOOPS = ['WhileStatement', 'ForStatement', 'DoStatement'];
/** In this grammar, an object's method is a `Property` with a block. */
const FUNCTIONS = ['FunctionDeclaration', 'FunctionExpression', 'ArrowFunction', 'MethodDeclaration', 'Property'];

/** One simulated class takes a few hundred thousand turns. */
const MAX_TURNS = 3_000_000;

let turns = 0;

/** Resets the count. Call this before each simulated class, or before each step of a node in a real class. */
export function resetLoopGuard(): void {
  turns = 0;
}

export function countTurn(line: number | null): void {
  turns += 1;
  if (turns > MAX_TURNS) throw new EndlessLoop(line);
}

export class EndlessLoop extends Error {
  readonly line: number | null;

  constructor(line: number | null) {
    super(NEVER_ENDS);
    this.line = line;
  }
}

/** The first line that the editor's parser can't read, or null. It knows less of TypeScript than the compiler. */
export const unreadable = (code: string): number | null => firstLineWith(code, ({ isError }) => isError);

/** The first line with a syntax node of such a type, or null. */
export function firstLineWith(
  code: string,
  isWanted: (type: { readonly name: string; readonly isError: boolean }) => boolean,
): number | null {
  let at: number | null = null;
  parse(code).iterate({
    enter: ({ type, from }) => {
      if (isWanted(type)) at ??= from;
    },
  });
  return at === null ? null : lineAt(code, at);
}

/** Inserts a call of the function named `counterName` into every loop and function. Line numbers stay the same. */
export function insertTurnCounters(code: string, counterName: string): string {
  const inserted: (readonly [at: number, text: string])[] = [];
  parse(code).iterate({
    enter: ({ name, node }) => {
      // A function, because `lineAt` is too slow to call for every node.
      const count = () => `${counterName}(${lineAt(code, node.from)});`;
      if (LOOPS.includes(name)) {
        const body = name === 'DoStatement' ? node.firstChild?.nextSibling : node.lastChild;
        if (body) inserted.push([body.from, `{${count()}`], [body.to, '}']);
      }
      const block = FUNCTIONS.includes(name) ? node.getChild('Block') : null;
      if (block) inserted.push([block.from + 1, count()]);
    },
  });
  // Nested loops without braces start at the same place. The sort is stable, so the outer one stays first.
  const insertions = inserted.sort(([a], [b]) => a - b);
  let [result, copiedUpTo] = ['', 0];
  for (const [at, text] of insertions) {
    result += code.slice(copiedUpTo, at) + text;
    copiedUpTo = at;
  }
  return result + code.slice(copiedUpTo);
}

const lineAt = (code: string, at: number): number => code.slice(0, at).split('\n').length;

/** Where each function's body is, including its braces, by the name of the function, method or constant. */
export function bodiesOf(code: string): ReadonlyMap<string, { readonly from: number; readonly to: number }> {
  const bodies = new Map<string, { from: number; to: number }>();
  parse(code).iterate({
    enter: ({ name, node }) => {
      if (!FUNCTIONS.includes(name)) return;
      const body = node.getChild('Block');
      const declaration = name === 'ArrowFunction' ? node.parent : node;
      const nameNode = declaration?.getChild('VariableDefinition') ?? declaration?.getChild('PropertyDefinition');
      const id = nameNode && code.slice(nameNode.from, nameNode.to);
      // The first definition wins, because a later method may have the same name as the function that it calls.
      if (body && id && !bodies.has(id)) bodies.set(id, { from: body.from, to: body.to });
    },
  });
  return bodies;
}
