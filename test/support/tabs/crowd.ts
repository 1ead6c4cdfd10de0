import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Page } from 'playwright-core';
import { NO_SIMULATED_STUDENTS } from '#client/session/simulated/settings.ts';
import type { startWorker } from '#client/session/simulated/worker-host.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { Classroom, Student } from './classroom.ts';
import { simulatedStudentsIn } from './teacher.ts';

const ASSETS = join(import.meta.dirname, '../../../client/dist/assets');

/** Real nodes whose links are all WebRTC, without pages of their own: two cores can’t draw sixty. */
export async function hostNodes({ browser, server }: Classroom, count: number): Promise<Student[]> {
  const { page, growTo } = await openCrowd(browser, server.joinUrl);
  await growTo(count);
  return simulatedStudentsIn(page, count);
}

export interface Crowd {
  readonly page: Page;
  /** Resolves once this many nodes have joined. */
  growTo(count: number): Promise<void>;
}

/** A page that runs simulated students without being a teacher's. It has none at first. */
export async function openCrowd(browser: Browser, joinUrl: string): Promise<Crowd> {
  const script = readdirSync(ASSETS).find((file) => /^worker-host-.*\.js$/.test(file));
  if (script === undefined) throw new Error('The build has no simulated students.');
  const page = await (await browser.newContext()).newPage();
  const room = new URL(joinUrl).pathname.split('/').at(-1) as RoomCode;
  // Any address of the class’s server will do, if no node lives there.
  await page.goto(new URL(`/assets/${script}`, joinUrl).href);
  const worker = await page.evaluateHandle(async (code) => {
    const host = (await import(location.href)) as { startWorker: typeof startWorker };
    return host.startWorker(code, 'crowd' as NodeId, () => {});
  }, room);
  const growTo = (count: number) =>
    worker.evaluate(
      (started, settings) =>
        new Promise<void>((resolve, reject) =>
          started.call('set', settings, (outcome) => ('error' in outcome ? reject(outcome.error) : resolve())),
        ),
      { ...NO_SIMULATED_STUDENTS, count, webrtc: true },
    );
  return { page, growTo };
}
