import type { Starters } from '#src/lesson/lab-kit/starters.ts';
import { functionBodiesOf } from '../../../sandbox/loop-guard.ts';
import type { ProtocolCode } from '../../../sandbox/requests.ts';

/** Each lab's `starters.ts` says where to plant its bug, and which functions to empty. */
const STARTER_LOADERS = import.meta.glob<Starters>('../../../../src/course/labs/*/starters.ts', {
  import: 'default',
});

export type StarterKind = 'built-in' | 'bug' | 'empty';

/** The code that a student starts from: the built-in protocol as it is, with a planted bug, or with empty functions. */
export async function starterCodeOf(lab: string, builtIn: ProtocolCode, starter: StarterKind): Promise<ProtocolCode> {
  if (starter === 'built-in') return builtIn;
  const { plantedBug, stubBodies } = await STARTER_LOADERS[`../../../../src/course/labs/${lab}/starters.ts`]!();
  if (starter === 'bug') {
    const parts = textOf(builtIn, plantedBug.file).split(plantedBug.original);
    if (parts.length !== 2) throw new Error(`${lab}: ${plantedBug.file} has ${parts.length - 1} places for its bug`);
    return { ...builtIn, [plantedBug.file]: parts.join(plantedBug.replacement) };
  }
  const emptiedFiles = Object.entries(stubBodies).map(([file, functions]) => {
    let text = textOf(builtIn, file);
    for (const [name, body] of Object.entries(functions)) {
      const bodyRange = functionBodiesOf(text).get(name);
      if (bodyRange === undefined) throw new Error(`${lab}: ${file} has no function ${name} with a body in braces`);
      text = `${text.slice(0, bodyRange.from + 1)}${body}${text.slice(bodyRange.to - 1)}`;
    }
    return [file, text] as const;
  });
  return { ...builtIn, ...Object.fromEntries(emptiedFiles) };
}

function textOf(code: ProtocolCode, file: string): string {
  const text = code[file];
  if (text === undefined) throw new Error(`There is no ${file}`);
  return text;
}
