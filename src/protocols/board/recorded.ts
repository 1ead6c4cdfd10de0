import { fromBase64, toBase64 } from '../../node/wire/base64.ts';
import { encodeBody, encodedBytes } from '../../node/wire/frame.ts';
import { splitIntoMessages } from '../gossip/messages.ts';
import { decodeLogPart, type LogPart } from './messages.ts';
import { ALREADY_VERIFIED } from './watched-log.ts';
import type { WatchedBoards } from './watched.ts';

/**
 * The shared board's signed edits in a recording: the parts of the log that the teacher's page has accepted, each as one
 * text. A file lacks the room's key, so like all else in it, they're taken on its maker's word.
 */

/** A lesson has a few dozen boards at most. */
const MAX_RECORDED_EDITIONS = 1_000;

/** A full board of a hundred authors has this many entries in its edits' version vectors. */
const MAX_RECORDED_VECTOR_ENTRIES = 10_000_000;

export function recordedTextsOf(edition: number, { heads, batches }: LogPart): string[] {
  const parts: LogPart[] = [
    ...splitIntoMessages(heads, encodedBytes).map((some) => ({ heads: some, batches: [] })),
    ...splitIntoMessages(batches, encodedBytes).map((some) => ({ heads: [], batches: some })),
  ];
  return parts.map((part) => toBase64(encodeBody({ edition, ...part })));
}

/**
 * Returns false if no lesson can have left this text. Edits that would take too much memory are left out, and pages then
 * count them as missing.
 */
export function addRecordedText(boards: WatchedBoards, text: string): boolean {
  const part = decodeLogPart(fromBase64(text) ?? new Uint8Array());
  if (part === null) return false;
  const { log } = boards.edition(part.edition);
  const { editions } = boards;
  if (editions.length > MAX_RECORDED_EDITIONS) return false;
  const hasRoom = () =>
    editions.reduce((sum, each) => sum + each.log.vectorEntryCount, 0) < MAX_RECORDED_VECTOR_ENTRIES;
  const add = (some: LogPart) => log.add(some, null, ALREADY_VERIFIED).isValid;
  return (
    add({ heads: part.heads, batches: [] }) &&
    part.batches.every((batch) => !hasRoom() || add({ heads: [], batches: [batch] }))
  );
}
