import { RECOVERS_WITHIN_MS } from '../support/attacks/attacked-class.ts';
import { type AttackedTabs, joinAttackedTabs } from '../support/attacks/attacked-tabs.ts';
import {
  letHostileLead,
  removeHostile,
  sendExtremeEvents,
  sendExtremeLinkMessages,
  sendExtremeMessages,
  sendHighestClocks,
  untilClassWorks,
} from '../support/attacks/extremes-in-tabs.ts';
import { forgiveAll } from '../support/attacks/forgiving.ts';
import { HUGE_BROADCAST, longestFreeze, sendBombs, watchFreezes } from '../support/attacks/freezes.ts';
import prepareTabs from '../support/browsers/prepare-tabs.ts';
import { Classroom } from '../support/tabs/classroom.ts';
import { words } from '../support/tabs/parts.ts';
import { compare, type Row } from './section.ts';

/**
 * How long one hostile message holds up the pages of a class, compared with an ordinary broadcast. And how soon a class
 * works again once the teacher has removed a hostile tab, compared with removing one that has done nothing.
 */

const RUNS = 3;
const MAX_FREEZE_MS = 1_500;

export async function run(): Promise<Row[]> {
  prepareTabs();
  const runs = await inFreshClasses(measureFreezes);
  const baseline = runs.map(({ ordinary }) => ordinary);
  const row = (figure: string, ours: number[]) => compare(figure, 'ms', { ours, baseline }, { under: MAX_FREEZE_MS });
  return [
    row(
      'longest freeze, a message that claims to be huge',
      runs.map(({ bomb }) => bomb),
    ),
    row(
      'longest freeze, a broadcast of 64,000 letters',
      runs.map(({ huge }) => huge),
    ),
    compare(
      'the class works again after a removal',
      'ms',
      { ours: await inFreshClasses(recoverFromAttack), baseline: await inFreshClasses(recoverFromNothing) },
      { under: RECOVERS_WITHIN_MS },
    ),
  ];
}

async function inFreshClasses<Result>(measure: (tabs: AttackedTabs) => Promise<Result>): Promise<Result[]> {
  const results: Result[] = [];
  for (let i = 0; i < RUNS; i++) {
    const classroom = await Classroom.open();
    try {
      results.push(await measure(await joinAttackedTabs(classroom, forgiveAll)));
    } finally {
      await classroom.close();
    }
  }
  return results;
}

async function measureFreezes({ teacher, teacherId, victims, ids, hostile }: AttackedTabs) {
  const pages = [teacher.page, ...victims.map(({ page }) => page)];
  for (const page of pages) await watchFreezes(page);

  const freezeOf = async (attack: () => Promise<void>) => {
    await attack();
    return Math.max(...(await Promise.all(pages.map(longestFreeze))));
  };
  const broadcast = async (text: string) => {
    const { id } = await hostile.student.call('broadcast', text);
    for (const victim of victims) {
      await victim.hasDelivered(id);
      await words(victim.page, text.slice(0, 8)).first().waitFor();
    }
  };
  return {
    ordinary: await freezeOf(() => broadcast('Good morning')),
    huge: await freezeOf(() => broadcast(HUGE_BROADCAST)),
    bomb: await freezeOf(() => sendBombs(hostile, [teacherId, ...ids])),
  };
}

async function recoverFromNothing(tabs: AttackedTabs): Promise<number> {
  await letHostileLead(tabs);
  return timeRecovery(tabs);
}

async function recoverFromAttack(tabs: AttackedTabs): Promise<number> {
  await letHostileLead(tabs);
  for (const attack of [sendExtremeMessages, sendHighestClocks, sendExtremeEvents, sendExtremeLinkMessages])
    await attack(tabs);
  return timeRecovery(tabs);
}

async function timeRecovery(tabs: AttackedTabs): Promise<number> {
  await removeHostile(tabs);
  const since = performance.now();
  await untilClassWorks(tabs);
  return performance.now() - since;
}
