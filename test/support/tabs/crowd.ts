import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { Student, type Classroom } from './classroom.ts';

const ASSETS = join(import.meta.dirname, '../../../client/dist/assets');

interface Host {
  testCrowd?: readonly unknown[];
}

/** Real nodes with real links, without pages of their own: two cores can’t draw sixty. */
export async function hostNodes(classroom: Classroom, count: number): Promise<Student[]> {
  const script = readdirSync(ASSETS).find((file) => /^classmates-.*\.js$/.test(file));
  if (script === undefined) throw new Error('The build has no classmates.');
  const page = await (await classroom.browser.newContext()).newPage();
  const { pathname } = new URL(classroom.server.joinUrl);
  // Any address of the class’s server will do, if no node lives there.
  await page.goto(new URL(`/assets/${script}`, classroom.server.joinUrl).href);
  await page.evaluate(
    async ([path, room, seats]) => {
      const parts = (await import(path)) as {
        [name: string]: new (room: string) => { setCount(count: number): Promise<unknown[]> };
      };
      const [Classmates] = Object.values(parts).filter((part) => 'setCount' in (part.prototype as object));
      (window as Host).testCrowd = await new Classmates!(room).setCount(seats);
    },
    [`/assets/${script}`, pathname.split('/').at(-1)!, count] as const,
  );
  return Array.from({ length: count }, (_, place) => new Student(page, `window.testCrowd[${place}]`));
}
