import { snapshotBoard } from '#client/pages/student/board/open-board.ts';
import type { BoardActions, OpenBoard } from '#client/pages/student/board/view-model.ts';
import type { EngineLoader } from '#client/views/board/comparison/engines.svelte.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { boardProtocolOf, type Board } from '#src/protocols/board/board.ts';
import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import type { BoardAction, EditId } from '#src/protocols/merge/edit.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import type { TraceEvent } from '#src/node/trace/event.ts';
import type { TraceIndex } from '#src/node/trace/trace-index.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { boardsOf } from '#src/lesson/observer/class-boards.ts';
import { copyEdits } from '../support/merge/copy-edits.ts';
import { COMPARISONS_IN_THREAD } from '../support/merge/comparisons-in-thread.ts';
import type { LessonTrace } from '../support/traces/lesson-trace.ts';
import { ANIMALS, LONG_NAME } from './names.ts';

/** Real boards of a class of four, in virtual time, and pictures of them. */

const NOON = Date.UTC(2026, 2, 2, 10, 42, 7);

/** How far Heron's clock is ahead. */
const AHEAD_MS = 5_000;

class BoardClass {
  readonly cluster: Cluster<Board>;
  readonly names: readonly string[];
  readonly annotations: TraceEvent[] = [];

  constructor(names: readonly string[], ids: readonly NodeId[] = []) {
    this.names = names;
    this.cluster = new Cluster<Board>({
      nodes: names.length,
      ids,
      seed: 'gallery',
      protocols: (node) => node.add(boardProtocolOf([...OUR_ENGINES, (world) => new YjsEngine(world)])),
      trace: (event) => void ((event.type === 'annotation' || event.type === 'order') && this.annotations.push(event)),
    });
    for (const [n, { wallClock }] of this.cluster.members.entries())
      wallClock.setOffset(NOON + (n === 0 ? AHEAD_MS : 0));
    this.cluster.linkAll();
    this.pass(100);
  }

  pass(ms: number): void {
    this.cluster.time.runFor(ms);
    for (const { node, protocols } of this.cluster.members) node.step(() => protocols.recordSeenEdits());
  }

  /** Applies the edits a moment apart. */
  edit(member: number, ...actions: readonly BoardAction[]): void {
    for (const action of actions) {
      const { node, protocols } = this.cluster.members[member]!;
      node.step(() => protocols.edit(action));
      this.pass(40);
    }
  }

  /** Separates the first two from the others. */
  split(): void {
    for (const a of [0, 1]) for (let b = 2; b < this.names.length; b++) this.cluster.unlink(a, b);
    this.#reportCuts((a, b) => a < 2 !== b < 2);
    this.pass(100);
  }

  heal(): void {
    this.pass(3_000);
    this.cluster.linkAll();
    this.#reportCuts(() => false);
    this.pass(5_000);
  }

  /** The projector finds the sides from the faults that the nodes report. */
  #reportCuts(isCut: (a: number, b: number) => boolean): void {
    const { members } = this.cluster;
    for (const [a, { node }] of members.entries()) {
      const links = members.flatMap(({ id }, b) => (isCut(a, b) ? { to: id, rule: { cut: true } } : []));
      node.recordOrder({ title: 'changes the network', version: null, under: { links, node: {} } });
    }
  }

  /** The second member's board. */
  picture(lacks: string | null = null): OpenBoard {
    const { protocols: board, id: self } = this.cluster.members[1]!;
    const names = new Map(this.cluster.members.map(({ id }, nth) => [id, this.names[nth]!]));
    return snapshotBoard(board, {
      self,
      names,
      formerNameOf: () => undefined,
      comparisons: COMPARISONS_IN_THREAD,
      missingEngines: lacks === null ? [] : [lacks],
    });
  }
}

const set = (key: string, value: string): BoardAction => ({ do: 'set', key, value });
const add = (key: string, item: string): BoardAction => ({ do: 'add', key, item });
const last = (key: string, item: string): BoardAction => ({
  do: 'insert',
  key,
  position: 99,
  item,
});
const type = (text: string, position = 99): BoardAction => ({
  do: 'type',
  key: 'report',
  position,
  text,
});
const goal: BoardAction = { do: 'increment', key: 'goals', by: 1 };

function begun(names: readonly string[] = ANIMALS.slice(0, 4), ids?: readonly NodeId[]): BoardClass {
  const board = new BoardClass(names, ids);
  board.edit(2, set('captain', 'Ida'), goal, add('fruit', 'apple'), add('fruit', 'pear'));
  board.edit(3, type('it rained '), last('order', 'warm up'), last('order', 'play'), goal);
  return board;
}

function parted(board = begun()): BoardClass {
  board.split();
  board.edit(2, set('captain', 'Noor'), goal, goal, add('fruit', 'kiwi'), type('at half time '));
  board.edit(0, set('captain', 'Mia'), goal, { do: 'remove', key: 'fruit', item: 'pear' });
  board.edit(1, type('we won '), last('order', 'cheer'), set('colour', 'green'));
  board.edit(3, last('order', 'rest'), { do: 'move', key: 'order', from: 1, to: 0 });
  board.edit(3, set('colour', 'blue'));
  return board;
}

function healed(board = parted()): BoardClass {
  board.heal();
  return board;
}

function long(): BoardClass {
  const board = begun([ANIMALS[0]!, LONG_NAME, ANIMALS[2]!, ANIMALS[3]!]);
  const words = 'The otter swam upstream all morning, and nobody knew why. ';
  board.edit(2, set('the name of the captain of the whole school’s first team', 'Wilhelmina '.repeat(9)));
  board.edit(3, set('donaudampfschifffahrtsgesellschaft', 'Donaudampfschifffahrtsgesellschaft'.repeat(4)));
  for (let n = 0; n < 35; n++) board.edit(2, type(words, 0));
  for (let n = 0; n < 40; n++) board.edit(1, add('fruit', `a fruit with a long name, number ${n}`));
  board.split();
  board.edit(1, type(words.repeat(3), 0), set('captain', 'B'.repeat(300)));
  board.edit(3, type('Nothing of this is true. ', 0), set('captain', 'no spaces'.repeat(20)));
  for (let n = 0; n < 30; n++) board.edit(3, set('captain', `candidate ${n}`), goal);
  for (let n = 0; n < 30; n++) board.edit(0, goal);
  board.heal();
  return board;
}

/** Both sides have counted and typed a lot. */
function flood(): BoardClass {
  const board = begun();
  board.split();
  for (let n = 0; n < 150; n++) {
    board.edit(0, goal);
    board.edit(3, goal, type(`${n} `));
    if (n % 10 === 0) board.edit(1, type('and on '), last('order', `runner ${n}`));
  }
  board.heal();
  return board;
}

/** The events from which the teacher's page draws all four boards. Their edits go straight to the boards of `past`. */
export function boardEvents(when: 'split' | 'healed', ids: readonly NodeId[], past: TraceIndex): LessonTrace {
  const apart = parted(begun(ANIMALS.slice(0, 4), ids));
  const { cluster, annotations } = when === 'split' ? apart : healed(apart);
  copyEdits(
    cluster.members.map(({ protocols }) => protocols),
    boardsOf(past),
  );
  return { events: annotations, nodes: ids };
}

const LACKS =
  'This tab’s board goes without Automerge, which could not be loaded: it did not come within 60 s. Reload the page to try again.';

export const BOARDS = new Map<string, () => OpenBoard>([
  ['empty', () => new BoardClass(ANIMALS.slice(0, 4)).picture()],
  ['lacks', () => begun().picture(LACKS)],
  ['begun', () => begun().picture()],
  ['split', () => parted().picture()],
  ['healed', () => healed().picture()],
  ['long', () => long().picture()],
  ['flood', () => flood().picture()],
]);

/** The gallery's boards compare without the libraries in WebAssembly. */
export const boardEngines: EngineLoader = {
  isReady: (name) => name in LIGHT_ENGINES,
  whyMissing: (name) => (name in LIGHT_ENGINES ? { share: 1 } : { failed: 'the server does not answer' }),
  loadInBackground() {},
};

const TEXT = 'it rained at half time ';

/** Rejects every edit. */
export const boardActions: BoardActions = {
  edit: () => 'There is no more room on this board: it shows 128 KiB (by siblings). Take something away first.',
  currentText: () => TEXT,
  currentAtoms: () => Array.from(TEXT, (_, index) => ({ edit: 'gallery/1/1' as EditId, index })),
  pinTeam() {},
};
