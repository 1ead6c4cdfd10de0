import { describe, expect, test } from 'vitest';
import { redactedText } from '#client/pages/student/board/redacted-text.ts';
import { originalWriterOf, chooseRestorer, restoringActions } from '#client/pages/teacher/live/text/restoring.ts';
import { clickablesOf, shownParts } from '#client/views/board/shown-parts.ts';
import { compare, type ComparedPart } from '#src/protocols/merge/comparison/comparison.ts';
import { replay } from '#src/protocols/merge/comparison/replay.ts';
import { MAX_POSITION, type BoardAction } from '#src/protocols/merge/edit.ts';
import type { EngineFactory } from '#src/protocols/merge/engines.ts';
import { LIGHT_ENGINES } from '#src/protocols/merge/light-engines.ts';
import { YjsEngine } from '#src/protocols/merge/yjs/yjs-engine.ts';
import { NOTHING_HIDDEN } from '#src/room/protocol-options.ts';
import { MASK } from '#src/room/hidden-text.ts';
import { hideAuthor, hideWords } from '#src/room/hiding.ts';
import { erasuresOf } from '#src/protocols/board/erasures.ts';
import { BoardClass } from './board-class.ts';

const [KIND, RUDE, THIRD] = [0, 1, 2];
const key = 'story';
const type = (text: string, position = MAX_POSITION): BoardAction => ({ do: 'type', key, position, text });
const erase = (position: number, count: number): BoardAction => ({ do: 'erase', key, position, count });

/** Three linked nodes. Each has all earlier edits before it makes one. */
class Writers extends BoardClass {
  constructor(engines?: readonly EngineFactory[]) {
    super(3, undefined, engines);
    this.link(KIND, RUDE);
    this.link(KIND, THIRD);
  }

  write(index: number, ...actions: readonly BoardAction[]): this {
    this.edit(index, ...actions);
    this.time.runFor(3_000);
    return this;
  }

  idOf = (index: number) => this.members[index]!.id;
  text = () => this.board(THIRD).engine('crdt')!.engine.value().text.get(key);
  replayed = () =>
    replay(
      LIGHT_ENGINES.crdt,
      this.board(KIND).records.map(({ edit }) => edit),
    ).read();
  erasures = () => erasuresOf(this.replayed());

  parts(): readonly ComparedPart[] {
    const merged = this.replayed();
    return compare([merged], merged.engine).fields[0]!.results[0]!.versions[0] as ComparedPart[];
  }
}

describe('VIEW-19', () => {
  test.each(['crdt', 'yjs'] as const)(
    'a text in %s has dots for a hidden author’s letters, and keeps the others',
    (name) => {
      const writers = new Writers([LIGHT_ENGINES.crdt, (world) => new YjsEngine(world)]);
      writers.write(KIND, type('Rome or Oslo')).write(RUDE, type('BAD', 5));
      const hidden = hideAuthor(writers.idOf(RUDE), 'Mole')(NOTHING_HIDDEN);
      expect(redactedText(hidden, writers.board(THIRD).engine(name)!.engine, key)).toBe(
        `Rome ${MASK.repeat(3)}or Oslo`,
      );
    },
  );

  test('hidden words become dots in their author’s letters alone, and every position stays', () => {
    const writers = new Writers().write(KIND, type('Cheese can stink. ')).write(RUDE, type('You stink.'));
    const hidden = hideWords(writers.idOf(RUDE), 'stink')(NOTHING_HIDDEN);
    expect(redactedText(hidden, writers.board(THIRD).engine('crdt')!.engine, key)).toBe(
      `Cheese can stink. You ${MASK.repeat(5)}.`,
    );
  });

  test('an item that a classmate has moved stays its writer’s', () => {
    const insert = (item: string): BoardAction => ({ do: 'insert', key, position: 0, item });
    const writers = new Writers()
      .write(RUDE, insert('snot'))
      .write(KIND, insert('plum'), { do: 'move', key, from: 1, to: 0 });
    const hidden = hideAuthor(writers.idOf(RUDE), 'Mole')(NOTHING_HIDDEN);
    expect(shownParts(hidden, 'list', writers.parts())).toMatchObject([{ text: '(hidden)' }, { text: 'plum' }]);
  });

  test('each sentence is a thing to click, and a mark doesn’t carry its words', () => {
    const writers = new Writers().write(RUDE, type('Rome! You stink. Or Oslo\nor not'));
    const hidden = hideWords(writers.idOf(RUDE), 'You stink.')(NOTHING_HIDDEN);
    const [part] = writers.parts();
    const clickables = clickablesOf(hidden, 'text', part!, part!.text);
    expect(clickables.map(({ attributes }) => [attributes['data-words'], attributes['data-hidden']])).toEqual([
      ['Rome! ', undefined],
      ['(hidden)', '0'],
      ['Or Oslo\n', undefined],
      ['or not', undefined],
    ]);
  });
});

describe('WATCHED-7', () => {
  const [FIRST, SECOND] = ['We go to Rome by train. ', 'And then to Oslo. '];
  const WHOLE = FIRST + SECOND;
  const written = () => new Writers().write(KIND, type(FIRST)).write(THIRD, type(SECOND));

  test('erasing everything, also letter by letter, is one erasure, and is restored beside what came since', () => {
    const backspaces = Array.from(WHOLE, (_, nth) => erase(WHOLE.length - 1 - nth, 1));
    const writers = written().write(RUDE, ...backspaces, type('lol'));
    const [erasure, ...others] = writers.erasures();
    expect(others).toEqual([]);
    expect(erasure).toMatchObject({
      isWholeText: true,
      restoredBy: null,
      edit: { author: { node: writers.idOf(RUDE) } },
    });

    writers.write(KIND, ...restoringActions(erasure!, NOTHING_HIDDEN));

    expect(writers.text()).toContain(WHOLE);
    expect(writers.text()).toHaveLength(WHOLE.length + 'lol'.length);
    expect(writers.erasures()).toMatchObject([{ restoredBy: writers.idOf(KIND) }]);
    expect(originalWriterOf(writers.erasures(), writers.idOf(KIND), SECOND)).toBe(writers.idOf(THIRD));
  });

  test('most of a text, erased in two places, comes back in both', () => {
    const writers = written().write(RUDE, erase(24, 12), erase(3, 18));
    const [erasure] = writers.erasures();
    expect(erasure!.isWholeText).toBe(false);
    expect(writers.write(KIND, ...restoringActions(erasure!, NOTHING_HIDDEN)).text()).toBe(WHOLE);
  });

  test('erasing it again after it was restored is another erasure, with the text once', () => {
    const writers = written().write(RUDE, erase(0, WHOLE.length));
    writers
      .write(KIND, ...restoringActions(writers.erasures()[0]!, NOTHING_HIDDEN))
      .write(RUDE, erase(0, WHOLE.length));
    const open = writers.erasures().filter(({ restoredBy }) => restoredBy === null);
    expect(open.flatMap((erasure) => restoringActions(erasure, NOTHING_HIDDEN))).toEqual([type(WHOLE, 0)]);
  });

  test('mending a word, or erasing one’s own text, is none', () => {
    expect(written().write(RUDE, erase(9, 5)).erasures()).toEqual([]);
    expect(new Writers().write(RUDE, type(WHOLE), erase(0, WHOLE.length)).erasures()).toEqual([]);
  });

  test('a hidden author neither restores, nor gets their words back', () => {
    const writers = written().write(RUDE, erase(0, WHOLE.length));
    const hidden = hideAuthor(writers.idOf(KIND), 'Mole')(NOTHING_HIDDEN);
    const [erasure] = writers.erasures();
    expect(chooseRestorer(erasure!, [RUDE, KIND, THIRD].map(writers.idOf), hidden)).toBe(writers.idOf(THIRD));
    expect(writers.write(THIRD, ...restoringActions(erasure!, hidden)).text()).toBe(
      `•• •• •• •••• •• •••••• ${SECOND}`,
    );
    expect(writers.erasures()).toMatchObject([{ restoredBy: writers.idOf(THIRD) }]);
  });
});
