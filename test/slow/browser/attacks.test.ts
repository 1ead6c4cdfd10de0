import { afterAll, beforeAll, describe, expect } from 'vitest';
import { broadcasts } from '#src/protocols/gossip/broadcasts.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { MAX_LINK_DATA_LENGTH } from '#src/node/wire/signaling-limits.ts';
import { Classroom, fullMesh, type Student } from '../../support/tabs/classroom.ts';
import { part, sees } from '../../support/tabs/parts.ts';
import { removeStudent, showNetwork } from '../../support/tabs/press.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import type { Teacher } from '../../support/tabs/teacher.ts';
import { joinAttackedTabs } from '../../support/attacks/attacked-tabs.ts';
import { HUGE_BROADCAST, sendBombs } from '../../support/attacks/freezes.ts';
import type { HostileTab } from '../../support/attacks/hostile-tab.ts';

/** How long a victim gets to believe a lie. */
const BELIEVE_MS = 4_000;

describe('a class of four with a teacher, and a student who has the developer tools open', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let victims: readonly Student[];
  let ids: readonly NodeId[];
  let teacherId: NodeId;
  let teacherErrors: readonly string[];
  let hostile: HostileTab;
  const step = orderedSteps();

  beforeAll(async () => {
    classroom = await Classroom.open();
    ({ teacher, teacherId, teacherErrors, victims, ids, hostile } = await joinAttackedTabs(classroom));
  });
  afterAll(() => classroom?.close());

  step('after a small message that claims to be huge, the class goes on', async () => {
    await sendBombs(hostile, [teacherId, ...ids]);
    const { id } = await victims[0]!.call('broadcast', 'still here');
    for (const victim of victims) await victim.hasDelivered(id);
    await teacher.watches(4);
  });

  step('a broadcast of 64,000 letters is delivered', async () => {
    const { id } = await hostile.student.call('broadcast', HUGE_BROADCAST);
    for (const victim of victims) await victim.hasDelivered(id);
  });

  step('‘Class’ names it, and nobody else, once its classmates have refused a few of its messages', async () => {
    const chunks = ['a', 'b', 'c'].flatMap((type) => hostile.frames(broadcasts.name, broadcasts.version, { type }));
    for (const id of ids) await hostile.send(id, 'stream', chunks);
    await teacher.page.keyboard.press('c');
    await sees(teacher.page, 'offender', ids.length, (await hostile.student.call('self')).name);
    expect(await part(teacher.page, 'offender').count()).toBe(1);
    await teacher.page.keyboard.press('c');
  });

  step('it can’t pose as the teacher, nor as a classmate', async () => {
    const teacher = { id: teacherId, name: 'Teacher', role: 'observer' } as const;
    const { name } = await victims[1]!.call('self');
    const before = await Promise.all(victims.map(async (victim) => (await victim.call('signals')).forgedSignals));
    const links = await Promise.all([
      ...ids.map((victim) => hostile.poseAs(teacher, victim, BELIEVE_MS)),
      hostile.poseAs({ id: ids[1]!, name: name!, role: 'node' }, ids[0]!, BELIEVE_MS),
    ]);
    expect(links.filter((link) => link !== null)).toEqual([]);
    // Otherwise a forgery that never arrived would pass.
    for (const [nth, victim] of victims.entries())
      await victim.until(
        'the refused forgeries',
        (net, count) => net.signals().forgedSignals >= count,
        before[nth]! + (nth === 0 ? 2 : 1),
      );
  });

  step('false offers and a flood of packets through the server close no link between the others', async () => {
    const lostLinks = () =>
      victims[0]!.run(
        (net, id) => net.trace({ limit: Infinity }).filter((event) => event.type === 'down' && event.peer !== id),
        hostile.id,
      );
    const lostBefore = await lostLinks();
    const targets = [teacherId, ...ids];
    // Each makes its receiver fetch the code for such links, if that tab is the one that answers.
    const offer = { type: 'offer', via: 'server', sdp: 'A'.repeat(64) };
    await hostile.emit(
      'signal',
      targets.map((to) => ({ to, nonce: '000000020', signal: offer })),
    );
    const packets = [null, 'AAAA', 'x'.repeat(MAX_LINK_DATA_LENGTH), '"'].flatMap((data) =>
      targets.map((peer) => ({ peer, id: 'AAAAAAAA', data })),
    );
    await hostile.emit('link-data', packets, 10);
    await victims[1]!.hasDelivered((await victims[0]!.call('broadcast', 'Tea')).id);
    const metrics = async () => (await fetch(`${classroom.server.origin}/metrics`)).text();
    await expect.poll(metrics, { timeout: 30_000 }).toMatch(/link_packets_total\{outcome="delivered"\} \d{3}/);
    expect(await lostLinks()).toEqual(lostBefore);
  });

  step('after a flood of cuts, the class recovers when the tab is removed', async () => {
    await hostile.student.run((net, others) => {
      for (let i = 0; i < 1_500; i++) net[i % 4 < 2 ? 'cut' : 'mend'](others[i % 2]!);
    }, ids);
    await showNetwork(teacher.page);
    await removeStudent(teacher.page, (await hostile.student.call('self')).name);
    await fullMesh(victims);
    await victims[1]!.hasDelivered((await victims[0]!.call('broadcast', 'Cake')).id);
    expect([...teacherErrors, ...victims.flatMap(({ errors }) => errors)]).toEqual([]);
  });
});
