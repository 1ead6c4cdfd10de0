import { describe, expect, test } from 'vitest';
import { redactedText } from '#client/pages/student/board/redacted-text.ts';
import { originalWriterOf, chooseRestorer, restoringActions } from '#client/pages/teacher/live/text/restoring.ts';
import { clickablesOf, shownParts } from '#client/views/board/shown-parts.ts';
import { compare, type ComparedPart } from '#src/protocols/merge/comparison/comparison.ts';
import { replay } from '#src/protocols/merge/comparison/replay.ts';
import { MAX_POSITION, type BoardAction } from '#src/protocols/merge/edit.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { MASK } from '#src/room/hidden-text.ts';
import { hideAuthor, hideWords } from '#src/room/hiding.ts';
import { erasuresOf } from '#src/protocols/board/erasures.ts';
import { at, idOf } from '../../../../support/simulated/clusters.ts';
import { type BoardCluster, boardCluster, write } from '../../../../support/simulated/board-cluster.ts';

const [KIND, RUDE, THIRD] = [0, 1, 2];
const key = 'story';
const type = (text: string, position = MAX_POSITION): BoardAction => ({ do: 'type', key, position, text });
const erase = (position: number, count: number): BoardAction => ({ do: 'erase', key, position, count });

/** A node's edits. The others have them before the next turn. */
function takeTurn(cluster: BoardCluster, index: number, ...actions: readonly BoardAction[]): BoardCluster {
  write(cluster, index, ...actions);
  cluster.time.runFor(3_000);
  return cluster;
}

const textOf = (cluster: BoardCluster) => at(cluster, THIRD).engine('crdt')!.engine.value().text.get(key);

function replayed(cluster: BoardCluster) {
  const edits = at(cluster, KIND).records.map(({ edit }) => edit);
  return replay(LIGHT_ENGINES.crdt, edits).read();
}

const erasuresIn = (cluster: BoardCluster) => erasuresOf(replayed(cluster));

function partsOf(cluster: BoardCluster): readonly ComparedPart[] {
  const merged = replayed(cluster);
  return compare([merged], merged.engine).fields[0]!.results[0]!.versions[0] as ComparedPart[];
}

describe('what a hidden author has written', () => {
  test.each(['crdt', 'yjs'] as const)(
    'a text in %s has dots for a hidden author’s letters, and keeps the others',
    (name) => {
      const cluster = boardCluster(3, [LIGHT_ENGINES.crdt, (world) => new YjsEngine(world)]);
      takeTurn(cluster, KIND, type('Rome or Oslo'));
      takeTurn(cluster, RUDE, type('BAD', 5));
      const hidden = hideAuthor(idOf(cluster, RUDE), 'Mole')(NOTHING_HIDDEN);
      expect(redactedText(hidden, at(cluster, THIRD).engine(name)!.engine, key)).toBe(`Rome ${MASK.repeat(3)}or Oslo`);
    },
  );

  test('hidden words become dots in their author’s letters alone, and every position stays', () => {
    const cluster = takeTurn(boardCluster(3), KIND, type('Cheese can stink. '));
    takeTurn(cluster, RUDE, type('You stink.'));
    const hidden = hideWords(idOf(cluster, RUDE), 'stink')(NOTHING_HIDDEN);
    expect(redactedText(hidden, at(cluster, THIRD).engine('crdt')!.engine, key)).toBe(
      `Cheese can stink. You ${MASK.repeat(5)}.`,
    );
  });

  test('an item that a classmate has moved stays its writer’s', () => {
    const insert = (item: string): BoardAction => ({ do: 'insert', key, position: 0, item });
    const cluster = takeTurn(boardCluster(3), RUDE, insert('snot'));
    takeTurn(cluster, KIND, insert('plum'), { do: 'move', key, from: 1, to: 0 });
    const hidden = hideAuthor(idOf(cluster, RUDE), 'Mole')(NOTHING_HIDDEN);
    expect(shownParts(hidden, 'list', partsOf(cluster))).toMatchObject([{ text: '(hidden)' }, { text: 'plum' }]);
  });

  test('each sentence is a thing to click, and a mark doesn’t carry its words', () => {
    const cluster = takeTurn(boardCluster(3), RUDE, type('Rome! You stink. Or Oslo\nor not'));
    const hidden = hideWords(idOf(cluster, RUDE), 'You stink.')(NOTHING_HIDDEN);
    const [part] = partsOf(cluster);
    const clickables = clickablesOf(hidden, 'text', part!, part!.text);
    expect(clickables.map(({ attributes }) => [attributes['data-words'], attributes['data-hidden']])).toEqual([
      ['Rome! ', undefined],
      ['(hidden)', '0'],
      ['Or Oslo\n', undefined],
      ['or not', undefined],
    ]);
  });
});

describe('restoring what was erased', () => {
  const [FIRST, SECOND] = ['We go to Rome by train. ', 'And then to Oslo. '];
  const WHOLE = FIRST + SECOND;
  const written = () => takeTurn(takeTurn(boardCluster(3), KIND, type(FIRST)), THIRD, type(SECOND));

  test('erasing everything, also letter by letter, is one erasure, and is restored beside what came since', () => {
    const backspaces = Array.from(WHOLE, (_, nth) => erase(WHOLE.length - 1 - nth, 1));
    const cluster = takeTurn(written(), RUDE, ...backspaces, type('lol'));
    const [erasure, ...others] = erasuresIn(cluster);
    expect(others).toEqual([]);
    expect(erasure).toMatchObject({
      isWholeText: true,
      restoredBy: null,
      edit: { author: { node: idOf(cluster, RUDE) } },
    });

    takeTurn(cluster, KIND, ...restoringActions(erasure!, NOTHING_HIDDEN));

    expect(textOf(cluster)).toContain(WHOLE);
    expect(textOf(cluster)).toHaveLength(WHOLE.length + 'lol'.length);
    expect(erasuresIn(cluster)).toMatchObject([{ restoredBy: idOf(cluster, KIND) }]);
    expect(originalWriterOf(erasuresIn(cluster), idOf(cluster, KIND), SECOND)).toBe(idOf(cluster, THIRD));
  });

  test('most of a text, erased in two places, comes back in both', () => {
    const cluster = takeTurn(written(), RUDE, erase(24, 12), erase(3, 18));
    const [erasure] = erasuresIn(cluster);
    expect(erasure!.isWholeText).toBe(false);
    expect(textOf(takeTurn(cluster, KIND, ...restoringActions(erasure!, NOTHING_HIDDEN)))).toBe(WHOLE);
  });

  test('erasing it again after it was restored is another erasure, with the text once', () => {
    const cluster = takeTurn(written(), RUDE, erase(0, WHOLE.length));
    takeTurn(cluster, KIND, ...restoringActions(erasuresIn(cluster)[0]!, NOTHING_HIDDEN));
    takeTurn(cluster, RUDE, erase(0, WHOLE.length));
    const open = erasuresIn(cluster).filter(({ restoredBy }) => restoredBy === null);
    expect(open.flatMap((erasure) => restoringActions(erasure, NOTHING_HIDDEN))).toEqual([type(WHOLE, 0)]);
  });

  test('mending a word, or erasing one’s own text, is none', () => {
    expect(erasuresIn(takeTurn(written(), RUDE, erase(9, 5)))).toEqual([]);
    expect(erasuresIn(takeTurn(boardCluster(3), RUDE, type(WHOLE), erase(0, WHOLE.length)))).toEqual([]);
  });

  test('a hidden author neither restores, nor gets their words back', () => {
    const cluster = takeTurn(written(), RUDE, erase(0, WHOLE.length));
    const hidden = hideAuthor(idOf(cluster, KIND), 'Mole')(NOTHING_HIDDEN);
    const [erasure] = erasuresIn(cluster);
    expect(
      chooseRestorer(
        erasure!,
        [RUDE, KIND, THIRD].map((index) => idOf(cluster, index)),
        hidden,
      ),
    ).toBe(idOf(cluster, THIRD));
    expect(textOf(takeTurn(cluster, THIRD, ...restoringActions(erasure!, hidden)))).toBe(
      `•• •• •• •••• •• •••••• ${SECOND}`,
    );
    expect(erasuresIn(cluster)).toMatchObject([{ restoredBy: idOf(cluster, THIRD) }]);
  });
});
