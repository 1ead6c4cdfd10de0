import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Fleet } from '../support/server/fleet.ts';
import { whyWithout } from '../support/server/programs.ts';
import { spawnSupervised } from '../support/server/supervised.ts';
import { compare, type Row } from './section.ts';

/** How soon a server is back after it has failed (SIG-66, SIG-67 and SIG-83), compared with its first start. */

const RUNS = 3;
const BACK_WITHIN_MS = 5_000;
const GONE_WITHIN_MS = 2_000;

export async function run(tell: (line: string) => void): Promise<Row[]> {
  const rows = await rowsOf(failSupervised, [
    ['crash', 'back after a crash', BACK_WITHIN_MS],
    ['hang', 'back after a hang', BACK_WITHIN_MS],
    ['stop', 'gone after Ctrl+C', GONE_WITHIN_MS],
  ]);
  const excuse = whyWithout('redis-server', 'nginx');
  if (excuse !== null) {
    tell(`Several servers are not measured: ${excuse}.`);
    return rows;
  }
  return rows.concat(
    await rowsOf(failFleet, [
      ['server', 'classes whole after one of their servers has died', BACK_WITHIN_MS],
      ['redis', 'classes whole after a restart of Redis', BACK_WITHIN_MS],
    ]),
  );
}

async function rowsOf<Failure extends string>(
  measure: () => Promise<Record<NoInfer<Failure> | 'start', number>>,
  figures: readonly (readonly [failure: Failure, figure: string, under: number])[],
): Promise<Row[]> {
  const runs: Record<Failure | 'start', number>[] = [];
  for (let i = 0; i < RUNS; i++) runs.push(await measure());
  const baseline = runs.map(({ start }) => start);
  return figures.map(([failure, figure, under]) =>
    compare(figure, 'ms', { ours: runs.map((each) => each[failure]), baseline }, { under }),
  );
}

async function timed(work: () => Promise<unknown>): Promise<number> {
  const since = performance.now();
  await work();
  return performance.now() - since;
}

async function failSupervised() {
  const data = await mkdtemp(join(tmpdir(), 'netsplit-data-'));
  const { supervisor, exited, started, stop } = spawnSupervised(data);
  const fail = async (number: number, signal: NodeJS.Signals) => {
    process.kill((await started(number)).processId, signal);
    return timed(() => started(number + 1));
  };
  try {
    return {
      start: await timed(() => started(0)),
      crash: await fail(0, 'SIGKILL'),
      hang: await fail(1, 'SIGSTOP'),
      stop: await timed(() => {
        supervisor.kill('SIGINT');
        return exited;
      }),
    };
  } finally {
    await stop();
    await rm(data, { recursive: true, force: true });
  }
}

async function failFleet() {
  const fleet = new Fleet();
  try {
    await fleet.start();
    const start = await timed(() => fleet.formClasses());
    await fleet.killServer();
    const server = await timed(() => fleet.allWhole());
    await fleet.redis.kill();
    fleet.reconnectSome();
    await fleet.redis.start();
    return { start, server, redis: await timed(() => fleet.allWhole()) };
  } finally {
    await fleet.stop();
  }
}
