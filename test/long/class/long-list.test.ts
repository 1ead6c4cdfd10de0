import { expect, test } from 'vitest';
import type { ReplicasPanel } from '#src/lesson/observer/live/live-view.ts';
import { Random } from '#src/node/runtime/random.ts';
import { LENSES, LIST_ENGINES } from '#src/room/live/live-class.ts';
import { stateOf, VirtualLiveClass } from '../../support/virtual/live-class.ts';
import { openClass } from '../../support/virtual/open-class.ts';
import { Stalls } from '../../support/virtual/stalls.ts';

const MINUTES = 45;
const MAX_STALL_MS = 250;

test(
  'LIST-4 after a lesson of eager play, every move has room, and no event keeps a page busy for a quarter of a second',
  { timeout: 5_400_000 },
  async ({ annotate }) => {
    const room = await openClass();
    const { teacher } = room;
    const stalls = new Stalls(room);
    const [sleeper, reloader] = await room.join(2, { playsAlong: false, frameMs: 2_000 });
    // Only those who are measured draw their pages often, which spares the machine.
    await room.join(26, { playsAlong: false, frameMs: 600_000 });
    const live = await VirtualLiveClass.open(room);
    await live.change({ do: 'set', settings: { mayMove: true } });
    const others = room.students.slice(2);
    const stops = [others, [sleeper, reloader]].map((some) =>
      live.keepTapping('relentless', new Random(some.length), some),
    );
    await live.leaderAmong();
    const { leader, term } = stateOf(sleeper);
    await room.pass(MINUTES * 60_000);
    expect(stateOf(sleeper), 'GRID-6').toMatchObject({ leader, term });
    stops[1]!();
    // Each taps at least every five and a half seconds.
    expect(Math.min(...Object.values(stateOf(sleeper).vector))).toBeGreaterThan((MINUTES * 60) / 5.5 - 2);

    const longest: Record<string, { ownMs: number; totalMs: number }> = {};
    async function measure(what: string, { title }: { title: string }, act: () => Promise<unknown>) {
      longest[what] = await stalls.longestDuring(title, () => act().then(() => room.pass(3_000)));
    }
    const hasLists = () => live.view.panel?.kind === 'replicas' && live.view.panel.replicas.every(({ list }) => list);
    const isAsAt = (student: typeof sleeper) => {
      const things = (live.view.panel as ReplicasPanel).replicas[1]!.list?.present.map(({ thing }) => thing);
      return things?.join() === stateOf(student).replicas.yjs?.join();
    };
    const hasCaughtUp = (student: typeof sleeper) => () =>
      student.shows.live?.lists.automerge instanceof Object && stateOf(student).replicas.automerge;

    await measure('a phone in play', reloader, () => room.pass(5_000));
    for (const lens of LENSES) await measure(`the lens ${lens}`, teacher, () => live.look(lens));
    await measure('a split', teacher, () => live.look('merge').then(() => live.change({ do: 'split' })));
    await measure('a heal', teacher, () => live.change({ do: 'heal' }).then(() => room.until('the lists', hasLists)));
    for (const why of [...LIST_ENGINES, null])
      await measure(`‘Why?’: ${why}`, teacher, () => live.change({ do: 'set', settings: { why } }));
    await measure('a phone that locks after a tap', teacher, async () => {
      await live.move(sleeper, ({ move }) => move('pizza'));
      await room.pass(600);
      sleeper.sleep();
      await room.pass(40_000);
    });
    await measure('waking up', sleeper, async () => sleeper.wake());
    await measure('a phone’s reload', reloader, async () => {
      await reloader.reload();
      await room.until('its lists', () => reloader.shows.live && hasCaughtUp(reloader)(), 300_000);
    });
    await measure('the projector’s reload', teacher, async () => {
      const editCount = Object.values(stateOf(sleeper).vector).reduce((sum, count) => sum + count);
      await annotate(`${editCount} edits`);
      await teacher.reload();
      stops[0]!();
      const isWhole = () => teacher.shows.live && hasLists() && live.sentence.includes('duplicate');
      await room.until('its lists', isWhole, 600_000);
      await room.until(
        'all edits',
        () => (live.view.panel as ReplicasPanel).behindCount === 0 && isAsAt(sleeper),
        600_000,
      );
    });
    const [latecomer] = await room.join(1, { playsAlong: false, frameMs: 2_000 });
    await measure('a latecomer', latecomer, () =>
      room.until(
        'all edits',
        () => JSON.stringify(stateOf(latecomer).replicas) === JSON.stringify(stateOf(sleeper).replicas),
        900_000,
      ),
    );

    await annotate(JSON.stringify(longest));
    expect(Object.entries(longest).filter(([, { ownMs }]) => ownMs === 0 || ownMs >= MAX_STALL_MS)).toEqual([]);
  },
);
