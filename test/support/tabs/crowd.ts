import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { NO_SIMULATED_STUDENTS } from '#client/session/simulated/settings.ts';
import type { startWorker } from '#client/session/simulated/worker-host.ts';
import type { NodeId, RoomCode } from '#src/node/vocabulary.ts';
import type { Classroom, Student } from './classroom.ts';
import { simulatedStudentsIn } from './teacher.ts';

const ASSETS = join(import.meta.dirname, '../../../client/dist/assets');

/** Real nodes whose links are all WebRTC, without pages of their own: two cores can’t draw sixty. */
export async function hostNodes(classroom: Classroom, count: number): Promise<Student[]> {
  const script = readdirSync(ASSETS).find((file) => /^worker-host-.*\.js$/.test(file));
  if (script === undefined) throw new Error('The build has no simulated students.');
  const page = await (await classroom.browser.newContext()).newPage();
  const room = new URL(classroom.server.joinUrl).pathname.split('/').at(-1) as RoomCode;
  // Any address of the class’s server will do, if no node lives there.
  await page.goto(new URL(`/assets/${script}`, classroom.server.joinUrl).href);
  await page.evaluate(
    async ({ room, settings }) => {
      const host = (await import(location.href)) as { startWorker: typeof startWorker };
      const worker = await host.startWorker(room, 'crowd' as NodeId, () => {});
      await new Promise((resolve, reject) =>
        worker.call('set', settings, (outcome) => ('error' in outcome ? reject(outcome.error) : resolve(null))),
      );
    },
    { room, settings: { ...NO_SIMULATED_STUDENTS, count, webrtc: true } },
  );
  return simulatedStudentsIn(page, count);
}
