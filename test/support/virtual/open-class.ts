import { expect, onTestFinished } from 'vitest';
import { noteEvidence, saveEvidence } from '../evidence.ts';
import { VirtualClass } from './virtual-class.ts';

/**
 * The usual way to set up a lesson in a test. Its seed is the test's title unless one is given, and `NETSPLIT_SEED`
 * gives every test another one. An error in any page fails the test, and a failure leaves what each page showed.
 */
export async function openClass(seed?: string): Promise<VirtualClass> {
  const title = expect.getState().currentTestName!;
  const room = await VirtualClass.open(`${process.env['NETSPLIT_SEED'] ?? ''}${seed ?? title}`);
  onTestFinished(async ({ task }) => {
    const { world } = room;
    world.end();
    if (task.result?.state !== 'fail' && world.errors.length === 0) return;
    noteEvidence('seed', `${world.seed}, after ${Math.round(world.now)} virtual ms`);
    for (const { where, error } of world.errors) noteEvidence(where, (error as Error)?.stack ?? String(error));
    noteEvidence('server', JSON.stringify(room.server.roomState));
    for (const tab of [...room.windows, ...room.students])
      noteEvidence(tab.title, tab.isLoaded ? JSON.stringify(tab.shows) : 'is closed');
    await saveEvidence(title);
    const [first] = world.errors;
    if (first) throw new Error(`${first.where} has thrown: ${String(first.error)}`, { cause: first.error });
  });
  return room;
}
