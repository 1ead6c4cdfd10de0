import { readFileSync } from 'node:fs';
import * as v from 'valibot';
import { describe, expect, test } from 'vitest';
import { roomRecordSchema } from '#signaling/rooms/stored-room.ts';
import allOrNothing from '#src/course/labs/all-or-nothing/lab.ts';
import puzzle from '#src/course/labs/all-or-nothing/puzzle.ts';
import { plainState } from '#src/protocols/merge/plain-state.ts';
import type { ProtocolDisk } from '#src/node/runtime/host.ts';
import { type Board, boardOf } from '#src/protocols/board/board.ts';
import { readBoardNote } from '#src/protocols/board/notes.ts';
import { hashOf } from '#src/protocols/raft/configuration.ts';
import { checkedChanges } from '#src/simulator/what-if/changes.ts';
import { tryPuzzle } from '#src/simulator/what-if/puzzle.ts';
import { TRACE_FILE_VERSION } from '#src/node/trace/file/trace-file.ts';
import { TraceFileReader } from '#src/node/trace/file/trace-reader.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { EVERY_ENGINE } from '../../support/merge/every-engine.ts';
import { RankedClass } from '../../support/simulated/ranked-class.ts';
import { StoreClass } from '../../support/simulated/store-class.ts';

/** The files in that folder were written by the last code that had the former names, in classes with the default seed. */
const oldText = (file: string) => readFileSync(new URL(`before-renaming/${file}`, import.meta.url), 'utf8');

type DiskImage = { readonly [protocolAndKey: string]: Json };

function overwrite(disk: ProtocolDisk, protocol: string, image: DiskImage): void {
  for (const key of disk.keys()) disk.delete(key);
  for (const [key, value] of Object.entries(image))
    if (key.startsWith(`${protocol}/`)) disk.put(key.slice(protocol.length + 1), value);
}

describe('Raft’s old disks', () => {
  /** By default, three members in epoch 3. Two have saved a stop sign, which says that the third is to lead next. */
  function restartedClass(file = 'raft-disks.json'): StoreClass {
    const images = JSON.parse(oldText(file)) as DiskImage[];
    const room = new StoreClass({ nodes: images.length, founded: false });
    for (const rank of room.ranks)
      room.step(rank, ({ elections }) => overwrite(elections.host.disk, 'election', images[rank]!));
    room.runFor(100);
    for (const rank of room.ranks) room.crash(rank);
    for (const rank of room.ranks) room.restart(rank);
    return room;
  }

  test('keep their configuration, its hash and its members', () => {
    const { configuration, member, host } = restartedClass().of(0).elections;
    expect(configuration).toMatchObject({ epoch: 3, lineage: '1.5v5a998mzk.1', hash: hashOf(configuration!) });
    expect(member).not.toBeNull();
    expect(host.disk.keys()).not.toContain('group');
  });

  test('keep the slowdown of a large class', () => {
    expect(restartedClass('slow-raft-disks.json').of(0).elections.configuration).toMatchObject({ slowdown: 3 });
  });

  test('keep what people have stored, even under the former names', () => {
    const room = restartedClass();
    room.runFor(5_000);
    expect(room.ended(room.get(0, 'words'))).toMatchObject({ value: { life: 1, turn: 2, line: 3, group: 4 } });
    expect(room.ended(room.get(0, 'later'))).toMatchObject({ value: { birth: 5 } });
  });

  test('obey the stop sign in their log', () => {
    const room = restartedClass();
    room.runFor(5_000);
    const entered = room.notes('election', 0).map(({ detail }) => detail);
    expect(entered).toContainEqual({ algorithm: 'raft', epoch: 4, by: room.id(2), incarnation: 1 });
  });
});

test('BOARD-18 an old board opens as it was, and a node without it accepts its signed edits', () => {
  const { disks, shown } = JSON.parse(oldText('board-disks.json')) as { disks: DiskImage[]; shown: object };
  const room = new RankedClass<Board>({
    nodes: 2,
    protocols: (node) => node.add(boardOf([EVERY_ENGINE.lww, EVERY_ENGINE.crdt])),
  });
  room.step(0, (board) => overwrite(board['host'].disk, 'board', disks[0]!));
  room.runFor(100);
  for (const rank of room.ranks) room.crash(rank);
  for (const rank of room.ranks) room.restart(rank);
  room.runFor(10_000);
  for (const rank of room.ranks) {
    const shownBy = (name: 'lww' | 'crdt') => plainState(room.machine(rank).protocols.engine(name)!.engine.value());
    expect({ lww: shownBy('lww'), crdt: shownBy('crdt') }).toEqual(shown);
  }
});

// A browser's stored recording gets the present version when it's opened.
test.each([2, 3, 4, TRACE_FILE_VERSION])(
  'the old notes of a recording in version %i get the present names',
  (version) => {
    const portion = new TraceFileReader().push(
      oldText('recording.ndjson').replace('"version":4', `"version":${version}`),
    );
    const notes = portion.ok ? portion.events.filter((event) => event.type === 'note') : [];
    const first = (kind: string) => notes.find((note) => note.kind === kind)?.detail;
    expect(first('election')).toMatchObject({ epoch: 1, incarnation: 1 });
    expect(first('role')).toMatchObject({ configuration: '1.5v5a998mzk.1', diskIncarnation: 1 });
    expect(first('holds')).toMatchObject({ incarnation: 1 });
    const edits = notes.filter(({ kind }) => kind === 'edit').map(readBoardNote);
    expect(edits.at(-1)).toMatchObject({
      edit: { author: { incarnation: 1 }, action: { do: 'set', key: 'intent', value: 'deed' } },
    });
  },
);

test('an old stored room keeps its election', () => {
  const { election } = v.parse(roomRecordSchema, JSON.parse(oldText('room.json'))).network.choices;
  expect(election).toEqual({ algorithm: 'raft', epoch: 3, by: { id: '5v5a998mzk', incarnation: 2 } });
});

describe('faults with their former names', () => {
  test('still solve a puzzle', () => {
    const solution = checkedChanges([{ message: 6, does: 'reload', node: 'receiver' }]);
    expect(tryPuzzle(puzzle, allOrNothing, solution).isSolved).toBe(true);
  });

  test('can be mixed with present ones, and are checked like them', () => {
    const crash = { message: 4, do: 'crash', node: 'sender' };
    expect(checkedChanges([{ message: 3, does: 'lose' }, crash])).toEqual([{ message: 3, do: 'lose' }, crash]);
    expect(() => checkedChanges([{ message: 3, does: 'reload' }])).toThrow('Write whatIf');
  });
});
