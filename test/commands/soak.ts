import { parseArgs } from 'node:util';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { attacks } from '../soak/attacks.ts';
import { fingerprints } from '../soak/fingerprints.ts';
import { fullRoom } from '../soak/full-room.ts';
import { halfCore } from '../soak/half-core.ts';
import { kill } from '../soak/kill.ts';
import { lessons } from '../soak/lessons.ts';
import { longLesson } from '../soak/long-lesson.ts';
import { monkey } from '../soak/monkey.ts';
import { rehearsal } from '../soak/rehearsal/rehearsal.ts';
import { relay } from '../soak/relay.ts';
import { results } from '../soak/results.ts';
import { server, servers } from '../soak/server.ts';
import { keeps, type Finding, type Soak, type SoakOption, type SoakOptions } from '../soak/soak.ts';
import { watch } from '../soak/watch.ts';
import { whatIf } from '../soak/what-if.ts';
import { runCommand, UsageError, parseWholeNumber } from '#cli/usage.ts';

const USAGE = `npm run soak -- NAME [--trials N]
npm run soak -- monkey [--seed TEXT] [--runs N | --minutes N]
npm run soak -- rehearsal [PLAN]
npm run soak -- results [LAB …]

Tests that take too long for npm test. Exit code 0 if all promises hold,
1 if not, 2 for wrong options.

  monkey    in virtual time, a teacher and a class do anything at any time, and another
            class has a hostile student. Each gets a line with its hash.
            --first N begins with run N
  fingerprints
            a line for each of some hundred seeded runs, in the simulator and in the
            virtual class. Compare them before and after a change that should alter nothing
  full-room in virtual time, 400 students go through the first lesson. It needs more memory
            than Node.js usually takes: NODE_OPTIONS=--max-old-space-size=10000
  kill      a tab is killed: how soon do all others declare it dead?
  lessons   one lab after the other, while pages reload, devices sleep, students
            leave and the server dies (--first N begins with trial N)
  long-lesson
            28 students go through six texts and twelve labs, ninety minutes' worth:
            does memory level off, and are the last labs as quick as the first?
  half-core with half a core, 28 simulated students play the first lesson's labs and
            ‘Two kings’, or the labs that follow the name. It needs Linux
  what-if   a class plays each lab --trials N times: can the simulator repeat the
            round, and does one changed message change the ending?
  watch     the teacher's page watches a hall of 250, real data channels included
  attacks   a hostile tab sends noise and almost valid messages (--minutes N) to a
            class that plays labs, and to the server
  relay     the same at both ports of the relay (--minutes N): do pages and links notice?
  server    a fuzzer sends the server random TCP events, frames and packets (--minutes N,
            --first SEED), as a stranger, a student and a teacher, beside an honest class
  servers   the same with two servers and a Redis
  rehearsal a plan is taught with one key to 28 students with habits, three of them on
            phones. Pictures of every step, and what went wrong, go to rehearsals/.
            PLAN is a bundled plan's name or a plan's file (first-lesson by default).
            Its only promise is that the plan gets to its end
  results   seven simulated students play these labs, or all. Pictures of each result's steps
            go to rehearsals/results/. No text may be cut off, overlap or be too small`;

/** Each with the options that it accepts. */
const SOAKS: { readonly [name: string]: readonly [Soak, ...SoakOption[]] } = {
  monkey: [monkey, 'seed', 'runs', 'minutes', 'first'],
  fingerprints: [fingerprints],
  'full-room': [fullRoom],
  kill: [kill, 'trials'],
  lessons: [lessons, 'trials', 'first'],
  'long-lesson': [longLesson],
  'half-core': [halfCore, 'trials', 'labs'],
  'what-if': [whatIf, 'trials', 'first'],
  attacks: [attacks, 'minutes', 'first'],
  relay: [relay, 'minutes', 'first'],
  server: [server, 'minutes', 'first'],
  servers: [servers, 'minutes', 'first'],
  watch: [watch],
  rehearsal: [rehearsal, 'plan'],
  results: [results, 'labs'],
};

const MAX_TRIALS = 10_000;
const MAX_MINUTES = 24 * 60;

async function main(): Promise<number> {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      trials: { type: 'string' },
      minutes: { type: 'string' },
      first: { type: 'string' },
      seed: { type: 'string' },
      runs: { type: 'string' },
      help: { type: 'boolean' },
    },
  });
  if (values.help) {
    console.log(USAGE);
    return 0;
  }
  const [name = '', ...further] = positionals;
  if (!Object.hasOwn(SOAKS, name)) throw new UsageError(`Say which: ${Object.keys(SOAKS).join(', ')}`);
  const [soak, ...taken] = SOAKS[name]!;
  const plan = taken.includes('plan') ? (further.shift() ?? null) : null;
  const labs = taken.includes('labs') ? further.splice(0) : [];
  if (further.length > 0) throw new UsageError(`${name} can't use '${further.join(' ')}'. See --help.`);
  const ignored = Object.keys(values).find((option) => !taken.includes(option as SoakOption));
  if (ignored !== undefined) throw new UsageError(`${name} takes no --${ignored}. See --help.`);
  if (values.runs !== undefined && values.minutes !== undefined)
    throw new UsageError('Give --runs or --minutes, not both.');
  const options: SoakOptions = {
    trials: parseWholeNumber('trials', values.trials ?? '20', 1, MAX_TRIALS),
    minutes: parseWholeNumber('minutes', values.minutes ?? '10', 1, MAX_MINUTES),
    first: parseWholeNumber('first', values.first ?? '0', 0, MAX_TRIALS),
    seed: values.seed ?? new Date().toISOString().slice(0, 'YYYY-MM-DD'.length),
    runs: values.runs === undefined ? null : parseWholeNumber('runs', values.runs, 1, MAX_TRIALS),
    plan,
    labs,
    tell: (line) => console.log(line),
  };
  if (![monkey, fingerprints, fullRoom].includes(soak)) prepareTabs();
  const findings = await soak(options);
  for (const finding of findings) console.log(lineOf(finding));
  return findings.every(keeps) ? 0 : 1;
}

function lineOf(finding: Finding): string {
  const { figure, value, unit, atMost } = finding;
  const words = [figure.padEnd(50), String(Math.round(value)).padStart(8), unit.padEnd(2)];
  if (atMost !== null) words.push(`at most ${atMost}: ${keeps(finding) ? 'kept' : 'MISSED'}`);
  return words.join(' ').trimEnd();
}

await runCommand(main);
