import { afterAll, beforeAll, describe, expect } from 'vitest';
import { withHash } from '#src/services/raft/configuration.ts';
import { raftOver } from '#src/services/raft/reconfigurable-raft.ts';
import { Tree } from '#src/services/store/tree.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { Classroom, fullMesh, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { get, put } from '../../support/tabs/store-tabs.ts';
import { story } from '../../support/story.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { longestFreeze, watchFreezes } from '../../support/attacks/freezes.ts';
import { HostileTab } from '../../support/attacks/hostile-tab.ts';

/**
 * These attacks once froze pages for 3.5 to 50 seconds. While other tests run, a page may stand still for half a second by
 * itself; `npm run soak -- attacks` measures exactly.
 */
const FREEZE_MS = 1_500;

/** How long a victim gets to believe a lie. */
const BELIEVE_MS = 4_000;

/** 40 arrays within each other, each of which claims 33 million entries. */
const BOMB = Uint8Array.from(Array.from({ length: 40 }, () => [0xdd, 0x01, 0xff, 0xff, 0xff]).flat());

describe('a class of four with a teacher, and a student who has the developer tools open', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let victims: Student[];
  let ids: NodeId[];
  let teacherId: NodeId;
  let hostile: HostileTab;
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    victims = await classroom.join(3);
    hostile = await HostileTab.join(classroom);
    await fullMesh(classroom.students);
    await teacher.watches(4);
    ids = await idsOf(victims);
    teacherId = await teacher.page.evaluate('netsplit.self().id');
    for (const page of [teacher.page, ...victims.map((victim) => victim.page)]) await watchFreezes(page);
  });
  afterAll(() => classroom?.close());

  const pages = () => [teacher.page, ...victims.map(({ page }) => page)];
  const haveNotFrozen = async () => {
    for (const page of pages()) expect(await longestFreeze(page)).toBeLessThan(FREEZE_MS);
  };

  step('a small message that claims to be huge freezes nobody', async () => {
    for (const id of [teacherId, ...ids])
      for (const lane of ['management', 'datagram', 'stream'] as const) await hostile.send(id, lane, [BOMB]);
    await haveNotFrozen();
  });

  step('a broadcast of 64,000 letters freezes nobody', async () => {
    const { id } = await hostile.student.call('broadcast', 'x'.repeat(64_000));
    for (const victim of victims) {
      await victim.hasDelivered(id);
      await victim.page.getByText('xxxxxxxx').first().waitFor();
    }
    await haveNotFrozen();
  });

  step('it can’t replace the class’s store with one of its own', async () => {
    expect(await put(victims[0]!, 'x', 'safe')).toEqual({ ok: true });
    const by = { id: hostile.id, incarnation: 1 };
    const begins = { epoch: 999_999, by, lineage: 'invented', term: 1_000_000, entriesBefore: 0 };
    const next = withHash({ ...begins, members: [`${hostile.id}.1`], slowdown: 1, state: null });
    const { hash, epoch, lineage } = next;
    const begin = {
      type: 'begin',
      configuration: { epoch, by, lineage, hash },
      diskIncarnation: 1,
      incarnation: 1,
      mayStop: false,
      next,
    };
    for (let i = 0; i < 20; i++)
      for (const id of ids)
        await hostile.send(id, 'stream', hostile.frames('election', raftOver(new Tree()).version, begin));
    for (const victim of victims) expect(await get(victim, 'x')).toEqual({ ok: true, value: 'safe' });
    expect(await put(victims[1]!, 'x', 'changed')).toEqual({ ok: true });
  });

  step('it can’t pose as the teacher, nor as a classmate', async () => {
    const teacher = { id: teacherId, name: 'Teacher', role: 'observer' } as const;
    const { name } = await victims[1]!.call('self');
    const links = await Promise.all([
      ...ids.map((victim) => hostile.poseAs(teacher, victim, BELIEVE_MS)),
      hostile.poseAs({ id: ids[1]!, name: name!, role: 'node' }, ids[0]!, BELIEVE_MS),
    ]);
    expect(links.filter((link) => link !== null)).toEqual([]);
  });
});
