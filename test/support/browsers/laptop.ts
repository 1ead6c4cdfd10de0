import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { BrowserContext } from 'playwright-core';
import { launchPersistent } from './browser.ts';
import { BrowserProcesses } from './browser-processes.ts';

/** A student's own browser. All its processes can be killed at once, and its storage survives that. */
export class Laptop {
  readonly #processes = new BrowserProcesses();
  readonly #profile: string;
  #browser: BrowserContext | null = null;

  private constructor(profile: string) {
    this.#profile = profile;
  }

  /** Doesn't start it yet. */
  static async buy(): Promise<Laptop> {
    return new Laptop(await mkdtemp(join(tmpdir(), 'netsplit-laptop-')));
  }

  async start(): Promise<BrowserContext> {
    this.#browser = await launchPersistent(this.#profile, { args: [this.#processes.mark] });
    return this.#browser;
  }

  /** @returns a function that kills it; finding its processes takes too long at the moment of the kill */
  aim(): () => Promise<void> {
    const kill = this.#processes.aim();
    const browser = this.#browser!;
    return async () => {
      const gone = new Promise<void>((resolve) => browser.once('close', () => resolve()));
      kill();
      await gone;
    };
  }

  async scrap(): Promise<void> {
    await this.#browser?.close();
    await rm(this.#profile, { recursive: true, force: true, maxRetries: 5 });
  }
}
