import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ENGINES } from '#src/protocols/merge/engine.ts';
import { plainState } from '#src/protocols/merge/plain-state.ts';
import type { Host } from '#src/node/runtime/host.ts';
import { Board } from '#src/protocols/board/board.ts';
import type { BoardMessage } from '#src/protocols/board/messages.ts';
import type { Json } from '#src/node/vocabulary.ts';
import { EVERY_ENGINE } from '../../../../support/merge/every-engine.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

/** A node's disk, as version 5 of the protocol wrote it after a split, and what each of its engines showed. */
const EARLIER = JSON.parse(readFileSync(new URL('earlier-board.json', import.meta.url), 'utf8')) as {
  readonly shown: { readonly [engine: string]: { readonly goals: number } };
  readonly disk: { readonly [key: string]: Json };
};

/** The fixture's signatures are hashes of the signed text. */
const sign = (text: string) => createHash('sha512').update(text).digest();

function boardOn(disk: Map<string, Json>, index: number, incarnation: number) {
  const sent: BoardMessage[] = [];
  const host: Host<BoardMessage> = {
    self: testNodeId(index),
    incarnation,
    neighbours: () => [],
    monotonic: () => 0,
    wallClock: () => 1.8e12,
    random: () => 0,
    sign,
    hasSigned: (_, text, proof) => sign(text).equals(proof),
    authenticate: () => new Uint8Array(),
    hasAuthenticated: () => true,
    send: (_, message) => void sent.push(message),
    after: () => () => {},
    disk: {
      get: (key) => disk.get(key),
      put: (key, value) => void disk.set(key, value),
      delete: (key) => void disk.delete(key),
      keys: () => [...disk.keys()],
      whenDurable: () => true,
    },
    record() {},
  };
  const factories = ENGINES.map((name) => EVERY_ENGINE[name]);
  const board = new Board(host, factories);
  board.start();
  return { board, sent };
}

function shownBy(board: Board) {
  return Object.fromEntries(ENGINES.map((name) => [name, plainState(board.engine(name)!.engine.value())]));
}

test('BOARD-18 a board that an earlier version stored opens as it was, and can be written on', () => {
  const disk = new Map(Object.entries(EARLIER.disk));
  const { board } = boardOn(disk, 0, 2);
  expect(shownBy(board)).toEqual(EARLIER.shown);

  board.edit({ do: 'increment', key: 'goals', by: 10 });
  const reloaded = shownBy(boardOn(disk, 0, 3).board);
  for (const name of ENGINES) expect(reloaded[name]!['goals'], name).toBe(EARLIER.shown[name]!.goals + 10);
});

test('BOARD-18 its signatures still count for a newcomer', () => {
  const earlier = boardOn(new Map(Object.entries(EARLIER.disk)), 0, 2);
  const newcomer = boardOn(new Map(), 2, 1);
  earlier.board.receive(testNodeId(2), { type: 'digest', log: [], forked: [], answer: true });
  for (const message of earlier.sent) newcomer.board.receive(testNodeId(0), message);
  expect(shownBy(newcomer.board)).toEqual(EARLIER.shown);
});
