import { switchIn } from './mutant.ts';
import { MUTANTS } from './mutants.ts';

/** Runs before each test file, but only if `NETSPLIT_MUTANT` is set. */
const found = MUTANTS.find(({ name }) => name === process.env['NETSPLIT_MUTANT']);
if (found === undefined) {
  const names = MUTANTS.map(({ name }) => name).join(', ');
  throw new Error(`There is no mutant ${process.env['NETSPLIT_MUTANT']}. There are: ${names}.`);
}
switchIn(found);
