import type { NodeId } from '#src/vocabulary.ts';
import { HUGE_BROADCAST, longestFreeze, sendBombs, watchFreezes } from '../support/attacks/freezes.ts';
import { HostileTab } from '../support/attacks/hostile-tab.ts';
import { Classroom, fullMesh, idsOf } from '../support/tabs/classroom.ts';
import { Teacher } from '../support/tabs/teacher.ts';
import { compare, type Row } from './section.ts';

/** How long one hostile message holds up the pages of a class, compared with an ordinary broadcast. */

const RUNS = 3;
const MAX_FREEZE_MS = 1_500;

export async function run(): Promise<Row[]> {
  const runs: Awaited<ReturnType<typeof attackClass>>[] = [];
  for (let i = 0; i < RUNS; i++) runs.push(await attackClass());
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
  ];
}

async function attackClass() {
  const classroom = await Classroom.open();
  try {
    const teacher = await Teacher.of(classroom);
    const victims = await classroom.join(3);
    const hostile = await HostileTab.join(classroom);
    await fullMesh(classroom.students);
    await teacher.watches(4);
    const ids = [await teacher.page.evaluate<NodeId>('netsplit.self().id'), ...(await idsOf(victims))];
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
        await victim.page.getByText(text.slice(0, 8)).first().waitFor();
      }
    };
    return {
      ordinary: await freezeOf(() => broadcast('Good morning')),
      huge: await freezeOf(() => broadcast(HUGE_BROADCAST)),
      bomb: await freezeOf(() => sendBombs(hostile, ids)),
    };
  } finally {
    await classroom.close();
  }
}
