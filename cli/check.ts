import { readFileSync } from 'node:fs';
import { parseArgs } from 'node:util';
import { checkLinearizability, explain } from '#src/simulator/checkers/linearizability.ts';
import { keyValueModel, registerModel } from '#src/simulator/checkers/models.ts';
import { parseKeyValueHistory, parseRegisterHistory } from '#src/simulator/checkers/parse-history.ts';
import { commandLine } from './usage.ts';

/** The exit codes are for scripts. */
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

interface Answer {
  readonly exitCode: number;
  readonly said: string;
}

/** `netsplit check`. Everything but a verdict goes to standard error. */
export function check(args: readonly string[]): number {
  const { exitCode, said } = checkFile(args);
  if (exitCode <= EXIT.notLinearizable) console.log(said);
  else console.error(said);
  return exitCode;
}

/** @param args the command line: a file and its model */
export function checkFile(args: readonly string[]): Answer {
  let commandLineParts;
  try {
    commandLineParts = parseArgs({
      args: [...args],
      options: { model: { type: 'string' }, help: { type: 'boolean', short: 'h' } },
      allowPositionals: true,
    });
  } catch (error) {
    return unreadable(`${(error as Error).message}\n\n${USAGE}`);
  }
  const { values, positionals } = commandLineParts;
  if (values.help) return { exitCode: 0, said: USAGE };
  const [file] = positionals;
  if (file === undefined || positionals.length > 1)
    return unreadable(`Name one file; there are ${positionals.length}.\n\n${USAGE}`);
  const notation = MODELS.get(values.model ?? '');
  if (notation === undefined)
    return unreadable(`Say which model: --model ${[...MODELS.keys()].join(' or ')}.\n\n${USAGE}`);

  let text;
  try {
    text = readFileSync(file, 'utf8');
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

function unreadable(said: string): Answer {
  return { exitCode: EXIT.unreadable, said };
}
