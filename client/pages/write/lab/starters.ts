import type { Starters } from '#src/lesson/lab-kit/starters.ts';
import { bodiesOf } from '../../../sandbox/loop-guard.ts';
import type { ProtocolCode } from '../../../sandbox/protocol-code.ts';

const STARTERS = import.meta.glob<Starters>('../../../../src/course/labs/*/starters.ts', {
  import: 'default',
});

export type Starter = 'built-in' | 'bug' | 'empty';

/** The code that a student starts from: the built-in protocol as it is, with a planted bug, or with empty functions. */
export async function startWith(lab: string, builtIn: ProtocolCode, starter: Starter): Promise<ProtocolCode> {
  if (starter === 'built-in') return builtIn;
  const { bug, empty } = await STARTERS[`../../../../src/course/labs/${lab}/starters.ts`]!();
  if (starter === 'bug') {
    const parts = textOf(builtIn, bug.file).split(bug.was);
    if (parts.length !== 2) throw new Error(`${lab}: ${bug.file} has ${parts.length - 1} places for its bug`);
    return { ...builtIn, [bug.file]: parts.join(bug.is) };
  }
  const emptied = Object.entries(empty).map(([file, functions]) => {
    let text = textOf(builtIn, file);
    for (const [name, body] of Object.entries(functions)) {
      const found = bodiesOf(text).get(name);
      if (found === undefined) throw new Error(`${lab}: ${file} has no function ${name} with a body in braces`);
      text = `${text.slice(0, found.from + 1)}${body}${text.slice(found.to - 1)}`;
    }
    return [file, text] as const;
  });
  return { ...builtIn, ...Object.fromEntries(emptied) };
}

function textOf(code: ProtocolCode, file: string): string {
  const text = code[file];
  if (text === undefined) throw new Error(`There is no ${file}`);
  return text;
}
