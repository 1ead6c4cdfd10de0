import { describe, expect, test } from 'vitest';
import { CrdtEngine } from '#src/protocols/merge/crdt/crdt-engine.ts';
import { OUR_ENGINES } from '#src/protocols/merge/engines.ts';
import { editIdOf, type BoardAction } from '#src/protocols/merge/edit.ts';
import { replay } from '#src/protocols/merge/comparison/replay.ts';
import { OBSERVED_NODE_LIMITS, MAX_OFFER_BYTES, OFFER_KIND } from '#src/protocols/board/annotations.ts';
import { ANNOTATION_DELAY_MS } from '#src/protocols/board/watched.ts';
import type { Annotation } from '#src/node/trace/trace-index.ts';
import { erase, plus, type } from '../../../../support/merge/actions.ts';
import { AnnotatingClass } from '../../../../support/simulated/annotating-class.ts';

/** 0 and 1 on one side, 2 and 3 on the other. */
function healed() {
  const mesh = new AnnotatingClass(4);
  mesh.write(0, type(0, 'Exam: '));
  mesh.split([0, 1]);
  mesh.write(1, type(6, 'Monday'));
  mesh.write(2, type(6, 'Friday'));
  mesh.write(3, erase(0, 1));
  mesh.pass(3_000);
  const whileApart = mesh.time.now();
  mesh.heal();
  mesh.pass(6_000);
  return { mesh, whileApart, now: mesh.time.now() };
}

test.each([
  ['in order', (annotations: Annotation[]) => annotations],
  ['backwards, and twice', (annotations: Annotation[]) => [...annotations, ...annotations].reverse()],
])('WATCHED-1 from annotations that come %s, an observer gets the boards that the nodes have', (_, mix) => {
  const { mesh, now } = healed();
  const edits = mesh.watched(mix(mesh.boardAnnotations)).edition(0).edits(now);
  for (const make of OUR_ENGINES) {
    const { engine } = replay(make, edits).read();
    expect(engine.value()).toEqual(mesh.machine(0).protocols.engine(engine.name)!.engine.value());
  }
});

test('it knows what any nodes had at any time', () => {
  const { mesh, whileApart, now } = healed();
  const board = mesh.watched().edition(0);
  const played = replay(() => new CrdtEngine(), board.edits(now));
  const textOf = (ranks: number[], time: number) => {
    const nodes = ranks.map((rank) => mesh.id(rank));
    return played.read(board.seenBy(nodes, time)).engine.value().text.get('k');
  };
  expect([textOf([0, 1], whileApart), textOf([2], whileApart)]).toEqual(['Exam: Monday', 'xam: Friday']);
  expect(textOf([2], now)).toBe(textOf([0, 1, 2, 3], whileApart));
});

test('WATCHED-3 an observer that came late is told of each node’s own edits again, and counts the others', () => {
  const { mesh } = healed();
  const before = mesh.boardAnnotations.length;
  for (const rank of [0, 2, 3]) mesh.step(rank, (board) => board.recordOwnEditsAgain());
  mesh.pass(2 * ANNOTATION_DELAY_MS);
  const board = mesh.watched(mesh.boardAnnotations.slice(before)).edition(0);
  const now = mesh.time.now();
  expect(board.edits(now).map(editIdOf)).toEqual([0, 2, 3].map((rank) => `${mesh.id(rank)}/1/1`));
  expect(
    board.unreportedEditCount(
      mesh.ranks.map((rank) => mesh.id(rank)),
      now,
    ),
  ).toBe(1);
});

describe('WATCHED-4 a node that lies', () => {
  /** Node 3's annotation of its erasing, changed. */
  function lying(...lies: Annotation['detail'][]) {
    const { mesh, now } = healed();
    const [annotation] = mesh.annotations('edit', 3) as [Annotation];
    const others = mesh.boardAnnotations.filter((other) => other !== annotation);
    const boards = mesh.watched([
      ...others,
      ...lies.map((lie) => ({ ...annotation, detail: { ...annotation.detail, ...lie } })),
    ]);
    return { mesh, boards, now, edits: boards.edition(0).edits(now) };
  }

  test.each([
    { action: '{"do":"fly"}' },
    { action: '{' },
    { seen: '[["x",1,1]]' },
    { number: 0 },
    { wallClockMs: 'now' },
    { edition: -1 },
  ])('is ignored if it records %j', (lie) => {
    expect(lying(lie).edits).toHaveLength(3);
  });

  test('only speaks in its own name, and has only seen edits that exist', () => {
    const honest = healed().mesh;
    const { mesh, edits } = lying({
      edit: `${honest.id(0)}/1/9`,
      seen: JSON.stringify([[honest.id(2), 1, 99_999]]),
    });
    const { author, seen } = edits.at(-1)!;
    expect(author.node).toBe(mesh.id(3));
    // Node 2 had seen node 0's edit.
    expect(seen).toEqual(new Map([0, 2, 3].map((rank) => [`${mesh.id(rank)}/1`, 1])));
  });

  test('can’t make the observer replay more than its share', () => {
    const flood = (count: number, actionOf: (nth: number) => BoardAction) =>
      lying(...Array.from({ length: count }, (_, nth) => ({ number: nth + 1, action: JSON.stringify(actionOf(nth)) })))
        .edits.length - 3;
    expect(flood(50, () => type(0, 'x'.repeat(1_000)))).toBe(OBSERVED_NODE_LIMITS.letters / 1_000);
    expect(flood(50, (nth) => ({ ...plus(1), key: `${nth}` }))).toBe(OBSERVED_NODE_LIMITS.fields);
    expect(flood(OBSERVED_NODE_LIMITS.edits + 1, () => plus(1))).toBe(OBSERVED_NODE_LIMITS.edits);
  });

  test('can’t choose which board a recording shows', () => {
    const { mesh, boards, now } = lying({ edition: 7 });
    expect(boards.editionAt(now)).toBe(0);
    for (const rank of mesh.ranks) mesh.step(rank, (board) => board.advanceToEdition(1));
    mesh.pass(400);
    expect([now, mesh.time.now()].map((time) => mesh.watched().editionAt(time))).toEqual([0, 1]);
  });
});

test('WATCHED-6 a node’s latest offer counts in whatever order the annotations come, unless it’s too long', () => {
  const mesh = new AnnotatingClass(3);
  const offers = [['old', 'new'], ['taken back', null], ['x'.repeat(MAX_OFFER_BYTES + 1)]];
  for (const [rank, codes] of offers.entries())
    for (const code of codes) mesh.machine(rank).protocols.recordOffer(code);
  const nodes = mesh.boardAnnotations.filter(({ kind }) => kind === OFFER_KIND).map(({ node }) => node);
  expect(nodes).toHaveLength(5);
  expect([...mesh.watched(mesh.boardAnnotations.toReversed()).offers.codeByNode(nodes)]).toEqual([[nodes[0], 'new']]);
});
