import type { BoardActions, OpenBoard } from '#client/pages/student/board/board-session.svelte.ts';
import type { StudentActivityView } from '#client/session/student/snapshot/activity-view.ts';
import { classAuthors } from '#client/views/board/authors.ts';
import type { BoardFocus } from '#src/lesson/lab-kit/services.ts';
import { boardProtocolOf, type Board } from '#src/protocols/board/board.ts';
import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import type { BoardAction, EditId } from '#src/protocols/merge/edit.ts';
import { Cluster } from '#src/simulator/cluster.ts';
import { OWN_ACTIVITIES } from './activity-fixtures.ts';
import { ANIMALS, LONG_NAME } from './names.ts';
import { step } from '../support/simulated/clusters.ts';

/** Real boards of a class of four, in virtual time, as a phone shows them in a lab. */

const NOON = Date.UTC(2026, 2, 2, 10, 42, 7);

/** How far Heron's clock is ahead. */
const AHEAD_MS = 5_000;

/** The keys of a round's fields end in its tag. */
const ROUND_TAG = ' #k3x9';

const TEXT_KEY = 'report';

interface BoardFixture {
  readonly view: OpenBoard;
  readonly activity: StudentActivityView;
  readonly focus: BoardFocus;
}

/** Applies the edits a moment apart. */
function edit(cluster: Cluster<Board>, index: number, ...actions: readonly BoardAction[]): void {
  for (const action of actions) {
    step(cluster, index, (board) => board.edit({ ...action, key: action.key + ROUND_TAG }));
    cluster.time.runFor(40);
  }
}

/** Separates the first two from the others while they write, and then lets them merge. */
function whileApart(cluster: Cluster<Board>, write: () => void): Cluster<Board> {
  for (const a of [0, 1]) for (const b of [2, 3]) cluster.unlink(a, b);
  cluster.time.runFor(100);
  write();
  cluster.time.runFor(3_000);
  cluster.linkAll();
  cluster.time.runFor(5_000);
  return cluster;
}

/** The second member's page, while it types or once the round is over. */
function picture({ members }: Cluster<Board>, phase: 'play' | 'result', ownName: string = ANIMALS[1]!): BoardFixture {
  const edits = members[1]!.protocols.records.map(({ edit }) => edit);
  const names = new Map(members.map(({ id }, nth) => [id, nth === 1 ? ownName : ANIMALS[nth]!]));
  const inLab = OWN_ACTIVITIES.get(phase)!;
  return {
    view: {
      status: 'open',
      edition: 0,
      authorOf: classAuthors(names),
      edits: () => edits,
    },
    activity: {
      ...inLab,
      opener: edits[0]!.author.node,
      role: { ...inLab.role!, editableTextKey: TEXT_KEY + ROUND_TAG },
    },
    focus: { comparedEngines: [{ engine: 'lww' }, { engine: 'crdt' }], setupEditCount: 0 },
  };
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
  key: TEXT_KEY,
  position,
  text,
});
const goal: BoardAction = { do: 'increment', key: 'goals', by: 1 };

function begun(): Cluster<Board> {
  const cluster = new Cluster({
    nodes: 4,
    seed: 'gallery',
    protocols: (node) => node.add(boardProtocolOf(OUR_ENGINES)),
  });
  for (const [n, { wallClock }] of cluster.members.entries()) wallClock.setOffset(NOON + (n === 0 ? AHEAD_MS : 0));
  cluster.linkAll();
  cluster.time.runFor(100);
  edit(cluster, 2, set('captain', 'Ida'), goal, add('fruit', 'apple'), add('fruit', 'pear'));
  edit(cluster, 3, type('it rained '), last('order', 'warm up'), last('order', 'play'), goal);
  return cluster;
}

function healed(): Cluster<Board> {
  const cluster = begun();
  return whileApart(cluster, () => {
    edit(cluster, 2, set('captain', 'Noor'), goal, goal, add('fruit', 'kiwi'), type('at half time '));
    edit(cluster, 0, set('captain', 'Mia'), goal, { do: 'remove', key: 'fruit', item: 'pear' });
    edit(cluster, 1, type('we won '), last('order', 'cheer'), set('colour', 'green'));
    edit(cluster, 3, last('order', 'rest'), { do: 'move', key: 'order', from: 1, to: 0 });
    edit(cluster, 3, set('colour', 'blue'));
  });
}

function long(): Cluster<Board> {
  const cluster = begun();
  const words = 'The otter swam upstream all morning, and nobody knew why. ';
  edit(cluster, 2, set('the name of the captain of the school’s first team', 'Wilhelmina '.repeat(9)));
  edit(cluster, 3, set('donaudampfschifffahrtsgesellschaft', 'Donaudampfschifffahrtsgesellschaft'.repeat(4)));
  for (let n = 0; n < 35; n++) edit(cluster, 2, type(words, 0));
  for (let n = 0; n < 40; n++) edit(cluster, 1, add('fruit', `a fruit with a long name, number ${n}`));
  return whileApart(cluster, () => {
    edit(cluster, 1, type(words.repeat(3), 0), set('captain', 'B'.repeat(300)));
    edit(cluster, 3, type('Nothing of this is true. ', 0), set('captain', 'no spaces'.repeat(20)));
    for (let n = 0; n < 30; n++) edit(cluster, 3, set('captain', `candidate ${n}`), goal);
    for (let n = 0; n < 30; n++) edit(cluster, 0, goal);
  });
}

/** Both sides have counted and typed a lot. */
function flood(): Cluster<Board> {
  const cluster = begun();
  return whileApart(cluster, () => {
    for (let n = 0; n < 150; n++) {
      edit(cluster, 0, goal);
      edit(cluster, 3, goal, type(`${n} `));
      if (n % 10 === 0) edit(cluster, 1, type('and on '), last('order', `runner ${n}`));
    }
  });
}

export const BOARDS = new Map<string, () => BoardFixture>([
  ['typing', () => picture(begun(), 'play')],
  ['healed', () => picture(healed(), 'result')],
  ['long', () => picture(long(), 'result', LONG_NAME)],
  ['flood', () => picture(flood(), 'result')],
]);

const TEXT = 'it rained at half time ';

/** Rejects every edit. */
export const boardActions: BoardActions = {
  edit: () => 'There is no more room on this board: it shows 128 KiB (by siblings). Take something away first.',
  currentText: () => TEXT,
  currentAtoms: () => Array.from(TEXT, (_, index) => ({ edit: 'gallery/1/1' as EditId, index })),
};
