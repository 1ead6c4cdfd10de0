import * as fc from 'fast-check';
import type { BoardValue } from '#src/protocols/merge/engine.ts';
import { checkedAction, type BoardAction } from '#src/protocols/merge/edit.ts';

/** Pieces that a library, an encoding or JavaScript could take for something other than text. */
const TRAPS = [
  ...['/', '\\', '.', ':', '=', '%2F', ' ', '\n', '\0', '0', '-1', '1@aa', '_root', 'values'],
  ...['__proto__', 'constructor', 'length', '🦜:', '🦜:cid:0@1:Map', 'cid:root-k:Text', '🤝:'],
  ...['\ud83d', '\ude00', '😀', '\u0301', '\u200d', '\u202e', '\ufeff', '\ufffc', '\ufffd', '\uffff', '\uffff002f'],
];

const anyPiece = fc.oneof({ weight: 4, arbitrary: fc.constantFrom(...TRAPS) }, fc.string({ unit: 'binary' }));

/** MessagePack encodes and decodes long strings in another way than short ones. */
const anyText = (maxLength: number) =>
  fc
    .tuple(fc.array(anyPiece, { minLength: 1, maxLength: 4 }), fc.constantFrom(1, 1, 300))
    .map(([pieces, times]) => pieces.join('').repeat(times).slice(0, maxLength))
    .filter((text) => text !== '');

export interface Words {
  readonly key: string;
  readonly content: string;
}

export const anyWords: fc.Arbitrary<Words> = fc.record({ key: anyText(64), content: anyText(1_000) });

/** Each of these has broken an engine, or has changed on its way. */
export const KNOWN_WORDS: readonly Words[] = [
  { key: 'and/or', content: '🦜:cid:0@1:Map' },
  { key: '\ud83d', content: '\ude00' },
  { key: `${'x'.repeat(60)}\ud83d`, content: `${'x'.repeat(60)}\ud83d` },
  { key: '\ufeff\0', content: `\ufeff${'x'.repeat(300)}` },
  { key: '__proto__', content: '\uffff002f' },
];

/** Edits of every kind that use these words, and the board that they must give, one after the other. */
export function writingOf({ key, content }: Words): { readonly actions: BoardAction[]; readonly board: BoardValue } {
  const other = content === 'other' ? 'another' : 'other';
  const actions = [
    { do: 'set', key, value: '' },
    { do: 'set', key, value: content },
    { do: 'increment', key, by: 2 },
    { do: 'add', key, item: content },
    { do: 'add', key, item: other },
    { do: 'remove', key, item: content },
    { do: 'add', key, item: content },
    { do: 'remove', key, item: other },
    { do: 'type', key, position: 0, text: '<>' },
    { do: 'type', key, position: 1, text: content },
    { do: 'erase', key, position: 0, count: 1 },
    { do: 'insert', key, position: 0, item: content },
    { do: 'insert', key, position: 1, item: other },
    { do: 'move', key, from: 0, to: 1 },
  ].map(checkedAction);
  const field = <Content>(value: Content) => new Map([[key, value]]);
  const board = {
    value: field(content),
    counter: field(2),
    set: field([content]),
    text: field(`${content}>`),
    list: field([other, content]),
  };
  return { actions, board };
}
