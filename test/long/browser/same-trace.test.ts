import type { Page } from 'playwright-core';
import { beforeAll, describe, expect, test } from 'vitest';
import * as automerge from '@automerge/automerge';
import { SIMULATIONS, WITH_AUTOMERGE } from '#src/course/simulations.ts';
import { campaign } from '#src/simulator/scenarios/campaign.ts';
import { sampleLatencies } from '../../support/simulated/sample-latencies.ts';
import { served } from '../../support/bare-pages/serve.ts';

const NODES = 5;
/** Per scenario. If the two differ at all, it soon shows in every run. */
const SEEDS = 2;
const DRAWS = 10_000;

/** Recordings of a class are replayed elsewhere, and seeds from the command line are watched in a tab. */
describe('the simulator in Chromium', () => {
  const open = served('same-trace');
  let page: Page;
  beforeAll(async () => void (page = await open()));

  // Automerge's WebAssembly is the same in both, but its bindings aren't.
  for (const simulation of [...SIMULATIONS, WITH_AUTOMERGE.from(automerge)])
    test(`${simulation.name}: the same seeds give the same trace hash as in Node`, async () => {
      // Returns before the run starts, so that the tab and this process work in parallel.
      const there = await page.evaluateHandle(
        ([name, nodes, count]) => ({
          result: new Promise<ReturnType<typeof campaign>>((resolve) =>
            setTimeout(() => resolve(window.runSeeds!(name, nodes, count))),
          ),
        }),
        [simulation.name, NODES, SEEDS] as const,
      );
      const here = campaign({
        simulation,
        nodes: NODES,
        firstSeed: 1,
        seeds: SEEDS,
        onFailure: ({ seed, violations }) => {
          throw new Error(`seed ${seed}: ${violations[0]}`);
        },
      });
      expect(await there.evaluate(({ result }) => result)).toEqual(here);
    });

  test('SHAPER latencies of every shape are the same to the last bit', async () => {
    const there = await page.evaluate((count) => window.drawLatencies!(count), DRAWS);
    const here = sampleLatencies(DRAWS);
    for (const [shape, drawn] of Object.entries(here)) {
      const different = drawn.filter((value, i) => value !== there[shape]![i]);
      expect({ shape, different: different.length }).toEqual({ shape, different: 0 });
    }
  });
});
