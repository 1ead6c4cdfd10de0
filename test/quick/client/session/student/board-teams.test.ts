import { expect, test } from 'vitest';
import { MAX_WRITERS_PER_TEXT, teamTextsOf } from '#client/session/student/board/board-teams.ts';
import { simulatedPair } from '#client/session/teacher/simulated-edits.ts';
import { Random } from '#src/node/runtime/random.ts';
import { shuffled } from '#src/node/runtime/shuffled.ts';
import type { NodeId } from '#src/node/vocabulary.ts';
import { testNodeId } from '../../../../support/node-ids.ts';

const classOf = (size: number) => Array.from({ length: size }, (_, nth) => testNodeId(nth));

function sizesOf(texts: ReadonlyMap<NodeId, string>): number[] {
  const keys = [...texts.values()];
  return Array.from(new Set(keys), (key) => keys.filter((each) => each === key).length);
}

test('VIEW-17 up to eight share the usual text, and more are in teams of three to five', () => {
  expect([...teamTextsOf(classOf(MAX_WRITERS_PER_TEXT)).values()]).toEqual(Array(8).fill('note'));
  expect(sizesOf(teamTextsOf(classOf(28)))).toEqual(Array(7).fill(4));
  for (let size = MAX_WRITERS_PER_TEXT + 1; size <= 100; size++) {
    const texts = teamTextsOf(classOf(size));
    expect([texts.size, sizesOf(texts).filter((each) => each < 3 || each > 5)]).toEqual([size, []]);
  }
});

test('VIEW-17 all pages agree, a first word moves nobody, and writers stay whoever joins or leaves', () => {
  for (let seed = 1; seed <= 20; seed++) {
    const random = new Random(seed);
    const nodes = new Set(classOf(random.below(30)));
    const written = new Map<NodeId, string>();
    for (let move = 0; move < 60; move++) {
      const node = testNodeId(random.below(40));
      if (!nodes.delete(node)) nodes.add(node);
      const texts = teamTextsOf([...nodes], written);
      expect(new Set(texts.keys())).toEqual(nodes);
      expect([...written].filter(([writer, key]) => nodes.has(writer) && texts.get(writer) !== key)).toEqual([]);

      const order = shuffled([...nodes], random.next);
      for (const writer of order.slice(0, 1)) written.set(writer, texts.get(writer)!);
      expect(teamTextsOf(order, written), `seed ${seed}`).toEqual(texts);
    }
  }
});

test('VIEW-17 simulated students who are told to write do so in their team’s text, and in pairs', () => {
  const nodes = shuffled(classOf(28), new Random(1).next).map((id) => ({ id, isSimulated: true }));
  const texts = teamTextsOf(classOf(28));
  const pair = simulatedPair(nodes, nodes, 3);
  expect(pair.map(({ key }) => key)).toEqual([texts.get(pair[1]!.id), texts.get(pair[0]!.id)]);
});
