import { checkFile } from './check-file.ts';

/** `npm run check -- FILE --model register|kv`. Everything but a verdict goes to standard error. */

const { exitCode, said } = checkFile(process.argv.slice(2));
if (exitCode <= 1) console.log(said);
else console.error(said);
process.exitCode = exitCode;
