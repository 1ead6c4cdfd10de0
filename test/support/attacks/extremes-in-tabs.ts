import * as v from 'valibot';
import { BOARD_ENGINES } from '#src/protocols/merge/engine.ts';
import { timeSync } from '#src/protocols/timesync/time-sync.ts';
import { eventSchema } from '#src/node/trace/event-schema.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import { tickOf } from '#src/node/trace/node-history.ts';
import { encodeEventBatch } from '#src/node/wire/event-batch.ts';
import { decodeBody, decodeFrame, encodeBody } from '#src/node/wire/frame.ts';
import { LABEL_BYTES, MAX_FRAME_BYTES } from '#src/node/wire/lane.ts';
import { linkMessageSchema, MAX_LINK_MESSAGE_BYTES } from '#src/node/wire/link-messages.ts';
import { attackedCluster, liarsOf } from './attacked-cluster.ts';
import { extremesOf, Overheard } from './extremes.ts';
import type { Student } from '../tabs/classroom.ts';
import { until } from '../until.ts';
import type { AttackedTabs } from './attacked-tabs.ts';
import { removeStudent, showNetwork } from '../tabs/press.ts';

/** The hostile tab sends every extreme message over real links. `attacked-cluster.ts` does the same in the simulator. */

/** Far fewer than close a link as a flood. */
const AT_ONCE = 100;

/** Beyond the events that the hostile page itself has reported. */
const LATE_SEQUENCE = 1_000_000;

/** What the hostile page itself has said in this protocol. */
async function overheardIn({ hostile }: AttackedTabs, protocol: string): Promise<Overheard> {
  const overheard = new Overheard();
  const chunks = (await hostile.said('stream')).map((chunk) => chunk.subarray(1));
  for (const bytes of [...chunks, ...(await hostile.said('datagram'))]) {
    const decoded = decodeFrame(bytes.subarray(LABEL_BYTES), hostile.room);
    const body = decoded.ok && decoded.frame.protocol === protocol ? decodeBody(decoded.frame.body) : null;
    if (body?.ok) overheard.add(body.value);
  }
  return overheard;
}

/** The stream is ordered, so a victim that delivers this broadcast has handled everything before it. */
async function waitUntilHandled({ hostile, victims }: AttackedTabs): Promise<void> {
  const { id } = await hostile.student.call('broadcast', 'marker');
  for (const victim of victims) await victim.hasDelivered(id);
}

/** Gives the board something to lose. */
export async function beginBoard({ hostile, victims }: AttackedTabs): Promise<void> {
  for (const student of [...victims, hostile.student])
    await student.run(async ({ board }) => void (await board.add('all', 'in')));
}

export async function sendExtremeMessages(tabs: AttackedTabs): Promise<void> {
  const { hostile, ids } = tabs;
  for (const { name, version, schema } of liarsOf(attackedCluster('a follower')).map(({ definition }) => definition)) {
    const overheard = await overheardIn(tabs, name);
    const messages = extremesOf(schema, [...ids, hostile.id])
      .map((extreme) => extreme.build(overheard))
      .filter((message) => v.is(schema, message) && encodeBody(message).length < MAX_FRAME_BYTES / 2);
    for (let at = 0; at < messages.length; at += AT_ONCE) {
      const chunks = messages.slice(at, at + AT_ONCE).flatMap((message) => hostile.frames(name, version, message));
      for (const id of ids) await hostile.send(id, 'stream', chunks);
      await waitUntilHandled(tabs);
    }
  }
}

export async function sendHighestClocks(tabs: AttackedTabs): Promise<void> {
  const { hostile, ids } = tabs;
  const ticks = ids.map(() => Number.MAX_SAFE_INTEGER);
  const { name, version } = timeSync;
  for (const lamport of [2 ** 40, Number.MAX_SAFE_INTEGER])
    for (const id of ids)
      await hostile.send(id, 'stream', hostile.frames(name, version, { type: 'set' }, { lamport }, { ids, ticks }));
  await waitUntilHandled(tabs);
}

export async function sendExtremeEvents({ hostile, ids, teacher, teacherId }: AttackedTabs): Promise<void> {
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
}

export async function sendExtremeLinkMessages({ hostile, ids, teacherId }: AttackedTabs): Promise<void> {
  const messages = extremesOf(linkMessageSchema, [...ids, hostile.id, teacherId])
    // A goodbye ends the link, so those come last.
    .sort((a, b) => Number(a.type === 'bye') - Number(b.type === 'bye'))
    .map((extreme) => extreme.build(new Overheard()))
    .filter((message) => v.is(linkMessageSchema, message))
    .map(encodeBody)
    .filter(({ length }) => length <= MAX_LINK_MESSAGE_BYTES);
  for (const id of [...ids, teacherId]) await hostile.send(id, 'management', messages);
}

/** By the clicks that a teacher makes. */
export async function removeHostile({ hostile, teacher }: AttackedTabs): Promise<void> {
  const { name } = await hostile.student.call('self');
  const { page } = teacher;
  await showNetwork(page);
  await removeStudent(page, name);
}

/** Until all believe each other alive, broadcasts arrive, and the boards agree. */
export async function untilClassWorks({ victims, ids }: AttackedTabs): Promise<void> {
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
      ...victims.map((other) =>
        other.until('the broadcast', (net, wanted) => net.delivered().some(({ id }) => id === wanted), id),
      ),
    ]);
  };
  const boardOf = (victim: Student) =>
    victim.run(({ board }, engines) => Promise.all(engines.map((engine) => board.state(engine))), [...BOARD_ENGINES]);
  const boardsAgree = async () => {
    const boards = await Promise.all(victims.map(boardOf));
    const hasAll = boards[0]!.every((board) => (board['after'] as string[] | undefined)?.length === victims.length);
    return hasAll && new Set(boards.map((board) => JSON.stringify(board))).size === 1;
  };
  await Promise.all([...victims.map(works), until(boardsAgree, { what: 'equal boards' })]);
}
