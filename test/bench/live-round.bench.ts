import { execFileSync } from 'node:child_process';
import { resolve } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { busyTimeOf, type PhoneInClass, withPhoneInClass } from '../support/phones/phone-in-class.ts';
import { REPOSITORY } from '../support/repository.ts';
import { playToTheEnd, startRound } from '../support/tabs/played-lab.ts';
import { until } from '../support/until.ts';
import { compare, type Row } from './section.ts';

/**
 * What a round takes of the main threads of the projector and of a phone, from its start to its result. The baseline is
 * the clone that `NETSPLIT_BASELINE` names. Without one, this version runs beside itself, which shows the noise. It
 * needs an idle machine, because the projector's browser gives way to every other process.
 */

const RUNS = 3;
const SIZES = [28, 100];

/** One has the most pictures side by side, and the other the most messages. */
const LABS = ['two-generals', 'slow-server'];

/** In this time, pages fetch the lab and teams link up. */
const VOTING_MS = 4_000;

/** How often a round's roles are dealt, until the phone has a usual one. */
const MAX_DEALS = 8;

export async function run(tell: (line: string) => void): Promise<Row[]> {
  const baseline = resolve(process.env['NETSPLIT_BASELINE'] ?? REPOSITORY);
  const bar = baseline === resolve(REPOSITORY) ? null : { atMost: 1 };
  prepareTabs();
  execFileSync('npm', ['run', 'build'], { cwd: baseline });
  const rows: Row[] = [];
  for (const size of SIZES) {
    const [ours, theirs]: [Times[], Times[]] = [[], []];
    for (let nth = 0; nth < RUNS; nth++) {
      theirs.push(await withPhoneInClass(playRounds, { size, clone: baseline }));
      ours.push(await withPhoneInClass(playRounds, { size }));
    }
    for (const figure of ours[0]!.keys()) {
      const timesIn = (runs: readonly Times[]) => runs.map((times) => times.get(figure)!);
      const sharesIn = (runs: readonly Times[]) =>
        timesIn(runs).map(({ busyMs, lastedMs }) => (100 * busyMs) / lastedMs);
      const listOf = (runs: readonly Times[]) =>
        timesIn(runs)
          .map(({ busyMs, lastedMs }) => `${Math.round(busyMs)} of ${Math.round(lastedMs)} ms`)
          .join(', ');
      tell(`${figure}, with ${size}: ${listOf(ours)} beside ${listOf(theirs)}`);
      rows.push(compare(`${figure}, with ${size}`, '%', { ours: sharesIn(ours), baseline: sharesIn(theirs) }, bar));
    }
  }
  return rows;
}

/** Rounds differ in length, so shares are compared. A slower device multiplies both sides of a ratio alike. */
type Times = Map<string, Awaited<ReturnType<typeof busyTimeOf>>>;

async function playRounds(gathered: PhoneInClass): Promise<Times> {
  const { teacher, phone } = gathered;
  const byFigure: Times = new Map();
  const pages = Object.entries({ projector: teacher.page, phone: phone.page });
  for (const lab of LABS)
    for (let deals = 1; ; deals++) {
      await teacher.callConsole('close', []);
      await teacher.callConsole('open', [lab]);
      await delay(VOTING_MS);
      await teacher.callConsole('next', []);
      const played = delay(1_000).then(() => playInUsualRole(gathered));
      const times = await Promise.all(pages.map(([, page]) => busyTimeOf(page, () => played)));
      pages.forEach(([name], i) => byFigure.set(`${lab}: ${name}`, times[i]!));
      if (await played) break;
      if (deals === MAX_DEALS) throw new Error(`The phone was the server in all ${MAX_DEALS} rounds.`);
    }
  return byFigure;
}

/** False if the phone is dealt the role of the server, which has twice the work of a caller. */
async function playInUsualRole({ teacher, phone: { student } }: PhoneInClass): Promise<boolean> {
  await startRound(teacher);
  const role = await until(() => student.run((net) => net.lab.state()?.role), { what: 'a role', everyMs: 500 });
  if (role.startsWith('The server')) return false;
  await playToTheEnd(teacher, [student], { everyMs: 1_000 });
  return true;
}
