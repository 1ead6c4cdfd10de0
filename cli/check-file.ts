import { readFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { checkLinearizability, explain } from '#src/checkers/linearizability.ts';
import { keyValueModel, registerModel } from '#src/checkers/models.ts';
import { parseKeyValueHistory, parseRegisterHistory } from '#src/checkers/parse-history.ts';

/** The exit codes are for scripts. */
const EXIT = { linearizable: 0, notLinearizable: 1, unreadable: 2, undecided: 3 };

const USAGE = `npm run check -- FILE --model register|kv

Checks whether the history in FILE is linearizable. Exit code ${EXIT.linearizable} if it is, ${EXIT.notLinearizable} if not,
${EXIT.unreadable} if the file or the options are wrong, ${EXIT.undecided} if the answer would take too much memory.
test/checkers/README.md describes both notations.`;

const MODELS = new Map([
  ['register', { parse: parseRegisterHistory, model: registerModel }],
  ['kv', { parse: parseKeyValueHistory, model: keyValueModel }],
]);

interface Answer {
  readonly exitCode: number;
  readonly said: string;
}

/** @param args the command line: a file and its model */
export function checkFile(args: readonly string[]): Answer {
  // Without npm, its separator may still be there.
  const own = args[0] === '--' ? args.slice(1) : [...args];
  let question;
  try {
    question = parseArgs({
      args: own,
      options: { model: { type: 'string' }, help: { type: 'boolean' } },
      allowPositionals: true,
    });
  } catch (error) {
    return unreadable(`${(error as Error).message}\n\n${USAGE}`);
  }
  const { values, positionals } = question;
  if (values.help) return { exitCode: 0, said: USAGE };
  const [file] = positionals;
  if (file === undefined || positionals.length > 1)
    return unreadable(`Name one file; there are ${positionals.length}.\n\n${USAGE}`);
  const notation = MODELS.get(values.model ?? '');
  if (notation === undefined)
    return unreadable(`Say which model: --model ${[...MODELS.keys()].join(' or ')}.\n\n${USAGE}`);

  let text;
  try {
    text = readFileSync(resolve(folderOfPerson(), file), 'utf8');
  } catch (error) {
    return unreadable(`${file} cannot be read: ${(error as Error).message}.`);
  }
  const parsed = notation.parse(text);
  if (!parsed.ok) return unreadable(`${file}, line ${parsed.line}: ${parsed.problem}`);
  const result = checkLinearizability(parsed.history, notation.model);
  switch (result.verdict) {
    case 'linearizable':
      return { exitCode: EXIT.linearizable, said: result.verdict };
    case 'not linearizable': {
      const why = explain(result.witness, notation.model, (line) => `line ${line}`);
      return { exitCode: EXIT.notLinearizable, said: `${result.verdict}\n${why}` };
    }
    case 'undecided':
      return {
        exitCode: EXIT.undecided,
        said: 'undecided: too many operations overlap to try all their orders in the memory that a check may take. Check a shorter part of the history.',
      };
  }
}

/** npm runs scripts in the project's folder, and says here in which folder the user is. */
function folderOfPerson(): string {
  const { npm_lifecycle_event: script, INIT_CWD: folder } = process.env;
  return script === 'check' && folder ? folder : '.';
}

function unreadable(said: string): Answer {
  return { exitCode: EXIT.unreadable, said };
}
