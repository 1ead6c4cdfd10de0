import * as v from 'valibot';
import { afterAll, beforeAll, describe, expect } from 'vitest';
import { ENGINES } from '#src/merge/engine.ts';
import { gossip } from '#src/services/gossip/gossip.ts';
import { idOf } from '#src/services/gossip/store.ts';
import { timeSync } from '#src/services/timesync/time-sync.ts';
import { isDone } from '#src/services/store/commands.ts';
import { eventSchema } from '#src/trace/event-schema.ts';
import type { TraceEvent } from '#src/trace/event.ts';
import { tickOf } from '#src/trace/timeline.ts';
import type { NodeId } from '#src/vocabulary.ts';
import { encodeEventBatch } from '#src/wire/event-batch.ts';
import { decodeBody, decodeFrame, encodeBody } from '#src/wire/frame.ts';
import { LABEL_BYTES, MAX_FRAME_BYTES } from '#src/wire/lane.ts';
import { linkMessageSchema, MAX_LINK_MESSAGE_BYTES } from '#src/wire/link-messages.ts';
import { AttackedClass } from '../../support/attacks/attacked-class.ts';
import { extremesOf, Overheard } from '../../support/attacks/extremes.ts';
import { HostileTab } from '../../support/attacks/hostile-tab.ts';
import { newOverheard } from '../../support/attacks/liar.ts';
import { Classroom, fullMesh, idsOf, Student } from '../../support/tabs/classroom.ts';
import { playLab } from '../../support/tabs/played-lab.ts';
import { put } from '../../support/tabs/store-tabs.ts';
import { story } from '../../support/story.ts';
import { Teacher } from '../../support/tabs/teacher.ts';
import { until } from '../../support/until.ts';

/** Far fewer than close a link as a flood. */
const AT_ONCE = 100;

/** Beyond the events that the hostile page itself has reported. */
const LATE_SEQUENCE = 1_000_000;

describe('a hostile tab that leads the store sends every extreme message over real links', () => {
  let classroom: Classroom;
  let teacher: Teacher;
  let victims: Student[];
  let ids: NodeId[];
  let hostile: HostileTab;
  let teacherId: NodeId;
  let teacherErrors: readonly string[];
  let markers = 0;
  const step = story();

  beforeAll(async () => {
    classroom = await Classroom.open();
    teacher = await Teacher.of(classroom);
    teacherId = await teacher.page.evaluate('netsplit.self().id');
    teacherErrors = new Student(teacher.page).errors;
    victims = await classroom.join(3);
    hostile = await HostileTab.join(classroom);
    await fullMesh(classroom.students);
    await teacher.watches(4);
    ids = await idsOf(victims);
    await put(hostile.student, 'x', 'mine');
    for (const student of classroom.students)
      await student.run(async ({ board }) => void (await board.add('all', 'in')));
    await hostile.student.until('the lead', async ({ election }) => (await election.use('raft')).role === 'leader');
  });
  afterAll(() => classroom?.close());

  /** What the hostile page itself has said in this protocol. */
  async function overheardIn(protocol: string): Promise<Overheard> {
    const overheard = newOverheard();
    const chunks = (await hostile.said('stream')).map((chunk) => chunk.subarray(1));
    for (const bytes of [...chunks, ...(await hostile.said('datagram'))]) {
      const decoded = decodeFrame(bytes.subarray(LABEL_BYTES), hostile.room);
      const body = decoded.ok && decoded.frame.protocol === protocol ? decodeBody(decoded.frame.body) : null;
      if (body?.ok) overheard.add(body.value);
    }
    return overheard;
  }

  /** The stream is ordered, so a victim that delivers this broadcast has handled everything before it. */
  async function waitUntilHandled(): Promise<void> {
    const said = { origin: hostile.id, incarnation: 3, sequence: (markers += 1) };
    const marker = { ...said, payload: 'marker', after: [], proof: new Uint8Array(), hops: 0, told: ids };
    const chunks = hostile.frames(gossip.name, gossip.version, { type: 'tell', how: 'eager', broadcasts: [marker] });
    for (const id of ids) await hostile.send(id, 'stream', chunks);
    for (const victim of victims) await victim.hasDelivered(idOf(said));
  }

  step('every field of every protocol’s messages', async () => {
    for (const { name, version, schema } of new AttackedClass('a follower').liars.map(({ definition }) => definition)) {
      const overheard = await overheardIn(name);
      const messages = extremesOf(schema, [...ids, hostile.id])
        .map((extreme) => extreme.build(overheard))
        .filter((message) => v.is(schema, message) && encodeBody(message).length < MAX_FRAME_BYTES / 2);
      for (let at = 0; at < messages.length; at += AT_ONCE) {
        const chunks = messages.slice(at, at + AT_ONCE).flatMap((message) => hostile.frames(name, version, message));
        for (const id of ids) await hostile.send(id, 'stream', chunks);
        await waitUntilHandled();
      }
    }
  });

  step('the highest clocks in a frame, for itself and for others', async () => {
    const ticks = ids.map(() => Number.MAX_SAFE_INTEGER);
    const { name, version } = timeSync;
    for (const lamport of [2 ** 40, Number.MAX_SAFE_INTEGER])
      for (const id of ids)
        await hostile.send(id, 'stream', hostile.frames(name, version, { type: 'set' }, { lamport }, { ids, ticks }));
    await waitUntilHandled();
  });

  step('every field of the events that it reports to the teacher’s page', async () => {
    const usual = new Overheard().add({ incarnation: 1, at: Date.now() });
    const events = extremesOf(eventSchema, [...ids, hostile.id]).map((extreme, i) => {
      const event = extreme.build(usual.add({ sequence: LATE_SEQUENCE + i })) as TraceEvent;
      // A batch has no room for another node's events, or for a vector without the event's own tick.
      return { ...event, node: hostile.id, vector: { ...event.vector, [hostile.id]: tickOf(event) } };
    });
    const head = { sentAt: Date.now(), level: 0, lost: 0, leftOut: new Map() };
    const batches = events.map((event) => encodeBody({ type: 'events', batch: encodeEventBatch(head, [event]).bytes }));
    for (let at = 0; at < batches.length; at += AT_ONCE)
      await hostile.send(teacherId, 'management', batches.slice(at, at + AT_ONCE));
    const hasArrived = `netsplit.trace({ limit: 100000 }).some(({ sequence }) => sequence >= ${LATE_SEQUENCE + events.length - 1})`;
    await until(() => teacher.page.evaluate(hasArrived), { what: 'the last event', everyMs: 500 });
  });

  step('every field of the messages below the protocols, to the teacher’s page too', async () => {
    const messages = extremesOf(linkMessageSchema, [...ids, hostile.id, teacherId])
      // A goodbye ends the link, so those come last.
      .sort((a, b) => Number(a.type === 'bye') - Number(b.type === 'bye'))
      .map((extreme) => extreme.build(newOverheard()))
      .filter((message) => v.is(linkMessageSchema, message))
      .map(encodeBody)
      .filter(({ length }) => length <= MAX_LINK_MESSAGE_BYTES);
    for (const id of [...ids, teacherId]) await hostile.send(id, 'management', messages);
  });

  step('once the teacher has removed it, the class works again', async () => {
    const { name } = await hostile.student.call('self');
    const { page } = teacher;
    await page
      .getByRole('button', { name: new RegExp(`^${name}`) })
      .first()
      .click();
    await page.getByRole('button', { name: `Remove ${name}` }).click();
    await page.getByRole('button', { name: 'Yes, remove it' }).click();

    const works = async (victim: Student, index: number) => {
      const { id } = await victim.call('broadcast', 'after');
      await victim.run(async ({ board }, item) => void (await board.add('after', item)), id);
      const others = ids.toSpliced(index, 1);
      const believesAll = async () => {
        const alive = (await victim.call('members')).filter(({ state }) => state === 'alive').map(({ id }) => id);
        return others.every((other) => alive.includes(other));
      };
      await Promise.all([
        until(believesAll, { what: 'everybody to be believed alive' }),
        until(async () => isDone(await put(victim, 'after', index)), { what: 'a write' }),
        ...victims.map((other) =>
          other.until('the broadcast', (net, wanted) => net.delivered().some(({ id }) => id === wanted), id),
        ),
      ]);
    };
    const boardOf = (victim: Student) =>
      victim.run(({ board }, engines) => Promise.all(engines.map((engine) => board.state(engine))), [...ENGINES]);
    const boardsAgree = async () => {
      const boards = await Promise.all(victims.map(boardOf));
      const hasAll = boards[0]!.every((board) => (board['after'] as string[] | undefined)?.length === victims.length);
      return hasAll && new Set(boards.map((board) => JSON.stringify(board))).size === 1;
    };
    await Promise.all([...victims.map(works), until(boardsAgree, { what: 'equal boards' })]);
  });

  step('and a lab comes to its result, without an error on any page', async () => {
    expect((await playLab(teacher, victims, 'did-it-arrive')).result).toBeTruthy();
    expect([...teacherErrors, ...victims.flatMap(({ errors }) => errors)]).toEqual([]);
  });
});
