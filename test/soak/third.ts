import type { Milliseconds } from '#src/node/vocabulary.ts';
import { PartialClass } from '../support/tabs/partial-class.ts';
import { timed, type Soak } from './soak.ts';

const TABS = 30;
const ACTIVE_VIEW = 6;
const KILLED = 10;

const ONE_AGAIN_MS = 10_000;

interface Trial {
  readonly meanLinks: number;
  readonly hearMs: Milliseconds;
  readonly oneMs: Milliseconds;
  readonly hearAgainMs: Milliseconds;
  readonly filledMs: Milliseconds;
}

/** Thirty tabs keep six neighbours each, and ten of them are killed at once. Each trial has a new class. */
export const third: Soak = async ({ trials, tell }) => {
  const found: Trial[] = [];
  for (let trial = 0; trial < trials; trial++) {
    found.push(await killThird(trial, (line) => tell(`trial ${trial + 1}: ${line}`)));
  }
  const all = (what: keyof Trial) => found.map((trial) => trial[what]);
  const line = (figure: string, what: keyof Trial, atMost: number | null = null) => [
    timed(figure, all(what), 0.5, null),
    timed(figure, all(what), 0.99, atMost),
  ];
  return [
    {
      figure: 'links of a tab, on average',
      value: Math.max(...all('meanLinks')),
      unit: '',
      atMost: ACTIVE_VIEW,
    },
    ...line('a broadcast heard by all', 'hearMs'),
    ...line('a third killed, one mesh', 'oneMs', ONE_AGAIN_MS),
    ...line('a broadcast then heard by all', 'hearAgainMs'),
    ...line('until there are links enough again', 'filledMs'),
  ];
};

async function killThird(trial: number, tell: (line: string) => void): Promise<Trial> {
  const room = await PartialClass.open(TABS, ACTIVE_VIEW);
  try {
    const links = [...(await room.filled()).values()].map(({ length }) => length);
    const meanLinks = links.reduce((sum, count) => sum + count) / TABS;
    tell(`${TABS} tabs are one mesh of ${Math.min(...links)} to ${Math.max(...links)} links each`);
    const hearMs = await took(() => room.broadcastToAll('all of you'));
    const places = Array.from({ length: KILLED }, (_, i) => (trial + 3 * i) % TABS);
    const killedAt = await room.kill(places);
    await room.oneWithin(6 * ONE_AGAIN_MS);
    const oneMs = performance.now() - killedAt;
    tell(`${KILLED} were killed, and ${Math.round(oneMs)} ms later the others are one mesh`);
    const hearAgainMs = await took(() => room.broadcastToAll('who is left?'));
    await room.filled();
    return { meanLinks, hearMs, oneMs, hearAgainMs, filledMs: performance.now() - killedAt };
  } finally {
    await room.close();
  }
}

async function took(act: () => Promise<unknown>): Promise<Milliseconds> {
  const since = performance.now();
  await act();
  return performance.now() - since;
}
