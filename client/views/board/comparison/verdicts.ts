import type { FieldResult, MergeVerdict } from '#src/protocols/merge/comparison/comparison.ts';
import type { EngineName } from '#src/protocols/merge/engine.ts';
import type { FieldKind } from '#src/protocols/merge/edit.ts';
import type { AuthorOf } from '../authors.ts';

/** The words in which a page gives its verdict on what one merge engine has made of one field of the shared board. */
export interface VerdictWords {
  /** The verdict itself, such as 'Lost'. */
  readonly word: string;
  /** Who is affected, such as 'Dove’s words'. Empty if nobody is. */
  readonly affected: string;
  readonly explanation: string;
  /** Whether somebody's edit didn't get the effect that they wanted, without the engine saying so. */
  readonly isHarmful: boolean;
}

const VERDICT_WORDS: { readonly [Verdict in MergeVerdict]: readonly [word: string, isHarmful: boolean] } = {
  lost: ['Lost', true],
  unmerged: ['Not merged', false],
  doubled: ['Doubled', true],
  resurrected: ['Undone', true],
  interleaved: ['Mixed up', true],
  // Of two concurrent values, or two places for one item, only one can count.
  chosen: ['Chose one', false],
  // Two people made the same edit, and both took effect. With `doubled`, the merge itself made the copy.
  repeated: ['Done twice', true],
  'all values': ['Keeps all values', false],
  kept: ['All kept', false],
};

/** The engines in the pages' order: from last write wins (`lww`), through our own `crdt`, to the libraries. */
export const ENGINE_ORDER: readonly EngineName[] = [
  'lww',
  // This uses hybrid logical clocks instead of wall clocks.
  'lww-hybrid',
  // This lets the last write win in each paragraph of a text.
  'lww-paragraph',
  // Keeps all concurrent versions, as Dynamo does.
  'siblings',
  'crdt',
  'yjs',
  // Yjs, with a counter that is read and overwritten instead of incremented.
  'yjs-read-write',
  'automerge',
  'loro',
];

/** `lww-paragraph` only differs from `lww` for texts, and `yjs-read-write` from `yjs` for counters. */
export function isWorthShowing(engine: EngineName, kind: FieldKind): boolean {
  return (engine !== 'lww-paragraph' || kind === 'text') && (engine !== 'yjs-read-write' || kind === 'counter');
}

const MAX_NAMES_LISTED = 3;

const LIST_FORMAT = new Intl.ListFormat('en-GB');

export function verdictWords(
  engine: EngineName,
  kind: FieldKind,
  result: FieldResult,
  authorOf: AuthorOf,
): VerdictWords {
  const [defaultWord, isHarmful] = VERDICT_WORDS[result.verdict];
  const { length: authorCount } = result.authors;
  const word = result.verdict === 'repeated' && authorCount > 2 ? `Done ${authorCount} times` : defaultWord;
  return {
    word,
    isHarmful,
    affected: affectedText(kind, result, authorOf),
    explanation: explain(engine, kind, result),
  };
}

function affectedText(kind: FieldKind, { verdict, authors }: FieldResult, authorOf: AuthorOf): string {
  const names = authors.flatMap((id) => authorOf(id)?.name ?? []);
  if (names.length === 0) return '';
  const owners =
    names.length > MAX_NAMES_LISTED ? `${names.length} people’s` : LIST_FORMAT.format(names.map((name) => `${name}’s`));
  const plural = names.length > 1 ? 's' : '';
  if (verdict === 'resurrected') return `${owners} removal${plural}`;
  if (verdict !== 'lost') return '';
  const nounByKind = {
    text: 'words',
    counter: `count${plural}`,
    value: `value${plural}`,
    list: `edit${plural}`,
    set: `item${plural}`,
  };
  return `${owners} ${nounByKind[kind]}`;
}

function explain(engine: EngineName, kind: FieldKind, { verdict, isLostToClock }: FieldResult): string {
  switch (verdict) {
    case 'lost':
      if (isLostToClock) return 'Its author’s clock was behind, so the new write counts as older than what was there.';
      if (engine === 'yjs-read-write') return 'Each read the total and wrote a new one, and only one total stays.';
      return isLastWriteWins(engine)
        ? whyOverwritten(engine, kind)
        : 'The item was removed, and its move went with it.';
    case 'unmerged':
      return 'It keeps each version whole, and somebody has to merge them by hand.';
    case 'doubled':
      if (engine === 'siblings') return 'It unites the versions, and each has this in another place.';
      if (engine === 'lww-paragraph') return 'One cut a paragraph in two, while another wrote it whole.';
      return 'It can’t move an item, so each deleted it and inserted a copy.';
    case 'resurrected':
      if (isLastWriteWins(engine)) return whyOverwritten(engine, kind);
      if (engine === 'siblings') return 'It unites the versions, and one of them still has the item.';
      if (engine === 'crdt') return 'A removal only affects places that its author had seen, so the move wins.';
      if (engine === 'loro') return 'The later Lamport time or the higher id decides, and that was the move’s.';
      return 'A move inserts a copy, and the removal only hit the original.';
    case 'interleaved':
      if (kind === 'list')
        return 'It ties a new item only to what is above it. At the top that’s nothing, so all take turns.';
      return 'Each letter is only tied to what is before it. That’s the same for all of them, so they take turns.';
    case 'chosen':
      return `${kind === 'value' ? 'It holds one value' : 'An item has one place'}, and ${tieBreaker(engine)} decides.`;
    case 'repeated':
      return 'It keeps both edits, and can’t know that they meant the same.';
    case 'all values':
      return engine === 'automerge'
        ? 'It shows one value, and keeps the others for an app that asks.'
        : 'Neither had seen the other, so all stay until somebody chooses.';
    case 'kept':
      return whyKept(engine, kind);
  }
}

function isLastWriteWins(engine: EngineName): boolean {
  return engine.startsWith('lww');
}

function whyOverwritten(engine: EngineName, kind: FieldKind): string {
  if (engine === 'lww-hybrid') return 'A better clock doesn’t help, because neither had seen the other’s edit.';
  if (engine === 'lww-paragraph' && kind === 'text')
    return 'Both wrote in one paragraph, and only its latest version stays.';
  const unitByKind = {
    text: 'version of the whole text',
    list: 'version of the whole list',
    counter: 'total',
    value: 'value',
    set: 'edit of each item',
  };
  return `Somebody else wrote later, and only the latest ${unitByKind[kind]} stays.`;
}

function tieBreaker(engine: EngineName): string {
  if (isLastWriteWins(engine)) return 'the later clock';
  return engine === 'loro' ? 'the later Lamport time or the higher id' : 'the higher id';
}

function whyKept(engine: EngineName, kind: FieldKind): string {
  if (engine === 'lww-paragraph' && kind === 'text')
    return 'Each paragraph is a value of its own, and none was overwritten.';
  if (isLastWriteWins(engine) && kind === 'set')
    return 'Each item has a time of its own, and a removal leaves a tombstone.';
  if (engine === 'lww-hybrid')
    return 'The latest version has every edit. Its clock never falls behind what it has seen.';
  if (isLastWriteWins(engine) || engine === 'yjs-read-write') return 'The version that stayed has everything in it.';
  if (engine === 'siblings')
    return kind === 'value' || kind === 'text'
      ? 'A write replaces what its author had seen, whatever the clocks say.'
      : 'It keeps each version, and the reader unites them.';
  const explanations = {
    text: 'It merges letter by letter, so no version replaces another.',
    list: 'It merges item by item, so no version replaces another.',
    set: 'Each item is merged on its own.',
    value: 'A write replaces what its author had seen, whatever the clocks say.',
    counter:
      engine === 'yjs'
        ? 'Each writer has a sum of its own, and the reader adds them up.'
        : 'It sends ‘add 1’ instead of the total, and sums are the same in any order.',
  };
  return explanations[kind];
}
