import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { checkLinearizability, explain } from '#src/simulator/checkers/linearizability.ts';
import { keyValueModel, registerModel } from '#src/simulator/checkers/models.ts';
import { parseKeyValueHistory, parseRegisterHistory } from '#src/simulator/checkers/parse-history.ts';
import { commandLine } from './usage.ts';

/** `netsplit check`: reads a history of operations from a file, and says whether it's linearizable. */

/** Exit codes, so that a shell script can tell the verdicts apart. */
const EXIT = { linearizable: 0, notLinearizable: 1, unreadable: 2, undecided: 3 };

const USAGE = `${commandLine('check')} FILE --model register|kv

Checks whether the history in FILE is linearizable. Exit code ${EXIT.linearizable} if it is, ${EXIT.notLinearizable} if not,
${EXIT.unreadable} if the file or the options are wrong, ${EXIT.undecided} if the answer would take too much memory.
Each line is one event, in either of Jepsen's notations:

  {:process 0, :type :invoke, :f :cas, :key "a", :value ["1" "2"]}
  0 :invoke :cas [1 2]`;

const MODELS = new Map([
  ['register', { parse: parseRegisterHistory, model: registerModel }],
  ['kv', { parse: parseKeyValueHistory, model: keyValueModel }],
]);

interface CheckOutput {
  readonly exitCode: number;
  readonly text: string;
}

/** Returns the exit code. Everything but a verdict goes to standard error. */
export function check(args: readonly string[]): number {
  const { exitCode, text } = checkFile(args);
  if (exitCode <= EXIT.notLinearizable) console.log(text);
  else console.error(text);
  return exitCode;
}

/** @param args the command line: a file and its model */
export function checkFile(args: readonly string[]): CheckOutput {
  let parsedArgs;
  try {
    parsedArgs = parseArgs({
      args: [...args],
      options: { model: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
      allowPositionals: true,
    });
  } catch (error) {
    return inputError(`${(error as Error).message}\n\n${USAGE}`);
  }
  const { values, positionals } = parsedArgs;
  if (values.help) return { exitCode: 0, text: USAGE };
  const [file] = positionals;
  if (file === undefined || positionals.length > 1)
    return inputError(`Name one file; there are ${positionals.length}.\n\n${USAGE}`);
  const modelAndParser = MODELS.get(values.model ?? '');
  if (modelAndParser === undefined)
    return inputError(`Say which model: --model ${[...MODELS.keys()].join(' or ')}.\n\n${USAGE}`);

  let fileText;
  try {
    fileText = readFileSync(file, 'utf8');
  } catch (error) {
    return inputError(`${file} cannot be read: ${(error as Error).message}.`);
  }
  const parsed = modelAndParser.parse(fileText);
  if (!parsed.ok) return inputError(`${file}, line ${parsed.line}: ${parsed.problem}`);
  const result = checkLinearizability(parsed.history, modelAndParser.model);
  switch (result.verdict) {
    case 'linearizable':
      return { exitCode: EXIT.linearizable, text: result.verdict };
    case 'not linearizable': {
      // The witness is the part of the history that shows the violation. Its times are line numbers of the file.
      const explanation = explain(result.witness, modelAndParser.model, (line) => `line ${line}`);
      return { exitCode: EXIT.notLinearizable, text: `${result.verdict}\n${explanation}` };
    }
    case 'undecided':
      return {
        exitCode: EXIT.undecided,
        text: 'undecided: too many operations overlap to try all their orders in the memory that a check may take. Check a shorter part of the history.',
      };
  }
}

function inputError(text: string): CheckOutput {
  return { exitCode: EXIT.unreadable, text };
}
