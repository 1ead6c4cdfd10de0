import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { REPOSITORY } from '../repository.ts';
import { until } from '../until.ts';
import { lessonOf } from './played-lab.ts';
import type { Teacher } from './teacher.ts';

/** A slide's messages have travelled by then. */
const SETTLES_MS = 700;

/** What the projector showed of a real round, in `test-results/albums/LAB/`, for somebody who doesn't know the lab. */
export class Album {
  readonly #teacher: Teacher;
  readonly #folder: string;
  #count = 0;

  constructor(teacher: Teacher, lab: string) {
    this.#teacher = teacher;
    this.#folder = join(REPOSITORY, 'test-results', 'albums', lab);
    rmSync(this.#folder, { recursive: true, force: true });
    mkdirSync(this.#folder, { recursive: true });
  }

  /** Adds the present screen, unless its phase ends first. Its file is named after its place, and the phase. */
  async add(): Promise<void> {
    const { page } = this.#teacher;
    const phaseOf = async () => (await lessonOf(this.#teacher))!.phase;
    const phase = await phaseOf();
    // This puts the teacher's tools away.
    await page.keyboard.press('Escape');
    await page.waitForTimeout(SETTLES_MS);
    const photo = await page.screenshot();
    if ((await phaseOf()) !== phase) return;
    writeFileSync(join(this.#folder, `${String(this.#count++).padStart(2, '0')}-${phase}.png`), photo);
  }

  /** Goes through the result's slides, and adds each. */
  async addResult(): Promise<void> {
    const momentOf = async () => (await lessonOf(this.#teacher))!.moment!;
    for (let index = 0; index < (await momentOf()).count; index++) {
      if (index > 0) await this.#teacher.callConsole('next', []);
      await until(async () => (await momentOf()).index === index, { what: `slide ${index}` });
      await this.add();
    }
  }
}
