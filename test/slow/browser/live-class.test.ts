import type { Page } from 'playwright-core';
import * as v from 'valibot';
import { afterAll, expect } from 'vitest';
import { conditionWords, ruleWords } from '#client/views/words/rule-words.ts';
import type { RoomCode } from '#src/node/vocabulary.ts';
import { decodeBody, decodeFrame } from '#src/node/wire/frame.ts';
import { LABEL_BYTES, Reassembler } from '#src/node/wire/lane.ts';
import { decodeEdit, type WireEdit } from '#src/protocols/board/messages.ts';
import { gossipSchema } from '#src/protocols/gossip/messages.ts';
import { editIdOf } from '#src/protocols/merge/edit.ts';
import { ENGINE_WORDS } from '#src/protocols/merge/words.ts';
import { orderedSteps } from '../../support/ordered-steps.ts';
import { Classroom, idsOf, type Student } from '../../support/tabs/classroom.ts';
import { LIVE, STUDENT, TEACHER } from '../../support/tabs/controls.ts';
import { sees, words } from '../../support/tabs/parts.ts';
import { button, chooseLens, press } from '../../support/tabs/press.ts';
import { bareAutomerge, bareYjs } from '../../support/virtual/list-oracle.ts';
import { click } from '../../support/tabs/taught-plan.ts';
import { Teacher } from '../../support/tabs/teacher.ts';

/** The live class over real data channels. `quick/class/live-class.test.ts` has what happens, and when. */

let classroom: Classroom;
let teacher: Teacher;
let projector: Page;
let students: readonly Student[];
/** The columns of seats, from top to bottom. */
let left: Student[], middle: Student[], right: Student[];
afterAll(() => classroom?.close());

const step = orderedSteps();
const tap = ({ page }: Student) => button(page, LIVE.ownThing).click();
const nameOf = async (student: Student) => (await student.call('self')).name;
/** Waits until Automerge has this many things beside the three shared ones. */
const allHave = (count: number, some = students) =>
  Promise.all(
    some.map((student) =>
      student.until(
        `${count} things`,
        ({ live }, wanted) => live.state().replicas.automerge?.length === wanted,
        count + 3,
      ),
    ),
  );

step('six students unplug the middle column, and their replicas are what the bare libraries make', async () => {
  classroom = await Classroom.open();
  teacher = await Teacher.of(classroom);
  projector = teacher.page;
  students = await classroom.join(6, undefined, async (page) => {
    await page.setViewportSize({ width: 390, height: 844 });
    await page.addInitScript(tapChannels);
  });
  await press(projector, LIVE.start);
  await chooseLens(projector, 'merge');
  await allHave(0);
  const ids = await idsOf(students);
  const seats = await projector.evaluate(() => window.netsplit!.teacher!.live()!.seats);
  const columnOf = (column: number) => seats.map((row) => students[ids.indexOf(row[column]!)]!);
  [left, middle, right] = [columnOf(0), columnOf(1), columnOf(2)];
  await tap(middle[1]!);
  await allHave(1);

  for (const { page } of middle) await press(page, STUDENT.unplug);
  for (const student of middle) await student.hasOpenLinks(0);
  for (const student of [...left, right[0]!]) await tap(student);
  await Promise.all([allHave(3, left), allHave(2, right), allHave(1, middle)]);
  await sees(projector, 'live-sentence', 4);

  for (const { page } of middle) await press(page, STUDENT.plugIn);
  await allHave(4);
  for (const student of students) {
    const { replicas } = await student.run(({ live }) => live.state());
    const edits = await editsOnChannels(student.page, (await student.call('self')).room as RoomCode);
    const records = [...edits.values()];
    expect(replicas.yjs).toEqual(bareYjs(records).getArray('things').toArray());
    expect(replicas.automerge).toEqual(bareAutomerge(records).things.map(String));
    expect(replicas.lww!.length).toBeLessThan(3 + 3);
    await sees(projector, 'live-sentence', 3 + 4 - replicas.lww!.length);
  }

  const centre = middle[1]!;
  const hasNeighbours = (count: number) =>
    centre.until(`${count} neighbours`, ({ live }, wanted) => live.state().neighbours.length === wanted, count);
  await hasNeighbours(3);
  await press(centre.page.getByRole('group', { name: LIVE.neighbours }), await nameOf(left[1]!));
  await press(centre.page, LIVE.cutLink);
  await hasNeighbours(2);
  await press(projector, LIVE.unplug(await nameOf(middle[0]!)));
  await hasNeighbours(1);
  await press(projector, LIVE.split);
  await hasNeighbours(0);
  expect(students.flatMap(({ errors }) => errors)).toEqual([]);
});

step('the clicker leads through both rounds and ‘Why?’, and each heal stops the taps', async () => {
  const [one, other] = [left[0]!, right[0]!];
  const next = (label: string) => click(teacher, label);
  const isApart = () => other.until('the wall', ({ live }) => live.state().neighbours.length < 2);
  const explain = async (libraryWords: string) => {
    await next('Why? Last write wins');
    await words(projector, 'this list is dropped').waitFor();
    await next('Why? Yjs');
    await words(projector, 'right origin').first().waitFor();
    await words(projector, libraryWords).waitFor();
    await next('Why? Automerge');
    await words(projector, 'inserted after').first().waitFor();
  };

  // The class is still split. One side takes a thing off, and the other writes later.
  await tap(one);
  await one.until('its removal', ({ live, self }) => !live.state().replicas.yjs!.includes(self().id as never));
  await tap(right[1]!);
  await next('Heal');
  for (const { page } of students) await words(page, 'Look at the projector').waitFor();
  expect(await button(middle[0]!.page, LIVE.ownThing).isDisabled()).toBe(true);
  await allHave(4);
  await words(projector, 'Yjs and Automerge got all of it right.').waitFor();
  await explain('Each has its own id');

  await next('Round 2');
  await next('Split the class');
  await isApart();
  await words(projector, 'Everybody: move the pizza to the front.').waitFor();
  for (const { page } of [one, other]) await button(page, LIVE.toFront('pizza')).click();
  await words(projector, 'both moved the pizza').waitFor();
  await next('Heal');
  await allHave(5);
  await words(projector, 'but made 1 duplicate.').waitFor();
  await words(other.page.getByRole('group', { name: ENGINE_WORDS.automerge.name }), '1 duplicate').waitFor();
  await explain('both copies stay.');

  await next('Leader');
  expect(students.flatMap(({ errors }) => errors)).toEqual([]);
});

step('under ‘Leader’, the clicker cuts the leader off, and the others elect a new one', async () => {
  await words(projector, 'heartbeats reach 6 of 6 voters').waitFor();
  await click(teacher, 'Split the class');
  await words(projector, 'believes it still leads').waitFor();
  await press(projector, LIVE.heal);
  await words(projector, /stepped down|reach 6 of 6 voters/).waitFor();
});

step('with the tool ‘Slow’, a click slows a link down, and a second one makes it quick again', async () => {
  const name = LIVE.slowDown(await nameOf(right[0]!), await nameOf(right[1]!));
  const link = (pressed: boolean) => projector.getByRole('button', { name, pressed, exact: true });
  await chooseLens(projector, 'gossip');
  await press(projector, LIVE.slowTool);
  await link(false).click();
  await link(true).click();
  await link(false).waitFor();
});

step('looking closer, the teacher sets a clock five seconds ahead, and its list wins against a later one', async () => {
  const [ahead, later] = [left[0]!, right[0]!];
  await press(projector, LIVE.heal);
  await press(projector, LIVE.split);
  await press(projector, LIVE.lookCloser);
  await press(projector, LIVE.lookAt(await nameOf(later)));
  await press(projector, LIVE.lookAt(await nameOf(ahead)));
  await sees(projector, 'node-beliefs', 5);
  await press(projector, TEACHER.presets);
  await projector.getByRole('button', { name: TEACHER.clockAhead }).click();
  await ahead.until('a clock that is ahead', ({ clocks }) => clocks()!.wall - Date.now() > 4_000);
  await words(projector, conditionWords({ wallOffsetMs: 5_000 })).waitFor();

  await button(ahead.page, LIVE.ownThing).and(ahead.page.locator(':enabled')).waitFor();
  await button(later.page, LIVE.ownThing).and(later.page.locator(':enabled')).waitFor();
  const winner = await ahead.run(({ live }) => live.add());
  await later.run(({ live }) => live.remove());
  await press(projector, LIVE.heal);
  const [loser] = await idsOf([later]);
  for (const student of students) {
    await student.until(
      'both edits',
      ({ live }, ids) => ids.map((id) => live.state().replicas.yjs!.includes(id as never)).join() === 'true,false',
      [winner, loser!],
    );
    expect((await student.run(({ live }) => live.state())).replicas.lww!.at(-1)).toBe(winner);
  }
});

step('with the keyboard, one direction of a link gets 30% loss, and the diagram shows a message’s causes', async () => {
  const [from, to] = [middle[1]!, right[1]!];
  const [fromId, toId] = await idsOf([from, to]);
  await button(projector, LIVE.lookAt(await nameOf(from))).press('Enter');
  await projector.getByRole('button', { name: TEACHER.linkTo(await nameOf(to)) }).press('Enter');
  await projector.getByLabel(TEACHER.loss, { exact: true }).pressSequentially('30');
  await projector.keyboard.press('Enter');
  await words(projector.getByRole('region', { name: LIVE.slide }), ruleWords({ loss: 0.3 })).waitFor();
  await from.until(
    'lost frames',
    ({ network }, to) => network().links.some(({ id, lost }) => id === to && lost > 2),
    toId,
  );
  expect((await to.call('network')).links.find(({ id }) => id === fromId)).toMatchObject({ lost: 0 });

  await projector.getByRole('application', { name: LIVE.diagram }).press(',');
  const selected = await projector.getByRole('region', { name: TEACHER.selectedEvent }).textContent();
  expect(selected).toMatch(new RegExp(`^\\s*(${await nameOf(from)}|${await nameOf(to)}) `));
  await words(projector, 'what could have caused it').waitFor();
});

/** The board's edits that this page has sent or received, by their ids. */
async function editsOnChannels(page: Page, room: RoomCode): Promise<Map<string, WireEdit>> {
  const edits = new Map<string, WireEdit>();
  // Playwright would take seconds to copy so many numbers one by one.
  const streams = JSON.parse(await page.evaluate(() => JSON.stringify(window.tappedStreams))) as number[][][];
  for (const chunks of streams) {
    const reassembler = new Reassembler();
    for (const chunk of chunks) {
      const labelled = reassembler.accept(Uint8Array.from(chunk));
      const decoded = typeof labelled === 'string' ? null : decodeFrame(labelled.subarray(LABEL_BYTES), room);
      const body = decoded?.ok && decoded.frame.protocol === 'board' ? decodeBody(decoded.frame.body) : null;
      const message = body?.ok ? v.parse(gossipSchema, body.value) : null;
      if (message?.type !== 'push' && message?.type !== 'repair') continue;
      for (const edit of message.batches.flatMap(({ edits }) => edits.map((bytes) => decodeEdit(bytes)!)))
        edits.set(editIdOf({ author: edit, number: edit.number }), edit);
    }
  }
  return edits;
}

declare global {
  interface Window {
    /** The messages of each direction of each link's stream. */
    tappedStreams?: number[][][];
  }
}

/** Runs in a page before its own code. */
function tapChannels(): void {
  const sentOn = new WeakMap<RTCDataChannel, number[][]>();
  const streams: number[][][] = (window.tappedStreams = []);
  const tap = (channel: RTCDataChannel) => {
    if (channel.negotiated) return channel;
    const [sent, received]: [number[][], number[][]] = [[], []];
    sentOn.set(channel, sent);
    streams.push(sent, received);
    channel.addEventListener('message', ({ data }) => received.push([...new Uint8Array(data as ArrayBuffer)]));
    return channel;
  };
  const send = RTCDataChannel.prototype.send as (this: RTCDataChannel, data: unknown) => void;
  RTCDataChannel.prototype.send = function (this: RTCDataChannel, data: unknown) {
    sentOn.get(this)?.push([...(data as Uint8Array)]);
    send.call(this, data);
  };
  window.RTCPeerConnection = class extends RTCPeerConnection {
    constructor(configuration?: RTCConfiguration) {
      super(configuration);
      this.addEventListener('datachannel', ({ channel }) => tap(channel));
    }

    override createDataChannel(label: string, options?: RTCDataChannelInit): RTCDataChannel {
      return tap(super.createDataChannel(label, options));
    }
  };
}
