import { parser } from '@lezer/javascript';

/** In virtual time, a protocol can loop for ever. To stop it, each loop and each function counts its turns. */

const typescript = parser.configure({ dialect: 'ts' });

/** This parser can’t read `a! += 1`, so it gets `a  += 1`. */
const parse = (code: string) => typescript.parse(code.replace(/([\w$)\]])!(?=\s)/g, '$1 '));

const LOOPS = ['WhileStatement', 'ForStatement', 'DoStatement'];
/** In this grammar, an object's method is a `Property` with a block. */
const FUNCTIONS = ['FunctionDeclaration', 'FunctionExpression', 'ArrowFunction', 'MethodDeclaration', 'Property'];

/** One simulated class takes a few hundred thousand turns. */
const MAX_TURNS = 3_000_000;

let turns = 0;

/** Call this before each class, or each step in a real one. */
export function restartTurns(): void {
  turns = 0;
}

export function countTurn(line: number): void {
  turns += 1;
  if (turns > MAX_TURNS) throw new EndlessLoop(line);
}

export class EndlessLoop extends Error {
  readonly line: number;

  constructor(line: number) {
    super('This never ends.');
    this.line = line;
  }
}

/** The first line that the editor's parser can't read, or null. It knows less of TypeScript than the compiler. */
export function unreadable(code: string): number | null {
  let at: number | null = null;
  parse(code).iterate({
    enter: ({ type, from }) => {
      if (type.isError) at ??= from;
    },
  });
  return at === null ? null : lineAt(code, at);
}

/** Into every loop and function. No line moves. */
export function insertTurnCounters(code: string, call: string): string {
  const inserted: (readonly [at: number, text: string])[] = [];
  parse(code).iterate({
    enter: ({ name, node }) => {
      // A function, because `lineAt` is too slow to call for every node.
      const count = () => `${call}(${lineAt(code, node.from)});`;
      if (LOOPS.includes(name)) {
        const body = name === 'DoStatement' ? node.firstChild?.nextSibling : node.lastChild;
        if (body) inserted.push([body.from, `{${count()}`], [body.to, '}']);
      }
      const block = FUNCTIONS.includes(name) ? node.getChild('Block') : null;
      if (block) inserted.push([block.from + 1, count()]);
    },
  });
  // Nested loops without braces start at the same place. The sort is stable, so the outer one stays first.
  const parts = inserted.sort(([a], [b]) => a - b);
  let [result, last] = ['', 0];
  for (const [at, text] of parts) {
    result += code.slice(last, at) + text;
    last = at;
  }
  return result + code.slice(last);
}

const lineAt = (code: string, at: number): number => code.slice(0, at).split('\n').length;

/** By the name of the function, method or constant, with braces. */
export function bodiesOf(code: string): ReadonlyMap<string, { readonly from: number; readonly to: number }> {
  const bodies = new Map<string, { from: number; to: number }>();
  parse(code).iterate({
    enter: ({ name, node }) => {
      if (!FUNCTIONS.includes(name)) return;
      const body = node.getChild('Block');
      const holder = name === 'ArrowFunction' ? node.parent : node;
      const named = holder?.getChild('VariableDefinition') ?? holder?.getChild('PropertyDefinition');
      const id = named && code.slice(named.from, named.to);
      // A method may have the name of the function that it calls.
      if (body && id && !bodies.has(id)) bodies.set(id, { from: body.from, to: body.to });
    },
  });
  return bodies;
}
